import { IConstruct } from "constructs";
import { TerraformStack } from "../core/terraform";
import { acceptedLosses, howToConsent, lossName } from "../record/consent";
import type { Condition } from "../record/stack-record";
import { escapeTemplate } from "../terraform/template-text";

/** A way in which a release changed the meaning of a construct's properties. */
export interface ChangedDefault {
  /** Completes "The construct would". */
  readonly effect: string;
  /** The code that keeps the earlier meaning. */
  readonly property: string;
  /** Terraform expression that is true if the deployed construct is affected. @default - it always is */
  readonly when?: string;
}

/** The changed defaults of one construct. */
export interface ChangedDefaults {
  readonly owner: IConstruct;
  /** Called during synthesis. */
  readonly find: () => readonly ChangedDefault[];
}

/** The release that has changed some defaults. */
interface Release {
  readonly version: string;
  /** The last part of the names in a consent. */
  readonly loss: string;
  /** Terraform expression that is true in a stack's first plan with this release. */
  readonly isUpgrade: string;
}

/** The condition that stops such a plan, and prints all properties that keep the running behavior. Undefined if nothing changes. */
export function refuseChangedDefaults(
  stack: TerraformStack,
  sources: readonly ChangedDefaults[],
  { version, loss, isUpgrade }: Release,
): Condition[] | undefined {
  const changes = sources
    .map(({ owner, find }) => ({ owner, consent: lossName(owner, loss), found: find() }))
    .filter(({ consent, found }) => found.length > 0 && !acceptedLosses().includes(consent));
  if (changes.length === 0) {
    return undefined;
  }

  const lines = changes.flatMap(({ owner, found }) =>
    found.map(({ effect, property, when }) => {
      const line = escapeTemplate(`\n  - ${owner.node.path} would ${effect}. To prevent that, set:\n      ${property}`);
      return when === undefined ? line : `\n%{~ if ${when}}${line}\n%{~ endif}`;
    }),
  );
  const tests = changes.flatMap(({ found }) => found.map(({ when }) => when));
  const isAffected = tests.includes(undefined) ? isUpgrade : `(${isUpgrade}) && anytrue([${tests.join(", ")}])`;
  const consents = [...new Set(changes.map(({ consent }) => consent))];
  const message = [
    `${escapeTemplate(`[${stack.node.path}]`)} This plan would apply defaults that changed in version ${version} (see CHANGELOG.md):\n${lines.join("")}`,
    howToConsent(escapeTemplate(consents.join()), "the new defaults"),
  ];
  return [{ condition: `\${!(${isAffected})}`, error_message: message.join("\n\n") }];
}
