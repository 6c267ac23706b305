import { existsSync, readdirSync, statSync } from "node:fs";
import { Command, Option } from "commander";
import { Failure } from "../../failure";
import { StackOptions } from "../../stacks/stacks";
import { print } from "../../terminal/output";
import { withReminders } from "../../terminal/progress";
import { dangersOf } from "./dangers";
import { previewAdoption } from "./preview/preview";
import { writeProject } from "./project";
import { readCluster } from "./reading";
import { Connections, HOST_NAME } from "./reading/connection";
import { missingParts, summaryOf } from "./reading/summary";

const NEEDS_ATTENTION = 2;

interface AdoptOptions extends StackOptions {
  readonly preview?: boolean;
  readonly out?: string;
  readonly sshConfig?: string;
  readonly acceptNewHostKeys?: boolean;
}

export function adoptCommand(): Command {
  return new Command("adopt")
    .summary("write a project for a cluster that was built without this library")
    .description(
      "Reads a running cluster, starting at any of its machines, and writes a project and a report of its dangers. Changes nothing in the " +
        "cluster. Passwords stay on the machines. Needs ssh with your configuration and your known hosts, root or sudo without a password, " +
        "and Python on each machine. Exits with 0 if the first apply would pass its checks, with 2 if something could not be read or must be done before " +
        "the first apply, and with 1 if no project was written.",
    )
    .usage("[user@]host --out <folder> [options]\n       mesos-constructs adopt --preview [stacks...]")
    .argument("[names...]", "a machine of the cluster, as [user@]host; with --preview, names of stacks (default: all)")
    .option("--out <folder>", "the folder of the new project, which must be empty or not exist")
    .option("--ssh-config <file>", "the configuration of ssh, for users, keys, ports, and jump hosts (default: ~/.ssh/config)")
    .option("--accept-new-host-keys", "add unknown host keys to known_hosts without a check; changed keys are still refused")
    .addOption(
      new Option(
        "--preview",
        "in the project, after npm run synth: show what the first apply would change; exits with 1 if it would refuse",
      ).conflicts(["out", "sshConfig", "acceptNewHostKeys"]),
    )
    .action((names: string[], _, command: Command) => {
      const options = command.optsWithGlobals<AdoptOptions>();
      return options.preview ? previewAdoption(options, names) : adopt(names.join(" "), options);
    });
}

async function adopt(login: string, { out, sshConfig, acceptNewHostKeys }: AdoptOptions): Promise<void> {
  const [, user, host = ""] = /^(?:(\w[\w.@-]*)@)?([^@]*)$/.exec(login) ?? [];
  if (!HOST_NAME.test(host)) {
    throw new Failure(
      `adopt needs one machine as [user@]host, with a host name or an IPv4 address, got ${JSON.stringify(login)}`,
      "write it like operator@10.0.0.11, and set a port in your SSH configuration",
    );
  }
  if (out === undefined || out === "") {
    throw new Failure("--out is required", "name the folder of the new project, such as --out mesos-stack");
  }
  if (sshConfig !== undefined && !existsSync(sshConfig)) {
    throw new Failure(`--ssh-config must be a file, got ${sshConfig}`, "correct the path");
  }
  checkEmpty(out);
  const connections = new Connections({ user, sshConfig, acceptNewHostKeys });
  const inventory = await readCluster(host, connections);
  const missing = missingParts(inventory);
  print([summaryOf(inventory), ...missing].join("\n"));
  if (!inventory.machines.some(({ daemons }) => daemons.some(({ kind }) => kind === "master"))) {
    throw new Failure(
      `found no running master from ${host}, and wrote no project`,
      missing.length > 0 ? "fix the problems above" : "name a machine that runs a master",
    );
  }
  // The reading can have taken minutes.
  checkEmpty(out);
  const dangers = dangersOf(inventory);
  const { summary, isSafe } = await withReminders("writing and checking the project", () =>
    writeProject(out, inventory, dangers, connections),
  );
  print(summary);
  if (missing.length > 0) {
    print("The project is incomplete. Fix the problems above, and run the command again with an empty folder.");
  }
  process.exitCode = isSafe ? 0 : NEEDS_ATTENTION;
}

function checkEmpty(folder: string): void {
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).length > 0)) {
    throw new Failure(`--out must be an empty or a new folder, got ${folder}`, "choose a different one");
  }
}
