// What a command promises with its exit status.
import { DAY, HOUR } from "../runtime/clock";
import type { Run } from "../story/run";
import type { Code } from "../terraform/code";
import { configurationOf } from "../terraform/configuration";
import { Machine } from "../world/machine";
import { World } from "../world/world";
import { isReconfiguring } from "./healthy";

/** Nobody takes work from before this time for the result of today's command. */
const MAX_AGE = 7 * DAY;

/** Undefined if a successful run has done what it was asked for, and what it has printed. */
export function brokenPromiseOf(world: World, run: Run, runs: readonly Run[]): string | undefined {
  const { machines, workload } = world;
  const since = Math.max(beginningOf(run, runs), run.startedAt - MAX_AGE);
  const accepted = run.words.filter((_, index) => run.words[index - 1] === "--accept-loss");
  const named = machines.filter(({ hostname }) => run.words.includes(hostname) && !accepted.includes(hostname));
  const all = (found: readonly Machine[], problem: string) => (found.length > 0 ? `${found[0].hostname} ${problem}` : undefined);
  const undisturbed = machines.filter(({ lastFaultAt }) => lastFaultAt < run.startedAt);
  const reachable = undisturbed.filter(({ recordedChecks }) => recordedChecks !== undefined);
  const isAlone = runs.every((other) => other === run || (other.endedAt ?? Infinity) < run.startedAt);
  const drained = workload.registered.filter(({ drain }) => drain?.by === run && !drain.isHeld).map(({ machine }) => machine);
  if (drained.length > 0) {
    return all(drained, "is still drained");
  }
  if (run.words.includes("--give-up")) {
    return undefined;
  }
  switch (run.words[0]) {
    case "reboot": {
      const claimed = [...named, ...machinesIn(world, /^Rebooted (.*)\.$/m.exec(run.output))];
      return all(
        claimed.filter(({ bootedAt, isUp }) => isUp && bootedAt < since),
        "has not rebooted",
      );
    }
    case "restart": {
      const claimed = [...named, ...machinesIn(world, /^Restarted \S+ on (.*)\.$/m.exec(run.output))];
      return all(
        claimed.filter((machine) => machine.unit(run.words[1]).startedAt < since),
        "has not restarted",
      );
    }
    case "replace": {
      // This command names the machines that it has only checked.
      const start = run.output.includes("which an earlier run has replaced") ? beginningOf(run, runs) : since;
      return all(
        named.filter(({ launched }) => launched < start),
        "has its old instance",
      );
    }
    case "drain": {
      const isWrong = ({ hostname }: Machine) =>
        (workload.agents.get(hostname)?.drain === undefined) !== run.words.includes("--undo");
      return all(
        named.filter((machine) => isAlone && undisturbed.includes(machine) && isWrong(machine)),
        "is not as requested",
      );
    }
    case "rotate":
      return all(
        reachable.filter(({ hasOldSecret, isUp }) => isAlone && isUp && hasOldSecret && isInStack(world, run)),
        "has the old secret",
      );
    case "drift":
      return all(
        reachable.filter(({ drifted }) => isAlone && drifted !== undefined && isInStack(world, run)),
        "still differs",
      );
    case "reconfigure":
      return isAlone ? problemOfVoters(world, run) : undefined;
    case "restore":
      return isAlone && undisturbed.length === machines.length && !/nothing was changed/.test(run.output)
        ? problemOfRestore(world, run, beginningOf(run, runs))
        : undefined;
    default:
      return undefined;
  }
}

/** Whether a run has yielded the lock, although it was the only command. A killed command can still send a write. */
export function yieldsWithoutRival(run: Run, runs: readonly Run[]): boolean {
  const others = runs.filter((other) => other !== run && other.kind === "command");
  return run.output.includes("has come first") && others.every(({ endedAt = Infinity }) => endedAt < run.startedAt - HOUR);
}

/** A finished change of the voters stays finished, until the code changes again. */
export function lastingResultOf(world: World, run: Run): (() => string | undefined) | undefined {
  if (run.words[0] !== "reconfigure" || run.words.includes("--give-up") || isReconfiguring(world)) {
    return undefined;
  }
  const isCurrent = () => world.code.layout === run.code.layout && world.code.voters === run.code.voters;
  let isOver = false;
  return () => {
    isOver ||= !isCurrent();
    return !isOver && isReconfiguring(world)
      ? `the change of voters that ${run.name} has finished is unfinished again`
      : undefined;
  };
}

/** Old hosts leave the stack with a move. */
function isInStack(world: World, { code }: Run): boolean {
  return code.layout !== "moved" && world.machines.length === configurationOf(code).machines.length;
}

/** Whether the program has all members of both quorums, and all of its machines are deployed. */
export function hasVotersOf({ quorums, backend }: World, code: Code): boolean {
  const { machines } = configurationOf(code);
  const isDeployed = machines.every(({ networkInterface, step }) => backend.resources.has(String(networkInterface ?? step)));
  const isPlanned = ({ hostname }: Machine) => machines.some((machine) => machine.hostname === hostname);
  return isDeployed && quorums.every(({ members }) => members.every(isPlanned));
}

function problemOfRestore({ rules, quorums, zooKeeper }: World, { words }: Run, since: number): string | undefined {
  // Restored masters elect no leader while ZooKeeper is down for a different reason, and the command names its members.
  const isZooKeeperDown = zooKeeper.members.some((member) => member.unit("zookeeper").isBroken || member.isCutFromCluster);
  if (rules.isRestoreDue && !isZooKeeperDown) {
    return "a quorum still lacks its data";
  }
  const named = quorums.find(({ service }) => words.join(" ").includes(`--backup ${service}`));
  const withOldVolume = named?.members.find(({ volumes }) => Number(volumes.get(named.service)?.created) < since);
  return withOldVolume && `${withOldVolume.hostname} has not returned to the backup`;
}

function problemOfVoters(world: World, { code, output }: Run): string | undefined {
  if (isReconfiguring(world)) {
    return "the change of voters is not finished";
  }
  if (code.layout === "hosts" && output.startsWith("Changed nothing")) {
    return undefined;
  }
  if (!hasVotersOf(world, code)) {
    return "the cluster does not have the voters of the program";
  }
  const hasScheduler = world.machines.some((machine) => machine.isEnabled("marathon") && !world.hasWrongZkPath(machine));
  return output.includes("The cluster has moved") && !hasScheduler ? "no Marathon has taken over the tasks" : undefined;
}

/** The start of the first run that this one continues. */
function beginningOf(run: Run, runs: readonly Run[]): number {
  const verbOf = ({ words }: Run) => words[0];
  const isUnfinished = ({ status, endedAt, output }: Run) =>
    status !== 0 || Number(endedAt) >= run.startedAt || output.includes("cannot release the cluster's lock");
  const earlier = runs.filter((other) => verbOf(other) === verbOf(run) && isUnfinished(other));
  return Math.min(...earlier.map(({ startedAt }) => startedAt));
}

/** The machines in a printed list, such as "node-1, agents-0001..agents-0003". */
function machinesIn({ machines }: World, match: RegExpExecArray | null): Machine[] {
  const ranges = (match?.[1] ?? "").split(", ").map((range) => range.split(".."));
  return machines.filter(({ hostname }) => ranges.some(([first, last = first]) => first <= hostname && hostname <= last));
}
