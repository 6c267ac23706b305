import { parseJson } from "../../../../lib/core/parse-json";
import { flagsOf } from "../../../../lib/mesos/flags/flag-catalogue";
import { Daemon, DaemonKind, InventoryMachine, MarathonState, MesosState, MetronomeState, Setting, SshLogin } from "../inventory";

/** The input of `programs/cli/adopt/machine.py`. */
export interface MachineRequest {
  /** The key of the digests in markers. */
  readonly key: string;
  /** Whether the user has named this machine. */
  readonly isFirst: boolean;
  readonly flags: Readonly<Record<"master" | "agent", FlagTable>>;
}

export interface FlagTable {
  readonly types: Readonly<Record<string, string>>;
  /** Current names by former names. */
  readonly aliases: Readonly<Record<string, string>>;
}

function flagTable(scope: "master" | "agent"): FlagTable {
  const flags = flagsOf(scope);
  return {
    types: Object.fromEntries(flags.map(({ name, type }) => [name, type])),
    aliases: Object.fromEntries(flags.flatMap(({ name, formerly }) => (formerly ? [[formerly.name, name]] : []))),
  };
}

export function flagTables(): MachineRequest["flags"] {
  return { master: flagTable("master"), agent: flagTable("agent") };
}

/** The output of `programs/cli/adopt/machine.py`. Its markers hold digests, and not yet numbers. */
export interface MachineReport extends Omit<InventoryMachine, "address" | "ssh" | "daemons"> {
  readonly hostKeys: readonly string[];
  readonly daemons: readonly DaemonReport[];
  readonly gaps: readonly string[];
  readonly notes: readonly string[];
}

export interface DaemonReport extends Omit<Daemon, "disagreements"> {
  /** What the next start would get. */
  readonly configuredSettings: Readonly<Record<string, Configured>>;
  readonly configuredEnvironment: Readonly<Record<string, Configured>>;
  /** False if a script that was not understood can set more. */
  readonly isStartKnown: boolean;
  /** The address of a Mesos daemon's socket, or 127.0.0.1 if it listens on all addresses. */
  readonly listensOn?: string;
  readonly peers: readonly Peer[];
  readonly mesos?: Omit<MesosState, "leader">;
  readonly marathon?: Omit<MarathonState, "machines">;
  readonly metronome?: Omit<MetronomeState, "machines">;
  /** Why `marathon` or `metronome` is missing. */
  readonly apiFailure?: string;
}

/** `value` is missing if a command computes it. */
export type Configured = Partial<Omit<Setting, "source">>;

/** A daemon that the cluster refers to. */
export interface Peer {
  readonly kind: DaemonKind;
  readonly name?: string;
  readonly address?: string;
  /** A framework can run as a task on an agent. */
  readonly mayBeTask?: boolean;
}

export interface Visit {
  readonly report: MachineReport;
  readonly ssh: SshLogin;
}

const REPORT = /^machine-report (.*)$/m;

/** Undefined if the output has no complete report. */
export function parseMachineReport(output: string): MachineReport | undefined {
  return withoutNulls(parseJson(REPORT.exec(output)?.[1] ?? "")) as MachineReport | undefined;
}

/** These stay as the APIs have returned them. */
const VERBATIM = new Set(["applications", "pods", "groups", "jobs", "info"]);

/** Python writes null for what is optional here. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.map(withoutNulls);
  }
  if (typeof value !== "object" || value === null) {
    return value;
  }
  const entries = Object.entries(value).filter(([, item]) => item !== null);
  // Python 2.7 has no order of keys.
  entries.sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([name, item]) => [name, VERBATIM.has(name) ? item : withoutNulls(item)]));
}
