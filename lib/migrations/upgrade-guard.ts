import { Construct, IConstruct } from "constructs";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { attach } from "../core/attach";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { local } from "../record/comparison";
import type { Condition } from "../record/stack-record";
import { terraformAddress } from "../terraform/dependencies";
import { lazyValue } from "../terraform/template";
import { ChangedDefault, ChangedDefaults, refuseChangedDefaults } from "./changed-default";

/** What some fixed machines reveal about the versions that have deployed their stack. */
export interface VersionEvidence {
  /** Terraform expression that is true if an instance lacks the tag that 0.5.0 added. Undefined if new instances would lack it too. */
  readonly hasOldInstance: () => string | undefined;
  /** The record of their platform, which 0.5.0 added. Machines without `access` have none. */
  readonly platformRecord?: TerraformResource;
}

const STATE = Symbol("UpgradeGuard");

/**
 * Stops the first plan of a stack from 0.4.0 or earlier, if a default of 0.5.0 would lose something stored, or expose a machine's role.
 *
 * The entries of 0.4.0 and 0.5.0 can be the same, and earlier versions have none. So the version follows from the state: an argument
 * whose changes Terraform ignores keeps the value with which its resource was created.
 */
export class UpgradeGuard {
  public static of(scope: IConstruct): UpgradeGuard {
    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new UpgradeGuard(stack));
  }

  private readonly sources: ChangedDefaults[] = [];
  private readonly evidence: VersionEvidence[] = [];

  private constructor(private readonly stack: TerraformStack) {}

  /** @param find called during synthesis. `false` stands for a default that changes nothing for this construct */
  public add(owner: IConstruct, find: () => ReadonlyArray<ChangedDefault | false>): void {
    this.sources.push({ owner, find: () => find().filter((change) => change !== false) });
  }

  public addEvidence(evidence: VersionEvidence): void {
    this.evidence.push(evidence);
    // Terraform ignores changes of this argument, so it stays null in a record that 0.5.0 has created.
    evidence.platformRecord?.addOverride("triggers_replace", "guarded");
  }

  /** Adds the resource that has the condition, once. Every stack with a record needs it, so that a later edit does not count as an upgrade. */
  public createIn(record: Construct): void {
    const name = `${RECORD_NAME}_upgrade`;
    if (record.node.tryFindChild(name) !== undefined) {
      return;
    }
    const marker = new TerraformResource(record, name, { terraformResourceType: "terraform_data" });
    marker.overrideLogicalId(name);
    marker.addOverride("input", "${plantimestamp()}");
    marker.addOverride(
      "lifecycle",
      lazyValue(() => ({ ignore_changes: ["input"], postcondition: this.refusal() })),
    );
  }

  private refusal(): Condition[] | undefined {
    return refuseChangedDefaults(this.stack, this.sources, {
      version: "0.5.0",
      loss: "new-defaults",
      isUpgrade: this.isUpgrade(),
    });
  }

  /** Terraform expression that is true if the stack exists, and no version since 0.5.0 is known to have deployed it. */
  private isUpgrade(): string {
    const oldInstances = this.evidence.flatMap(({ hasOldInstance }) => hasOldInstance() ?? []);
    const existed = oldInstances.length > 0 ? `anytrue([${oldInstances.join(", ")}])` : `length(${local("entries")}) > 0`;
    const withoutVersion5 = this.evidence.flatMap(({ platformRecord }) =>
      platformRecord === undefined ? [] : `${terraformAddress(platformRecord)}.triggers_replace != null`,
    );
    // Tags can be sensitive.
    return `nonsensitive(sensitive(alltrue([${["self.input == plantimestamp()", existed, ...withoutVersion5].join(", ")}])))`;
  }
}
