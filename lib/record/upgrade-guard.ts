import { Construct, IConstruct } from "constructs";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { attach } from "../core/attach";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { terraformAddress } from "../terraform/dependencies";
import { lazyValue } from "../terraform/template";
import { escapeTemplate } from "../terraform/template-text";
import { local } from "./comparison";
import { acceptedLosses, howToConsent, lossName } from "./consent";
import type { Condition } from "./stack-record";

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

/** What some fixed machines reveal about the versions that have deployed their stack. */
export interface VersionEvidence {
  /** Terraform expression that is true if an instance is older than 0.5.0. Undefined if new instances would look the same. */
  readonly hasOldInstance: () => string | undefined;
  /** The record of their platform, which 0.5.0 added. Machines without `access` have none. */
  readonly platformRecord?: TerraformResource;
}

const STATE = Symbol("UpgradeGuard");

/**
 * Stops the first plan of a stack from before 0.5.0, if that version changed the meaning of its program.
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

  /** @param find called during synthesis */
  public add(owner: IConstruct, find: () => readonly ChangedDefault[]): void {
    this.sources.push({ owner, find });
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
