import { Construct } from "constructs";
import { logGroupSuffix } from "../../contracts/stack/task-logs";
import { daysOf, Duration } from "../../core/duration";
import { ConfigurationError } from "../../core/errors";
import { TerraformResource, TerraformStack } from "../../core/terraform";
import { KMS_KEY_ARN } from "../../machine/secrets/secret";
import { KeptLogGroup } from "../../nodes/aws/kept-log-group";
import { regionOf } from "../../nodes/aws/location";
import { followDefaultsOf, MachineDefaults } from "../../nodes/defaults/machine-defaults";
import { checkValue, ValueType } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import { followNetwork, literalRegionOfNetwork } from "../../terraform/aws-provider";
import { DataAwsCallerIdentity } from "../../terraform/lookups";
import { restrictedTags } from "../../terraform/tags";
import { IMesosAgentPool, IMesosMasters, lacksDocker } from "../cluster";
import { clusterPrefix } from "./cluster-prefix";
import { TaskLogsOptions } from "./task-logs-options";

export const WRITE_LOGS = ["logs:CreateLogStream", "logs:PutLogEvents"];

const RETENTION_DAYS = [1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653];

const RETENTION: ValueType = {
  description: `one of CloudWatch's periods (${RETENTION_DAYS.join(", ")} days)`,
  example: "Duration.days(30)",
  accepts: (value) => RETENTION_DAYS.includes(daysOf(value as Duration)),
};

const PREFIX = literal(
  text(
    /^(?!\/?aws(\/|$))[\w./#-]{0,199}[\w.#-]$/,
    "up to 200 letters, digits, and _ . / # -, outside of /aws, and without a final slash",
    "/mesos/prod",
  ),
);

const KEY = text(KMS_KEY_ARN, "the ARN of a key, not of an alias", "arn:aws:kms:<region>:<account>:key/<id>");

export interface TaskLogGroup {
  readonly name: string;
  readonly region: string;
  readonly resource: TerraformResource;
}

/** The log groups of a cluster's applications and jobs, and the agents' permission to write to them. */
export class TaskLogGroups {
  public readonly prefix: string;

  /** By stack and name. Two frameworks can have an application with the same ID. */
  private readonly groups = new Map<string, TaskLogGroup>();
  private readonly lastGroups = new Map<TerraformStack, KeptLogGroup>();

  public constructor(
    private readonly masters: Construct & IMesosMasters,
    private readonly options: TaskLogsOptions,
    clusterName?: string,
  ) {
    const { path } = masters.node;
    this.prefix = options.logGroupPrefix ?? defaultPrefix(masters, clusterName);
    checkValue(path, { "taskLogs.logGroupPrefix": this.prefix }, PREFIX);
    checkValue(path, { "taskLogs.retention": options.retention }, RETENTION);
    checkValue(path, { "taskLogs.kmsKeyArn": options.kmsKeyArn }, KEY);

    // All pools, because the applications of a different CDK app can run on them too.
    masters._pools.forEach(masters, (_, pool) => this.allowWriting(pool));
  }

  /** The group of an application or a job. It is created on first use. */
  public groupOf(workload: Construct, id: string): TaskLogGroup {
    const name = this.prefix + logGroupSuffix(id);
    const key = `${TerraformStack.of(workload).node.path} ${name}`;
    const group = this.groups.get(key) ?? this.createGroup(workload, name);
    this.groups.set(key, group);
    return group;
  }

  private createGroup(workload: Construct, name: string): TaskLogGroup {
    const { network } = this.masters;
    // IDs of constructs cannot have slashes, and names of groups cannot have colons.
    const scope = new Construct(workload, `logs ${name.replaceAll("/", ":")}`);
    followNetwork(scope, network);
    followDefaultsOf(scope, this.masters);

    const stack = TerraformStack.of(workload);
    const resource = new KeptLogGroup(scope, {
      name,
      prefix: `${this.prefix}/`,
      sibling: this.lastGroups.get(stack),
      retentionInDays: daysOf(this.options.retention ?? Duration.days(30)),
      kmsKeyId: this.options.kmsKeyArn,
      tags: restrictedTags(workload, "the log group", MachineDefaults.of(scope).tags),
    });
    this.lastGroups.set(stack, resource);
    return { name, region: (network && literalRegionOfNetwork(network)) ?? regionOf(scope), resource };
  }

  private allowWriting(pool: IMesosAgentPool): void {
    const { _nodes: nodes } = pool;
    const profile = nodes?._machines.aws?.instanceProfile;
    if (nodes === undefined || profile === undefined || lacksDocker(pool)) {
      return;
    }
    const { accountId } = new DataAwsCallerIdentity(nodes, "account of logs");
    const resource = `arn:${profile.partition}:logs:${regionOf(nodes)}:${accountId}:log-group:${this.prefix}/*`;
    profile.addPermissions([{ action: WRITE_LOGS, resource }]);
  }
}

function defaultPrefix(masters: IMesosMasters, clusterName: string | undefined): string {
  if (masters._nodes === undefined) {
    throw new ConfigurationError(masters.node.path, {
      what: "taskLogs.logGroupPrefix is required for imported masters, because their agents can write only below it",
      fix: "set it to the prefix of the cluster, such as /mesos/prod",
    });
  }
  return clusterPrefix(masters, clusterName);
}
