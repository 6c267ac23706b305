import { byLocation, callAws, creationTimes, IDS_PER_CALL } from "../../aws/instances";
import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { RESTORE_BACKUP } from "../../cluster/fixes";
import { awsCommand } from "../../cluster/remote";
import { SnapshotJson, tagsOf } from "../../cluster/snapshots";
import { unfinishedRestores } from "../../cluster/unfinished-restores";
import { chunksOf } from "../../collections";
import { DISK_PERCENT, forDisk } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { certificatesOf, Disk } from "../../health/disks-and-certificates";
import { failed, notChecked, Problem, warning } from "../../health/problems";
import { ifAnswered, NoAnswer, readingOf } from "../../health/reading";

const CERTIFICATE_DAYS = { warning: 30, failed: 7 };
const HOUR = 3600_000;

export const dateOf = (time: Date) => time.toISOString().slice(0, 10);

/** Full disks, and certificates that expire. */
export function upkeepProblems(health: ClusterHealth, disks: readonly Disk[]): Problem[] {
  const full = disks.flatMap(({ machine, path, percent }): Problem | [] => {
    const level = percent >= DISK_PERCENT.failed ? "failed" : "warning";
    const what = `${path} is at least ${DISK_PERCENT[level]}% full`;
    return percent < DISK_PERCENT.warning ? [] : { severity: level, subject: machine, what, next: forDisk(path), layer: "disk" };
  });
  const certificates = certificatesOf(health).sort((a, b) => Number(a.expires) - Number(b.expires));
  const earliest = certificates.filter(
    ({ machine }, index) => certificates.findIndex((other) => other.machine === machine) === index,
  );
  const expiring = earliest.flatMap(({ machine, path, expires }) => {
    const days = (Number(expires) - Date.now()) / (24 * HOUR);
    const what = `the certificate of ${path} ${days < 0 ? "expired" : "expires"} on ${dateOf(expires)}`;
    const next = () => health.cluster.command(path.endsWith("/authority.pem") ? "rotate --authority" : "rotate");
    if (days < CERTIFICATE_DAYS.failed) {
      return failed(machine, what, next, days < 0 ? "certificate" : undefined);
    }
    return days < CERTIFICATE_DAYS.warning ? warning(machine, what, next) : [];
  });
  const silent = health.masters.flatMap(({ report, from }) =>
    report instanceof NoAnswer || report.silent === 0
      ? []
      : warning(
          `${report.silent} of the agents`,
          `no answer to ${from?.hostname} about disks or certificates`,
          () => "run the command again, and check acls.accessMesosLogs of the agents",
        ),
  );
  const { instances } = health;
  return [...full, ...expiring, ...silent, ...(instances instanceof NoAnswer ? [notChecked("EC2", instances.error)] : [])];
}

/** The time from which all volumes that `backup` covers have a snapshot that `restore` finds. */
export async function lastBackup(cluster: Cluster): Promise<{ time?: Date; isUnknown?: boolean; problems: Problem[] }> {
  const volumesOf = ({ volumes, nodes: { restorable = [], backup } }: ClusterMachine) =>
    volumes.filter(({ name }) => restorable.some((each) => each.name === name) || backup?.agentVolumes?.includes(name));
  const machines = cluster.machines.filter(
    (machine) => volumesOf(machine).length > 0 && unfinishedRestores(machine.nodes).length === 0,
  );

  const snapshots: SnapshotJson[] = [];
  try {
    for (const group of byLocation(machines)) {
      const ids = group.flatMap(volumesOf).flatMap(({ id }) => id ?? []);
      for (const chunk of chunksOf(ids, IDS_PER_CALL)) {
        const filters = [`Name=volume-id,Values=${chunk.join(",")}`, "Name=status,Values=completed"];
        const answer = await callAws<{ Snapshots: SnapshotJson[] }>(group[0], [
          "ec2",
          "describe-snapshots",
          "--filters",
          ...filters,
        ]);
        snapshots.push(...answer.Snapshots);
      }
    }
  } catch (error) {
    return { isUnknown: true, problems: [notChecked("backup", error as Error)] };
  }

  const newestOf = (machine: ClusterMachine, { id, name }: ClusterMachine["volumes"][number], needsTags = true) =>
    snapshots
      .filter(({ VolumeId }) => VolumeId === id)
      .filter((snapshot) => !needsTags || hasTags(snapshot, `${machine.fqdn} ${name}`, machine.nodes.backup?.tag))
      .reduce((newest, { StartTime }) => Math.max(newest, Date.parse(StartTime)), 0);
  const timeOf = (machine: ClusterMachine) => Math.min(...volumesOf(machine).map((volume) => newestOf(machine, volume)));

  // A volume of unknown age counts as old.
  const withoutSnapshot = machines.filter((machine) => machine.nodes.backup !== undefined && timeOf(machine) === 0);
  const created = ifAnswered(await readingOf(creationTimes(withoutSnapshot)));

  const problems = machines.flatMap((machine) => {
    const { backup } = machine.nodes;
    if (backup === undefined) {
      return warning(machine, "no scheduled backup", () => RESTORE_BACKUP);
    }
    // AWS starts a snapshot within an hour of its time, and then needs time to complete it.
    const hours = backup.intervalHours + 2;
    const isLate = (time: number) => Date.now() - time > hours * HOUR;
    const lacking = volumesOf(machine).filter((volume) => isLate(newestOf(machine, volume)));
    const untaken = lacking.filter((volume) => isLate(newestOf(machine, volume, false)));
    if (untaken.some(({ id = "" }) => isLate(created?.get(id) ?? 0))) {
      return warning(machine, `no snapshot of the last ${hours} hours`, () => awsCommand(machine, "dlm get-lifecycle-policies"));
    }
    return untaken.length === lacking.length
      ? []
      : warning(
          machine,
          `the snapshots of the last ${hours} hours lack the tags Name and ${backup.tag} of their volume, which \`restore\` needs`,
          () => "allow ec2:CreateTags on snapshots in the backup's role and its permissions boundary",
        );
  });

  const time = Math.min(...machines.map((machine) => timeOf(machine)));
  return { time: time > 0 && Number.isFinite(time) ? new Date(time) : undefined, problems };
}

/** `restore` searches by `Name`, and tells clusters apart by the tag of their backup. */
function hasTags(snapshot: SnapshotJson, name: string, backupTag: string | undefined): boolean {
  const tags = tagsOf(snapshot);
  return tags.Name === name && (backupTag === undefined || backupTag in tags);
}
