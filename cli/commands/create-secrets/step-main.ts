// The program of the step that creates secrets. Terraform starts it in a stack's folder, through programs/terraform/create-secrets.sh.
import { cleanUpOnInterrupt } from "../../subprocess/subprocess";
import { escapeUncaughtErrors, print, printError } from "../../terminal/output";
import { secretsStep } from "./step";

async function main(): Promise<void> {
  await secretsStep(JSON.parse(process.env.SECRETS_INPUT ?? ""), process.cwd(), (line) => print(`mesos-constructs: ${line}`));
  process.exitCode = 0;
}

// Node.js also exits if it waits for an event that can no longer happen.
process.exitCode = 1;
cleanUpOnInterrupt();
escapeUncaughtErrors();
main().catch(({ message }: Error) => printError(`mesos-constructs: cannot create the cluster's secrets: ${message}`));
