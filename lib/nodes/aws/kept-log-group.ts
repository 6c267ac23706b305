import { Construct } from "constructs";
import { CloudwatchLogGroup } from "../../core/aws";
import { followProviderOf } from "../../terraform/aws-provider";
import { terraformAddress } from "../../terraform/dependencies";
import { keepName } from "../../terraform/kept-names";
import { DataAwsCloudwatchLogGroups } from "../../terraform/lookups";
import { REQUIRED_VERSION } from "../../terraform/removed-blocks";

interface KeptLogGroupProps {
  /** A literal. The path of the scope must contain it, because Terraform imports nothing to an address that is in its state. */
  readonly name: string;
  /** The start of this name, and of the names of all groups that share its lookup. */
  readonly prefix: string;
  /** An earlier group of the stack with this prefix. Sharing its lookup saves a request in each plan. */
  readonly sibling?: KeptLogGroup;
  readonly retentionInDays: number;
  readonly kmsKeyId?: string;
  readonly tags?: Record<string, string>;
}

/** A log group that stays in AWS when it leaves the stack, and that Terraform imports when it returns. */
export class KeptLogGroup extends CloudwatchLogGroup {
  /** Creating a group that exists is an error, and so is importing one that does not. */
  private readonly existing: DataAwsCloudwatchLogGroups;

  public constructor(scope: Construct, { prefix, sibling, ...props }: KeptLogGroupProps) {
    super(scope, "kept-group", { ...props, skipDestroy: true });
    keepName(this);
    this.existing = sibling?.existing ?? new DataAwsCloudwatchLogGroups(scope, "existing", { logGroupNamePrefix: prefix });
    if (sibling === undefined) {
      followProviderOf(this.existing, this);
    }
  }

  public override toTerraform(): object {
    const names = `data.${this.existing.terraformResourceType}.${this.existing.friendlyUniqueId}.log_group_names`;
    const block = {
      for_each: `\${setintersection(${names}, ["${this.nameInput}"])}`,
      to: terraformAddress(this),
      id: this.nameInput,
    };
    return { ...super.toTerraform(), import: [block], ...REQUIRED_VERSION };
  }
}
