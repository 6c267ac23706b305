import { Duration } from "../../core/duration";

/**
 * How CloudWatch Logs keeps the output of tasks.
 *
 * Each task has a stream with its ID. Commands without an image, pods, images in the Mesos containerizer, and tasks with their
 * own Docker parameter `log-driver` send nothing. Docker sends a batch every five seconds, and drops a batch that CloudWatch
 * rejects. The agent's copy is not affected.
 *
 * Agents need Ubuntu 22.04, Debian 12, or a later system. They can write to all groups of their cluster, but cannot read or
 * delete them. For existing hosts, imported pools, and your own instance profiles, synthesis names the permission. A team needs
 * no setting. If you import the masters yourself, give them `taskLogs` with the cluster's `logGroupPrefix`.
 *
 * Terraform never deletes a group, and imports it again if its application returns. Before Terraform 1.7, that apply fails until
 * you import or delete the group.
 */
export interface TaskLogsOptions {
  /**
   * How long each line is kept. CloudWatch accepts only certain periods, such as 1, 7, 14, 30, 90, or 365 days.
   *
   * @default Duration.days(30)
   */
  readonly retention?: Duration;

  /**
   * Start of the names of the log groups, such as `/mesos/prod` for `/mesos/prod/applications/shop` and `/mesos/prod/jobs/report`. Agents can
   * write to every group below it, so give each cluster of an account its own. A change restarts the applications.
   *
   * @default - `/mesos/` and the name of the cluster, or else the construct path of the masters. Imported masters have no default
   */
  readonly logGroupPrefix?: string;

  /**
   * ARN of the KMS key that encrypts the groups. Its policy must allow CloudWatch Logs, so the key of `MachineDefaults` does not apply.
   *
   * @default - CloudWatch encrypts the groups with its own key
   */
  readonly kmsKeyArn?: string;
}
