import { lastingPath } from "../../core/lasting-path";
import { stableDigest } from "../../core/stable-digest";
import { TerraformResource } from "../../core/terraform";
import { TOKEN } from "../../core/tokens";
import { moveRuleFromPath } from "../../migrations/rule-addresses";
import { elementOf } from "../../terraform/reference-sources";
import { Reference, referenceOf } from "../../terraform/references";
import type { Port } from "./port";

/**
 * Gives a new rule a Terraform address that depends only on its ends and its port, so that any caller can leave or get a different ID.
 *
 * @param ends the source and the target, each the ID of a security group or an IPv4 block
 */
export function nameAfterEnds(rule: TerraformResource, ends: readonly string[], port: Port): void {
  const tokens = ends.flatMap((end) => end.match(TOKEN) ?? []);
  // A computed value has no name that lasts from one synthesis to the next.
  if (tokens.some((token) => referenceOf(token) === undefined)) {
    return;
  }

  const names = ends.map((end) => end.replace(TOKEN, (token) => lastingName(referenceOf(token) as Reference)));
  const digest = stableDigest(JSON.stringify(names)).slice(0, 16);
  rule.overrideLogicalId(`connection_${portName(port)}_${digest}`);
  moveRuleFromPath(rule);
}

export function portName(port: Port): string {
  return port.toString().replace("/", "-");
}

/** A reference with the lasting path of its construct in place of the logical ID, which `FormerPaths` does not keep for the user's constructs. */
function lastingName(reference: Reference): string {
  const { identifier, originStack } = reference;
  const element = elementOf(reference);
  return element === undefined
    ? `${lastingPath(originStack)} ${identifier}`
    : identifier.replace(/^((?:data\.)?\w+)\.[\w-]+/, (_, type: string) => `${type}.${lastingPath(element)}`);
}
