import { Construct } from "constructs";
import { WarningDetails } from "../../core/warning-ids";
import { warn } from "../../core/warnings";
import { checkUnique, checkValue } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";

/** IAM's default quota of managed policies for one role. */
const MAX_MANAGED_POLICIES = 10;

const ATTACHMENT_ID = literal(text(/^[\w-]+$/, "a name of letters, digits, and _ -", "cloudwatch"));
const POLICY_ARN = text(
  /^arn:[\w-]+:iam::(aws|\d{12}):policy\/\S+$/,
  "the ARN of a policy",
  "arn:aws:iam::aws:policy/CloudWatchAgentServerPolicy",
);

/** Common policies of AWS that allow reading every parameter. */
const READS_ALL_PARAMETERS =
  /:aws:policy\/(service-role\/)?(AmazonSSM(ManagedInstanceCore|ReadOnlyAccess|FullAccess)|AmazonEC2RoleforSSM|(ReadOnly|PowerUser|Administrator)Access)$/;

/** Checks the managed policies that the user attaches to one role. */
export class ManagedPolicies {
  private readonly arns = new Map<string, string>();

  public constructor(
    private readonly scope: Construct,
    private readonly holders: "machines" | "tasks",
  ) {}

  public get warnings(): WarningDetails[] {
    const { size } = this.arns;
    const what = `the ${this.holders}' role should have at most ${MAX_MANAGED_POLICIES} managed policies, which is IAM's default quota`;
    return size > MAX_MANAGED_POLICIES
      ? [{ id: "managed-policy-quota", what, got: size, fix: "merge policies, or raise the account's quota" }]
      : [];
  }

  public add(id: string, policyArn: string): void {
    const { path } = this.scope.node;
    checkValue(path, { id }, ATTACHMENT_ID);
    checkValue(path, { policyArn }, POLICY_ARN);
    checkUnique(path, "IDs of managed policies", [...this.arns.keys(), id]);
    // Removing one of two attachments would detach the policy.
    checkUnique(path, "ARNs of managed policies", [...this.arns.values(), policyArn]);
    this.arns.set(id, policyArn);

    if (READS_ALL_PARAMETERS.test(policyArn)) {
      warn(
        this.scope,
        "policy-reads-all-parameters",
        `the managed policy ${id} lets the ${this.holders} read every parameter of the account, including the secrets of other machines; use a narrower policy`,
      );
    }
  }
}
