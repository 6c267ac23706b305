import { flagsOf } from "../../../../mesos/flags/flag-catalogue";
import { MesosBuild } from "../../../../mesos/flags/mesos-build";
import { Daemon, DaemonKind, Survey, SurveyedMachine } from "../survey";
import { Danger } from "./danger";

/** A daemon on its machine. */
export interface Running {
  readonly machine: SurveyedMachine;
  readonly daemon: Daemon;
}

export const DAEMON_NAMES: Readonly<Record<DaemonKind, string>> = {
  zookeeper: "ZooKeeper",
  master: "the master",
  agent: "the agent",
  marathon: "Marathon",
  metronome: "Metronome",
};

/** Without kinds, all daemons. */
export function daemonsOf({ machines }: Survey, ...kinds: readonly DaemonKind[]): Running[] {
  return machines.flatMap((machine) =>
    machine.daemons.filter(({ kind }) => kinds.length === 0 || kinds.includes(kind)).map((daemon) => ({ machine, daemon })),
  );
}

export function valueOf({ daemon }: Running, setting: string): string | undefined {
  return daemon.settings[setting]?.value;
}

/** A flag of Mesos, or its default. */
export function flagOf(running: Running, name: string): string | undefined {
  const { kind, reportedFlags } = running.daemon;
  const fallback = () => flagsOf(kind === "master" ? "master" : "agent").find((flag) => flag.name === name)?.default;
  return valueOf(running, name) ?? reportedFlags?.[name] ?? fallback()?.toString();
}

export function isOn(running: Running, flag: string): boolean {
  return valueOf(running, flag) === "true";
}

/** A danger on the machines of some daemons, or none without daemons. */
export function dangerOn(
  affected: ReadonlyArray<Pick<Running, "machine">>,
  severity: Danger["severity"],
  texts: Pick<Danger, "title" | "why" | "fix" | "blocksApply">,
): Danger[] {
  const title = texts.title.replace(/^the /, "The ");
  return affected.length === 0 ? [] : [{ severity, ...texts, title, machines: affected.map(({ machine }) => machine.hostname) }];
}

/** The different values among daemons, such as `2 on a, b; 1 on c`. Undefined if all have the same one. */
export function differences(all: readonly Running[], describe: (running: Running) => string | undefined): string | undefined {
  const groups = new Map<string, string[]>();
  for (const running of all) {
    const value = describe(running) ?? "none";
    groups.set(value, [...(groups.get(value) ?? []), running.machine.hostname]);
  }
  const text = ([value, names]: [string, string[]]) =>
    `${shortened(value)} on ${names.length > 3 ? `${names.length} machines` : names.join(", ")}`;
  return groups.size > 1 ? [...groups].map(text).join("; ") : undefined;
}

const MAX_SHOWN = 160;

/** A value that fits into a sentence. */
export function shortened(value: string): string {
  const line = value.replace(/\s+/g, " ");
  return line.length > MAX_SHOWN ? `${line.slice(0, MAX_SHOWN)}...` : line;
}

/** The system empties these folders, at a boot or by age. */
export function isTemporary(path: string): boolean {
  return /^\/(tmp|var\/tmp|run|var\/run|dev\/shm)(\/|$)/.test(path);
}

/** The addresses that a name stands for on a machine. */
export function addressesOf({ address, resolves }: SurveyedMachine, name: string): string[] {
  const resolved = Object.hasOwn(resolves, name) && resolves[name].length > 0 ? resolves[name] : [name];
  return resolved.map((each) => (/^(127\.|0\.0\.0\.0$|localhost$)/.test(each) ? address : each));
}

/** The build of a master or an agent, if its version is known. */
export function buildOf({ daemon }: Running): MesosBuild | undefined {
  const [version] = /^\d+\.\d+\.\d+/.exec(daemon.version ?? "") ?? [];
  const isClusterd = /aventer|clusterd/.test(daemon.package ?? "");
  return version === undefined ? undefined : { version, distribution: isClusterd ? "clusterd" : "mesosphere" };
}
