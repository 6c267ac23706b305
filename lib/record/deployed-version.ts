import { IConstruct } from "constructs";
import parse from "semver/functions/parse";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { FORMAT, STUBBED_VERSION, VERSION, VERSION_OUTPUT, VersionRecord } from "../contracts/stack/version";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { ObjectOutput } from "../terraform/object-output";
import { escapeTemplate } from "../terraform/template-text";
import { acceptedLosses, howToConsent, lossName } from "./consent";
import { StackRecord } from "./stack-record";

const OUTPUT_ID = "deployed version";
const NAME = `${RECORD_NAME}_version`;

/** The key of the time of the plan that has created the resource. */
const CREATED = "created";

/** Terraform expression that is true if the state has no version yet. */
export const HAS_NO_VERSION = `terraform_data.${NAME}.input.${CREATED} == plantimestamp()`;

/** Gives the commands the version that has deployed a construct's stack, once. Nothing depends on it, so a new version runs no step. */
export function recordVersion(scope: IConstruct): void {
  const stack = TerraformStack.of(scope);
  if (stack.node.tryFindChild(OUTPUT_ID) === undefined) {
    const value: VersionRecord = { version: versionIn(stack), format: FORMAT };
    new ObjectOutput(stack, OUTPUT_ID, { value }).overrideLogicalId(VERSION_OUTPUT);
  }
  refuseDowngrades(stack);
}

/** Stores the library's version in the record of a construct's stack, once. The resource waits for nothing, so even a failed apply stores it. */
export function refuseDowngrades(scope: IConstruct): void {
  const stack = TerraformStack.of(scope);
  const record = StackRecord.of(stack);
  if (record.node.tryFindChild(NAME) === undefined) {
    const resource = new TerraformResource(record, NAME, { terraformResourceType: "terraform_data" });
    resource.overrideLogicalId(NAME);
    for (const [name, value] of Object.entries(versionArguments(stack, versionIn(stack)))) {
      resource.addOverride(name, value);
    }
  }
}

/**
 * The arguments of the resource that stores a version.
 *
 * A plan can read a stored value only if it ignores changes of that value, and a stack of existing hosts has only its state. So a version
 * writes a key for each line of releases before it, and ignores the keys of its own lines. Only a later version can have written those.
 */
export function versionArguments(stack: TerraformStack, version: string): { readonly input: string; readonly lifecycle: object } {
  const { major = 0, minor = 0, patch = 0 } = parse(version) ?? {};
  const numbers = [major, minor, patch];
  const keyOf = (level: number, number: number) => `"after ${[...numbers.slice(0, level), number].join(".")}"`;
  const earlierKeys = numbers.flatMap((own, level) => Array.from({ length: own }, (_, number) => keyOf(level, number)));
  const ownKeys = numbers.map((own, level) => keyOf(level, own));

  const entries = [`${CREATED} = plantimestamp()`, ...["version", ...earlierKeys].map((key) => `${key} = "${version}"`)];
  const input = `\${tomap({${entries.join(", ")}})}`;
  const consent = lossName(stack, "downgrade");
  if (acceptedLosses().includes(consent)) {
    return { input, lifecycle: { ignore_changes: [`input["${CREATED}"]`] } };
  }

  const later = `compact([${ownKeys.map((key) => `lookup(self.input, ${key}, "")`).join(", ")}])`;
  const refusal = {
    condition: `\${length(${later}) == 0}`,
    error_message:
      `[${escapeTemplate(stack.node.path)}] This plan would downgrade the stack from mesos-constructs \${join(", ", ${later})} to ${version}, ` +
      `which can undo migrations and lose data; install the deployed version. ${howToConsent(consent, "the downgrade")}`,
  };
  const ignored = [`"${CREATED}"`, ...ownKeys].map((key) => `input[${key}]`);
  return { input, lifecycle: { ignore_changes: ignored, postcondition: [refusal] } };
}

/** `Testing.app()` hides cdktf's own version in the same way, so that an upgrade changes no snapshot. */
function versionIn(stack: TerraformStack): string {
  return stack.node.tryGetContext("cdktfVersion") === "stubbed" ? STUBBED_VERSION : VERSION;
}
