import { Backups, backupsOf, newerBackupIn, usableBackupsIn } from "../../backups/quorum-backups";
import { Cluster, Nodes } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { lacksCurrentStage } from "../../cluster/stage-records";
import { unfinishedRestores } from "../../cluster/unfinished-restores";
import { ClusterHealth, Quorum } from "../../health/cluster-health";
import { hasFailedBoot } from "../../health/failed-boots";
import { databaseLosses, lossWithBackup, lossWithoutData, lossWithSurvivor } from "../../health/losses";
import { dataLosses, describeLoss, Finding, HOSTS_GUIDE, runsEmpty, subjectOf } from "../../health/lost-data";
import { newestSurvivor, otherLosses } from "../../health/lost-members";
import { connectionFailure } from "../../health/problems";
import { ifAnswered, NoAnswer, readingOf } from "../../health/reading";
import { positionOf } from "../../health/voter-data";
import { zonesOf } from "../../health/zones";
import { cdkCommand } from "../../launcher";
import { describeHolder } from "../../operation/messages";
import { ParameterRecord } from "../../operation/parameter-record";
import { liveHolderOf } from "../../operation/record";
import { Stack } from "../../stacks/stacks";
import { bringBack, bringBackOthers, checkSilent, downIn, silentIn, Step } from "./down-members";
import { restoreStep } from "./restore-step";
import { describeLostZone } from "./zones";

/** The way out of a lost quorum. */
export interface Recovery {
  /** False if the quorums can be working: members only do not answer, or a loss of data is only suspected. */
  readonly isCertain: boolean;
  readonly causes: readonly string[];
  /** How many of the app's agents have lost their tasks with their instances. Omitted if none has. */
  readonly agentsOff?: "all" | "some";
  /** Who runs `restore` at the moment, and since when. */
  readonly runningRestore?: string;
  /** What the steps can lose. Empty if the members keep their data. */
  readonly losses: readonly string[];
  readonly steps: readonly Step[];
}

/** Whether EC2 shows a lost quorum, even if no machine answers. */
export function isLostInEc2(health: ClusterHealth): boolean {
  const isOff = ({ members, needed }: Quorum) => [...members.keys()].filter((machine) => !health.isOff(machine)).length < needed;
  return dataLosses(health).length > 0 || health.quorums.some(isOff);
}

/** Undefined unless a majority is down, does not answer, or can have lost its data. */
export async function recoveryOf(health: ClusterHealth, stacks: readonly Stack[]): Promise<Recovery | undefined> {
  const { cluster, quorums, missingVolumes } = health;
  const losses = dataLosses(health);
  const down = quorums.filter((quorum) => {
    const absent = [...downIn(quorum), ...silentIn(health, quorum)];
    // After failed boots alone, the next deployment is the only step.
    const needsSteps = !absent.every((machine) => hasFailedBoot(health, machine));
    return !losses.some((loss) => loss.quorum === quorum) && needs(quorum, absent) && needsSteps;
  });
  if (losses.length + down.length === 0) {
    return undefined;
  }

  const unreached = connectionFailure(health);
  const causes = [
    ...zonesOf(health).flatMap((zone) => (zone.isLost ? `zone ${zone.name}: ${describeLostZone(zone)}` : [])),
    ...losses.map((loss) => `${subjectOf(loss.quorum)}: ${describeLoss(loss)}`),
    ...down.map((quorum) => `${subjectOf(quorum)}: ${describeAbsence(health, quorum)}`),
    ...(unreached === undefined ? [] : [unreached.message]),
  ];
  const isCertain = losses.some(({ kind }) => kind !== "suspected") || down.some((quorum) => needs(quorum, downIn(quorum)));
  const situation = { isCertain, causes, agentsOff: agentsOff(health) };

  const silent = [health.instances, missingVolumes].find((reading) => reading instanceof NoAnswer);
  if (silent !== undefined) {
    const what = `The steps depend on the instances and volumes, and EC2 does not answer: ${silent.error.message}`;
    return { ...situation, losses: ["Unknown."], steps: [{ what, command: cluster.command("status") }] };
  }
  if (cluster.stacks.some(lacksCurrentStage)) {
    const what = "The steps depend on the unfinished change of voters. Synthesize its current step, and decline the plan.";
    const again = { what: "Get the remaining steps.", command: cluster.command("status") };
    return { ...situation, losses: ["Unknown."], steps: [{ what, command: cluster.command("reconfigure") }, again] };
  }

  const inAws = losses.filter(({ quorum }) => !isOnHosts(quorum));
  // If the listing fails, `restore` repeats it.
  const listed = await Promise.all(
    inAws.filter(({ kind }) => kind !== "restoring").map((loss) => readingOf(backupsOf(loss, stacks))),
  );
  const backups = listed.flatMap((reading) => ifAnswered(reading) ?? []);
  const steps = cluster.nodes.flatMap((nodes) => {
    const isOwn = (quorum: Quorum) => quorum.nodes === nodes;
    return stepsFor(health, nodes, down.filter(isOwn), losses, backups);
  });

  // `replace` and `restore` refuse to start if they reach no running machine.
  const reconnect = {
    what: "Repair your connection. If the running machines hang instead, stop their instances, and run `status` again.",
  };
  const repair = { what: "Bring back newer applications, jobs, and settings.", command: cluster.command("drift --repair") };
  return {
    ...situation,
    runningRestore: await runningRestore(cluster),
    losses: [
      ...losses.flatMap((loss) => costOf(health, loss, backups)),
      ...otherLosses(
        health,
        inAws.filter((loss) => loss.kind !== "suspected"),
      ),
      ...down.flatMap(unknownOnHosts),
    ],
    steps: [
      ...(unreached === undefined ? [] : [reconnect]),
      // One restore repairs all quorums of its stack.
      ...steps.filter((step, index) => steps.findIndex((other) => JSON.stringify(other) === JSON.stringify(step)) === index),
      ...bringBackOthers(health, [...down, ...losses.map(({ quorum }) => quorum)]),
      { what: "Wait until the cluster is healthy.", command: cluster.command("status --wait") },
      ...(losses.some(({ kind, survivors }) => kind !== "suspected" && survivors.length === 0) ? [repair] : []),
    ],
  };
}

