import { Cluster, DeployedStack } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { machinesNamed, namesOf } from "../cluster/names";
import { outdatedImage, outdatedMachines } from "../cluster/outdated";
import { PoolMember, ScalingPool } from "../cluster/scaling-pool";
import { unfinishedRestores } from "../cluster/unfinished-restores";
import { Failure } from "../failure";
import { isStray, machineProblems } from "../health/problems";
import { Survey } from "../health/survey";
import { withReminders } from "../progress";
import { bootSeconds, isUp } from "../rolling/waiting";
import { isMemberName, membersNamed, rejectPoolNames, Renewal } from "./pools";

/** The work of one run. It comes from the state and the running cluster, so a run continues where the previous one stopped. */
export interface Selection {
  readonly survey: Survey;
  readonly stacks: readonly DeployedStack[];
  /** The machines to replace, with the reasons. */
  readonly reasons: ReadonlyMap<ClusterMachine, string>;
  /** Machines that an earlier run has replaced. They can still be booting, drained, or broken. */
  readonly resumed: readonly ClusterMachine[];
  /** The named machines of Auto Scaling groups. */
  readonly members: readonly PoolMember[];
  /** Names that no Auto Scaling group has. An earlier run can have terminated these machines. */
  readonly missing: readonly string[];
  /** The pools with `scaling` whose old machines are all replaced. */
  readonly renewals: ReadonlyMap<ScalingPool, Renewal>;
  /** What else the user should know before the confirmation. */
  readonly notes: readonly string[];
}

/** @param names host names, ranges, or instance IDs, or none for all outdated machines */
export async function select(cluster: Cluster, names: readonly string[], volumes: readonly string[]): Promise<Selection> {
  checkRestores(cluster);
  await rejectPoolNames(cluster, names);
  const chosen = cluster.machines.filter(({ nodes }) => nodes.isChosen);
  const chosenPools = cluster.pools.filter(({ nodes }) => nodes.isChosen);
  const memberNames = names.filter((name) => isMemberName(cluster, name));
  if (memberNames.length > 0 && volumes.length > 0) {
    throw new Failure(`${memberNames[0]} has no data volumes, because its pool has \`scaling\``, "remove --volume");
  }
  const named = machinesNamed(
    chosen,
    names.filter((name) => !memberNames.includes(name)),
    chosenPools.map(({ name }) => name),
  );
  checkNamed(named, volumes);
  const candidates = names.length > 0 ? named : chosen.filter(({ nodes }) => nodes.kind !== "hosts");
  const pools = names.length > 0 ? [] : chosenPools;
  const stacks = [...new Set([...candidates, ...pools].map(({ nodes }) => nodes.stack))];
  const { outdated, images, pending } = await compare(cluster, stacks);
  const fresh = chosen.filter(({ nodes, isFresh }) => isFresh && stacks.includes(nodes.stack));
  const survey = await Survey.of(cluster, { replaced: fresh });
  const isBooting = (machine: ClusterMachine) =>
    Date.now() < Date.parse(survey.instanceOf(machine)?.launched ?? "") + bootSeconds(machine) * 1000;
  const done = new Set(
    fresh.filter((machine) => isUp(survey, machine) || (isBooting(machine) && survey.powerOf(machine) !== "stopped")),
  );
  const reasonOf = (machine: ClusterMachine) => {
    // After an interruption, the new volume can already have data.
    if (volumes.length > 0 && !done.has(machine)) {
      return `with the ${volumes.length > 1 ? "volumes" : "volume"} ${volumes.join(", ")}`;
    }
    const isNamed = names.length > 0 && !done.has(machine);
    return survey.powerOf(machine) === "terminated"
      ? "has no instance"
      : (outdated.get(machine) ?? (isNamed ? "named" : undefined));
  };
  const wanted = candidates.filter(reasonOf);
  const skipped = wanted.filter(({ nodes }) => nodes.access === undefined);
  const machines = wanted.filter(({ nodes }) => nodes.access !== undefined);
  const reasons = new Map(machines.map((machine) => [machine, String(reasonOf(machine))]));
  const stray = machines.find((machine) => isStray(survey, machine));
  if (stray !== undefined) {
    const [{ what, next }] = machineProblems(survey, stray);
    throw new Failure(
      `${stray.hostname} ${what}, probably because Terraform was killed`,
      `run ${next([stray])}, and then this command again`,
    );
  }
  // A broken machine would make the deployment fail.
  const changed = machines.filter(({ steps }) => steps.some((step) => pending.has(step)));
  const healthy = changed.filter((machine) => isUp(survey, machine));
  if (healthy.length > 0) {
    throw new Failure(
      `the stack has undeployed changes for ${namesOf(healthy)}, which new instances would boot with`,
      `deploy ${healthy[0].nodes.stack.name} first, or undo these changes`,
    );
  }
  const { members, missing } = membersNamed(survey, memberNames);
  if (missing.length > 0 && missing.length === names.length) {
    throw new Failure(
      `no pool with \`scaling\` has a machine ${missing.join(" or ")}`,
      `correct the name, or run ${cluster.command("status")} to see whether it was replaced already`,
    );
  }
  const notes = [
    ...(missing.length > 0
      ? [`Skipping ${missing.join(", ")}: in no pool with \`scaling\`, so replaced already or misspelled.`]
      : []),
    ...(volumes.length > 0 && done.has(named[0])
      ? ["This run keeps the volumes. If the earlier run did not replace the damaged one, run the command once more."]
      : []),
    ...(changed.length > 0 ? [`${namesOf(changed)} will boot with changes of the stack that were not deployed yet.`] : []),
    ...(skipped.length > 0 ? [`Skipping ${namesOf(skipped)}: without \`access\`, this command cannot check new machines.`] : []),
  ];
  // A broken new machine must stop this run too, because the next batch would break in the same way. Names let the user repair it.
  const resumed = (names.length > 0 ? [...done] : fresh).filter((machine) => !reasons.has(machine));
  const renewals = new Map(pools.flatMap((pool) => renewalOf(survey, pool, images.get(pool), pending)));
  return { survey, stacks, reasons, resumed, members, missing, renewals, notes };
}

