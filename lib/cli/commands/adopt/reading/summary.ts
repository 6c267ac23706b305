import { printable } from "../../../terminal/escape";
import { DaemonKind, Survey } from "../survey";

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** One line that says what was read. */
export function summaryOf({ machines, marathons, metronomes }: Survey): string {
  const daemons = (kind: DaemonKind) =>
    machines.flatMap((machine) => machine.daemons.filter((daemon) => daemon.kind === kind)).length;
  const parts = [
    counted(daemons("zookeeper"), "ZooKeeper member"),
    counted(daemons("master"), "master"),
    counted(daemons("agent"), "agent"),
    counted(daemons("marathon"), "Marathon instance"),
    counted(daemons("metronome"), "Metronome instance"),
    counted(marathons.flatMap(({ applications }) => applications).length, "application"),
    counted(marathons.flatMap(({ pods }) => pods).length, "pod"),
    counted(metronomes.flatMap(({ jobs }) => jobs).length, "job"),
  ].filter((part) => !part.startsWith("0 "));
  return `Read ${counted(machines.length, "machine")}: ${parts.join(", ") || "no daemon of a cluster"}.`;
}

/** Lines that name everything that could not be read. Machines with the same problem share one. */
export function missingParts({ unreachable, gaps }: Survey): string[] {
  const problems = [
    ...unreachable.map(({ host, reason, fix }) => ({ machine: host, text: `not reached: ${reason}; ${fix}` })),
    ...gaps,
  ];
  const machines = new Map<string, string[]>();
  for (const { machine, text } of problems) {
    machines.set(text, [...(machines.get(text) ?? []), ...(machine === undefined ? [] : [machine])]);
  }
  return [...machines].map(([text, names]) => printable(`  ${names.join(", ") || "cluster"}: ${text}`));
}