/** Undefined also if the Parameter Store does not answer. `restore` itself refuses to run without it. */
async function runningRestore(cluster: Cluster): Promise<string | undefined> {
  const readings = await Promise.all(ParameterRecord.allOf(cluster).map((store) => store.read()));
  const [holder] = readings.flatMap((reading) => (reading instanceof NoAnswer ? [] : (liveHolderOf(reading) ?? [])));
  return holder && describeHolder(holder);
}

function agentsOff(health: ClusterHealth): Recovery["agentsOff"] {
  const { pools } = health.cluster;
  const agents = health.machines.filter(({ hasAgent }) => hasAgent);
  const { length: off } = agents.filter((machine) => !health.mayRun(machine));
  const arePoolsEmpty = pools.every((pool) => ifAnswered(health.groupOf(pool))?.phases.size === 0);

  if (off === agents.length && arePoolsEmpty && off + pools.length > 0) {
    return "all";
  }
  return off > 0 ? "some" : undefined;
}

const TASKS_BY_AGENTS_OFF = {
  none: "Running tasks keep running, but none can start.",
  some: "The tasks of the agents that are off have ended. Other tasks keep running, but none can start.",
  all: "All agents are off, so their tasks have ended, and none can start.",
};

export function recoveryLines({ isCertain, agentsOff: off, runningRestore: running, causes, losses, steps }: Recovery): string[] {
  return [
    isCertain ? `A quorum is lost. ${TASKS_BY_AGENTS_OFF[off ?? "none"]}` : "A quorum may be lost.",
    ...causes.map((cause) => `  ${cause}`),
    ...(losses.length === 0 ? ["The steps lose no data."] : ["What can be lost:", ...losses.map((loss) => `  ${loss}`)]),
    ...(running === undefined ? [] : [`A restore is running: ${running}. Follow the steps only if it has stopped.`]),
    "Steps:",
    ...steps.flatMap(({ what, command, facts = [], choices = [] }, index) => [
      `  ${index + 1}. ${what}`,
      ...(command === undefined ? [] : [`     ${command}`]),
      ...facts.map((fact) => `     - ${fact}`),
      ...choices.flatMap((choice) => [`     ${choice.when}:`, `       ${choice.command}`]),
    ]),
  ];
}

/** Whether the other members are too few for a quorum. */
const needs = ({ members, needed }: Quorum, absent: readonly ClusterMachine[]) => members.size - absent.length < needed;

function describeAbsence(health: ClusterHealth, quorum: Quorum): string {
  const describe = (machines: readonly ClusterMachine[], ofOne: string, ofSeveral: string) =>
    machines.length === 0 ? [] : [`${namesOf(machines)} ${machines.length === 1 ? ofOne : ofSeveral}`];
  return [
    ...describe(downIn(quorum), "is down", "are down"),
    ...describe(silentIn(health, quorum), "does not answer", "do not answer"),
  ].join(", and ");
}

const isOnHosts = ({ nodes }: Quorum) => nodes.kind === "hosts";

