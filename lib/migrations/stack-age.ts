import { IConstruct } from "constructs";
import { TerraformResource } from "../core/terraform";
import { local } from "../record/comparison";
import { terraformAddress } from "../terraform/dependencies";
import { OldDefaults } from "./old-defaults";

// Versions up to 0.6.0 stored no version that a plan can read. These functions find out whether one of them has deployed a stack.
// An argument whose changes Terraform ignores keeps the value with which its resource was created, so older resources lack the mark.

const MARK = "has_version";

/** The setup of an existing host needs this trigger for `watchSetup()`. */
export const SETUP_MARK = { [MARK]: "true" };

/** For the first step of an existing host, which runs again only for a different platform. */
export function watchSetup(setup: TerraformResource): void {
  setup.addOverride("lifecycle.ignore_changes", [`triggers["${MARK}"]`]);
  OldDefaults.of(setup).addEvidence(() => `!contains(keys(${terraformAddress(setup)}.triggers), "${MARK}")`);
}

/** For a `terraform_data` without arguments. Stacks of adopted hosts and stacks of applications have one. */
export function watchBarrier(barrier: TerraformResource): void {
  barrier.addOverride("input", MARK);
  barrier.addOverride("lifecycle.ignore_changes", ["input"]);
  OldDefaults.of(barrier).addEvidence(() => `${terraformAddress(barrier)}.input == null`);
}

/** For a stack with a record in AWS, which exists since 0.4.0. */
export function watchRecord(record: IConstruct): void {
  OldDefaults.of(record).addEvidence(() => `length(${local("entries")}) > 0`);
}

/**
 * For machines from before the record.
 *
 * @param hasOldInstance returns a Terraform expression during synthesis, or undefined if new instances would look the same
 */
export function watchInstances(nodes: IConstruct, hasOldInstance: () => string | undefined): void {
  OldDefaults.of(nodes).addEvidence(hasOldInstance);
}
