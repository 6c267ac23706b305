import { groupsOf, largestFirst } from "../../../../collections";
import { Instance } from "../../instance";
import { Daemon, Inventory, InventoryMachine, Setting } from "../../inventory";
import { Code, OptionalSetting } from "../code/code";
import { Program } from "../code/program";
import { NoteKind, Notes, someOf } from "../notes";
import { whyNotLiteral } from "../text";

/** What the parts of a project share while they are written. */
export interface Draft {
  readonly inventory: Inventory;
  readonly program: Program;
  readonly notes: Notes;
}

/** Without these settings, a cluster can lose data, tasks, or protection. */
const VITAL =
  /dir|(?<!sup|re)port|address|_ip6?$|^zk|auth|credential|secret|passw|acl|ssl|secure|jaas|sasl|keystore|firewall|whitelist|modules|hooks|plugin|role|user|registry$|^resources|attributes|domain|isolation|containerizers|launcher|cgroups_(root|hier)|checkpoint|failover|^ha$|features/i;

/** Settings that differ between equal daemons. The library derives them from the machine. */
const OF_MACHINE = /^(ip|hostname|hostname_lookup|ip_discovery_command|LIBPROCESS_IP|METRONOME_LEADER_ELECTION_HOSTNAME)$/;

/** Settings for which the machine's own address is the same as no value. */
const OWN_ADDRESS = /^(advertise_ip|LIBPROCESS_ADVERTISE_IP)$/;

/** Settings with a list of servers, whose order and spelling do not matter. */
const SERVERS = /^(zk|master|METRONOME_ZK_URL|METRONOME_MESOS_MASTER_URL)$/;

/** Options of start scripts, which the library's units replace: logging, the process ID, and what happens without memory. */
export const OF_START_SCRIPT =
  /^-(D(zookeeper\.(log\.|root\.logger)|log4j\.configuration|logback\.configurationFile|logger\.file|pidfile\.path|user\.dir|java\.library\.path|java\.util\.logging\.)|XX:(OnOutOfMemoryError|\+ExitOnOutOfMemoryError))/;

/** Lines of a unit that the library's units and the project's properties replace. */
const USUAL_DIRECTIVE =
  /^(Description|Documentation|WantedBy|Type|User|Group|ExecStart|Environment(File)?|Restart(Sec)?|KillMode|LimitNOFILE|SyslogIdentifier)=|^(After|Wants)=network[\w-]*\.target$/;

