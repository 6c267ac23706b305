// Whether a quorum has lost its data. Only proof or the user's word lets `restore` destroy members, and no answer is neither.
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { historyOf } from "../cluster/state";
import { unfinishedRestores } from "../cluster/unfinished-restores";
import type { ClusterHealth, Quorum } from "./cluster-health";
import { ifAnswered, NoAnswer } from "./reading";
import { beginningsOf, hasZooKeeperLeader, isRestoring, isSeenWorking, mayBeNew, positionOf, volumeOf } from "./voter-data";

export const HOSTS_GUIDE = "docs/recovery.md#a-lost-quorum-on-existing-hosts";

/** One apply usually creates the volumes of an ensemble within this time. */
const ONE_APPLY = 30 * 60_000;

/** A quorum that cannot recover by itself, because too few members have their data. */
export interface Loss {
  readonly quorum: Quorum;
  /** The members that have their data, or a volume that could not be read. */
  readonly survivors: readonly ClusterMachine[];
  readonly lost: readonly ClusterMachine[];
}

/** EC2, Terraform's state, or the members' disks show the loss. */
export interface ProvenLoss extends Loss {
  readonly kind: "proven";
}

/** A guess. It protects the survivors, and destroys nothing. */
export interface SuspectedLoss extends Loss {
  readonly kind: "suspected";
  /** The members of `lost` that can have the newest data instead. */
  readonly doubted: readonly ClusterMachine[];
  readonly reason: string;
}

/** The user has named the data to keep, with `--survivor` or `--backup`. */
export interface DeclaredLoss extends Loss {
  readonly kind: "declared";
}

/** A restore has created the volumes of the members in `lost`, and has not finished. */
export interface UnfinishedRestore extends Loss {
  readonly kind: "restoring";
}

/** What a reading of the cluster can show. */
export type Finding = ProvenLoss | SuspectedLoss | UnfinishedRestore;

/** A loss for which `restore` may replace volumes and terminate members. */
export type CertainLoss = ProvenLoss | DeclaredLoss;

/** What `restore` works on. */
export type DataLoss = CertainLoss | UnfinishedRestore;

export function isCertain(loss: DataLoss | Finding): loss is CertainLoss {
  return loss.kind === "proven" || loss.kind === "declared";
}

export function dataLosses(health: ClusterHealth): Finding[] {
  return health.quorums
    .filter(({ nodes }) => unfinishedRestores(nodes).length === 0)
    .flatMap((quorum) => missingData(health, quorum) ?? suspectedLoss(health, quorum) ?? unfinishedRestore(health, quorum) ?? []);
}

/** Divides the members of a quorum. All that are not lost count as survivors. */
export function lossOf(quorum: Quorum, lost: readonly ClusterMachine[]): Loss {
  const all = membersIn(quorum);
  return { quorum, survivors: all.filter((each) => !lost.includes(each)), lost: all.filter((each) => lost.includes(each)) };
}

/** The loss of a quorum of which too few members show their data. */
function missingData(health: ClusterHealth, quorum: Quorum): ProvenLoss | SuspectedLoss | undefined {
  const { service, needed, voting, members } = quorum;
  const gone = withoutVolume(health, quorum);
  const empty = membersIn(quorum).filter((machine) => positionOf(health, machine, service) === null);
  const isOneEnsemble = sharesBeginning(health, quorum);
  const withoutData = [...gone, ...empty, ...(isOneEnsemble ? [] : behindAnAbsentMember(health, quorum))];
  // The volume of one member of a backup is no source for the others.
  const unused = withRestoredVolume(health, quorum).filter((machine) => hasNeverRun(health, machine, service));
  const loss = lossOf(quorum, [...withoutData, ...unused]);
  // The members of a new cluster are empty too.
  const hadData = gone.length > 0 || loss.survivors.some((each) => showsData(health, quorum, each) || wasHealthy(health, each));
  const isLost = withoutData.length > 0 && hadData && loss.survivors.length < needed && voting.length < members.size;
  const isLedBySurvivor = hasZooKeeperLeader(quorum) && loss.survivors.some((machine) => machine === quorum.leader);
  if (!isLost || isLedBySurvivor) {
    return undefined;
  }
  const doubted = gone.filter((machine) => isSetAside(health, machine, service));
  if (doubted.length > 0) {
    const reason = `Terraform's state lacks the volumes of ${namesOf(doubted)}, as after an interrupted restore, but their instances still have them`;
    return { kind: "suspected", ...loss, doubted, reason };
  }
  return { kind: "proven", ...loss };
}

/** Whether only the state lacks a member's volume. Its instance can have written to it since. */
function isSetAside(health: ClusterHealth, machine: ClusterMachine, service: string): boolean {
  const hasInstance = !health.isTerminated(machine);
  return volumeOf(machine, service)?.id === undefined && hasInstance && positionOf(health, machine, service) !== null;
}

function suspectedLoss(health: ClusterHealth, quorum: Quorum): SuspectedLoss | undefined {
  const { voting, members, service } = quorum;
  if (!isSeenWorking(quorum) || voting.length === members.size) {
    return undefined;
  }
  const empty = membersIn(quorum).filter((machine) => positionOf(health, machine, service) === null);
  const loss = lossOf(quorum, [...voting, ...withoutVolume(health, quorum), ...empty]);
  const reason = reasonToSuspect(health, loss);
  return reason === undefined ? undefined : { kind: "suspected", ...loss, doubted: voting, reason };
}

