import type { Construct, IConstruct } from "constructs";
import { Route53Zone, Vpc } from "../../core/aws";
import { TerraformResource, Tokenization } from "../../core/terraform";
import { acceptedLosses, howToConsent, lossName } from "../../record/consent";
import type { Condition } from "../../record/stack-record";
import { terraformAddress } from "../../terraform/dependencies";
import { expression } from "../../terraform/template";
import { escapeTemplate } from "../../terraform/template-text";

export interface PrivateZoneProps {
  readonly network: IConstruct;
  readonly vpcId: string;
  readonly name: string;
  readonly tags?: Record<string, string>;
}

interface Block {
  readonly vpc?: readonly unknown[];
  lifecycle?: { readonly ignore_changes?: string | string[]; readonly postcondition?: Condition | Condition[] };
}

type Association = TerraformResource & { readonly zoneIdInput?: string; readonly vpcIdInput?: string };

/** For a VPC in a different account, the app can have only the authorization. */
const ASSOCIATIONS = ["aws_route53_zone_association", "aws_route53_vpc_association_authorization"];

/**
 * A private zone of a network's VPC, which keeps the VPCs that the app associates with it.
 *
 * Terraform can ignore only the whole list of VPCs, so a shared zone needs a consent to follow its network into a different VPC.
 * Replacing the zone instead would change its ID, which identifies the cluster's backups and the record of its voters.
 */
export class PrivateZone extends Route53Zone {
  public constructor(
    scope: Construct,
    id: string,
    private readonly props: PrivateZoneProps,
  ) {
    super(scope, id, { name: props.name, vpc: [{ vpcId: props.vpcId }], tags: { ...props.tags, Name: props.name } });
  }

  /** Programs can add associations and overrides until synthesis. */
  public override toTerraform(): unknown {
    const json = super.toTerraform();
    const block: Block = json.resource[this.terraformResourceType][this.friendlyUniqueId];
    const ignored = [block.lifecycle?.ignore_changes ?? []].flat();
    const isOverridden = block.vpc?.length !== 1 || ignored.includes("all");
    if (isOverridden || !(ignored.includes("vpc") || this.hasAssociations)) {
      return json;
    }

    const others = ignored.filter((name) => name !== "vpc");
    const postcondition = [block.lifecycle?.postcondition ?? [], this.hasOwnVpc()].flat();
    block.lifecycle = acceptedLosses().includes(this.consent)
      ? { ...block.lifecycle, ignore_changes: others }
      : { ...block.lifecycle, ignore_changes: [...others, "vpc"], postcondition };
    return json;
  }

  private get consent(): string {
    return lossName(this.props.network, "zone-associations");
  }

  private get hasAssociations(): boolean {
    const resources: Association[] = this.node.root.node.findAll().filter(TerraformResource.isTerraformResource);
    return resources
      .filter(({ terraformResourceType }) => ASSOCIATIONS.includes(terraformResourceType))
      .some(({ zoneIdInput = "", vpcIdInput }) => vpcIdInput !== this.props.vpcId && this.mayHaveId(zoneIdInput));
  }

  /** A literal, a variable, or a lookup can name any zone. cdktf has no public way to ask for the target of a reference. */
  private mayHaveId(zoneId: string): boolean {
    const [reference, ...more] = Tokenization.reverse(zoneId) as ReadonlyArray<{ readonly identifier?: string }>;
    const address = /^aws_route53_zone\.[\w-]+/.exec(reference?.identifier ?? "")?.[0];
    return address === undefined || more.length > 0 || address === terraformAddress(this);
  }

  private hasOwnVpc(): Condition {
    const { network, vpcId } = this.props;
    const vpc = network.node.defaultChild;
    // The ID of a new VPC is unknown, which would delay the refusal until the apply. The library sets neither of these arguments,
    // so each is null only while its resource is planned.
    const unlessReplaced =
      vpc instanceof Vpc && vpc.cdktfStack === this.cdktfStack
        ? `${terraformAddress(vpc)}.assign_generated_ipv6_cidr_block == null && self.delegation_set_id != null ? false : `
        : "";

    return {
      condition: `\${${unlessReplaced}contains(self.vpc[*].vpc_id, ${expression(vpcId)})}`,
      error_message:
        `[${escapeTemplate(network.node.path)}] The zone \${self.name} lacks the network's VPC, and adding that VPC takes the zone's names ` +
        "from all other VPCs; afterwards, deploy their associations again without the variable below. " +
        howToConsent(this.consent),
    };
  }
}
