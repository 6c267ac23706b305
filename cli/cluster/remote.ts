import { existsSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { AccessManifest, AwsCredentials } from "../../lib/contracts/manifests/access";
import { ProgramCall, scriptFor } from "../../lib/contracts/programs/program-call";
import { MAX_COMMAND_SECONDS, RUN_COMMAND } from "../../lib/contracts/programs/run-command";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { AwsCli, CHECK_CREDENTIALS, fixFor } from "../aws/aws-cli";
import { Located } from "../aws/instances";
import { Failure } from "../failure";
import { AWS } from "../launcher";
import { ProcessResult, TimedOut, tryProcess, withFolder } from "../subprocess/subprocess";
import { namedIfSlow } from "../terminal/progress";
import { ClusterMachine } from "./cluster-machine";
import { RESTORE_ACCESS } from "./fixes";
import { withLongOutput } from "./long-output";
import { followPickup } from "./pickup-times";
import { runOverSsh, sshCommand } from "./ssh";

/** What the agent of Systems Manager and `programs/terraform/run-command.sh` add to the errors of every script that fails. */
const SCRIPT_FAILED = /failed to run commands: exit status \d+$|^the command \S+ on \S+ ended with Failed$/;

/** The last line of `programs/terraform/run-command.sh` if `aws ssm send-command` fails. The group is the error of the AWS CLI. */
const NOT_SENT = /^([^]*)mesos-constructs: Systems Manager did not accept the command .*$/;

/** The AWS CLI on this computer has no valid credentials. */
export class NoCredentials extends Error {}

/** The agent of Systems Manager has the command. It runs five at once, and does not say whether one runs or waits. */
export class MachineBusy extends Error {}

export interface RemoteOptions {
  /** The time after which the command gives up. */
  readonly seconds: number;
  /** What the command waits for, in front of the host name, such as "the health of". An action that prints its own progress needs none. */
  readonly awaits?: string;
  /** Whether the script's output goes to the user. With Systems Manager, it arrives up to a minute later. */
  readonly showsProgress?: boolean;
  /** Whether the output can exceed the limit of Systems Manager. Each further 17 KB after compression then take one more command. */
  readonly hasLongOutput?: boolean;
}

/**
 * Runs a shell script as root through the machine's `access`, and returns its output.
 *
 * Systems Manager stores the script, so it must contain no secret. It returns at most 24,000 characters.
 */
export async function runScript(machine: ClusterMachine, script: string, options: RemoteOptions): Promise<string> {
  const access = accessOf(machine);
  if (options.hasLongOutput === true && access.ssh === undefined) {
    return withLongOutput(script, (each) => runScript(machine, each, { seconds: options.seconds, awaits: options.awaits }));
  }
  const start = () =>
    access.ssh === undefined
      ? runOverSystemsManager(machine, access.credentials, script, options)
      : runOverSsh(machine, access.ssh, loginOf(machine), script, options);
  const { awaits = "a script on" } = options;
  const { status, stdout, stderr } = await namedIfSlow(machine.hostname, start, awaits).catch((error: Error) => {
    throw error instanceof TimedOut
      ? new Error([...reasonsIn(error.stderr), `no answer within ${options.seconds} seconds`].join("; "))
      : error;
  });
  if (status !== 0) {
    const refusal = NOT_SENT.exec(stderr)?.at(1);
    if (refusal?.trim() === "") {
      // eslint-disable-next-line no-restricted-syntax -- names a call that has failed
      throw new Error("aws ssm send-command failed and printed nothing");
    }
    if (refusal !== undefined && fixFor(refusal) === CHECK_CREDENTIALS) {
      throw new NoCredentials(reasonsIn(refusal).join("; "));
    }
    throw new Error(reasonsIn(stderr).join("; ") || `exit status ${status}`);
  }
  return stdout.toString();
}

export function accessOf({ nodes: { access, path } }: ClusterMachine): AccessManifest {
  if (access === undefined) {
    throw new Failure(`${path} has no \`access\``, RESTORE_ACCESS);
  }
  return access;
}

/** The last two errors, preferably those of the script itself. */
export function reasonsIn(stderr: string): string[] {
  const lines = stderr.split(/\r?\n/).map((line) =>
    line
      .replace(/^mesos-constructs: /, "")
      .replace(/\.$/, "")
      .trim(),
  );
  const own = lines.map((line) => line.replace(SCRIPT_FAILED, "").trim()).filter(Boolean);
  return [...new Set(own.length > 0 ? own : lines.filter(Boolean))].slice(-2);
}

function runOverSystemsManager(
  machine: ClusterMachine,
  credentials: AwsCredentials | undefined,
  script: string,
  options: RemoteOptions,
): Promise<ProcessResult> {
  return withFolder(async (folder) => {
    const env = {
      ...(await new AwsCli(machine.location?.region, credentials).variables(options.seconds)),
      INSTANCE: machine.instanceId ?? "",
      ...scriptVariables(script),
      // The machine stops the script one minute earlier.
      SECONDS_TO_RUN: String(Math.min(options.seconds + 60, MAX_COMMAND_SECONDS)),
      ACCEPTED_FILE: join(folder, "accepted"),
      SHOWS_PROGRESS: options.showsProgress === true ? "yes" : undefined,
    };

    const start = Date.now();
    const elapsed = () => Math.round((Date.now() - start) / 1000);
    const pickup = followPickup();
    const isOverdue = pickup && (() => pickup(elapsed(), existsSync(env.ACCEPTED_FILE)));

    const result = await tryProcess("sh", () => ["-c", RUN_COMMAND], { ...options, env, isOverdue }).catch((error: Error) => {
      if (error instanceof TimedOut && existsSync(env.ACCEPTED_FILE)) {
        throw new MachineBusy(`its SSM agent answers, but has not finished the command within ${options.seconds} seconds`);
      }
      throw error instanceof TimedOut && isOverdue !== undefined && elapsed() < options.seconds
        ? new Error([...reasonsIn(error.stderr), "no answer from its SSM agent, although other machines answer"].join("; "))
        : error;
    });
    // A short script ends before the first request for its status.
    pickup?.(elapsed(), result.status === 0);
    return result;
  });
}

/** Linux limits one variable to 128 KiB. */
function scriptVariables(script: string): Record<string, string> {
  const encoded = gzipSync(script).toString("base64");
  const parts = encoded.match(/.{1,100000}/g) ?? [];
  return parts.length === 1
    ? { SCRIPT: encoded }
    : { SCRIPT: "", ...Object.fromEntries(parts.map((part, index) => [`SCRIPT_PART_${index}`, part])) };
}

/** Runs a Python program on a machine, and returns its output. */
export function runProgram(machine: ClusterMachine, call: ProgramCall, options: RemoteOptions): Promise<string> {
  return runScript(machine, scriptFor(call, systemOf(machine)), options);
}

/** The command with which the user gets a shell on a machine. */
export function loginCommand(machine: ClusterMachine): string {
  const { ssh } = machine.nodes.access ?? {};
  return ssh === undefined
    ? awsCommand(machine, `ssm start-session --target ${machine.instanceId}`)
    : sshCommand(machine, ssh, loginOf(machine));
}

/** The command with which the user tests a machine's `access`. Unlike a shell, it needs no further permission. */
export function connectionTest(machine: ClusterMachine): string {
  const words = `ssm send-command --instance-ids ${machine.instanceId} --document-name AWS-RunShellScript --parameters commands=hostname`;
  return machine.nodes.access?.ssh === undefined ? awsCommand(machine, words) : loginCommand(machine);
}

/** A command of the AWS CLI for the user. */
export function awsCommand({ location, nodes: { credentials } }: Located, words: string): string {
  const profile = credentials?.roleArn === undefined ? credentials?.profile : undefined;
  return `${AWS} ${words} --region ${location?.region}${profile === undefined ? "" : ` --profile ${profile}`}`;
}

export function loginOf(machine: ClusterMachine): string {
  return machine.nodes.access?.ssh?.user ?? systemOf(machine)._facts.imageUser;
}

export function systemOf({ nodes }: ClusterMachine): OperatingSystem {
  return Object.values(OperatingSystem).find((system) => String(system) === nodes.operatingSystem);
}
