#!/usr/bin/env node
/* eslint-disable no-console -- Unlike the library, the command prints. */
import { parseArgs } from "node:util";
import { createSecrets } from "./create-secrets";
import { ParameterStore } from "./parameter-store";
import { cleanUpOnInterrupt } from "./run";
import { parameterNames, readStacks } from "./stacks";

const USAGE = `Usage: mesos-constructs COMMAND [STACK...] [--output FOLDER]

Manages the secrets of closed clusters. Run cdktn synth or cdktf synth first.
The region and the profile are those of the AWS provider, or else AWS_REGION and AWS_PROFILE.

  list-secrets     prints the names of the generated parameters that must exist
  create-secrets   creates the missing ones; needs the AWS CLI and openssl

  STACK            default: all stacks
  --output FOLDER  the folder of cdktf synth; default: cdktf.out`;

async function main(): Promise<void> {
  const options = { output: { type: "string" }, help: { type: "boolean", short: "h" } } as const;
  const { positionals, values } = parseArgs({ options, allowPositionals: true });
  const [command, ...names] = positionals;
  if (values.help === true) {
    return console.log(USAGE);
  }
  if (command !== "list-secrets" && command !== "create-secrets") {
    throw new Error(`${command === undefined ? "a command is required" : `unknown command ${command}`}\n\n${USAGE}`);
  }
  const stacks = readStacks(values.output ?? "cdktf.out", names);
  if (command === "list-secrets") {
    return console.log([...new Set(stacks.flatMap(({ secrets }) => parameterNames(secrets)))].sort().join("\n"));
  }
  cleanUpOnInterrupt();
  for (const { name, provider, secrets, synthesized } of stacks) {
    const store = await ParameterStore.of(provider);
    console.log(`${name}: checking ${parameterNames(secrets).length} parameters in ${store.location}`);
    await createSecrets(store, secrets, (line) => console.log(`  ${line}`));
    console.log(`${name}: all generated parameters exist for the synthesis of ${synthesized.toLocaleString()}`);
  }
}

main().catch(({ code, message }: NodeJS.ErrnoException) => {
  const isUnknownOption = code === "ERR_PARSE_ARGS_UNKNOWN_OPTION";
  console.error(`mesos-constructs: ${isUnknownOption ? `${message.split(". ")[0]}\n\n${USAGE}` : message}`);
  process.exitCode = 1;
});
