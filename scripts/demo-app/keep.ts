import { mkdirSync, readFileSync, writeFileSync } from "fs";
import { delimiter, join } from "path";
import { DEFAULT_OUTPUT, stackNamesIn } from "../../cli/stacks/stacks";
import { shellQuote } from "../../lib/machine/files/formats";
import { setActivity } from "../embedded-aws/activity";
import { PROJECT } from "../embedded-aws/folders";
import { CdkCli, SIGNALS } from "./cdk-cli";

const COMMAND_NAME = "mesos-constructs";
const NODE_WITH_TSX = [process.execPath, "--require", require.resolve("tsx/cjs")];

/** Prints how to use the emulated AWS, and waits for an interrupt. */
export async function keepRunning(cli: CdkCli, environment: NodeJS.ProcessEnv, project: string): Promise<void> {
  setActivity(undefined);
  checkEachSynthesis(cli.folder, String(environment.AWS_ENDPOINT_URL));
  const launcher = join(cli.folder, "emulated");
  writeFileSync(launcher, launcherText(cli.folder, { ...environment, ...cli.variables }), { mode: 0o755 });
  addCommand(cli.folder);
  const commands = deploymentCommands(stackNamesIn(join(cli.folder, DEFAULT_OUTPUT))).map(
    (words) => `  "$emulated" cdktn ${words} --skip-provider-lock`,
  );
  const interrupted = new Promise((resolve) => SIGNALS.forEach((signal) => process.once(signal, resolve)));
  process.stdout
    .write(`The emulated AWS keeps running. Change the app in ${project === PROJECT ? join(PROJECT, "examples/small-cluster") : project}, and use a second terminal:

  emulated=${shellQuote(launcher)}
${commands.join("\n")}
  "$emulated" ${COMMAND_NAME} cost

It runs a command with a separate state, and with AWS_ENDPOINT_URL=${environment.AWS_ENDPOINT_URL} and dummy credentials instead of yours.
To list all variables: "$emulated" env
Machines do not boot here, so each step on them succeeds without running. scripts/demo --boot runs them.

To stop the emulated AWS and delete its cluster, press Ctrl-C here, or run: kill ${process.pid}
`);
  await interrupted;
}

/** With several stacks, `diff` needs exactly one name, and `deploy` needs each stack's dependencies. */
export function deploymentCommands(stacks: readonly string[]): string[] {
  return stacks.length > 1 ? [...stacks.map((name) => `diff ${name}`), "deploy '*'"] : ["diff", "deploy"];
}

/** The clone may have no build, so the library's command runs from its source. */
function addCommand(folder: string): void {
  const command = [...NODE_WITH_TSX, join(PROJECT, "cli/main.ts")].map(shellQuote).join(" ");
  mkdirSync(join(folder, "bin"));
  writeFileSync(join(folder, "bin", COMMAND_NAME), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
}

/** A change of the app can add what the demo refused at the start. */
function checkEachSynthesis(folder: string, endpoint: string): void {
  const file = join(folder, "cdktf.json");
  const settings = JSON.parse(readFileSync(file, "utf8")) as { readonly app: string };
  const check = [...NODE_WITH_TSX, join(__dirname, "check.ts"), endpoint];
  writeFileSync(file, JSON.stringify({ ...settings, app: `${settings.app} && ${check.map(shellQuote).join(" ")}` }));
}

/** Variables in the user's shell would outlive the demo, and could combine the emulator with the state of a real cluster. */
function launcherText(folder: string, environment: NodeJS.ProcessEnv): string {
  const { PATH, ...others } = environment;
  const path = [join(folder, "bin"), join(PROJECT, "node_modules/.bin"), PATH].join(delimiter);
  const own = Object.entries(others).filter(
    ([name, value]) =>
      value !== undefined &&
      (value !== process.env[name] || /^(AWS_|TF_CLI_CONFIG|TERRAFORM_|NODE_OPTIONS|MESOS_CONSTRUCTS_)|_PROXY$/i.test(name)),
  );
  return `#!/bin/sh
# Runs a command against the emulated AWS of scripts/demo --keep.
unset TF_DATA_DIR TF_PLUGIN_CACHE_DIR $(env | sed -n -E 's/^((AWS_|TF_CLI_ARGS)[A-Za-z0-9_]*)=.*/\\1/p')
${[...own, ["PATH", path]].map(([name, value]) => `export ${name}=${shellQuote(String(value))}`).join("\n")}
cd ${shellQuote(folder)} && exec "$@"
`;
}
