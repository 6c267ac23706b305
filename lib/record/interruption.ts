import { IConstruct } from "constructs";
import { escapeTemplate } from "../terraform/template-text";
import { acceptedLosses, howToConsent, lossName } from "./consent";
import type { Condition } from "./stack-record";

/** An edit that would interrupt a service. */
export interface Interruption {
  readonly owner: IConstruct;
  /** Follows the owner's path in a consent. */
  readonly consent: string;
  /** Terraform expression that is true if the plan causes it. */
  readonly when: string;
  /** Template that completes "This plan would". */
  readonly harm: string;
  /** Template of the way that works. */
  readonly advice: string;
}

/** The condition that refuses an interruption, or none if the operator has accepted it. */
export function refuseInterruption({ owner, consent, when, harm, advice }: Interruption): Condition[] {
  const name = lossName(owner, consent);
  if (acceptedLosses().includes(name)) {
    return [];
  }
  const problem = `[${escapeTemplate(owner.node.path)}] This plan would ${harm}. ${advice}`;
  return [{ condition: `\${!(${when})}`, error_message: `${problem}\n\n${howToConsent(name)}` }];
}

/** Terraform deletes a resource before it updates those that point to it, so an earlier deployment must point them elsewhere. */
export function deployFirst(construct: string, property: string): string {
  return `Undo the edit, deploy with this property of ${construct}, and then repeat the edit:\n\n  ${property}`;
}
