// Keeps steps from causing an election while Marathon has an unfinished release.
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { Obstacle } from "../failure";
import { ClusterHealth } from "../health/cluster-health";
import { electionsAfter } from "../health/elections";
import { ifAnswered, NoAnswer } from "../health/reading";
import { describeReleases, ELECTION_RISK, releaseObstacle } from "../health/releases";
import { Impact } from "./impact";
import { Batch, quorumsOf } from "./order";
import { mastersUsing, stopsOf } from "./stops";
import { isUp } from "./waiting";

type ImpactOn = (machine: ClusterMachine) => Impact;
type Marathons = ClusterHealth["marathons"];

interface Circumstances {
  /** The reading behind the confirmed plan, which has warned about its broken machines and its silent Marathons. */
  readonly confirmed: ClusterHealth;
  /** The values of `--accept-loss`. */
  readonly accepted: readonly string[];
  /** Whether the caller itself waits for the Marathons that can answer. */
  readonly toleratesSilence?: boolean;
}

/** Why the elections of a step must wait. A repair never waits, because the release may finish only after it. */
export function electionObstacle(
  health: ClusterHealth,
  machines: Batch,
  impactOn: ImpactOn,
  { confirmed, accepted, toleratesSilence = false }: Circumstances,
): Obstacle | undefined {
  const healthy = machines.filter((machine) => !repairs(confirmed, machine, impactOn) || !repairs(health, machine, impactOn));
  const marathons = marathonsLosingLeader(health, healthy, impactOn);

  for (const answer of marathons) {
    const wasSilent = confirmed.marathons[health.marathons.indexOf(answer)].report instanceof NoAnswer;
    if (answer.report instanceof NoAnswer && !wasSilent && !toleratesSilence) {
      return {
        what: `${answer.marathon.service}, which may have an unfinished release: ${answer.report.error.message}`,
        fix: `repair the cluster with the help of ${health.cluster.command("status")}, and run this command again`,
      };
    }
  }
  return releaseObstacle(releasingIn(marathons), accepted);
}

/** The lines of a plan that say which releases its steps wait for, and which they endanger. */
export function releaseLines(health: ClusterHealth, machines: Batch, impactOn: ImpactOn): string[] {
  const healthy = machines.filter((machine) => !repairs(health, machine, impactOn));
  const broken = machines.filter((machine) => repairs(health, machine, impactOn));
  const awaited = releasingIn(marathonsLosingLeader(health, healthy, impactOn));
  const silent = marathonsLosingLeader(health, machines, impactOn).filter(({ report }) => report instanceof NoAnswer);

  return [
    ...(awaited.length === 0 ? [] : [`Without --accept-loss, the elections wait for ${describeReleases(awaited)}.`]),
    ...repairWarnings(health, broken, impactOn),
    ...silent.map(
      ({ marathon }) => `WARNING: ${marathon.service} does not answer. If a release is unfinished, ${ELECTION_RISK}.`,
    ),
  ];
}

/** A warning if the repair of these machines can cause an election during a release. */
export function repairWarnings(health: ClusterHealth, machines: Batch, impactOn: ImpactOn): string[] {
  const ids = releasingIn(marathonsLosingLeader(health, machines, impactOn));
  return ids.length === 0
    ? []
    : [`WARNING: the repair of ${namesOf(machines)} does not wait for ${describeReleases(ids)}, although ${ELECTION_RISK}.`];
}

/** The same warning for a step that begins now, unless the plan had it. */
export function warningsSincePlan(
  confirmed: ClusterHealth,
  health: ClusterHealth,
  machines: Batch,
  impactOn: ImpactOn,
): string[] {
  const broken = machines.filter((machine) => repairs(health, machine, impactOn));
  const planned = repairWarnings(confirmed, broken, impactOn);
  return repairWarnings(health, broken, impactOn).filter((line) => !planned.includes(line));
}

/** Whether a step can cure a problem of its machine. The restart of a healthy service cannot, whatever else is broken there. */
function repairs(health: ClusterHealth, machine: ClusterMachine, impactOn: ImpactOn): boolean {
  const { restarts = [], endsTasks } = impactOn(machine);
  const isFailing = (service: string) =>
    machine.checks.some((check) => check.service === service) && !health.runs(machine, service);
  return !isUp(health, machine) && (endsTasks !== undefined || restarts.some(isFailing));
}

function releasingIn(marathons: Marathons): string[] {
  return marathons.flatMap(({ report }) => ifAnswered(report)?.releasing ?? []);
}

/** The Marathons whose leader can exit if these machines have the impact. Those without `access` can never answer. */
function marathonsLosingLeader(health: ClusterHealth, machines: Batch, impactOn: ImpactOn): Marathons {
  return health.marathons.filter((answer) => {
    const needed = machines.filter((machine) => dependsOn(health, answer, machine));
    const { certain, possible } = electionsAfter({ ...stopsOf(health, needed, impactOn), frameworks: ["Marathon"] });
    return answer.nodes.access !== undefined && [...certain, ...possible].includes("Marathon");
  });
}

/** Whether a machine runs a Marathon, its masters, or its ZooKeeper. An ensemble without masters can have any Marathon's state. */
function dependsOn(health: ClusterHealth, { nodes, marathon }: Marathons[number], machine: ClusterMachine): boolean {
  if (machine.nodes === nodes || machine.nodes.path === marathon.masters) {
    return true;
  }
  if (!quorumsOf(health, machine).some(({ name }) => name === "ZooKeeper")) {
    return false;
  }
  const masters = mastersUsing(health.cluster, [machine.nodes.path]);
  return masters.length === 0 || masters.some(({ path }) => path === marathon.masters);
}
