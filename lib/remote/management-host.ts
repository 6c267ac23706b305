import { Construct } from "constructs";
import { TerraformLocal, TerraformResource } from "../core/terraform";
import { OperatingSystem } from "../machine/operating-system";
import type { MachineAccess } from "./machine-access";

/** Connection data of a machine for steps. */
export interface RemoteTarget {
  /** Address of the machine: text, or a Terraform reference. */
  readonly host: string;
  /** Host name, for the machine's host key. `undefined` for the machines of a pool. */
  readonly hostname?: string;
  readonly operatingSystem: OperatingSystem;
  /** ID of the instance or of its network interface, and the region, for Systems Manager. The provider of its resource has the credentials. */
  readonly instance?: { readonly id: string; readonly region: string; readonly resource?: TerraformResource };
  /** Machines that can all run the step, starting with this one. The step chooses a healthy one during the apply. @default - only this machine */
  readonly candidates?: Candidates;
}

/** Several machines, in the order in which a step tries them. */
export interface Candidates {
  /** Addresses for SSH, or IDs of instances or network interfaces for Systems Manager, separated by spaces: text, or a Terraform reference. */
  readonly list: string;
  /** Host names in the same order, for the machines' host keys. */
  readonly hostnames: readonly string[];
  /** Whether a step waits for a busy machine instead of trying the next one. @default false */
  readonly isSticky?: boolean;
}

/** The machines of which one runs each step for a whole cluster, after they are up to date. */
export interface ManagementHost {
  readonly access: MachineAccess;
  readonly target: RemoteTarget;
  /** Resources that must exist before. */
  readonly dependsOn: readonly TerraformResource[];
}

/** For steps that share locks and records on their machine. They use a different machine only if the usual one is down. */
export function sticky(host: ManagementHost): ManagementHost {
  const { candidates } = host.target;
  return candidates === undefined ? host : { ...host, target: { ...host.target, candidates: { ...candidates, isSticky: true } } };
}

/** A target for steps that can run on any of these machines. A local has the list, so that each step needs only one reference. */
export function anyOf(scope: Construct, access: MachineAccess, targets: readonly RemoteTarget[]): RemoteTarget {
  if (targets.length === 1) {
    return targets[0];
  }
  const list = targets.map(({ host, instance }) => (access._ssh === undefined ? instance?.id : host)).join(" ");
  const hostnames = targets.map(({ hostname = "" }) => hostname);
  // Host names cannot contain spaces, so this ID is free.
  return { ...targets[0], candidates: { list: new TerraformLocal(scope, "step hosts", list).asString, hostnames } };
}
