// What the restore of a quorum does to each member.
import { ClusterMachine } from "../cluster/cluster-machine";
import { timeText } from "../cluster/snapshots";
import { ClusterHealth } from "./cluster-health";
import { DataLoss, goneVolumes, isCertain, Loss } from "./lost-data";
import { isStray } from "./problems";
import { NoAnswer } from "./reading";
import { positionOf } from "./voter-data";

/** The survivor with the newest data. Undefined if there is none, or if the data of one of several is unknown. */
export function newestSurvivor(health: ClusterHealth, { quorum, survivors }: Loss): ClusterMachine | undefined {
  const position = (machine: ClusterMachine) => positionOf(health, machine, quorum.service) ?? [];
  if (survivors.length > 1 && survivors.some((machine) => position(machine).length === 0)) {
    return undefined;
  }
  const newerFirst = (a: ClusterMachine, b: ClusterMachine) =>
    position(b)
      .map((value, index) => value - position(a)[index])
      .find(Boolean) ?? 0;
  return [...survivors].sort(newerFirst).at(0);
}

/** The members that run with their volume, and do not answer. A restore terminates or stops them only if the user names the survivor. */
export function silentMembers(health: ClusterHealth, { quorum: { members, service } }: Loss): ClusterMachine[] {
  return [...members.keys()].filter(
    (machine) => health.reports.get(machine) instanceof NoAnswer && !goneVolumes(health, machine).includes(service),
  );
}

export function membersOf(losses: readonly Loss[]): ClusterMachine[] {
  return [...new Set(losses.flatMap(({ quorum }) => [...quorum.members.keys()]))];
}

/** The members that get new volumes, and those whose instance Terraform has lost. */
export function toTerminate(health: ClusterHealth, losses: readonly DataLoss[]): ClusterMachine[] {
  const lost = losses.filter(isCertain).flatMap((loss) => loss.lost);
  return membersOf(losses).filter(
    (machine) => health.instanceOf(machine) !== undefined && (isStray(health, machine) || lost.includes(machine)),
  );
}

/** The members that need an instance. */
export function toCreate(health: ClusterHealth, losses: readonly DataLoss[]): ClusterMachine[] {
  const terminated = toTerminate(health, losses);
  return membersOf(losses).filter((machine) => terminated.includes(machine) || health.isTerminated(machine));
}

/** The members that get an empty volume for ZooKeeper, because a different quorum is restored. They can elect a member with old data. */
export function emptyZooKeepers(health: ClusterHealth, losses: readonly DataLoss[]): ClusterMachine[] {
  const others = health.quorums.filter((each) => each.name === "ZooKeeper" && !losses.some(({ quorum }) => quorum === each));
  return toCreate(health, losses).filter((machine) =>
    others.some(({ members, service }) => members.has(machine) && goneVolumes(health, machine).includes(service)),
  );
}

/** The volumes that the members have lost, except for those of quorums. Their new instances get empty ones. */
export function otherLosses(health: ClusterHealth, losses: readonly DataLoss[]): string[] {
  // Later backups have the empty volume.
  const before = timeText(Date.now());
  return toCreate(health, losses).flatMap((machine) => {
    const { hostname, nodes } = machine;
    return goneVolumes(health, machine)
      .filter((name) => !health.quorums.some(({ service, members }) => service === name && members.has(machine)))
      .map((name) => {
        const component = nodes.restorable?.find((each) => each.name === name && hostname in each.resources);
        const command = health.cluster.command(`restore ${nodes.stack.name} --before ${before}`);
        const advice = component === undefined ? "" : ` To restore ${component.path} when the quorum is back, run ${command}`;
        return `The volume ${name} of ${hostname} is gone, and the new one is empty.${advice}`;
      });
  });
}
