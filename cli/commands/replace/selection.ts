import { isEmpty } from "../../cluster/auto-scaling";
import { Cluster, DeployedStack } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { machinesNamed, namesOf } from "../../cluster/names";
import { outdatedIn } from "../../cluster/outdated";
import { PoolMember, ScalingPool } from "../../cluster/scaling-pool";
import { checkRestores } from "../../cluster/unfinished-restores";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { isStray, machineProblems } from "../../health/problems";
import { required } from "../../health/reading";
import { Operation } from "../../operation/operation";
import { isUp } from "../../rolling/waiting";
import { withReminders } from "../../terminal/progress";
import { isPoolMachineName, poolMachinesNamed, rejectPoolNames, Renewal } from "./pools";
import { checkNoProgressFile, Replacements } from "./replacements";

/**
 * The work of one run. It comes from Terraform's state, the operation's record, and the running cluster. So a run continues where
 * the previous run stopped.
 */
export interface Selection {
  readonly health: ClusterHealth;
  readonly replacements: Replacements;
  /** Names of the data volumes that are replaced too. */
  readonly volumes: readonly string[];
  readonly stacks: readonly DeployedStack[];
  /** The machines to replace, with the reasons. */
  readonly reasons: ReadonlyMap<ClusterMachine, string>;
  /** Those of them that get a configuration which no deployment could give them first. */
  readonly withUndeployedChanges: readonly ClusterMachine[];
  /** Machines that an earlier run has replaced. They can still be booting, drained, or broken. */
  readonly resumed: readonly ClusterMachine[];
  /** Machines that keep their instance, although an earlier run has drained them or stopped their services. */
  readonly abandoned: readonly ClusterMachine[];
  /** The named machines of Auto Scaling groups. */
  readonly poolMachines: readonly PoolMember[];
  /** The autoscaling pools that must get back to their size first, because named machines have left them. */
  readonly refilling: readonly ScalingPool[];
  /** The autoscaling pools whose old machines are all replaced. */
  readonly renewals: ReadonlyMap<ScalingPool, Renewal>;
  /** What else the user should know before the confirmation. */
  readonly notes: readonly string[];
}

