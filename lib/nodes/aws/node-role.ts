import { ConfigurationError } from "../../core/errors";
import type { INodes } from "../nodes";
import { InstanceProfile } from "./instance-profile";
import { PolicyStatement } from "./policy-statement";

/**
 * The IAM role that the library creates for a `NodeGroup` or a `NodePool`. Every component on the machines can use it, and so can tasks, unless
 * `taskMetadata` blocks them.
 *
 * By default, the role denies all parameters except the machines' secrets. If your program gets this object, the role denies nothing, so that all
 * your grants apply, including policies that you attach to `roleName` yourself.
 *
 * On running machines, the first apply with this object swaps two policies. For a few seconds, the role can then read all parameters, or lacks
 * the permissions for Systems Manager.
 */
export class NodeRole {
  /**
   * The role of any nodes, such as `agents.nodes`. Throws an error for existing hosts, and for machines with `instanceProfileName`.
   *
   * @param nodes the machines that have the role
   */
  public static of(nodes: INodes): NodeRole {
    const { aws } = nodes._machines;
    if (aws === undefined) {
      throw new ConfigurationError(nodes.node.path, {
        what: "role is not available for existing hosts, because the library creates no AWS resources for them",
        fix: "grant the permissions to the hosts' own role",
      });
    }
    return new NodeRole(nodes, aws.instanceProfile);
  }

  /** Name of the role, for resources such as `IamRolePolicyAttachment`. */
  public readonly roleName: string;

  /** ARN of the role, for the policies of buckets and keys. */
  public readonly roleArn: string;

  private constructor(
    /** @internal */
    public readonly _scope: INodes,
    private readonly profile: InstanceProfile,
  ) {
    const role = profile.takeRole();
    this.roleName = role.name;
    this.roleArn = role.arn;
  }

  /**
   * Adds a statement to the role's inline policies. IAM allows 10,240 characters for all of them, including the library's.
   *
   * @param statement actions and their resources
   */
  public addToPolicy(statement: PolicyStatement): void {
    this.profile.addStatement(statement);
  }

  /**
   * Attaches a managed policy. By default, IAM allows 10 for each role. The library attaches none.
   *
   * @param id name of the attachment, which is unique for the role. A different ID detaches the policy and attaches it again
   * @param policyArn ARN of the policy, which can be a Terraform reference
   */
  public addManagedPolicy(id: string, policyArn: string): void {
    this.profile.addManagedPolicy(id, policyArn);
  }
}
