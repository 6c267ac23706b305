import { IConstruct } from "constructs";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { attach } from "../core/attach";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { HAS_NO_VERSION, refuseDowngrades } from "../record/deployed-version";
import { StackRecord } from "../record/stack-record";
import { lazyValue } from "../terraform/template";
import { ChangedDefault, ChangedDefaults, refuseChangedDefaults } from "./changed-default";

export { isPartOfMesosCluster } from "./cluster-parts";

/**
 * Stops the first plan of a stack from 0.6.0 or earlier, if a new default would interrupt something.
 *
 * @param find called during synthesis. `false` stands for a default that changes nothing for this construct
 */
export function guardOldDefault(owner: IConstruct, find: () => ReadonlyArray<ChangedDefault | false>): void {
  OldDefaults.of(owner).sources.push({ owner, find: () => find().filter((change) => change !== false) });
}

const STATE = Symbol("OldDefaults");
const NAME = `${RECORD_NAME}_old_defaults`;

/** The defaults of one stack that 0.7.0 changed, and the evidence of that stack's age. */
export class OldDefaults {
  public static of(scope: IConstruct): OldDefaults {
    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new OldDefaults(stack));
  }

  public readonly sources: ChangedDefaults[] = [];

  private readonly evidence: Array<() => string | undefined> = [];

  private constructor(private readonly stack: TerraformStack) {}

  /** @param existed returns a Terraform expression during synthesis. If an earlier version has deployed the stack, its first plan knows that it is true */
  public addEvidence(existed: () => string | undefined): void {
    if (this.evidence.length === 0) {
      this.createGuard();
    }
    this.evidence.push(existed);
  }

  private createGuard(): void {
    const { stack } = this;
    refuseDowngrades(stack);
    const guard = new TerraformResource(StackRecord.of(stack), NAME, { terraformResourceType: "terraform_data" });
    guard.overrideLogicalId(NAME);

    const lifecycle = () => {
      const existed = `anytrue([${this.evidence.flatMap((each) => each() ?? []).join(", ")}])`;
      // Tags and triggers can be sensitive.
      const isUpgrade = `nonsensitive(sensitive(${HAS_NO_VERSION} ? ${existed} : false))`;
      const precondition = refuseChangedDefaults(stack, this.sources, { version: "0.7.0", loss: "safe-defaults", isUpgrade });
      return precondition && { precondition };
    };
    guard.addOverride("lifecycle", lazyValue(lifecycle));
  }
}