const unknownOnHosts = (quorum: Quorum) =>
  isOnHosts(quorum) ? `${quorum.name}: nothing, unless these hosts have lost their disks.` : [];

function costOf(health: ClusterHealth, loss: Finding, all: readonly Backups[]): string[] {
  const { quorum, kind, survivors } = loss;
  const databases = databaseLosses([quorum.service]);
  if (kind === "restoring") {
    return [`${quorum.name}: changes that the restored volumes lack.`, ...databases];
  }
  if (loss.kind === "suspected") {
    return [`${quorum.name}: with a restore, all changes that only ${namesOf(loss.doubted)} have.`, ...databases];
  }
  const backups = all.find((each) => each.loss === loss);
  if (survivors.length > 0) {
    const rival = backups && newerBackupIn(health, backups);
    return [
      lossWithSurvivor(quorum, newestSurvivor(health, loss)?.hostname ?? `one of ${namesOf(survivors)}`),
      ...(rival === undefined ? [] : [`With the backup, ${lossWithBackup(quorum, rival.time)}`]),
      ...databases,
    ];
  }
  const hasNone = isOnHosts(quorum) || backups?.own.length === 0;
  return hasNone
    ? [lossWithoutData(quorum)]
    : [lossWithBackup(quorum, backups && usableBackupsIn(backups).at(0)?.time), ...databases];
}

function stepsFor(
  health: ClusterHealth,
  nodes: Nodes,
  down: readonly Quorum[],
  all: readonly Finding[],
  backups: ReadonlyArray<Backups<Finding>>,
): Step[] {
  const losses = all.filter(({ quorum }) => quorum.nodes === nodes);
  const machines = [...new Set(down.flatMap(downIn))];
  const silent = [...new Set(down.flatMap((quorum) => silentIn(health, quorum)))].filter((each) => !machines.includes(each));
  if (nodes.kind === "hosts") {
    return [...stepsForHosts(health, machines, losses), ...checkSilent(health, silent)];
  }
  if (machines.length > 0 && unfinishedRestores(nodes).length > 0) {
    return [
      { what: "Create the volumes from `snapshotIds`, and the machines.", command: cdkCommand("deploy", nodes.stack.name) },
    ];
  }
  // The restore brings back all members, but it can compare only survivors that run.
  const others = machines.filter((machine) => !losses.some(({ quorum }) => quorum.members.has(machine)));
  const first = bringBack(health, [...new Set([...others, ...losses.flatMap((loss) => toCompare(health, loss, all))])]);
  if (losses.length === 0) {
    return [...first, ...checkSilent(health, silent)];
  }
  const ofStack = all.filter(({ quorum }) => quorum.nodes.stack === nodes.stack && !isOnHosts(quorum));
  const undecided = ofStack.filter((loss) => isUndecided(health, loss) && toCompare(health, loss, all).length === 0);
  return [
    ...first,
    restoreStep(
      health,
      ofStack,
      backups.filter(({ loss }) => ofStack.includes(loss)),
      undecided,
    ),
  ];
}

function isUndecided(health: ClusterHealth, loss: Finding): boolean {
  return loss.kind !== "restoring" && loss.survivors.length > 1 && newestSurvivor(health, loss) === undefined;
}

/** The survivors that must run, so that the restore finds the newest. None if starting them could cost data. */
function toCompare(health: ClusterHealth, loss: Finding, all: readonly Finding[]): ClusterMachine[] {
  const { service, nodes } = loss.quorum;
  const unread = loss.survivors.filter((machine) => positionOf(health, machine, service) === undefined);
  const isRisky = all.some(
    (each) => each.quorum.nodes === nodes && (runsEmpty(health, each) || unread.some((machine) => each.lost.includes(machine))),
  );
  return isUndecided(health, loss) && nodes.access !== undefined && !isRisky ? unread : [];
}

function stepsForHosts(health: ClusterHealth, down: readonly ClusterMachine[], losses: readonly Finding[]): Step[] {
  const start = `Start ${namesOf(down)} and their services. If their disks are lost, follow ${HOSTS_GUIDE} instead.`;
  return [
    ...losses.map((loss) => {
      const source = newestSurvivor(health, loss)?.hostname ?? (loss.survivors.length > 0 ? "the newest member" : "your backup");
      const copy = `the data of ${loss.quorum.service} from ${source} to ${namesOf(loss.lost)}, as in ${HOSTS_GUIDE}.`;
      if (loss.kind === "suspected") {
        return { what: `Only if applications, jobs, or settings are missing, copy ${copy}`, facts: [`${loss.reason}.`] };
      }
      return { what: `Copy ${copy}` };
    }),
    ...(down.length === 0 ? [] : [{ what: start }]),
  ];
}
