import { IConstruct } from "constructs";
import { program } from "../bundler/program";
import { SSH_PORT } from "../contracts/manifests/access";
import { SSHProvisionerConnection } from "../core/terraform";
import { expression, lazyTemplate, quotedTemplate } from "../terraform/template";
import { escapeTemplate, isTemplate } from "../terraform/template-text";
import { sharedText } from "../terraform/texts/shared-texts";
import { knownHosts } from "./host-keys";
import { SshAccessOptions } from "./machine-access";
import { Candidates, RemoteTarget } from "./management-host";
import { sshConnection } from "./ssh-connection";

export const CHOOSE_HOST = program("terraform/choose-host.sh");

/** Terraform evaluates a connection just before its provisioner runs, so the connection can read a file that an earlier provisioner wrote. */
const CHOICE = ".terraform/mesos-constructs/${self.id}";

/** Position of the chosen machine. It is the first one if the probe could not run, for example on Windows. */
const POSITION = `try(parseint(trimspace(file("${CHOICE}")), 10), 0)`;

/** Placeholder in host keys, which would otherwise repeat the long expression for the address in every line. */
const ANY_HOST = "<host>";

/** A provisioner that probes the candidates, and chooses one for `chosenConnection()`. It never fails a step. */
export function hostProbe(ssh: SshAccessOptions, target: RemoteTarget, candidates: Candidates, scope?: IConstruct) {
  return {
    type: "local-exec" as const,
    command: scope === undefined ? escapeTemplate(CHOOSE_HOST) : lazyTemplate(() => sharedText(scope, CHOOSE_HOST)),
    environment: { CHOICE, ...probeVariables(ssh, target, candidates) },
    // cdktf passes these on, but its types lack them.
    ...{ onFailure: "continue", quiet: true },
  };
}

/** The variables with which OpenSSH logs in to the candidates. */
export function probeVariables(ssh: SshAccessOptions, target: RemoteTarget, { list }: Candidates): Record<string, string> {
  const { bastion, privateKeyPath } = ssh;
  const login = ssh.user ?? target.operatingSystem._facts.imageUser;
  const expanded = (path?: string) =>
    path === undefined ? "" : `\${pathexpand(${isTemplate(path) ? JSON.stringify(path) : expression(path)})}`;
  return {
    HOSTS: list,
    LOGIN: login,
    PORT: `${ssh.port ?? SSH_PORT}`,
    KEY: expanded(privateKeyPath),
    BASTION: bastion === undefined ? "" : `${bastion.user ?? login}@${bastion.host}`,
    ...(bastion && {
      BASTION_PORT: `${bastion.port ?? SSH_PORT}`,
      BASTION_KEY: expanded(bastion.privateKeyPath ?? privateKeyPath),
    }),
  };
}

/** Terraform's connection to the machine that the probe chose, with that machine's host keys. */
export function chosenConnection(
  ssh: SshAccessOptions,
  target: RemoteTarget,
  { list, hostnames }: Candidates,
): SSHProvisionerConnection {
  const host = `\${element(split(" ", ${expression(list)}), ${POSITION})}`;
  const connection = sshConnection(ssh, { ...target, host });
  if (ssh.hostKeys === undefined) {
    return connection;
  }
  const quoted = (text: string) => (isTemplate(text) ? JSON.stringify(text) : quotedTemplate(text));
  const keys = hostnames.map((hostname) => quoted(knownHosts(ssh, ANY_HOST, hostname).hostKey ?? ""));
  return { ...connection, hostKey: `\${replace(element([${keys.join(", ")}], ${POSITION}), "${ANY_HOST}", "${host}")}` };
}
