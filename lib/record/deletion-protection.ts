import { Construct, IConstruct } from "constructs";
import { DELETION_PROTECTION_ALIAS, DELETION_PROTECTION_NAME } from "../contracts/stack/record-name";
import { canGoBack, stagesIn } from "../contracts/voters/stages";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { addDependency } from "../terraform/dependencies";
import { StackRecord } from "./stack-record";

/**
 * Fails a plan that deletes a stack with data. Both of Terraform's errors print the resource's name, which is the advice.
 *
 * `prevent_destroy` stops a destroy, but leaves with the code. So the resource also has its own provider configuration, without which
 * Terraform cannot plan its removal. A stack without protection keeps that configuration, so that Terraform can remove the resource.
 */
export class DeletionProtection extends TerraformResource {
  public static of(scope: IConstruct): DeletionProtection {
    const record = StackRecord.of(TerraformStack.of(scope));
    return (
      (record.node.tryFindChild(DELETION_PROTECTION_NAME) as DeletionProtection | undefined) ?? new DeletionProtection(record)
    );
  }

  private readonly wishes: Array<() => boolean> = [];
  private readonly machines: Array<() => readonly TerraformResource[]> = [];

  private constructor(record: Construct) {
    super(record, DELETION_PROTECTION_NAME, { terraformResourceType: "terraform_data", lifecycle: { preventDestroy: true } });
    this.overrideLogicalId(DELETION_PROTECTION_NAME);
    this.addOverride("provider", `terraform.${DELETION_PROTECTION_ALIAS}`);
  }

  /**
   * Declares a component with data volumes. One protected component protects its whole stack.
   *
   * @param isProtected called during synthesis
   */
  public addData(isProtected: () => boolean): void {
    this.wishes.push(isProtected);
  }

  /**
   * Declares instances and volumes. A targeted destroy includes the dependents of its target, so it fails too.
   *
   * @param resources called during synthesis
   */
  public addMachines(resources: () => readonly TerraformResource[]): void {
    this.machines.push(resources);
  }

  public override toTerraform(): object {
    const provider = { terraform: [{ alias: DELETION_PROTECTION_ALIAS }] };
    // Going back from a move deletes the new machines, and the old hosts still have the data.
    if (canGoBack(stagesIn(this)?.move) || !this.wishes.some((isProtected) => isProtected())) {
      return { provider };
    }
    addDependency(
      this,
      this.machines.flatMap((resources) => resources()),
    );
    return { ...super.toTerraform(), provider };
  }
}
