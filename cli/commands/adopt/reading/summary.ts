import { groupsOf } from "../../../collections";
import { printable } from "../../../terminal/escape";
import { counted } from "../../../terminal/formats";
import { daemonsOf } from "../instance";
import { DaemonKind, Inventory } from "../inventory";

/** One line that says what was read. */
export function summaryOf(inventory: Inventory): string {
  const { machines, marathons, metronomes } = inventory;
  const daemons = (kind: DaemonKind) => daemonsOf(inventory, kind).length;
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
export function missingParts({ unreachable, gaps }: Inventory): string[] {
  const problems = [
    ...unreachable.map(({ host, reason, fix }) => ({ machine: host, text: `not reached: ${reason}; ${fix}` })),
    ...gaps,
  ];
  return groupsOf(problems, ({ text }) => text).map((same) =>
    printable(`  ${same.flatMap(({ machine }) => machine ?? []).join(", ") || "cluster"}: ${same[0].text}`),
  );
}
