import type { MoveManifest } from "../../lib/contracts/manifests/move";
import { DeployedStack } from "../cluster/cluster";
import { moveIn } from "../cluster/stage-records";
import { resourcesIn, valueOf } from "../cluster/state";
import { Terraform } from "../cluster/terraform";
import { Failure } from "../failure";
import { manifestsOf } from "../stacks/manifests";
import { CROSS_STACK, Stack } from "../stacks/stacks";
import { stackNameOf } from "../voters/app";
import { voterSetsOf } from "./members";
import { hostsWith, OldHost } from "./old-hosts";
import { Progress, VOTER_KINDS } from "./progress";

/** Whether the move is over: the state has the voters where the program puts them. The old hosts may no longer exist then. */
export function hasMoved(move: MoveManifest, { state }: DeployedStack): boolean {
  const isThere = (place: string, hostnames: readonly string[] = []) =>
    valueOf<string[]>(state.get(place)?.input)?.some((name) => name === "AWS" || hostnames.includes(name)) === true;
  const voters = VOTER_KINDS.flatMap((kind) => move[kind] ?? []);
  return moveIn(state) === undefined && voters.every(({ place, hostnames }) => isThere(place, hostnames));
}

/** The record of a move that has not begun. Throws an error if the program's machines cannot take the cluster. */
export function firstProgress(
  move: MoveManifest,
  hosts: readonly OldHost[],
  goal: readonly Stack[],
  stack: DeployedStack,
): Progress {
  const manifests = goal.flatMap(manifestsOf);
  const sets = voterSetsOf(move, hosts, manifests);

  const deployed = resourcesIn(stack.state);
  const inCluster = new Set(move.connections.flatMap(({ from, to }) => [from.nodes, to.nodes]));
  const created = goal
    .filter((candidate) => stackNameOf(candidate) === stack.name)
    .flatMap(manifestsOf)
    .filter(
      ({ path, kind, resources }) =>
        inCluster.has(path) && kind !== "scaling" && !resources.some((address) => deployed.has(address)),
    );
  const unreachable = created.find(({ operations }) => operations.access === undefined);
  if (unreachable !== undefined) {
    throw new Failure(
      `[${move.path}] new machines need \`access\`, and ${unreachable.path} has none`,
      "remove DefaultSetting.ACCESS from `ignoreDefaults`, or add them after the move",
    );
  }

  const newNodePaths = created.map(({ path }) => path);
  for (const kind of VOTER_KINDS) {
    const { path, nodes = "" } = move[kind] ?? {};
    if (path !== undefined && newNodePaths.includes(nodes) !== (sets[kind] !== undefined)) {
      throw sets[kind] === undefined
        ? new Failure(`[${move.path}] ${path} has new machines, but from has none of its old ones`, "add them")
        : new Failure(
            `[${move.path}] ${path} must move to nodes that are not deployed yet, got ${nodes}`,
            "use new nodes. After going back, first deploy the reverted code",
          );
    }
  }

  const hasAgents = manifests.some(({ operations }) =>
    operations.services.some((service) => service.kind === "agents" && service.masters === move.masters.nodes),
  );
  if (!hasAgents && hostsWith("agents", hosts).length > 0) {
    throw new Failure(`[${move.path}] the tasks of the old agents need new agents, and the app has none`, "add a MesosAgentPool");
  }

  const voters = VOTER_KINDS.flatMap((kind) => hostsWith(kind, hosts));
  const oldChecks = Object.fromEntries(voters.map(({ machine, checks }) => [machine.hostname, checks]));
  return { ...sets, serial: 0, phase: "voters", oldChecks, held: newNodePaths, newNodes: [], frameworks: [] };
}

/** The other deployed stacks that refer to the move's stack, or that have machines of its cluster. */
export async function clientStacksOf(name: string, move: MoveManifest, goal: readonly Stack[]): Promise<string[]> {
  const inCluster = new Set(move.connections.flatMap(({ from, to }) => [from.nodes, to.nodes]));
  const isClient = (stack: Stack) =>
    CROSS_STACK + name in (stack.json.data?.terraform_remote_state ?? {}) ||
    manifestsOf(stack).some(({ path }) => inCluster.has(path));
  const names = new Set<string>();
  for (const stack of goal.filter((candidate) => stackNameOf(candidate) !== name && isClient(candidate))) {
    if ((await new Terraform(String(stack.directory)).state()).size > 0) {
      names.add(stackNameOf(stack));
    }
  }
  return [...names];
}
