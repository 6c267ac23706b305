import { Tags, tagValue } from "../account";
import { backupPolicy, Snapshot, snapshotsOfPolicy } from "../clean-up/backup-policy";
import { Context } from "../context";
import { FIXED_AGENTS, VOTERS } from "../platform/settings";
import { waitForRelease } from "../requests";
import { Check, ensure, Unanswered } from "./check";
import { runJob } from "./operations";
import { deployment } from "./setup";

interface Policy {
  readonly PolicyId: string;
  readonly State: string;
  readonly StatusMessage?: string;
  readonly Description: string;
  readonly DateModified: string;
  readonly PolicyDetails: {
    readonly TargetTags: ReadonlyArray<{ Key: string; Value: string }>;
    readonly Schedules: ReadonlyArray<{ readonly CreateRule: { readonly Interval: number } }>;
  };
}

/** The number of volumes with backups, by the ID of their construct. A voter has one for ZooKeeper, and one for its master. */
const VOLUMES = { Nodes: 2 * VOTERS.length, Agents: FIXED_AGENTS.length };

type Part = keyof typeof VOLUMES;
const PARTS = Object.keys(VOLUMES) as Part[];

/** The policy is due each hour, and AWS starts it within a further hour. */
const FIRST_BACKUP_MINUTES = 135;

async function readPolicy({ account }: Context, part: Part): Promise<Policy> {
  const policies: Policy[] = [];
  for (const PolicyId of await backupPolicy.find(account)) {
    policies.push((await account.call<{ Policy: Policy }>("dlm get-lifecycle-policy", { PolicyId })).Policy);
  }

  const own = policies.filter(({ Description }) => Description.includes(` Cluster ${part}`));
  ensure(own.length === 1, `${part} needs one backup policy, and has ${own.length}`, policies);
  return own[0];
}

/** A run would almost never see the default daily backup. */
export const hourlyBackups: Check = {
  name: "hourly-backups",
  needs: deployment,
  losesNoRequest: true,
  async run(context) {
    await context.project.deploy({ hasHourlyBackups: true });

    for (const part of PARTS) {
      const { Schedules } = (await readPolicy(context, part)).PolicyDetails;
      ensure(Schedules[0].CreateRule.Interval === 1, `the backup policy of ${part} is not hourly`, Schedules);
    }
    return "a deployment has changed the backups of the voters and the fixed agents from daily to hourly";
  },
};

function listSnapshots({ account }: Context): Promise<Snapshot[]> {
  return account.list("ec2 describe-snapshots", "Snapshots", { OwnerIds: ["self"], Filters: account.filters });
}

/** Takes the snapshots that the policy would take, because nothing can start a policy early. Returns the time of the last one. */
async function backUpNow(context: Context): Promise<number> {
  const { account, shell } = context;
  const [target] = (await readPolicy(context, "Nodes")).PolicyDetails.TargetTags;
  const Filters = [...account.filters, { Name: `tag:${target.Key}`, Values: [target.Value] }];
  const listed = await account.list<{ VolumeId: string; Tags: Tags }>("ec2 describe-volumes", "Volumes", { Filters });
  const volumes = listed.filter((volume) => account.isOwn(volume.Tags));
  ensure(volumes.length === VOLUMES.Nodes, `the backup policy selects ${volumes.length} of the voters' ${VOLUMES.Nodes} volumes`);
  const taken: Snapshot[] = [];
  for (const { VolumeId, Tags: tags } of volumes) {
    const TagSpecifications = [{ ResourceType: "snapshot", Tags: tags }];
    taken.push(await account.call<Snapshot>("ec2 create-snapshot", { VolumeId, TagSpecifications }));
  }
  await shell.waitFor("the snapshots", 20, async () => {
    const complete = (await listSnapshots(context)).filter(({ State }) => State === "completed");
    return taken.every(({ SnapshotId }) => complete.some((each) => each.SnapshotId === SnapshotId));
  });
  return Math.max(...taken.map(({ StartTime }) => Date.parse(StartTime)));
}

/** Reads the `snapshotIds` that `restore` prints for a property. */
function snapshotIdsIn(output: string, property: string): Record<string, string> {
  const block = new RegExp(`${property}: \\{[^}]*`).exec(output)?.[0] ?? "";
  const entries = [...block.matchAll(/"([\w-]+)": "(snap-\w+)"/g)].map(([, hostname, id]) => [hostname, id]);
  ensure(entries.length === VOTERS.length, `restore has not printed a snapshot of each voter for ${property}`, output);
  return Object.fromEntries(entries);
}

/** The steps of "Restore a component" in docs/recovery.md. A job that changes after the backup shows which data the cluster has. */
export const restore: Check = {
  name: "restore",
  needs: deployment,
  async run(context) {
    const { project } = context;
    const afterBackup = new Date((await backUpNow(context)) + 2000).toISOString().replace(/\.\d+/, "");
    await project.deploy({ jobVersion: "second" });

    const found = await project.run("mesos-constructs", "restore", "--before", afterBackup);
    project.edit({
      zooKeeperSnapshots: snapshotIdsIn(found, "dataVolume"),
      masterSnapshots: snapshotIdsIn(found, "workDirVolume"),
    });
    await project.run("cdktn", "synth");
    await project.run("mesos-constructs", "restore", "--yes");
    await project.deploy();
    project.edit({ zooKeeperSnapshots: undefined, masterSnapshots: undefined });
    await project.run("cdktn", "synth");
    await project.healthyStatus();
    await runJob(context, "first");

    await project.run("mesos-constructs", "drift", "--repair", "--yes");
    await runJob(context, "second");
    await waitForRelease(context, project.settings.release ?? "first");
    return "the voters returned to a backup, and drift --repair brought back a later change";
  },
};

export const scheduledBackup: Check = {
  name: "scheduled-backup",
  needs: hourlyBackups,
  emulatorLacks: "its backup policies take no snapshots",
  async run(context) {
    for (const part of PARTS) {
      await ensureBackedUp(context, part);
    }
    return "the policies have backed up all volumes of the voters and the fixed agents";
  },
};

async function ensureBackedUp(context: Context, part: Part): Promise<void> {
  const { PolicyId, State, StatusMessage, DateModified } = await readPolicy(context, part);
  ensure(State === "ENABLED", `the backup policy has the state ${State}`, StatusMessage);

  const scheduled = (await snapshotsOfPolicy(context.account, PolicyId)).filter((each) => each.State === "completed");
  const untagged = scheduled.filter((each) => !context.account.isOwn(each.Tags));
  ensure(untagged.length === 0, "the policy has not copied the volumes' tags, by which restore finds snapshots", untagged);

  const count = new Set(scheduled.map((each) => tagValue(each.Tags, "Name"))).size;
  if (count < VOLUMES[part] && Date.now() < Date.parse(DateModified) + FIRST_BACKUP_MINUTES * 60_000) {
    throw new Unanswered("AWS can take two hours for the first backup, and the run does not wait for it");
  }
  ensure(count === VOLUMES[part], `the policy of ${part} has backed up ${count} of ${VOLUMES[part]} volumes`);
}
