import { Construct } from "constructs";
import { CREDENTIALS_VARIABLE } from "../../contracts/stack/task-identity";
import { IamRole, IamRolePolicy, IamRolePolicyAttachment } from "../../core/aws";
import { checkLater, Findings } from "../../core/check-later";
import { ConfigurationError } from "../../core/errors";
import { Lazy, TerraformStack } from "../../core/terraform";
import { TOKEN } from "../../core/tokens";
import { roleNamePrefix } from "../../nodes/aws/instance-profile";
import { regionOf } from "../../nodes/aws/location";
import { ManagedPolicies } from "../../nodes/aws/managed-policies";
import { likelyTooLong, MAX_POLICY_CHARACTERS } from "../../nodes/aws/policy-size";
import { PolicyStatement, renderStatement } from "../../nodes/aws/policy-statement";
import { followDefaultsOf, MachineDefaults } from "../../nodes/defaults/machine-defaults";
import { followNetwork } from "../../terraform/aws-provider";
import { roleTags } from "../../terraform/tags";
import { referencesInJson, renderTemplate } from "../../terraform/template";
import type { TaskNeeds } from "./task-needs";
import { workloadError } from "./task-role-checks";
import { TaskRolePools } from "./task-role-pools";

/** programs/installed/security/task_credentials.py assumes no role outside of this path. */
const ROLE_PATH = "/mesos-tasks/";

/** SDKs disagree about the name. */
const REGION_VARIABLES = ["AWS_REGION", "AWS_DEFAULT_REGION"];

/**
 * The IAM role of the containers of one application, job, or team. AWS's SDKs find and renew its credentials without any setting. At first, it allows
 * nothing.
 *
 * The containers must run in the Docker engine, in a bridge network. The first role on a pool adds a service to its machines, which replaces the
 * machines of an autoscaling pool. Further roles change no machine.
 */
export class TaskRole {
  /** @internal */
  public static _create(needs: TaskNeeds, identities?: string[]): TaskRole {
    return new TaskRole(needs, identities);
  }

  /** Name of the role, for resources such as `IamRolePolicyAttachment`. */
  public readonly roleName: string;

  /** ARN of the role, for the policies of buckets and keys. */
  public readonly roleArn: string;

  private readonly scope: Construct;
  private readonly statements: object[] = [];
  private readonly managedPolicies: ManagedPolicies;

  private constructor(
    private readonly needs: TaskNeeds,
    identities?: string[],
  ) {
    this.scope = new Construct(needs.scope, "TaskRole");
    followDefaultsOf(needs.scope, needs.masters);
    followNetwork(this.scope, needs.masters.network ?? needs.pools[0]?._nodes?._machines.network);

    const pools = new TaskRolePools(needs, identities);
    const role = new IamRole(this.scope, "role", {
      namePrefix: roleNamePrefix(needs.scope),
      path: ROLE_PATH,
      assumeRolePolicy: Lazy.stringValue({ produce: () => pools.trustPolicy }),
      permissionsBoundary: Lazy.stringValue({ produce: () => pools.permissionsBoundary }),
      tags: roleTags(this.scope, MachineDefaults.of(this.scope).tags),
      // Otherwise, Terraform would drain and destroy a removed pool before this role trusts its successor.
      lifecycle: { createBeforeDestroy: true },
    });
    this.roleName = role.name;
    this.roleArn = role.arn;
    this.managedPolicies = new ManagedPolicies(needs.scope, "tasks");

    needs.keepRoleForRunningTasks({ hasPermissions: false });
    needs.definition.setVariable(CREDENTIALS_VARIABLE, `/${role.arn}`);
    // SDKs disagree about the name, so both variables need the same value. The library cannot copy a value from secretEnv.
    const [, region = this.region] = needs.definition.variables.find(([name]) => REGION_VARIABLES.includes(name)) ?? [];
    if (typeof region === "string") {
      REGION_VARIABLES.filter((name) => !needs.env.includes(name)).forEach((name) => needs.definition.setVariable(name, region));
    }

    checkLater(needs.scope, () => this.checkSize(role));
    checkLater(needs.scope, () => ({ warnings: this.managedPolicies.warnings }));
  }

  /**
   * Adds a statement to the role's inline policy, for which IAM allows 10,240 characters. Running tasks get the permission without a restart.
   *
   * @param statement actions and their resources
   */
  public addToPolicy(statement: PolicyStatement): void {
    this.statements.push(renderStatement(this.needs.scope.node.path, statement));
    if (this.statements.length === 1) {
      this.needs.keepRoleForRunningTasks({ hasPermissions: true });
      const policy = Lazy.stringValue({ produce: () => renderTemplate(referencesInJson(this.policy)) });
      this.needs.deployAfter(new IamRolePolicy(this.scope, "statements", { name: "statements", role: this.roleName, policy }));
    }
  }

  /**
   * Attaches a managed policy. By default, IAM allows 10 for each role.
   *
   * @param id name of the attachment, which is unique for the role. A different ID detaches the policy and attaches it again
   * @param policyArn ARN of the policy, which can be a Terraform reference
   */
  public addManagedPolicy(id: string, policyArn: string): void {
    this.managedPolicies.add(id, policyArn);
    this.needs.keepRoleForRunningTasks({ hasPermissions: true });
    this.needs.deployAfter(new IamRolePolicyAttachment(this.scope, `policy_${id}`, { role: this.roleName, policyArn }));
  }

  /** @internal */
  public get _scope(): Construct {
    return this.needs.scope;
  }

  /** The roles in the masters' stack share their lookup. */
  private get region(): string {
    const { _nodes: nodes } = this.needs.masters;
    const isShared = nodes?._machines.isInAws === true && TerraformStack.of(nodes) === TerraformStack.of(this.scope);
    return regionOf(isShared ? nodes : this.scope);
  }

  private get policy(): string {
    return JSON.stringify({ Version: "2012-10-17", Statement: this.statements });
  }

  private checkSize(role: IamRole): Findings {
    const { length } = this.policy.replace(TOKEN, "");
    const details = {
      what: `the statements of taskRole must have at most ${MAX_POLICY_CHARACTERS} characters`,
      fix: "move some into a managed policy, and attach it with addManagedPolicy()",
    };
    return length > MAX_POLICY_CHARACTERS
      ? { errors: [{ ...details, got: length }] }
      : { warnings: [likelyTooLong(role, this.policy, details)] };
  }
}

/**
 * Creates the role of a workload. Throws an error if agents cannot recognize its tasks.
 *
 * @param identities patterns for the tasks that it trusts in place of the workload's own
 */
export function createTaskRole(needs: TaskNeeds, identities?: string[]): TaskRole {
  const error = workloadError(needs);
  if (error !== undefined) {
    throw new ConfigurationError(needs.scope.node.path, error);
  }
  return TaskRole._create(needs, identities);
}
