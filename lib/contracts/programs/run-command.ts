import { program } from "../../bundler/program";

/** Maximum `executionTimeout` of Systems Manager, in seconds. */
export const MAX_COMMAND_SECONDS = 48 * 3600;

/** Script that runs another script on a machine with Systems Manager, and waits for its end. It runs on the machine that runs Terraform. */
export const RUN_COMMAND = program(
  "terraform/aws-cli.sh",
  "terraform/command-pace.sh",
  "terraform/command-progress.sh",
  "terraform/command-results.sh",
  "terraform/machine-commands.sh",
  "terraform/choose-instance.sh",
  "terraform/run-command.sh",
);
