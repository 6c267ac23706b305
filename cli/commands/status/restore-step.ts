import { Backup, Backups, describeSnapshots, newerBackupIn, usableBackupsIn } from "../../backups/quorum-backups";
import { namesOf } from "../../cluster/names";
import { awsCommand } from "../../cluster/remote";
import { timeText } from "../../cluster/snapshots";
import { inShell } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { Finding, goneVolumes, Loss, subjectOf, SuspectedLoss } from "../../health/lost-data";
import { newestSurvivor, silentMembers } from "../../health/lost-members";
import { isSeenWorking, volumeOf } from "../../health/voter-data";
import { cdkCommand } from "../../launcher";
import { Step } from "./down-members";

const memberOption = ({ member }: Partial<Backup> = {}) => (member === undefined ? [] : `--member ${member}`);

/**
 * The restore of all quorums of a stack. It has no command if the user must choose the data, or decide about a suspicion.
 *
 * @param backups those that could be listed
 * @param undecided the losses whose survivors cannot be compared, even after the earlier steps
 */
export function restoreStep(
  health: ClusterHealth,
  losses: readonly Finding[],
  backups: readonly Backups[],
  undecided: readonly Loss[],
): Step {
  const suspected = losses.filter((loss) => loss.kind === "suspected");
  const total = backups.filter(({ loss }) => loss.survivors.length === 0);
  const empty = total.filter(({ own }) => own.length === 0);
  const rivals = backups.flatMap((each) => {
    const rival = newerBackupIn(health, each);
    return rival === undefined ? [] : { ...rival, loss: each.loss };
  });

  const survivorOption = (loss: Loss) => {
    const name = undecided.includes(loss) ? "NAME" : newestSurvivor(health, loss)?.hostname;
    if (name === undefined) {
      return suspected.some((each) => each === loss) ? `--backup ${loss.quorum.service}` : [];
    }
    return `--survivor ${name}`;
  };
  const isDisputed = (loss: Loss) => rivals.some((rival) => rival.loss === loss);
  const needsName = losses.filter(
    (loss) =>
      loss.kind === "suspected" || undecided.includes(loss) || (loss.kind === "proven" && silentMembers(health, loss).length > 0),
  );

  const commandWith = (options: readonly string[]) =>
    restoreCommand(health, losses[0], [
      ...empty.map(({ loss }) => `--empty ${loss.quorum.service}`),
      ...total.flatMap((each) => memberOption(usableBackupsIn(each).at(0))),
      ...needsName.filter((loss) => !isDisputed(loss)).flatMap(survivorOption),
      ...options,
    ]);
  const withSurvivors = commandWith(rivals.flatMap(({ loss }) => survivorOption(loss)));
  const withBackups = commandWith(
    rivals.flatMap((rival) => [`--backup ${rival.loss.quorum.service}`, memberOption(rival)].flat()),
  );

  const remarks = total.flatMap(remarksOn);
  const naming = undecided.map(({ survivors }) => `NAME is the one of ${namesOf(survivors)} that was healthy last.`);
  const facts = [...rivals.map(({ comparison }) => `${comparison}.`), ...new Set(naming), ...remarks];
  const reasons = suspected.map(({ quorum, reason }) => `${subjectOf(quorum)}: ${reason}.`);

  if (suspected.some(({ quorum }) => !isSeenWorking(quorum))) {
    return {
      what: "Decide whether to finish the restore. Until then, do not deploy, and replace no member.",
      facts: [...reasons, ...facts],
      choices: [
        {
          when: "If these members have served since the restore began",
          command: keepWorkingMembers(health, suspected[0], losses),
        },
        { when: "Otherwise, discard their data", command: withSurvivors },
        ...(rivals.length > 0 ? [{ when: "If the backup is newer than the survivor", command: withBackups }] : []),
      ],
    };
  }

  if (suspected.length > 0) {
    const forBackup = { when: "If data is missing, and the backup is newer than the survivor", command: withBackups };
    return {
      what: "Check whether the cluster has your applications, jobs, and settings. Until you know, start or replace no member.",
      facts: [...reasons, ...facts],
      choices: [
        { when: "If nothing is missing", command: keepWorkingMembers(health, suspected[0], losses) },
        { when: "If data is missing, discard that of the running members", command: withSurvivors },
        ...(rivals.length > 0 ? [forBackup] : []),
      ],
    };
  }

  if (rivals.length > 0) {
    return {
      what: "Choose the data. Do not deploy or replace the members, because they would start empty.",
      facts,
      choices: [
        { when: "If the survivor was healthy until the loss", command: withSurvivors },
        { when: "Otherwise", command: withBackups },
      ],
    };
  }

  if (undecided.length > 0) {
    return { what: [`Run \`${commandWith([])}\`.`, ...facts].join(" ") };
  }

  let what = "Give the members the newest data that is left. Do not deploy or replace them, because they would start empty.";
  if (losses.every(({ kind }) => kind === "restoring")) {
    what = "Finish the restore.";
  } else if (empty.length === losses.length) {
    what = "Start the members empty.";
  }
  return { what: [what, ...remarks].join(" "), command: commandWith([]) };
}

function restoreCommand({ cluster }: ClusterHealth, { quorum }: Loss, options: readonly string[]): string {
  return cluster.command(["restore", quorum.nodes.stack.name, "--lost-quorum", ...new Set(options)].join(" "));
}

/** The next command if a suspicion is wrong. `replace` and `restart` would refuse to touch the members. */
function keepWorkingMembers(health: ClusterHealth, suspected: SuspectedLoss, all: readonly Finding[]): string {
  const { service, nodes, members, voting } = suspected.quorum;
  const terraform = nodes.stack.terraform.command;
  const forgotten = suspected.doubted.find((machine) => goneVolumes(health, machine).includes(service));
  if (forgotten !== undefined) {
    return `${terraform} import '${volumeOf(forgotten, service)?.volume}' VOLUME_ID, and the same for the other members`;
  }
  if (all.some(({ kind }) => kind !== "suspected")) {
    return restoreCommand(health, suspected, [`--survivor ${voting[0].hostname}`]);
  }
  const [absent] = [...members.keys()].filter((machine) => !voting.includes(machine));
  switch (health.powerOf(absent)) {
    case "stopping":
    case "stopped":
      return awsCommand(absent, `ec2 start-instances --instance-ids ${health.instanceOf(absent)?.id}`);
    case "shutting-down":
    case "terminated":
      return cdkCommand("deploy", nodes.stack.name);
    default:
      return inShell(`sudo service ${service} restart`)([absent]);
  }
}

/** What else the user can choose for a quorum without survivors. */
function remarksOn(backups: Backups): string[] {
  const subject = subjectOf(backups.loss.quorum);
  const usable = usableBackupsIn(backups);
  if (usable.length === 0) {
    const foreign = `To use snapshots of a different cluster, such as ${describeSnapshots(backups.all)}, replace --empty with --cluster ID --force.`;
    return [`${subject} has no backup.`, ...(backups.all.length === 0 ? [] : [foreign])];
  }
  return usable.flatMap(({ time, member }, index) =>
    member === undefined
      ? []
      : index === 0
        ? `The backup of ${subject} lacks a member, so all get the snapshot of ${member}. Name a different one if ${member} was down then.`
        : `${subject} has a newer snapshot of ${member}, from ${timeText(time)}. If ${member} was healthy then, add --member ${member}.`,
  );
}