/** @param image the difference in words, if there is a newer one */
function renewalOf(
  survey: Survey,
  pool: ScalingPool,
  image: string | undefined,
  pending: ReadonlySet<string>,
): Array<[ScalingPool, Renewal]> {
  const { name, nodes } = pool;
  const { length: count } = survey.requireGroup(pool).outdated;
  if (image === undefined && count === 0) {
    return [];
  }
  if (pool.isChangedBy(pending)) {
    throw new Failure(
      `the stack has undeployed changes for ${name}, which new instances would boot with`,
      `deploy ${nodes.stack.name} first, or undo these changes`,
    );
  }
  return [[pool, { reason: image ?? `${count} with an old configuration`, hasNewImage: image !== undefined }]];
}

/** A restore creates the volumes and machines of all members together. */
function checkRestores(cluster: Cluster): void {
  for (const nodes of cluster.nodes) {
    const paths = unfinishedRestores(nodes);
    if (paths.length > 0) {
      throw new Failure(
        `the restore of ${paths.join(" and ")} is not finished`,
        `run cdktf deploy ${nodes.stack.name}, which creates the volumes from the snapshots, and the machines`,
      );
    }
  }
}

function checkNamed(named: readonly ClusterMachine[], volumes: readonly string[]): void {
  for (const { hostname, nodes } of named) {
    if (nodes.kind === "hosts") {
      throw new Failure(
        `${hostname} is an existing host, which Terraform cannot replace`,
        "reinstall it yourself, and deploy the stack",
      );
    }
    if (nodes.access === undefined) {
      throw new Failure(
        `${nodes.path} has no \`access\`, so this command cannot check a new ${hostname}`,
        "set it, and deploy the stack",
      );
    }
  }
  if (volumes.length > 0 && named.length !== 1) {
    throw new Failure(`--volume needs exactly one machine, got ${named.length}`, "name the machine with the damaged volume");
  }
  const existing = named[0]?.volumes.map(({ name }) => name) ?? [];
  const unknown = volumes.find((name) => !existing.includes(name));
  if (unknown !== undefined) {
    throw new Failure(
      `${named[0].hostname} has no volume ${unknown}`,
      existing.length > 0 ? `use ${existing.join(" or ")}` : "remove --volume",
    );
  }
}

/** Plans the stacks. This waits for the Terraform of an interrupted run, so the state is read again afterwards. */
async function compare(cluster: Cluster, stacks: readonly DeployedStack[]) {
  const outdated = new Map<ClusterMachine, string>();
  const images = new Map<ScalingPool, string | undefined>();
  const pending = new Set<string>();
  for (const stack of stacks) {
    const plan = await withReminders(`comparing ${stack.name} with its state`, () =>
      stack.terraform.withPlan(["-refresh=false"], async (saved) => saved),
    );
    await stack.readState();
    cluster.pendingIn(plan, stack).forEach(({ address }) => pending.add(address));
    for (const nodes of cluster.nodes.filter((each) => each.stack === stack)) {
      (await outdatedMachines(nodes, plan)).forEach((reason, machine) => outdated.set(machine, reason));
    }
    for (const pool of cluster.pools.filter(({ nodes }) => nodes.stack === stack)) {
      images.set(pool, await outdatedImage(pool, plan));
    }
  }
  return { outdated, images, pending };
}
