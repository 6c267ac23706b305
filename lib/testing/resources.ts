import { posix } from "path";
import { EARLY_CHECK_ADDRESS } from "../contracts/stack/early-check";
import { RECORD_NAME } from "../contracts/stack/record-name";
import { mapTexts } from "../core/plain-object";
import { withoutLibraryCode } from "./library-programs";
import { naturalCompare } from "./names";
import { SynthesizedResource, SynthesizedStacks } from "./stacks";
import { isStep, stepOptions } from "./steps";
import { parsedJson, without, yamlText } from "./yaml-text";

const RULE = [
  ...["security_group_id", "referenced_security_group_id", "cidr_ipv4", "cidr_ipv6", "prefix_list_id"],
  ...["ip_protocol", "from_port", "to_port", "description"],
];

/** Arguments that `edges` shows. Everything that is not named here appears, so a new resource or argument cannot be missed. */
const IN_EDGES: Readonly<Record<string, readonly string[] | undefined>> = {
  aws_vpc_security_group_ingress_rule: RULE,
  aws_vpc_security_group_egress_rule: RULE,
};

/** The library's records of a machine's contents, with the argument that has a copy or a checksum of them. */
const RECORDS: Readonly<Record<string, string | undefined>> = {
  "booted-with": "input",
  configuration: "triggers_replace",
  contents: "triggers_replace",
};

/** The blocks for agents that leave the stack and for the place of voters, as a construct path or a Terraform address. They repeat the machines. */
const BOOKKEEPING = /\/(agent removal|voter place)(\/|$)|^terraform_data\.[\w-]+_(agentremoval|voterplace)_/;

/** The record and the early check follow from the other resources too. */
const isBookkeeping = (label: string) =>
  BOOKKEEPING.test(label) ||
  label.includes(RECORD_NAME) ||
  label.endsWith(EARLY_CHECK_ADDRESS) ||
  /^([^/]+\/)?early check$/.test(label);

/** The arguments of all resources and data sources, and the options of the library's steps, as YAML by construct path. */
export function resourcesIn(stacks: SynthesizedStacks): Record<string, string> {
  const machines = new Set(stacks.nodes.flatMap(({ resources }) => resources.map(({ label }) => posix.dirname(label))));
  const resources = stacks.resources.filter(({ label }) => !isBookkeeping(label));
  const entries = resources.flatMap((resource) => {
    const { label, type } = resource;
    const [kind, values] = isStep(resource)
      ? ["step", stepOptions(resource)]
      : [type, argumentsOf(resource, [...(IN_EDGES[type] ?? []), ...onMachines(stacks, resource, machines)])];
    const shown = { ...values, ...dependenciesOf(resource) };
    return Object.keys(shown).length === 0 && type in IN_EDGES
      ? []
      : [[`${label.replace(/\/Resource$/, "")} (${kind})`, yamlText(shown)]];
  });
  const blocks = stacks.otherBlocks.map(([name, block]) => [name, yamlText(mapTexts(block, parsedJson))]);
  return Object.fromEntries([...entries.sort(([a], [b]) => naturalCompare(a, b)), ...blocks]);
}

function argumentsOf({ args, expand }: SynthesizedResource, omitted: readonly string[]): object {
  return mapTexts<object>(without(args, ["//", "depends_on", ...omitted]), (text) =>
    parsedJson(withoutLibraryCode(expand(text))),
  );
}

/**
 * The arguments that repeat what `SynthesizedMachine` or a different resource shows.
 *
 * @param machines paths of the constructs that contain the library's instances and groups
 */
function onMachines(stacks: SynthesizedStacks, resource: SynthesizedResource, machines: ReadonlySet<string>): string[] {
  const { type, label } = resource;
  if (type === "aws_ssm_document" && /[/_]team-document(_[0-9A-F]{8})?$/.test(label)) {
    // The resource `team-share` shows its share, and a checksum of its program.
    return ["content"];
  }
  if (type === "terraform_data") {
    const record = machines.has(posix.dirname(label)) ? RECORDS[posix.basename(label)] : undefined;
    return record !== undefined ? [record] : /\/stored (files|boot)\//.test(label) ? ["triggers_replace"] : [];
  }
  const isMachine = ["aws_instance", "aws_launch_template"].includes(type) && stacks.contentsOf(resource) !== undefined;
  return isMachine ? ["user_data", "user_data_base64"] : [];
}

/** A resource can depend on hundreds of others, so this names only the constructs around them. */
function dependenciesOf({ label, raw, readable }: SynthesizedResource): { readonly after?: string } {
  const own = label.split("/");
  const constructs = ((raw.depends_on ?? []) as readonly string[])
    .map((address) => readable(address.replace(/^\$\{(.*)\}$/, "$1")))
    .filter((other) => !isBookkeeping(other))
    .map((other) => other.split("/"))
    .map((path) => path.slice(0, path.findIndex((id, index) => id !== own[index]) + 1).join("/"));
  return constructs.length === 0 ? {} : { after: [...new Set(constructs)].sort(naturalCompare).join(", ") };
}
