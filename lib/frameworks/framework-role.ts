import { escapeDoubleQuoted, systemdUnit } from "../machine/files/formats";
import { SecretFile } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { Secret } from "../machine/secrets/secret";
import { secretFile } from "../machine/secrets/secret-files";
import { sandbox } from "../machine/services/sandbox";
import { LibprocessTls, libprocessTlsVariables } from "../mesos/security/libprocess-tls";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { masterUrlOrFile, splitAtPassword, ZkAuthentication, ZkConnection } from "../mesos/security/zk-authentication";
import { InstalledLibrary } from "../packages/native-java-library";

type Content = SecretFile["content"];

/** An environment variable: its name and its value. */
export type Variable = readonly [string, string];

/** Returns the variables that have a value. */
export function definedVariables(variables: Readonly<Record<string, string | undefined>>): Variable[] {
  return Object.entries(variables).filter((entry): entry is [string, string] => entry[1] !== undefined);
}

/** Returns the variables of libprocess. They set an address that masters and agents can reach, and a fixed port for the security groups. */
export function libprocessVariables(
  machine: MachineFacts,
  service: string,
  port: number,
  { library, libprocessTls }: { readonly library?: InstalledLibrary; readonly libprocessTls?: LibprocessTls },
): Variable[] {
  const variables = definedVariables({
    LIBPROCESS_IP: machine.privateIp,
    LIBPROCESS_PORT: String(port),
    MESOS_NATIVE_JAVA_LIBRARY: library?.path,
    LD_LIBRARY_PATH: library?.libraryPath,
    SASL_PATH: library?.saslPath,
  });
  return [...variables, ...libprocessTlsVariables(service, libprocessTls)];
}

/** Returns the URL of the masters, or the file that holds it. */
export function masterUrlFor(service: string, user: string, masters: ZkConnection): ReturnType<typeof masterUrlOrFile> {
  return masterUrlOrFile(masters, { path: `/etc/${service}/mesos-zk`, owner: user, before: [service] });
}

/** Returns the path of a file with secret variables. Only systemd reads it, as root, so that no list of processes shows the secrets. */
export function secretsFile(service: string): string {
  return `/etc/${service}/secrets`;
}

/** Returns that file for variables and their secrets, if there are any. */
export function secretVariablesFile(service: string, content: Content): SecretFile[] {
  return content.length === 0 ? [] : [secretFile(service, "root", secretsFile(service), content)];
}

/** Returns one line of that file. The value is `prefix`, followed by the secret. */
export function secretVariable(name: string, secret: Secret, prefix = ""): Content {
  return [`${name}="${prefix}`, { secret: secret._reference, escape: "environment" }, '"\n'];
}

/** Returns the file with the secret for the masters. It has no line break at its end, because frameworks read all bytes as the secret. */
export function mesosSecretFile(service: string, user: string, { secret }: MesosCredential): SecretFile {
  return secretFile(service, user, `/etc/${service}/mesos-secret`, secret);
}

export interface FrameworkUnit {
  readonly description: string;
  readonly documentation: string;
  readonly user: string;
  /** Required files with variables. */
  readonly environmentFiles: readonly string[];
  readonly workingDirectory: string;
  /** Commands that must succeed before each start. */
  readonly execStartPre?: readonly string[];
  readonly execStart: string;
  /** Whether the user is that of `adoptedSettings`. It exists already, and the service has no sandbox. */
  readonly isKeptUser?: boolean;
}

/** Returns the unit of a framework. It always restarts, because frameworks exit when they lose their leadership or ZooKeeper. */
export function frameworkUnit(os: OperatingSystem, unit: FrameworkUnit): string {
  return systemdUnit({
    Unit: {
      Description: unit.description,
      Documentation: unit.documentation,
      After: "network-online.target",
      Wants: "network-online.target",
    },
    Service: {
      User: unit.user,
      WorkingDirectory: unit.workingDirectory,
      EnvironmentFile: unit.environmentFiles,
      ExecStartPre: unit.execStartPre ?? [],
      ExecStart: unit.execStart,
      // Exit status of the JVM after SIGTERM.
      SuccessExitStatus: 143,
      Restart: "always",
      // Stays below five starts in ten seconds, after which systemd gives up.
      RestartSec: 5,
      LimitNOFILE: 16_384,
      ...(unit.isKeptUser === true ? {} : sandbox(os)),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}

/** Returns the content of a file with the URL of a framework's state, which includes the password. */
export function stateUrl(zkUrl: string, { username, password }: ZkAuthentication): Content {
  const [before, after] = splitAtPassword(zkUrl, username);
  return [before, { secret: password._reference, escape: "marathonZkUrl" }, `${after}\n`];
}

/** Returns the same URL as a line of a file with variables. */
export function stateUrlVariable(name: string, zkUrl: string, { username, password }: ZkAuthentication): Content {
  const [before, after] = splitAtPassword(zkUrl, username).map(escapeDoubleQuoted);
  return [`${name}="${before}`, { secret: password._reference, escape: "marathonZkVariable" }, `${after}"\n`];
}
