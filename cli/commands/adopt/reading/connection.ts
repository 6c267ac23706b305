import { homedir } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { pythonProgram } from "../../../../lib/bundler/program";
import { asRoot, EXEC_AS_ROOT } from "../../../cluster/as-root";
import { getOrCreate } from "../../../collections";
import { Failure } from "../../../failure";
import { readSavedText } from "../../../saved-file";
import { outputOf, ProcessResult, TimedOut, tryProcess } from "../../../subprocess/subprocess";
import { printable } from "../../../terminal/escape";
import { SshLogin } from "../inventory";
import { CHECK_SECONDS } from "../preview/check-scripts";
import { MachineRequest, parseMachineReport, Visit } from "./machine-report";

export interface ConnectionOptions {
  /** Without it, the SSH configuration decides. */
  readonly user?: string;
  readonly sshConfig?: string;
  readonly acceptNewHostKeys?: boolean;
}

/** A machine could not be read. With `canUseOtherName`, the same machine may answer to a different name. */
export class NotRead extends Failure {
  public constructor(
    what: string,
    fix: string,
    public readonly canUseOtherName = false,
  ) {
    super(printable(what), fix);
  }
}

const SECONDS_FOR_MACHINE = 180;
const NO_PYTHON = 97;

/** Python gets its program on standard input, because a here-document of bash would be a temporary file. */
const REMOTE_COMMAND = `sh -c '${[
  "cd /",
  "for python in python3 python2.7 /usr/libexec/platform-python",
  "do found=$(command -v $python) || continue",
  'set -- "$found" -B -E -c "import json, sys; exec(json.loads(sys.stdin.readline()))"',
  EXEC_AS_ROOT,
  "done",
  `exit ${NO_PYTHON}`,
].join("; ")}'`;

/** These override the user's configuration. A shared connection would skip the check of the host key. */
const SETTINGS = [
  "ConnectTimeout=10",
  "ServerAliveInterval=10",
  "ControlPath=none",
  "ForwardAgent=no",
  "ForwardX11=no",
  "ClearAllForwardings=yes",
  "PermitLocalCommand=no",
  "RemoteCommand=none",
  "UpdateHostKeys=no",
  // Only this level names the key that the machine has accepted.
  "LogLevel=DEBUG1",
];

/** Names come from the cluster, and ssh passes them to the shell of a `ProxyCommand`. */
export const HOST_NAME = /^[a-z\d_][\w.-]*$/i;

/** A busy jump host drops connections before the login. */
const DROPPED = /(kex|ssh)_exchange_identification/;
const ATTEMPTS = 4;

/** Reads machines with the user's own `ssh`, its configuration, and its known hosts. */
export class Connections {
  /** The hosts whose keys were unknown. */
  public readonly newlyTrusted: string[] = [];
  private readonly jumpHosts = new Map<string, Promise<Pick<SshLogin, "proxyJump" | "proxyHostKeys">>>();

  public constructor(private readonly options: ConnectionOptions) {}

  /** Throws `NotRead`. */
  public async visit(host: string, request: MachineRequest): Promise<Visit> {
    if (!HOST_NAME.test(host)) {
      throw new NotRead("this is no host name or IPv4 address", "correct the name in the cluster", true);
    }
    const destination = this.destinationOf(host);
    const input = `${JSON.stringify(pythonProgram("cli.adopt.machine"))}\n${JSON.stringify(request)}\n`;
    const outcome = await this.connect(destination, REMOTE_COMMAND, input, SECONDS_FOR_MACHINE);
    this.newlyTrusted.push(...[...outcome.stderr.matchAll(/Permanently added '([\w.,:[\]-]+)'/g)].map(([, name]) => name));
    const report = outcome.status === 0 ? parseMachineReport(outcome.stdout.toString()) : undefined;
    if (report === undefined) {
      throw explained(host, outcome);
    }
    const settings = await this.settingsOf(destination);
    const [jump] = settings("proxyjump");
    const accepted = /Server accepts key: (.*)/.exec(outcome.stderr)?.[1] ?? "";
    const key = settings("identityfile").find((path) => accepted.startsWith(`${path.replace(/^~/, homedir())} `));
    const notes = settings("proxycommand").map(() => "ssh reaches it with a ProxyCommand; set a bastion in the project's access");
    return {
      report: { ...report, notes: [...report.notes, ...notes] },
      ssh: {
        user: settings("user")[0],
        alias: host,
        host: settings("hostname")[0],
        port: Number(settings("port")[0]),
        hostKeys: report.hostKeys,
        ...(key === undefined ? {} : { privateKeyPath: key.startsWith(`${homedir()}/`) ? key.replace(homedir(), "~") : key }),
        ...(jump === undefined ? {} : await this.jumpOver(jump)),
      },
    };
  }

  /** Runs a shell script as root on a machine that was read, and returns its output. */
  public async run({ alias, host }: SshLogin, script: string): Promise<string> {
    const outcome = await this.connect(
      this.destinationOf(alias ?? host),
      asRoot(["sh"]),
      `{\n${script}\n} < /dev/null\n`,
      CHECK_SECONDS,
    );
    if (outcome.status !== 0) {
      throw explained(host, outcome);
    }
    return outcome.stdout.toString();
  }

  private destinationOf(host: string): string[] {
    return [...(this.options.user === undefined ? [] : ["-l", this.options.user]), "--", host];
  }

