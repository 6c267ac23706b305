import { ChildProcess, spawn, SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { deflateSync } from "node:zlib";
import { pythonProgram } from "../../core/program";
import { AwsCli } from "../aws/aws-cli";
import { ClusterMachine } from "../cluster/cluster-machine";
import { accessOf, loginOf, systemOf } from "../cluster/remote";
import { sshArguments, SshSettings } from "../cluster/ssh";
import { Arguments, argumentsIn, run, RunOptions, startFailure, withFolder } from "../subprocess/subprocess";

/** A program that stays connected to a machine. Unlike Run Command, a session stores nothing by default, and has no limit of size. */
export interface Session {
  readonly program: string;
  readonly args: Arguments;
  readonly env?: RunOptions["env"];
}

export function shellWord(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** A command line that runs a command as root, whoever logs in. */
export function asRoot(words: readonly string[]): string {
  return ["sh", "-c", '[ "$(id -u)" -eq 0 ] && exec "$@"; exec sudo -n "$@"', "sh", ...words].map(shellWord).join(" ");
}

/** The words that run a Python program, and leave its standard input free. */
export function pythonWords(machine: ClusterMachine, entry: string, args: readonly string[] = []): string[] {
  const packed = deflateSync(pythonProgram(entry)).toString("base64");
  // With -c, Python would also import modules from the login's folder.
  const loader = `import sys;del sys.path[0];import base64,zlib;exec(zlib.decompress(base64.b64decode("${packed}")))`;
  return [systemOf(machine)._facts.python, "-c", loader, ...args];
}

export async function sshSession(machine: ClusterMachine, ssh: SshSettings, words: readonly string[]): Promise<Session> {
  return { program: "ssh", args: await sshArguments(machine, ssh, loginOf(machine), words) };
}

export async function requireSessionPlugin(): Promise<void> {
  await run("session-manager-plugin", () => ["--version"]);
}

/** A session of Systems Manager. Without a document, it is the account's default shell. */
export async function managedSession(
  machine: ClusterMachine,
  document?: { readonly name: string; readonly parameters: Readonly<Record<string, readonly string[]>> },
): Promise<Session> {
  const region = String(machine.location?.region);
  const { PROFILE: profile, ...env } = await new AwsCli(region, accessOf(machine).credentials).variables(0);
  return {
    program: "aws",
    args: () => [
      ...["ssm", "start-session", "--region", region, "--target", String(machine.instanceId)],
      ...(profile ? ["--profile", profile] : []),
      ...(document ? ["--document-name", document.name, "--parameters", JSON.stringify(document.parameters)] : []),
    ],
    env,
  };
}

/** Runs a session until it ends, and returns its exit status. */
export function runSession(
  { program, args, env }: Session,
  options: SpawnOptions,
  onStart: (child: ChildProcess) => void,
): Promise<number> {
  return withFolder(async (folder) => {
    const child = spawn(program, argumentsIn(folder, args), { ...options, env: { ...process.env, ...env } });
    onStart(child);
    const [status] = await once(child, "close").catch((error) => Promise.reject(startFailure(program, error)));
    return status ?? 1;
  });
}
