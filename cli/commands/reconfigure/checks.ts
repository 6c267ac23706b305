import { crowdedZones } from "../../../lib/contracts/voters/crowded-zones";
import { toleratedFailures } from "../../../lib/contracts/voters/stages";
import { Cluster, DeployedStack, Nodes } from "../../cluster/cluster";
import { namesOf } from "../../cluster/names";
import { describeChange } from "../../cluster/plan";
import { isRecord } from "../../cluster/stage-records";
import { Terraform } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { manifestsOf } from "../../stacks/manifests";
import { haveSameResources } from "../../stacks/same-resources";
import { Stack } from "../../stacks/stacks";
import { shortList } from "../../terminal/formats";
import { stackNameOf } from "../../voters/app";
import { onlyIn } from "../../voters/steps";
import { VoterChange } from "./changes";

/** The deployed stacks that have the voters, or that differ because of them. */
export async function affectedStacks(
  changes: readonly VoterChange[],
  goal: readonly Stack[],
  current: readonly Stack[],
): Promise<string[]> {
  const names = new Set(changes.flatMap(({ stack, begunIn = [] }) => [stack, ...begunIn]));
  for (const [index, stack] of current.entries()) {
    const differs = !names.has(stackNameOf(stack)) && !haveSameResources(stack, goal[index]);
    if (differs && (await new Terraform(String(stack.directory)).state()).size > 0) {
      names.add(stackNameOf(stack));
    }
  }
  return [...names];
}

/** Throws an error if a new machine has the address of an old machine, because both run at the same time. */
export function checkAddresses({ path, stack: name, now }: VoterChange, goal: readonly Stack[], { machines }: Cluster): void {
  const parts = goal.filter((stack) => stackNameOf(stack) === name);
  const [{ operations }] = parts.flatMap(manifestsOf).filter((manifest) => manifest.path === path);
  const isNew = ({ hostname }: { hostname: string }) => !now.machines.includes(hostname);
  for (const { hostname, networkInterface = "" } of operations.machines.filter(isNew)) {
    const [type, id] = networkInterface.split(".");
    const [address] = (parts[0].json.resource?.[type]?.[id]?.private_ips ?? []) as string[];
    const owner = machines.find((machine) => machine.nodes.path === path && machine.address === address);
    if (owner !== undefined) {
      throw new Failure(
        `[${path}] privateIp of ${hostname} must be free while ${owner.hostname} still runs, got ${address}`,
        "use a different address",
      );
    }
  }
}

/**
 * The plan's lines about other changes in the code, which the first step deploys too. A resumed run cannot tell them from the
 * rest of its unfinished step, so it lists only deletions and replacements.
 */
export async function otherChanges(stacks: readonly DeployedStack[], isResumed: boolean): Promise<string[]> {
  const texts: string[] = [];
  for (const { name, terraform } of stacks) {
    const { changes } = await terraform.preview();
    const all = changes.filter(({ change }) => !isRecord(change.before ?? {})).map(describeChange);
    const losses = all.filter((text) => /^(delete|replace) aws_/.test(text));
    const others = isResumed ? [] : all.filter((text) => !losses.includes(text));
    texts.push(
      ...(losses.length === 0 ? [] : [`In ${name}, the first step will also:`, ...losses.map((text) => `  ${text}`)]),
      ...(others.length === 0
        ? []
        : [`${name} has ${others.length} other changes, which the first step deploys: ${shortList(others)}.`]),
    );
  }
  return texts;
}

/**
 * Machines without `access` keep the list of ZooKeeper's members that they booted with. Returns a warning for the plan, or throws
 * an error if the change would delete every member in that list.
 */
export function checkClientsWithoutAccess({ path, now, goal, begunIn }: VoterChange, { nodes }: Cluster): string[] {
  const leaving = now.zooKeeper === undefined ? [] : onlyIn(now, goal);
  const masters = nodes.filter(({ services }) =>
    services.some((service) => service.kind === "masters" && service.zooKeeper === path),
  );
  const isClient = (group: Nodes) =>
    masters.includes(group) ||
    group.services.some(
      (service) => service.kind !== "traefik" && masters.some((mastersNodes) => mastersNodes.path === service.masters),
    );
  const withoutAccess = nodes.filter((group) => group.access === undefined && isClient(group)).map((group) => group.path);
  if (leaving.length === 0 || withoutAccess.length === 0) {
    return [];
  }
  const problem = `the machines of ${shortList(withoutAccess)} have no \`access\`, so they keep their old list of ZooKeeper's members`;
  // An unfinished change must stay possible, because ordinary plans fail until its end.
  if (leaving.length === now.machines.length && begunIn === undefined) {
    throw new Failure(
      `[${path}] ${problem}, and this change deletes all of those`,
      "give them `access` first, or keep one old member until you have replaced these machines",
    );
  }
  return [`Warning: ${problem}. Replace them before the last of those members is deleted.`];
}

/** A new voter goes to a zone with the fewest voters, so only the choice of those that stay can crowd a zone. Returns warnings for the plan. */
export function zoneWarnings({ path, goal }: VoterChange, { machines }: Cluster): string[] {
  const staying = machines.filter(({ nodes, hostname }) => nodes.path === path && goal.machines.includes(hostname));
  const zones = staying.flatMap(({ zone }) => zone ?? []);
  return crowdedZones(zones, zones.length - toleratedFailures(goal)).map((zone) => {
    const inZone = staying.filter((machine) => machine.zone === zone);
    return `Warning: ${namesOf(inZone)} stay in ${zone}, so the loss of that zone will cost the quorum.`;
  });
}
