import { chunksOf } from "../../../cli/collections";
import { recordDescription } from "../../../lib/contracts/stack/record-name";
import { Account, Tag, Tags } from "../account";
import { parametersOf } from "../platform/settings";
import { backupPolicy } from "./backup-policy";
import { Kind } from "./kind";

export interface RecordSet {
  readonly Name: string;
  readonly Type: string;
  readonly Weight?: number;
}

/** Keeps the candidates with the run's tag, for services whose listings have no tags. */
async function withOwnTag<Item>(account: Account, candidates: Item[], tagsOf: (item: Item) => Promise<Tags>): Promise<Item[]> {
  const own: Item[] = [];
  for (const candidate of candidates) {
    if (account.isOwn(await tagsOf(candidate))) {
      own.push(candidate);
    }
  }
  return own;
}

const group: Kind = {
  name: "Auto Scaling group",
  async find(account) {
    type Group = { AutoScalingGroupName: string; Tags?: Tags };
    const input = { Filters: account.filters };
    const all = await account.list<Group>("autoscaling describe-auto-scaling-groups", "AutoScalingGroups", input);
    return all.filter((each) => account.isOwn(each.Tags)).map(({ AutoScalingGroupName }) => AutoScalingGroupName);
  },
  remove: (account, AutoScalingGroupName) =>
    account.call("autoscaling delete-auto-scaling-group", { AutoScalingGroupName, ForceDelete: true }),
};

const alarm: Kind = {
  name: "alarm",
  async find(account) {
    type Alarm = { AlarmName: string; AlarmArn: string };
    const all = await account.list<Alarm>("cloudwatch describe-alarms", "MetricAlarms", { AlarmNamePrefix: account.run });
    const own = await withOwnTag(account, all, ({ AlarmArn }) =>
      account.list<Tag>("cloudwatch list-tags-for-resource", "Tags", { ResourceARN: AlarmArn }),
    );
    return own.map(({ AlarmName }) => AlarmName);
  },
  remove: (account, name) => account.call("cloudwatch delete-alarms", { AlarmNames: [name] }),
};

const rule: Kind = {
  name: "EventBridge rule",
  async find(account) {
    const all = await account.list<{ Name: string; Arn: string }>("events list-rules", "Rules", { NamePrefix: "mesos-alarm-" });
    const own = await withOwnTag(account, all, ({ Arn }) =>
      account.list<Tag>("events list-tags-for-resource", "Tags", { ResourceARN: Arn }),
    );
    return own.map(({ Name }) => Name);
  },
  remove: (account, Name) => account.call("events delete-rule", { Name }),
};

const experimentTemplate: Kind = {
  name: "experiment template",
  async find(account) {
    const all = await account.list<{ id: string; tags?: Tags }>("fis list-experiment-templates", "experimentTemplates");
    return all.filter(({ tags }) => account.isOwn(tags)).map(({ id }) => id);
  },
  remove: (account, id) => account.call("fis delete-experiment-template", { id }),
};

interface Parameter {
  readonly Name: string;
  readonly Description?: string;
}

async function parametersBelow(
  account: Account,
  path: string,
  isOwn: (parameter: Parameter) => boolean = () => true,
): Promise<string[]> {
  const ParameterFilters = [{ Key: "Path", Option: "Recursive", Values: [path] }];
  const found = await account.list<Parameter>("ssm describe-parameters", "Parameters", { ParameterFilters });
  return found.filter((each) => each.Name.startsWith(`${path}/`) && isOwn(each)).map(({ Name }) => Name);
}

/** Generated secrets have no tags, so the run's ID in the path identifies them. */
const secret: Kind = {
  name: "secret",
  find: (account) => parametersBelow(account, parametersOf(account.run)),
  remove: (account, Name) => account.call("ssm delete-parameter", { Name }),
};

/** The records of the voters and the stack, which get their tags in a second call, and the lock of a killed `restore`, which has none. */
const parameter: Kind = {
  ...secret,
  name: "parameter",
  find(account) {
    // The voters and the lock have the name of the stack after the ID of a zone, or after a domain.
    const ofStack = new RegExp(`^/mesos-constructs/(\\w+/${account.run}-|restore/[^/]+/${account.run}$)`);
    const isOwn = ({ Name, Description }: Parameter) => ofStack.test(Name) || Description === recordDescription(account.run);
    return parametersBelow(account, "/mesos-constructs", isOwn);
  },
};

