import { Construct, IConstruct } from "constructs";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { TerraformResource } from "../core/terraform";
import { addDependency } from "../terraform/dependencies";
import { expression, renderTemplate } from "../terraform/template";
import { escapeTemplate } from "../terraform/template-text";
import { acceptedLosses, howToConsent, lossName } from "./consent";
import { digest } from "./entries";

/** A deployed `terraform_data` that has the value in its `triggers_replace`. */
export interface Predecessor {
  readonly address: string;
  /** Terraform expression that reads the value from `self`. */
  readonly value: string;
}

export interface PinnedValueProps {
  /** Identifies the value in its stack. A new key starts with no memory. */
  readonly key: string;
  /** The current value, which can contain references. */
  readonly value: string;
  /** Completes "This plan would". The refusal then names the deployed value. */
  readonly loss: string;
  /** The property that sets the value. */
  readonly property: string;
  /** The name of the loss in a consent. @default - the lasting path of the owner */
  readonly consent?: string;
  /** The value counts as deployed after these resources. Called during synthesis. */
  readonly after: () => readonly TerraformResource[];
  /** The resource whose place and value the pin takes. */
  readonly predecessor?: Predecessor;
}

/**
 * Keeps the first deployed value of a property in the state, and fails a plan that changes it. This is for values that the
 * entries of the record cannot hold: those of stacks without AWS, and references, which a plan may not know.
 */
export class PinnedValue extends TerraformResource {
  public constructor(
    record: Construct,
    owner: IConstruct,
    private readonly props: PinnedValueProps,
  ) {
    const name = freeName(record, props.key);
    super(record, name, { terraformResourceType: "terraform_data" });
    this.overrideLogicalId(name);
    this.addOverride("input", renderTemplate(props.value));

    const { predecessor } = props;
    if (predecessor !== undefined) {
      this.moveFromId(predecessor.address);
    }
    const stored = predecessor === undefined ? "self.input" : `try(${predecessor.value}, self.input)`;
    const ignored = predecessor === undefined ? ["input"] : ["input", "triggers_replace"];

    const consent = props.consent ?? lossName(owner);
    if (!acceptedLosses().includes(consent)) {
      const problem = escapeTemplate(`[${owner.node.path}] This plan would ${props.loss}`);
      const refusal = {
        condition: `\${${stored} == ${expression(props.value)}}`,
        error_message: `${problem}; set ${props.property} to \${jsonencode(${stored})}. ${howToConsent(consent)}`,
      };
      this.addOverride("lifecycle", { ignore_changes: ignored, postcondition: [refusal] });
    }
  }

  /** Programs can add steps until synthesis. */
  public override toTerraform(): unknown {
    addDependency(this, this.props.after());
    return super.toTerraform();
  }
}

/** Clusters in separate networks can have the same host names, and so the same keys. */
function freeName(record: Construct, key: string): string {
  const name = `${RECORD_NAME}_${digest(key)}`;
  return record.node.tryFindChild(name) === undefined ? name : freeName(record, name);
}
