/** Finds the DNS records of an app, including the user's. */
import { IConstruct } from "constructs";
import { escapeRegExp } from "../../core/regular-expressions";
import { TerraformResource } from "../../core/terraform";
import { hasToken, TOKEN } from "../../core/tokens";
import { referencesIn } from "../../terraform/references";
import { sharedByChecks } from "../../terraform/shared-by-checks";

/** Such as `aws_route53_record` and `cloudflare_dns_record`. */
const DNS_RECORD = /_record(_?set)?$/;

/** The inputs in which providers take the target of a record. */
const TARGETS = ["aliasInput", "recordsInput", "contentInput", "valueInput"];

/** Whether a record can have one of some names. Call it during synthesis. */
export function hasRecord(scope: IConstruct, names: readonly string[]): boolean {
  return sharedByChecks(scope, namePatterns).some((pattern) => names.some((name) => pattern.test(name)));
}

function namePatterns({ node }: IConstruct): RegExp[] {
  return node.root.node
    .findAll()
    .filter((each) => TerraformResource.isTerraformResource(each) && DNS_RECORD.test(each.terraformResourceType))
    .flatMap((record) => patternOf(record) ?? []);
}

function patternOf(record: IConstruct): RegExp | undefined {
  const name = String(Reflect.get(record, "nameInput")).replace(/\.$/, "");
  const isApex = name === "" || name === "@";
  // The records of machines and certificates have unknown names too.
  if ((isApex || hasToken(name)) && !leadsToLoadBalancer(record)) {
    return undefined;
  }

  const pieces = name.split(TOKEN).map((piece) => (isApex || hasToken(piece) ? ".+" : escapeRegExp(piece)));
  // A name can be relative to its zone.
  return new RegExp(`^${pieces.join("")}(\\.|$)`, "i");
}

function leadsToLoadBalancer(record: IConstruct): boolean {
  const targets = TARGETS.map((input): unknown => Reflect.get(record, input));
  return referencesIn(targets).some(({ identifier }) => identifier.startsWith("aws_lb."));
}
