import { MachineFile, MachineRole } from "../machine/machine-fragment";
import { Connections } from "../network/security-groups/connections";
import { Permission } from "./aws/permissions";
import type { INodes } from "./nodes";
import { RolloutHooks } from "./updates/rollout";
import { VolumeRequest } from "./volumes/data-volumes";

/** A component, with its requirements for machines. */
export interface NodeComponent {
  /** Contents of a machine that runs the component. */
  readonly role: MachineRole;
  /** Security group of the component, if it accepts connections from other machines. */
  readonly connections?: Connections;
  /** Volumes that persist when instances are replaced. */
  readonly volumes?: readonly VolumeRequest[];
  /** Whether its `volumes` keep the stack from being deleted. Called during synthesis. */
  readonly deletionProtection?: () => boolean;
  /** Name of a component with a quorum or a leader, such as `ZooKeeper`, whose machines are updated one at a time. */
  readonly serialUpdates?: string;
  /** Whether a rolling update takes the machine of the component's leader last. */
  readonly leaderLast?: boolean;
  /** Steps on other machines during a rolling update. */
  readonly hooks?: RolloutHooks;
  /** Machines in this app that the component connects to. Their DNS records are created first, and they are updated first. */
  readonly connectsTo?: ReadonlyArray<INodes | undefined>;
  /** AWS permissions of the component, in addition to its secrets. */
  readonly permissions?: readonly Permission[];
  /** Files of the role that the user wrote. They are the same on all machines, and can be too large for user data. */
  readonly userFiles?: readonly MachineFile[];
}