/** The settings and variables of a daemon that equal daemons share. */
function sharedSettings({ machine, daemon }: Instance): Array<[string, Setting]> {
  return Object.entries({ ...daemon.environment, ...daemon.settings })
    .filter(([name, { value }]) => !OF_MACHINE.test(name) && !(OWN_ADDRESS.test(name) && value === machine.address))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Everything that equal daemons have in common, by name. */
export function fingerprint(instance: Instance): Record<string, string> {
  const { version = "", javaOptions = [], package: name } = instance.daemon;
  const valueOf = (key: string, value: string) =>
    key.startsWith("server.") ? "" : SERVERS.test(key) ? value.replace(/^(zk:\/\/(?:.*@)?)[^/]*/, "$1...") : value;
  return {
    ...Object.fromEntries(sharedSettings(instance).map(([key, { value }]) => [key, valueOf(key, value)])),
    version: instance.machine.packages.find((each) => each.name === name)?.version ?? version,
    "Java options": javaOptions.filter((option) => !OF_START_SCRIPT.test(option)).join(" "),
  };
}

/** Hands out each setting of equal daemons once, so that the remaining ones are known. */
export class Settings {
  public readonly daemon: Daemon;
  public readonly machine: InventoryMachine;
  private readonly remaining: Map<string, Setting>;

  /** If the daemons differ, the most frequent settings count. */
  public constructor(
    private readonly notes: Notes,
    public readonly subject: string,
    public readonly instances: readonly Instance[],
  ) {
    const [[usual], ...others] = largestFirst(groupsOf(instances, fingerprint));
    ({ daemon: this.daemon, machine: this.machine } = usual);
    this.remaining = new Map(sharedSettings(usual));
    const user = ["master", "agent"].includes(this.daemon.kind) ? "root" : this.daemon.kind;
    if (this.daemon.user !== user) {
      this.note("change", `It runs as ${user} instead of ${this.daemon.user}.`);
    }
    const directives = instances
      .flatMap(({ daemon }) => daemon.unit?.files ?? [])
      .filter((file) => file.package === undefined && !file.path.startsWith("/run/"))
      .flatMap(({ text }) => text.match(/^[A-Z][A-Za-z]+=.*/gm) ?? [])
      .filter((line) => !USUAL_DIRECTIVE.test(line));
    if (directives.length > 0) {
      const lines = [...new Set(directives)].join("; ");
      this.note(
        "change",
        `The library's unit lacks these lines of yours: ${lines}. Use \`limits\` or \`MachineContent\` for those that you need.`,
      );
    }
    for (const group of others) {
      const [wanted, own] = [usual, group[0]].map((each) => new Map(Object.entries(fingerprint(each))));
      const where = someOf(group.map(({ machine }) => machine.hostname));
      for (const name of new Set([...wanted.keys(), ...own.keys()].filter((each) => wanted.get(each) !== own.get(each)))) {
        const difference = `${name} is ${own.get(name) || "not set"} on ${where}, but ${wanted.get(name) || "not set"} on ${usual.machine.hostname}.`;
        this.lose(
          name === "version" || VITAL.test(name),
          `${difference} The project has the second value for all.`,
          "Make them equal",
        );
      }
    }
  }

  public note(kind: NoteKind, text: string): void {
    this.notes.add(kind, this.subject, text);
  }

  /** Returns a setting as it is, also with a password. */
  public take(name: string): Setting | undefined {
    const setting = this.remaining.get(name);
    this.remaining.delete(name);
    return setting;
  }

  /** Returns a value that the project can contain. Reports any other. */
  public text(name: string): string | undefined {
    const value = this.take(name)?.value;
    const reason = value === undefined ? undefined : whyNotLiteral(`${name}=${value}`);
    if (reason !== undefined) {
      this.lose(true, `The project omits ${name}, which ${reason}.`, "Move it into a file, or remove it");
      return undefined;
    }
    return value;
  }

  /** Returns the property for a setting, unless the running value is the library's default. */
  public property(
    name: string,
    byDefault: string | undefined,
    convert: (text: string) => Code = String,
  ): OptionalSetting | undefined {
    const text = this.text(name);
    return text === undefined || text === byDefault ? undefined : optional(name, text, convert(text));
  }

  /** The names that nobody has taken yet. */
  public names(kind: "settings" | "environment"): string[] {
    return [...this.remaining.keys()].filter((name) => Object.hasOwn(this.daemon.settings, name) === (kind === "settings"));
  }

  /** Returns the remaining settings or variables for a property such as `extraFlags`. */
  public rest(kind: "settings" | "environment"): Record<string, Code> {
    return Object.fromEntries(this.names(kind).map((name) => [name, this.property(name, undefined)]));
  }

  /** Reports a setting that the project lacks. */
  public omit(name: string, reason: string, isVital = VITAL.test(name)): void {
    this.take(name);
    const { value } = { ...this.daemon.environment, ...this.daemon.settings }[name];
    this.lose(isVital, `The project omits ${name}=${value}, because ${reason}.`, "Make the daemons run without it");
  }

  private lose(isVital: boolean, text: string, fix: string): void {
    this.note(isVital ? "first" : "change", isVital ? `${text} ${fix}, and adopt again.` : text);
  }
}

/** The property for a setting of a daemon. The setting's name decides whether it is vital. */
export function optional(name: string, text: string, value: Code): OptionalSetting {
  return new OptionalSetting(value, `${name}=${text}`, VITAL.test(name));
}

/** The library's limit is enough for a daemon that has a lower one. */
export function limitsOf({ instances }: Settings): Code {
  const nofile = Math.max(...instances.map(({ daemon }) => daemon.openFiles ?? 0));
  return nofile > 16_384
    ? { nofile: new OptionalSetting(Math.min(nofile, 1_048_576), `a limit of ${nofile} open files`, false) }
    : undefined;
}

/** A number, or else the text, which the library then refuses with its own explanation. */
export function numberOf(text: string): number | string {
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text.trim()) && Number.isFinite(Number(text)) ? Number(text) : text;
}

/** Directories are the same without a slash at the end. */
export function directoryOf(text: string): string {
  return text.replace(/\/+/g, "/").replace(/(?<=.)\/$/, "");
}
