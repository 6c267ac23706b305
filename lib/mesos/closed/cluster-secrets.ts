import { IConstruct } from "constructs";
import { attach } from "../../core/attach";
import { TerraformProvider } from "../../core/terraform";
import { MachineSet } from "../../nodes/machine-set";

/** The place of a hardened cluster's secrets in the Parameter Store. */
export interface SecretsLocation {
  readonly masters: IConstruct;
  readonly parameters: string;
  /** The provider of the masters' network, unless it is the default one. */
  readonly provider?: TerraformProvider;
}

/** The paths of the first agents and the first service that use an IAM role. */
interface RoleUsers {
  readonly agents?: string;
  readonly services?: string;
}

const STATE = Symbol("ClusterSecrets");

/** Where the hardened clusters of an app keep their secrets, and which components share the IAM roles that read them. */
export class ClusterSecrets {
  public static of(scope: IConstruct): ClusterSecrets {
    return attach(scope.node.root, STATE, () => new ClusterSecrets());
  }

  public readonly locations: SecretsLocation[] = [];

  /** By the machines that have the role, or by the name of the user's instance profile. */
  public readonly roleUsers = new Map<MachineSet | string, RoleUsers>();
}