function reasonToSuspect(health: ClusterHealth, { quorum, survivors }: Loss): string | undefined {
  const { voting, service } = quorum;
  const names = namesOf(voting);
  if (voting.every((machine) => goneVolumes(health, machine).includes(service))) {
    return `${names} vote, but Terraform's state lacks their volumes, as after an interrupted restore`;
  }
  if (behindAnAbsentMember(health, quorum).length > 0) {
    return `${names} have an earlier epoch than a member of the same ensemble, as after a start from old snapshots`;
  }
  if (!sharesBeginning(health, quorum) && beganOnNewerVolumes(health, quorum, survivors)) {
    return `${names} began their ensemble on volumes that are newer than that of ${namesOf(survivors)}. A first deployment that was interrupted looks the same`;
  }
  return undefined;
}

function unfinishedRestore(health: ClusterHealth, quorum: Quorum): UnfinishedRestore | undefined {
  const restored = withRestoredVolume(health, quorum);
  return restored.length === 0 ? undefined : { kind: "restoring", ...lossOf(quorum, restored) };
}

const membersIn = ({ members }: Quorum) => [...members.keys()];

/** The members whose volume is gone. A voter of a working quorum has its volume, even if the state lacks it. */
function withoutVolume(health: ClusterHealth, quorum: Quorum): ClusterMachine[] {
  const all = membersIn(quorum);
  // The first deployment can have stopped before it created all volumes.
  if (!all.some((machine) => machine.step !== undefined || showsData(health, quorum, machine))) {
    return [];
  }
  const working = isSeenWorking(quorum) ? quorum.voting : [];
  return all.filter((machine) => goneVolumes(health, machine).includes(quorum.service) && !working.includes(machine));
}

function withRestoredVolume(health: ClusterHealth, quorum: Quorum): ClusterMachine[] {
  const { service } = quorum;
  return membersIn(quorum).filter((machine) => isRestoring(machine, service) && !goneVolumes(health, machine).includes(service));
}

/** Whether no instance has had a member's volume. A member that is stopped or silent can have written to it. */
function hasNeverRun(health: ClusterHealth, machine: ClusterMachine, service: string): boolean {
  const { id, attachment = "" } = volumeOf(machine, service) ?? {};
  return health.powerOf(machine) === "terminated" && machine.nodes.stack.state.get(attachment)?.volume_id !== id;
}

function showsData(health: ClusterHealth, { voting, service }: Quorum, machine: ClusterMachine): boolean {
  return voting.includes(machine) || Array.isArray(positionOf(health, machine, service));
}

/** Whether a machine that is off or silent has passed the health check of an update. */
function wasHealthy(health: ClusterHealth, machine: ClusterMachine): boolean {
  const { step, awaitsUpdateStep } = machine;
  return health.reportOf(machine) instanceof NoAnswer && step !== undefined && !historyOf(step).isTainted && !awaitsUpdateStep;
}

/**
 * The members of a working ensemble that has an earlier epoch than a member outside of it. Each election raises the epoch of a majority, so these
 * members have started again without their data.
 */
function behindAnAbsentMember(health: ClusterHealth, quorum: Quorum): ClusterMachine[] {
  const { name, service, voting } = quorum;
  const epochOf = (machine: ClusterMachine) => positionOf(health, machine, service)?.at(0);
  const epochs = voting.flatMap((machine) => epochOf(machine) ?? []);
  if (name !== "ZooKeeper" || !isSeenWorking(quorum) || epochs.length === 0) {
    return [];
  }
  const epoch = Math.max(...epochs);
  if (!membersIn(quorum).some((machine) => (epochOf(machine) ?? 0) > epoch)) {
    return [];
  }
  return membersIn(quorum).filter((machine) => voting.includes(machine) || (epochOf(machine) ?? Infinity) <= epoch);
}

/** Whether all members outside of the quorum report the same first transaction as its voters, which makes them one ensemble. */
function sharesBeginning(health: ClusterHealth, quorum: Quorum): boolean {
  const { voting, service } = quorum;
  const ofVoters = beginningsOf(health, voting, service);
  return membersIn(quorum)
    .filter((machine) => !voting.includes(machine))
    .every((machine) => beginningsOf(health, [machine], service).some((time) => ofVoters.includes(time)));
}

/** A member that has copied its data has a first transaction from before its volume. After one apply, all volumes have one age. */
function beganOnNewerVolumes(health: ClusterHealth, quorum: Quorum, absent: readonly ClusterMachine[]): boolean {
  const { voting, service } = quorum;
  const createdOf = (machine: ClusterMachine) =>
    ifAnswered(health.volumeTimes)?.get(String(volumeOf(machine, service)?.id)) ?? NaN;
  const created = Math.min(...voting.map(createdOf));
  return (
    mayBeNew(health, quorum) &&
    beginningsOf(health, voting, service).every((time) => time > created) &&
    absent.some((machine) => createdOf(machine) < created - ONE_APPLY)
  );
}

/** Whether members that lack the data, or can lack it, run. They can overwrite a survivor that starts. */
export function runsEmpty(health: ClusterHealth, { kind, lost }: DataLoss | Finding): boolean {
  return kind !== "restoring" && lost.some((machine) => !health.isOff(machine));
}

/** The names of a machine's data volumes that Terraform would have to create. */
export function goneVolumes({ missingVolumes }: ClusterHealth, { volumes }: ClusterMachine): string[] {
  return volumes.filter(({ id }) => id === undefined || ifAnswered(missingVolumes)?.has(id) === true).map(({ name }) => name);
}

export function describeLoss({ kind, lost }: Finding): string {
  switch (kind) {
    case "proven":
      return `${namesOf(lost)} ${lost.length === 1 ? "has lost its" : "have lost their"} data`;
    case "suspected":
      return `${namesOf(lost)} may run without the cluster's data`;
    case "restoring":
      return "the restore is not finished";
  }
}

export const subjectOf = ({ name, nodes }: Quorum) => `${name} on ${nodes.path}`;
