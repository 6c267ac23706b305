import { homedir } from "node:os";
import { resolve } from "node:path";
import type { AccessManifest } from "../../lib/contracts/manifests/access";
import { publicKeys, SSH_PORT } from "../../lib/contracts/manifests/access";
import { callAws } from "../aws/instances";
import { Failure } from "../failure";
import { advised } from "../launcher";
import { Arguments, ProcessOptions, ProcessResult, tryProcess } from "../subprocess/subprocess";
import { asRoot } from "./as-root";
import { ClusterMachine } from "./cluster-machine";

export type SshSettings = NonNullable<AccessManifest["ssh"]>;

const COMMON = [
  "Host *",
  "BatchMode yes",
  "ConnectTimeout 10",
  "ServerAliveInterval 10",
  "GlobalKnownHostsFile /dev/null",
  "LogLevel ERROR",
];

/** Runs a script as root, with the same settings as Terraform's connection. The user's SSH configuration has no effect. */
export async function runOverSsh(
  machine: ClusterMachine,
  ssh: SshSettings,
  user: string,
  script: string,
  options: ProcessOptions,
): Promise<ProcessResult> {
  const args = await sshArguments(machine, ssh, user, ["-T", "machine", asRoot(["/bin/sh"])]);
  // The braces keep the script's commands from reading the rest of it.
  return tryProcess("ssh", args, { ...options, input: `{\n${script}\n} < /dev/null\n` });
}

/** The settings of Terraform's connection, followed by `words`. These call the host `machine`. */
export async function sshArguments(
  machine: ClusterMachine,
  ssh: SshSettings,
  user: string,
  words: readonly string[],
): Promise<Arguments> {
  const { bastion, hostCertificateAuthority: authority = "" } = ssh;
  const keys = [...pinnedKeys(machine), ...(await newHostKeys(machine))];
  return (file) => {
    const section = (name: string, host: NonNullable<SshSettings["bastion"]>, known: readonly string[]) => {
      const lines = [...known, ...publicKeys(authority)].flatMap((key) => [`* ${key}\n`, `@cert-authority * ${key}\n`]);
      const keyFile = host.privateKeyPath ?? ssh.privateKeyPath;
      return [
        `Host ${name}`,
        `HostName ${quoted(host.host)}`,
        `User ${JSON.stringify(host.user ?? user)}`,
        `Port ${host.port ?? SSH_PORT}`,
        `UserKnownHostsFile ${quoted(file(lines.join("")))}`,
        // Synthesis allows a machine without a known key only with `strictHostKeyChecking: false`.
        `StrictHostKeyChecking ${lines.length > 0 ? "yes" : "no"}`,
        ...(keyFile === undefined ? [] : [`IdentityFile ${quoted(keyPath(machine, keyFile))}`, "IdentitiesOnly yes"]),
      ];
    };
    const configuration = [
      ...section("machine", { host: machine.address, port: ssh.port }, keys),
      ...(bastion === undefined ? [] : ["ProxyJump bastion", ...section("bastion", bastion, publicKeys(bastion.hostKey ?? ""))]),
      ...COMMON,
    ];
    return ["-F", file(`${configuration.join("\n")}\n`), ...words];
  };
}

/** The command with which the user logs in. */
export function sshCommand(machine: ClusterMachine, { bastion, port, privateKeyPath }: SshSettings, user: string): string {
  return [
    advised("ssh"),
    ...(privateKeyPath === undefined ? [] : ["-i", keyPath(machine, privateKeyPath)]),
    ...(bastion === undefined ? [] : ["-J", `${bastion.user ?? user}@${bastion.host}:${bastion.port ?? SSH_PORT}`]),
    ...(port === undefined ? [] : ["-p", port]),
    `${user}@${machine.address}`,
  ].join(" ");
}

/** The keys of a machine in `hostKeys`. */
export function pinnedKeys({ nodes, hostname }: ClusterMachine): string[] {
  return nodes.kind === "pool" ? [] : publicKeys(nodes.access?.ssh?.hostKeys?.[hostname] ?? "");
}

const consoleKeys = new Map<string, string[]>();

/** A new instance has different keys than `hostKeys`. cloud-init prints them on its console, which only AWS can vouch for. */
export async function newHostKeys(machine: ClusterMachine): Promise<string[]> {
  const { instanceId: id, nodes } = machine;
  const isUnlisted =
    nodes.kind === "scaling"
      ? nodes.access?.ssh?.hostKeys !== undefined && nodes.access.ssh.hostCertificateAuthority === undefined
      : pinnedKeys(machine).length > 0 && machine.awaitsUpdateStep;
  if (id === undefined || !isUnlisted) {
    return [];
  }
  if (!consoleKeys.has(id)) {
    const { Output: text = "" } = await callAws<{ Output?: string }>(machine, [
      "ec2",
      "get-console-output",
      "--latest",
      "--instance-id",
      id,
    ]);
    const [, block = ""] = /BEGIN SSH HOST KEY KEYS-+([^]*?)-+END SSH HOST KEY KEYS/.exec(text) ?? [];
    const keys = block.match(/\b(ssh|ecdsa)-\S+ AAAA[\w+/]+=*/g);
    if (keys === null) {
      throw new Failure(
        `the console of ${id} does not show its new host keys yet`,
        "wait for its boot, or update `hostKeys` and deploy",
      );
    }
    consoleKeys.set(id, keys);
  }
  return consoleKeys.get(id) ?? [];
}

/** Terraform runs in the folder of the stack. */
function keyPath({ nodes }: ClusterMachine, path: string): string {
  return resolve(nodes.stack.terraform.directory, path.replace(/^~(?=$|[/\\])/, homedir));
}

/** OpenSSH expands percent signs in these values. */
function quoted(value: string): string {
  return JSON.stringify(value.replace(/%/g, "%%"));
}