/** @param typedNames host names, ranges, or instance IDs, or none for all outdated machines */
export async function select(
  cluster: Cluster,
  operation: Operation,
  typedNames: readonly string[],
  volumes: readonly string[],
): Promise<Selection> {
  checkRestores(cluster);
  checkNoProgressFile(cluster);
  const replacements = new Replacements(operation);
  // A repeated command can name an instance that its first run has terminated.
  const names = typedNames.map((name) => cluster.machines.find((each) => replacements.hadInstance(each, name))?.fqdn ?? name);
  await rejectPoolNames(cluster, names);

  const chosen = cluster.machines.filter(({ nodes }) => nodes.isChosen);
  const chosenPools = cluster.pools.filter(({ nodes }) => nodes.isChosen);
  const namesInPools = names.filter((name) => isPoolMachineName(cluster, name));
  if (namesInPools.length > 0 && volumes.length > 0) {
    throw new Failure(`${namesInPools[0]} has no data volumes, because its pool has \`scaling\``, "remove --volume");
  }
  const named = machinesNamed(
    chosen,
    names.filter((name) => !namesInPools.includes(name)),
    chosenPools.map(({ name }) => name),
  );
  checkNamed(named, volumes);

  const candidates = names.length > 0 ? named : chosen.filter(({ nodes }) => nodes.kind !== "hosts");
  const pools = names.length > 0 ? [] : chosenPools;
  const begun = chosen.filter((machine) => replacements.entryOf(machine) !== undefined);
  const stacks = [...new Set([...candidates, ...begun, ...pools].map(({ nodes }) => nodes.stack))];
  const notUpdated = begun.filter((machine) => !isUpdated(machine));
  const { outdated, undeployed, unfit } = await planStacks(cluster, stacks);

  // `planStacks()` has waited for the Terraform of a killed run, which may have finished the update steps just now. If they were
  // complete before this command started, naming the machine is a new request.
  const updatesJustFinished = notUpdated.some(isUpdated);
  const isUnfinished = (machine: ClusterMachine) =>
    machine.awaitsUpdateStep ||
    (replacements.entryOf(machine)?.stage === "updating" && (updatesJustFinished || !named.includes(machine)));
  const awaitingUpdate = chosen.filter(({ nodes, awaitsUpdateStep }) => awaitsUpdateStep && stacks.includes(nodes.stack));
  const health = await ClusterHealth.of(cluster, { replaced: awaitingUpdate });
  const alreadyReplaced = new Set(
    begun
      .filter(isUnfinished)
      .filter((machine) => wasReplaced(health, machine, replacements, named.includes(machine) ? volumes : [])),
  );

  const reasonOf = (machine: ClusterMachine) => {
    if (volumes.length > 0 && !alreadyReplaced.has(machine)) {
      return `with the ${volumes.length > 1 ? "volumes" : "volume"} ${volumes.join(", ")}`;
    }
    if (health.powerOf(machine) === "terminated") {
      return "has no instance";
    }
    const isNamed = names.length > 0 && !alreadyReplaced.has(machine);
    return outdated.get(machine) ?? (isNamed ? "named" : undefined);
  };
  // The other outdated machines can have undeployed changes, and no deployment passes until the unfit ones are replaced.
  const mustWait = (machine: ClusterMachine) =>
    names.length === 0 && unfit.size > 0 && !unfit.has(machine) && isUp(health, machine);
  const wanted = candidates.filter((machine) => reasonOf(machine) !== undefined && !mustWait(machine));
  const withoutAccess = wanted.filter(({ nodes }) => nodes.access === undefined);
  const machines = wanted.filter(({ nodes }) => nodes.access !== undefined);
  const reasons = new Map(machines.map((machine) => [machine, String(reasonOf(machine))]));
  checkNoStrayInstance(health, machines);

  const withUndeployedChanges = checkUndeployedChanges(health, machines, undeployed, unfit);
  const { poolMachines, refilling, unknown } = selectInPools(health, replacements, names, namesInPools);
  const notes = notesAbout(unknown, withUndeployedChanges, withoutAccess);

  // A run without names also checks the new machines of earlier runs, because the next batch could break in the same way. A run
  // with names skips that check, so that it can replace a broken machine.
  const resumed = chosen.filter(
    (machine) =>
      !reasons.has(machine) && (alreadyReplaced.has(machine) || (names.length === 0 && awaitingUpdate.includes(machine))),
  );
  const abandoned = begun
    .filter((machine) => operation.obligations.isInStep(machine))
    .filter(
      (machine) =>
        !reasons.has(machine) && replacements.entryOf(machine)?.instanceId === machine.instanceId && !health.isOff(machine),
    );

  const renewals = new Map(
    unfit.size > 0 ? [] : pools.flatMap((pool) => renewalOf(health, pool, outdated.get(pool), undeployed)),
  );
  return {
    health,
    replacements,
    volumes,
    stacks,
    reasons,
    withUndeployedChanges,
    resumed,
    abandoned,
    poolMachines,
    refilling,
    renewals,
    notes,
  };
}

/** Undeployed changes must be deployed first. Returns the broken and the unfit machines, which are exempt because they would make that deployment fail. */
function checkUndeployedChanges(
  health: ClusterHealth,
  machines: readonly ClusterMachine[],
  undeployed: ReadonlySet<string>,
  unfit: ReadonlySet<ClusterMachine>,
): ClusterMachine[] {
  const withUndeployedChanges = machines.filter(
    (machine) => unfit.has(machine) || machine.steps.some((step) => undeployed.has(step)),
  );
  const healthy = withUndeployedChanges.filter((machine) => !unfit.has(machine) && isUp(health, machine));
  if (healthy.length > 0) {
    throw new Failure(
      `the stack has undeployed changes for ${namesOf(healthy)}, which new instances would boot with`,
      `deploy ${healthy[0].nodes.stack.name} first, or undo these changes`,
    );
  }
  return withUndeployedChanges;
}

/** Finds the named machines of autoscaling pools. `unknown` has the names that neither a pool nor an earlier run knows. */
function selectInPools(
  health: ClusterHealth,
  replacements: Replacements,
  names: readonly string[],
  namesInPools: readonly string[],
): Pick<Selection, "poolMachines" | "refilling"> & { readonly unknown: readonly string[] } {
  const { cluster } = health;
  const chosenPools = cluster.pools.filter(({ nodes }) => nodes.isChosen);
  const { poolMachines, missing } = poolMachinesNamed(health, namesInPools);
  const terminatedIn = (name: string) => chosenPools.filter((pool) => wasTerminated(pool, name, replacements));
  const unknown = missing.filter((name) => terminatedIn(name).length === 0);
  if (unknown.length > 0 && unknown.length === names.length) {
    throw new Failure(
      `no autoscaling pool has a machine ${unknown.join(" or ")}, and no other machine has such a name or instance ID`,
      `correct the name, or run ${cluster.command("status")} to see whether it was replaced already`,
    );
  }

  const refilling = [
    ...new Set([...missing.flatMap(terminatedIn), ...(unknown.length > 0 ? poolMachines.map(({ pool }) => pool) : [])]),
  ];
  return { poolMachines, refilling, unknown };
}