/** A zone has the run's ID as its comment from the start, and gets its tag only later. */
export async function ownZones(account: Account): Promise<string[]> {
  const all = await account.list<{ Id: string; Config?: { Comment?: string } }>("route53 list-hosted-zones", "HostedZones");
  return all.filter(({ Config }) => Config?.Comment === account.run).map(({ Id }) => Id.replace("/hostedzone/", ""));
}

const zone: Kind = {
  name: "hosted zone",
  find: ownZones,
  async remove(account, HostedZoneId) {
    const records = await account.list<RecordSet>("route53 list-resource-record-sets", "ResourceRecordSets", { HostedZoneId });
    const removable = records.filter(({ Type }) => Type !== "SOA" && Type !== "NS");
    for (const chunk of chunksOf(removable, 100)) {
      const Changes = chunk.map((ResourceRecordSet) => ({ Action: "DELETE", ResourceRecordSet }));
      await account.call("route53 change-resource-record-sets", { HostedZoneId, ChangeBatch: { Changes } });
    }
    await account.call("route53 delete-hosted-zone", { Id: HostedZoneId });
  },
};

/** A bucket has the run's ID in its name from the start, and gets its tag only later. */
const bucket: Kind = {
  name: "bucket",
  async find(account) {
    const all = await account.list<{ Name: string }>("s3api list-buckets", "Buckets");
    return all.map(({ Name }) => Name).filter((name) => name.startsWith(`mesos-files-${account.run}-`));
  },
  async remove(account, Bucket) {
    type Listing = Partial<Record<"Versions" | "DeleteMarkers", Array<{ Key: string; VersionId: string }>>>;
    const { Versions = [], DeleteMarkers = [] } = await account.call<Listing>("s3api list-object-versions", { Bucket });
    for (const chunk of chunksOf([...Versions, ...DeleteMarkers], 100)) {
      const Objects = chunk.map(({ Key, VersionId }) => ({ Key, VersionId }));
      await account.call("s3api delete-objects", { Bucket, Delete: { Objects } });
    }
    await account.call("s3api delete-bucket", { Bucket });
  },
};

/** The part of a run's ID that all its roles and profiles have. The library shortens their names from the start. */
export const iamMarkOf = (run: string): string => `${run.slice(-6)}-`;

interface InstanceProfile {
  readonly InstanceProfileName: string;
  readonly Roles: ReadonlyArray<{ readonly RoleName: string }>;
  readonly Tags?: Tags;
}

async function readProfile(account: Account, InstanceProfileName: string): Promise<InstanceProfile> {
  const answer = await account.call<{ InstanceProfile: InstanceProfile }>("iam get-instance-profile", { InstanceProfileName });
  return answer.InstanceProfile;
}

const instanceProfile: Kind = {
  name: "instance profile",
  async find(account) {
    const all = await account.list<InstanceProfile>("iam list-instance-profiles", "InstanceProfiles");
    const names = all
      .map(({ InstanceProfileName }) => InstanceProfileName)
      .filter((name) => name.includes(iamMarkOf(account.run)));
    return withOwnTag(account, names, async (name) => (await readProfile(account, name)).Tags ?? []);
  },
  async remove(account, InstanceProfileName) {
    for (const { RoleName } of (await readProfile(account, InstanceProfileName)).Roles) {
      await account.call("iam remove-role-from-instance-profile", { InstanceProfileName, RoleName });
    }
    await account.call("iam delete-instance-profile", { InstanceProfileName });
  },
};

const role: Kind = {
  name: "role",
  async find(account) {
    const all = await account.list<{ RoleName: string }>("iam list-roles", "Roles");
    const names = all.map(({ RoleName }) => RoleName).filter((name) => name.includes(iamMarkOf(account.run)));
    return withOwnTag(account, names, (RoleName) => account.list<Tag>("iam list-role-tags", "Tags", { RoleName }));
  },
  async remove(account, RoleName) {
    for (const PolicyName of await account.list<string>("iam list-role-policies", "PolicyNames", { RoleName })) {
      await account.call("iam delete-role-policy", { RoleName, PolicyName });
    }
    const attached = await account.list<{ PolicyArn: string }>("iam list-attached-role-policies", "AttachedPolicies", {
      RoleName,
    });
    for (const { PolicyArn } of attached) {
      await account.call("iam detach-role-policy", { RoleName, PolicyArn });
    }
    await account.call("iam delete-role", { RoleName });
  },
};

/** These would create further snapshots and instances, so they go first. */
export const CREATING_KINDS: readonly Kind[] = [backupPolicy, group];

export const OTHER_KINDS: readonly Kind[] = [
  alarm,
  rule,
  experimentTemplate,
  secret,
  parameter,
  zone,
  bucket,
  instanceProfile,
  role,
];
