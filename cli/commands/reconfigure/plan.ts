import { Stage, toleratedFailures } from "../../../lib/contracts/voters/stages";
import { Cluster, Nodes } from "../../cluster/cluster";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { countedElectionLines } from "../../health/elections";
import { stoppedApplicationLines } from "../../rolling/application-outages";
import { frameworksUsing, mastersUsing } from "../../rolling/stops";
import { Stack } from "../../stacks/stacks";
import { shortList } from "../../terminal/formats";
import { electionsOfResize, withUnfinishedStep } from "../../voters/election-counts";
import { stepText, tableOf, UNFINISHED_STEP } from "../../voters/plan-text";
import { stagesTo, withoutRemoval } from "../../voters/steps";
import { membersWith, missingVote, votersIn } from "../../voters/votes";
import { clientsOf } from "../../voters/zookeeper-clients";
import { VoterChange } from "./changes";
import { checkAddresses, checkClientsWithoutAccess, zoneWarnings, otherChanges } from "./checks";
import { adviceIn, votesIn, zooKeeperMachinesIn } from "./readings";
import { Resize } from "./resize";

/**
 * The error for a resize that cannot begin. The synthesized stacks keep the deployed voters then, because plans with the
 * program's voters fail.
 */
export class UnhealthyVoters extends Failure {}

/**
 * Runs all checks that change nothing, and returns the text of the plan.
 *
 * @param cluster the machines of the current stages
 * @param stacks the names of the stacks that each step deploys
 * @param goal all stacks of the program
 */
export async function planOf(
  resizes: readonly Resize[],
  cluster: Cluster,
  stacks: readonly string[],
  goal: readonly Stack[],
): Promise<string> {
  const health = await ClusterHealth.of(cluster);
  const isResumed = resizes[0].change.begunIn !== undefined;
  resizes.forEach(({ change }) => checkOneGroup(change, cluster));
  if (!isResumed) {
    resizes.forEach(({ change }) => checkHealthy(change, health));
  }
  const deployed = cluster.stacks.filter(({ name }) => stacks.includes(name));
  const texts = await otherChanges(deployed, isResumed);
  for (const resize of resizes) {
    const { change } = resize;
    checkAddresses(change, goal, cluster);
    const warnings = [...checkClientsWithoutAccess(change, cluster), ...zoneWarnings(change, cluster)];
    const readings = votesIn(health, change);
    const stageWithKeptVoters = withoutRemoval(change.goal, change.now, votersIn(readings));
    const stages = stagesTo(change.goal, stageWithKeptVoters ?? change.now, membersWith(readings, "leader"));
    // The user's code can depend on the number of machines, so each stage must synthesize before the first step begins.
    for (const stage of stageWithKeptVoters === undefined ? stages : [stageWithKeptVoters, ...stages]) {
      await resize.synthesize(stage);
    }
    const remaining = { ...change, now: stageWithKeptVoters ?? change.now };
    texts.push(
      planText(remaining, stages),
      ...electionsOf(remaining, stages, cluster),
      ...outagesOf(change, health),
      ...warnings,
    );
    const clients = isResumed ? [] : await clientsOf(zooKeeperMachinesIn(health, change.path), health.machines);
    if (clients.length > 0) {
      texts.push(`These clients of ZooKeeper are not in the stack, and keep their lists: ${clients.join(", ")}.`);
    }
  }
  return [...texts, `Each step deploys ${shortList(stacks)} with your current code.`].join("\n");
}

/** The steps of one group, with the number of voters that can fail after each. */
export function planText({ path, now, goal, begunIn }: VoterChange, stages: readonly Stage[]): string {
  const steps = stages.map((stage, index) => [stepText(stages[index - 1] ?? now, stage), stage] as const);
  const all = [...(begunIn === undefined ? [] : [[UNFINISHED_STEP, now] as const]), ...steps];
  return [
    `${path}: from ${now.machines.join(", ")} to ${goal.machines.join(", ")}`,
    ...tableOf(all.map(([text, stage]) => [String(toleratedFailures(stage)), text])),
  ].join("\n");
}

function electionsOf({ path, now, begunIn }: VoterChange, stages: readonly Stage[], cluster: Cluster): string[] {
  const hasAgents = ({ machines }: Nodes) => machines.some(({ hasAgent }) => hasAgent);
  const otherMasters = mastersUsing(cluster, [path]).filter((nodes) => nodes.path !== path);
  const counts = electionsOfResize(
    stages.map((next, index) => [stages[index - 1] ?? now, next]),
    {
      hasAgents: cluster.nodes.some((nodes) => nodes.path === path && hasAgents(nodes)),
      otherMastersElections: otherMasters.reduce((sum, nodes) => sum + (hasAgents(nodes) ? nodes.machines.length : 1), 0),
    },
  );
  const all = withUnfinishedStep(counts, begunIn === undefined ? [] : [now], ({ machines }) => machines.length);
  return countedElectionLines(all, frameworksUsing(cluster, [path]));
}

/** The voters that leave can also run agents. */
function outagesOf({ path, goal }: VoterChange, health: ClusterHealth): string[] {
  const leaving = health.machines.filter(({ nodes, hostname }) => nodes.path === path && !goal.machines.includes(hostname));
  const stops = leaving.map((machine) => ({ agents: [machine], isCertain: true }));
  return stoppedApplicationLines(health, stops);
}

function checkHealthy(change: VoterChange, health: ClusterHealth): void {
  const [problem] = votesIn(health, change).flatMap((votes) => missingVote(change.now, votes) ?? []);
  if (problem !== undefined) {
    throw new UnhealthyVoters(`all voters must be healthy before the first step, got ${problem}`, adviceIn(health, change.path));
  }
}

function checkOneGroup({ path, now, begunIn }: VoterChange, { machines }: Cluster): void {
  const deployed = machines.filter(({ nodes }) => nodes.path === path).map(({ hostname }) => hostname);
  const elsewhere = now.machines.filter((name) => !deployed.includes(name));
  if (begunIn === undefined && elsewhere.length > 0) {
    throw new Failure(
      `[${path}] the voters ${shortList(elsewhere)} are on different nodes, and this command changes only the machines of one group`,
      "give the component its old nodes back, and change their members",
    );
  }
}