function notesAbout(
  unknown: readonly string[],
  withUndeployedChanges: readonly ClusterMachine[],
  withoutAccess: readonly ClusterMachine[],
): string[] {
  return [
    ...(unknown.length > 0 ? [`Skipping ${unknown.join(", ")}: in no autoscaling pool, so replaced already or misspelled.`] : []),
    ...(withUndeployedChanges.length > 0
      ? [`${namesOf(withUndeployedChanges)} will boot with changes of the stack that were not deployed yet.`]
      : []),
    ...(withoutAccess.length > 0
      ? [`Skipping ${namesOf(withoutAccess)}: without \`access\`, this command cannot check new machines.`]
      : []),
  ];
}

/** Throws an error if a machine has an instance that Terraform's state lacks. */
function checkNoStrayInstance(health: ClusterHealth, machines: readonly ClusterMachine[]): void {
  const stray = machines.find((machine) => isStray(health, machine));
  if (stray !== undefined) {
    const [{ what, next }] = machineProblems(health, stray);
    throw new Failure(
      `${stray.hostname} ${what}, probably because Terraform was killed`,
      `run ${next([stray])}, and then this command again`,
    );
  }
}

/** Whether the machine's update step has finished. Terraform removes a step from the state before it repeats the step. */
function isUpdated({ step, awaitsUpdateStep }: ClusterMachine): boolean {
  return step !== undefined && !awaitsUpdateStep;
}

/**
 * Whether an unfinished run has given a machine a new instance and these new volumes. If that run gave up on the instance, the
 * machine counts only once it is healthy.
 */
function wasReplaced(
  health: ClusterHealth,
  machine: ClusterMachine,
  replacements: Replacements,
  volumes: readonly string[],
): boolean {
  const { instanceId, volumes: oldVolumeIds = {}, stage } = replacements.entryOf(machine) ?? {};
  return (
    machine.instanceId !== instanceId &&
    machine.volumes.every(({ name, id }) => !volumes.includes(name) || id !== oldVolumeIds[name]) &&
    (isUp(health, machine) || (stage === undefined && ["pending", "running", undefined].includes(health.powerOf(machine))))
  );
}

function wasTerminated({ nodes }: ScalingPool, name: string, replacements: Replacements): boolean {
  return replacements.entriesOf(nodes).some(([fqdn, entry]) => [fqdn, fqdn.split(".")[0], entry.instanceId].includes(name));
}

/** @param image the difference in words, if there is a newer one */
function renewalOf(
  health: ClusterHealth,
  pool: ScalingPool,
  image: string | undefined,
  undeployed: ReadonlySet<string>,
): Array<[ScalingPool, Renewal]> {
  const { name, nodes } = pool;
  const group = required(health.groupOf(pool));
  const { length: count } = group.outdated;
  if (image === undefined && count === 0) {
    return [];
  }
  if (pool.isChangedBy(undeployed)) {
    throw new Failure(
      `the stack has undeployed changes for ${name}, which new instances would boot with`,
      `deploy ${nodes.stack.name} first, or undo these changes`,
    );
  }
  const reason = image ?? `${count} with an old configuration`;
  return [[pool, { reason, hasNewImage: image !== undefined, isEmpty: isEmpty(group) }]];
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

/**
 * Plans the stacks, and returns the outdated machines, those that no deployment can update, and the addresses with undeployed
 * changes. A plan waits for the Terraform of an interrupted run, so this reads the state again afterwards.
 */
async function planStacks(cluster: Cluster, stacks: readonly DeployedStack[]) {
  const outdated = new Map<ClusterMachine | ScalingPool, string>();
  const undeployed = new Set<string>();
  const unfit = new Set<ClusterMachine>();
  for (const stack of stacks) {
    const plan = await withReminders(`comparing ${stack.name} with its state`, () =>
      stack.terraform.withPlan(["-refresh=false"], async (saved) => saved, { allowsUnfit: true }),
    );
    await stack.readState();
    cluster.machines
      .filter(({ nodes, fqdn }) => nodes.stack === stack && plan.unfit?.includes(fqdn))
      .forEach((machine) => unfit.add(machine));
    cluster.pendingIn(plan, stack).forEach(({ address }) => undeployed.add(address));
    (await outdatedIn(cluster, stack, plan)).forEach((reason, subject) => outdated.set(subject, reason));
  }
  return { outdated, undeployed, unfit };
}
