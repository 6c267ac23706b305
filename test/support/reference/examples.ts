import { readFileSync } from "fs";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { NodePool, SynthesizedCluster } from "../../../lib";
import { instanceNeeds, vcpuNeeds } from "../../../lib/cli/check/vcpu-needs";
import { cpusOf } from "../../../lib/nodes/aws/instance-type";
import { Synthesized } from "../cluster";
import { EXAMPLES } from "../scenarios/examples";
import { blocks, code, section, table } from "./markdown";

const MARK = "<!-- npm run generate writes the rest of this file from the stack. -->";

const GIB = "GiB of gp3 volumes";
const NAT = "NAT gateway with its address";

/** US dollars a month. examples/README.md says where they come from. */
const PRICES: Readonly<Partial<Record<string, number>>> = {
  "t3.medium": 33.3,
  "m6i.large": 78,
  "m6i.xlarge": 156,
  "m6i.2xlarge": 312,
  "c6i.2xlarge": 312,
  [GIB]: 0.088,
  [NAT]: 39,
};

/** The README of each example: its written introduction, followed by a current diagram and the costs. */
export function examplePages(): Record<string, string> {
  const pages = Object.entries(EXAMPLES).map(([name, create]) => {
    const path = `examples/${name}/README.md`;
    const [introduction] = readFileSync(join(__dirname, "../../..", path), "utf8").split(MARK);
    const diagram = section("Machines and open ports", code("mermaid", SynthesizedCluster.fromStack(create()).diagram));
    return [path, `${blocks(introduction.trim(), MARK, diagram, section("Monthly cost", costs(create())))}\n`];
  });
  return Object.fromEntries(pages);
}

function costs(stack: TerraformStack): string {
  const rows = [...billedItems(stack)].map(([item, count]) => {
    const price = PRICES[item];
    if (price === undefined) {
      throw new Error(`${item} has no price; add it to PRICES in ${__filename}`);
    }
    return { item, count, price, sum: Math.round(count * price) };
  });
  const total = rows.reduce((all, { sum }) => all + sum, 0);
  if (total === 0) {
    return "None: the stack creates no AWS resources.";
  }
  return blocks(
    `**About ${total.toLocaleString("en")} US dollars**, [without traffic, load balancers, and taxes](../README.md#costs).`,
    table(
      ["item", "number", "price", "sum"],
      rows.map(({ item, count, price, sum }) => [item, ...[count, price, sum].map((value) => value.toLocaleString("en"))]),
    ),
    `The account's [quotas](../../docs/company.md#quotas) must allow ${vcpus(stack)}.`,
  );
}

/** What `check` compares with the quotas. */
export function vcpus(stack: TerraformStack): string {
  const { json } = Synthesized.of(stack);
  const needs = instanceNeeds({ name: stack.node.id, json, hasAmbiguousRegion: false, synthesized: new Date() });
  const texts = vcpuNeeds(needs, (type) => cpusOf(type) ?? NaN).map(
    ({ name, least, most }) =>
      `**${least} ${name.replace(" of standard instances", "")}**${most > least ? ` (${most} at the peak)` : ""}`,
  );
  return texts.join(" and ");
}

function billedItems(stack: TerraformStack): Map<string, number> {
  const synthesized = Synthesized.of(stack);
  const pools = stack.node.findAll().filter((construct) => construct instanceof NodePool);
  const items = new Map<string, number>();
  const count = (item: string, amount: number) => items.set(item, (items.get(item) ?? 0) + amount);
  const add = (type: string, itemOf: (resource: Record<string, unknown>) => [unknown, unknown]) => {
    for (const [path, resource] of Object.entries(synthesized.resources(type))) {
      const pool = pools.find(({ node }) => `${stack.node.path}/${path}`.startsWith(`${node.path}/`));
      const [item, amount] = itemOf(resource);
      count(String(item), Number(amount) * (pool?.hostnames.length ?? 1));
    }
  };
  add("aws_instance", (instance) => [instance.instance_type, 1]);
  add("aws_instance", (instance) => [GIB, (instance.root_block_device as Record<string, unknown>).volume_size]);
  // A pool with `scaling` counts with its minimum size, at the on-demand price of its first type.
  for (const [path, { mixed_instances_policy: policy }] of Object.entries(synthesized.resources("aws_autoscaling_group"))) {
    const step = synthesized.resource("terraform_data", path.replace(/group$/, "replacement"));
    const { MIN: size } = step.triggers_replace as { MIN: string };
    const template = synthesized.resource("aws_launch_template", path.replace(/group$/, "template"));
    const [{ ebs }] = template.block_device_mappings as Array<{ ebs: { volume_size: number } }>;
    const [first] = (policy as { launch_template: { override: Array<{ instance_type: string }> } }).launch_template.override;
    count(first.instance_type, Number(size));
    count(GIB, Number(size) * ebs.volume_size);
  }
  add("aws_ebs_volume", (volume) => [GIB, volume.size]);
  add("aws_nat_gateway", () => [NAT, 1]);
  return items;
}
