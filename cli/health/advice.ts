import { parallelismFor } from "../../lib/contracts/stack/parallelism";
import { Cluster, DeployedStack } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf, rangesOf } from "../cluster/names";
import { loginCommand } from "../cluster/remote";
import { cdkCommand } from "../launcher";
import { ClusterHealth } from "./cluster-health";
import { ifAnswered } from "./reading";

/** The next command for machines of one group or pool that have the same problem. */
export type Advice = (machines: readonly ClusterMachine[]) => string;

export const DISK_PERCENT = { warning: 80, failed: 95 };

/** Commands name at most this many machines or ranges, so that they fit on the screen. */
export const MAX_ARGUMENTS = 5;

const isBoot = (path: string) => /^\/boot(\/|$)/.test(path);

/** Opens a shell on the first machine, and says what to run there. */
export function inShell(command: string): Advice {
  return ([machine]) => `${loginCommand(machine)}, and there: ${command}`;
}

/** @param path a mount point, or `workDir` for an agent that only the masters were asked about */
export function forDisk(path: string): Advice {
  return (machines) => {
    const look = inShell(path === "workDir" ? "df -h" : `sudo du -axh -d 3 ${path} | sort -h | tail`)(machines);
    return path === "/" || isBoot(path) || machines[0].volumes.length === 0
      ? look
      : `find what fills the volume, and then make room (see docs/troubleshooting.md#a-disk-is-full): ${look}`;
  };
}

/** The mount point of a disk that is full enough to stop the machine's services. */
export function fullDiskOf(health: ClusterHealth, machine: ClusterMachine): string | undefined {
  return ifAnswered(health.reportOf(machine))?.disks.find(({ path, percent }) => percent >= DISK_PERCENT.failed && !isBoot(path))
    ?.path;
}

/** Whether a service is a member of a quorum, and does not run at all. */
export function isDown({ quorums }: ClusterHealth, machine: ClusterMachine, service: string): boolean {
  return quorums.some((quorum) => quorum.service === service && quorum.members.get(machine) === "down");
}

/** Whether a quorum would end without the machine's vote. */
export function isNeeded({ quorums }: ClusterHealth, machine: ClusterMachine): boolean {
  return quorums.some(({ voting, needed }) => voting.includes(machine) && voting.length <= needed);
}

/** Whether every quorum that commands can see has enough voters and a leader. Otherwise, services fail on sound machines too. */
export function quorumsWork(health: ClusterHealth): boolean {
  return visibleQuorums(health).every(({ voting, needed, leader }) => voting.length >= needed && leader !== undefined);
}

/** The advice for a running service that may only suffer from an election, or from the loss of other machines. Undefined if there is neither. */
export function forSurvivor(health: ClusterHealth, machine: ClusterMachine): Advice | undefined {
  const lost = visibleQuorums(health).flatMap(({ members }) =>
    [...members].flatMap(([member, state]) =>
      member !== machine && ["down", "unknown"].includes(state ?? "unknown") ? member : [],
    ),
  );
  const wait = health.cluster.command("status --wait");
  if (lost.length > 0) {
    return () => `first repair ${namesOf([...new Set(lost)])}, and then run ${wait}`;
  }
  return quorumsWork(health) ? undefined : () => wait;
}

/** The advice for a drained agent. Unless an operator holds it, a command or a deployment has drained it for a short time. */
export function forDrained(health: ClusterHealth, isHeld: boolean): Advice {
  return (machines) => {
    const undo = commandFor(health, "drain --undo", machines);
    if (isHeld) {
      return undo;
    }
    return machines.some(({ awaitsUpdateStep }) => awaitsUpdateStep)
      ? health.cluster.command("replace", machines[0].nodes.stack)
      : `if a command or a deployment was interrupted, run it again; otherwise, run ${undo}`;
  };
}

/** The command line that applies a command to machines of one stack. */
export function commandFor({ cluster }: ClusterHealth, words: string, machines: readonly ClusterMachine[]): string {
  return cluster.command([words, ...rangesOf(machines).slice(0, MAX_ARGUMENTS)].join(" "), machines[0].nodes.stack);
}

/** The command line that deploys a stack, with enough parallelism for its batches. */
export function deployCommand({ nodes }: Cluster, stack: DeployedStack): string {
  const parallelism = parallelismFor(Math.max(0, ...nodes.flatMap((each) => (each.stack === stack ? each.batchSize : []))));
  const options = parallelism === undefined ? [] : [`--terraform-parallelism=${parallelism}`];
  return cdkCommand("deploy", stack.name, ...options);
}

function visibleQuorums({ quorums }: ClusterHealth): ClusterHealth["quorums"] {
  return quorums.filter(({ nodes }) => nodes.access !== undefined);
}