  private get configuration(): string[] {
    return this.options.sshConfig === undefined ? [] : ["-F", this.options.sshConfig];
  }

  private async connect(destination: readonly string[], command: string, input: string, seconds: number): Promise<ProcessResult> {
    const { sshConfig, acceptNewHostKeys } = this.options;
    // A jump host gets the file, but no options. The first value of a setting counts.
    const configuration = [
      "BatchMode yes",
      `StrictHostKeyChecking ${acceptNewHostKeys ? "accept-new" : "yes"}`,
      sshConfig === undefined ? "Include ~/.ssh/config\nInclude /etc/ssh/ssh_config" : readSavedText(sshConfig),
    ].join("\n");
    const args = ["-T", ...SETTINGS.flatMap((setting) => ["-o", setting]), ...destination, command];
    for (let count = 1; ; count++) {
      const outcome = await tryProcess("ssh", (file) => ["-F", file(`${configuration}\n`), ...args], {
        input,
        seconds,
      }).catch((error) => {
        throw error instanceof TimedOut
          ? new NotRead(`it did not finish within ${seconds} seconds`, "check its load, its DNS, and its mounts")
          : error;
      });
      const errors = errorLines(outcome).join("\n");
      if (outcome.status !== 255 || !DROPPED.test(errors) || FINAL.test(errors) || count === ATTEMPTS) {
        return outcome;
      }
      await sleep(count * (250 + Math.random() * 1000));
    }
  }

  /** The effective settings of ssh. This opens no connection. */
  private async settingsOf(destination: readonly string[]): Promise<(name: string) => string[]> {
    const lines = (await outputOf("ssh", () => [...this.configuration, "-G", ...destination])).split(/\r?\n/);
    return (name) => lines.filter((line) => line.startsWith(`${name} `)).map((line) => line.slice(name.length + 1));
  }

  /** Terraform does not read the SSH configuration, so the project needs the hosts behind the aliases. */
  private jumpOver(jump: string) {
    const resolve = async () => {
      const hops = await Promise.all(jump.split(",").map((hop) => this.settingsOf(["--", `ssh://${hop.replace("ssh://", "")}`])));
      const last = hops[hops.length - 1];
      const [host, port] = [last("hostname")[0], last("port")[0]];
      const name = last("hostkeyalias")[0] ?? (port === "22" ? host : `[${host}]:${port}`);
      const files = [...last("userknownhostsfile"), ...last("globalknownhostsfile")].flatMap((paths) => paths.split(" "));
      const found = await Promise.all(
        files.map((path) => tryProcess("ssh-keygen", () => ["-F", name, "-f", path.replace(/^~/, homedir())])),
      );
      const keys = found.flatMap(({ stdout }) =>
        [...stdout.toString().matchAll(/^[^#@\s]\S* (\S+ \S+)/gm)].map(([, key]) => key),
      );
      return {
        proxyJump: hops.map((hop) => `${hop("user")[0]}@${hop("hostname")[0]}:${hop("port")[0]}`).join(","),
        proxyHostKeys: [...new Set(keys)],
      };
    };
    return getOrCreate(this.jumpHosts, jump, resolve);
  }
}

/** A jump host reports these before it drops the connection. */
const FINAL = /open failed|Host key verification failed|Permission denied|Could not resolve|connect to host/;

function errorLines({ stderr }: ProcessResult): string[] {
  return stderr
    .split(/\r?\n/)
    .filter((line) => !/^(debug\d|OpenSSH_|Authenticated to|Transferred|Bytes per second|\s*$)/.test(line));
}

function explained(host: string, outcome: ProcessResult): NotRead {
  const lines = errorLines(outcome);
  const find = (pattern: RegExp) => lines.find((line) => pattern.test(line))?.replace(/\.$/, "");
  if (find(/Host key verification failed/) && find(DROPPED)) {
    return new NotRead("the key of its jump host is not in known_hosts, or has changed", "log in there once, and check the key");
  }
  if (find(/IDENTIFICATION HAS CHANGED|REVOKED HOST KEY/)) {
    return new NotRead(
      "its host key differs from the one in known_hosts, or was revoked",
      `find out why; if the machine was reinstalled, run ssh-keygen -R ${host}`,
    );
  }
  if (find(/Host key verification failed/)) {
    return new NotRead(
      "its host key is not in known_hosts",
      "add the key, or trust the network once with --accept-new-host-keys",
      true,
    );
  }
  if (outcome.status === 255) {
    const denied = find(/Permission denied|Too many authentication failures/);
    return denied
      ? new NotRead(denied, "add your key to ssh-agent, or set User and IdentityFile for it in your SSH configuration", true)
      : new NotRead(
          find(FINAL) ?? find(/./) ?? "ssh failed",
          "start the machine, or set HostName, Port, or ProxyJump for it in your SSH configuration",
          true,
        );
  }
  if (outcome.status === NO_PYTHON) {
    return new NotRead("it has no Python", "install python3 there");
  }
  const sudo = find(/^sudo: (?!unable to resolve)|sudo: (command )?not found|sudoers|not allowed to execute/);
  return sudo
    ? new NotRead(sudo, "log in as root, or allow sudo without a password and without a terminal")
    : new NotRead(lines.at(-1) ?? "it answered without a report", "check that a login there gets a shell");
}
