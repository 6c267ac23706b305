import { Duration } from "../../core/duration";

/**
 * Scheduled snapshots of the data volumes of ZooKeeper, masters, agents, Jenkins, and your own frameworks, with Amazon Data Lifecycle
 * Manager. The volumes of `MachineContent` get none.
 *
 * Services keep running during a snapshot. Snapshots have the tags and the KMS key of their volume. If you turn off backups or destroy the stack,
 * the snapshots stay until you delete them.
 *
 * Snapshots stay in the cluster's account and region. If your key's policy does not defer to IAM, add the backup's role to that
 * policy. The role that the library creates can delete only its own scheduled snapshots, and cannot tag those of other volumes.
 * Its permissions boundary must allow snapshots.
 */
export interface BackupProps {
  /**
   * Time between snapshots: 1, 2, 3, 4, 6, 8, 12, or 24 hours, counted from 03:00 UTC. AWS starts each snapshot within an hour of its time.
   *
   * @default Duration.hours(24)
   */
  readonly interval?: Duration;

  /**
   * How long to keep each snapshot, in whole days from 1 to 36,500.
   *
   * @default Duration.days(7)
   */
  readonly retention?: Duration;

  /**
   * Whether the volumes of agents get snapshots too: that of `workDir`, and `mountDisks`. They contain the persistent volumes of applications,
   * and also the sandboxes of all tasks. Autoscaling pools have no such volumes.
   *
   * @default true
   */
  readonly includeAgents?: boolean;

  /**
   * ARN of your IAM role for Data Lifecycle Manager, such as `AWSDataLifecycleManagerDefaultRole`.
   *
   * @default - a new role that only Data Lifecycle Manager can assume, with the machines' `permissionsBoundary`
   */
  readonly executionRoleArn?: string;
}
