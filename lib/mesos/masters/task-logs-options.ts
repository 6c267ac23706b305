import { Duration } from "../../core/duration";

/** How CloudWatch Logs keeps the output of tasks. */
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
