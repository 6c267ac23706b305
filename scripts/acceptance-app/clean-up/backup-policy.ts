import { Account, Tags, tagValue } from "../account";
import { Kind } from "./kind";

export interface Snapshot {
  readonly SnapshotId: string;
  readonly State: string;
  readonly StartTime: string;
  readonly Tags?: Tags;
}

/** The snapshots that one of the run's backup policies has taken. */
export async function snapshotsOfPolicy(account: Account, policyId: string): Promise<Snapshot[]> {
  const key = "aws:dlm:lifecycle-policy-id";
  const input = { OwnerIds: ["self"], Filters: [{ Name: `tag:${key}`, Values: [policyId] }] };
  const snapshots = await account.list<Snapshot>("ec2 describe-snapshots", "Snapshots", input);
  return snapshots.filter((snapshot) => tagValue(snapshot.Tags, key) === policyId);
}

/** If a policy has failed to copy the run's tag to its snapshots, nothing could find them after the policy is deleted. */
export async function tagScheduledSnapshots(account: Account): Promise<void> {
  for (const policyId of await backupPolicy.find(account)) {
    const untagged = (await snapshotsOfPolicy(account, policyId)).filter((snapshot) => !account.isOwn(snapshot.Tags));
    if (untagged.length > 0) {
      await account.call("ec2 create-tags", { Resources: untagged.map(({ SnapshotId }) => SnapshotId), Tags: account.tags });
    }
  }
}

export const backupPolicy: Kind = {
  name: "backup policy",
  async find(account) {
    const all = await account.list<{ PolicyId: string; Tags?: Tags }>("dlm get-lifecycle-policies", "Policies");
    return all.filter((policy) => account.isOwn(policy.Tags)).map(({ PolicyId }) => PolicyId);
  },
  async remove(account, PolicyId) {
    await tagScheduledSnapshots(account);
    await account.call("dlm delete-lifecycle-policy", { PolicyId });
  },
};
