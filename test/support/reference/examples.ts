import { readFileSync } from "fs";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { instanceNeeds, vcpuNeeds } from "../../../cli/commands/check/vcpu-needs";
import { estimate, range, tableOf } from "../../../cli/commands/cost/estimate";
import { Stack } from "../../../cli/stacks/stacks";
import { SynthesizedCluster } from "../../../lib";
import { cpusOf } from "../../../lib/machine/instance-type";
import { Synthesized } from "../cluster";
import { EXAMPLES } from "../scenarios/examples";
import { blocks, code, section, table } from "./markdown";

const MARK = "<!-- npm run generate writes the rest of this file from the stack. -->";

/** The README of each example: its written introduction, followed by a current diagram and the costs. */
export function examplePages(): Record<string, string> {
  const pages = Object.entries(EXAMPLES).map(([name, create]) => {
    const path = `examples/${name}/README.md`;
    const [introduction] = readFileSync(join(__dirname, "../../..", path), "utf8").split(MARK);
    const stack = create();
    const diagram = section("Machines and open ports", code("mermaid", SynthesizedCluster.fromStack(stack).diagram));
    const cost = section("Monthly cost", costs(asCommandsRead(stack)));
    return [path, `${blocks(introduction.trim(), MARK, diagram, cost)}\n`];
  });
  return Object.fromEntries(pages);
}

function costs(stack: Stack): string {
  const cost = estimate([stack]);
  if (cost.least === 0 && cost.withoutPrice.length === 0) {
    return "None: the stack creates no AWS resources.";
  }
  const [heading, ...rows] = tableOf(cost);
  const unpriced = cost.withoutPrice.map(({ item, least, most }) => `${item} (${range(least, most)})`);
  return blocks(
    `**About ${range(cost.least, cost.most)} US dollars**, [without traffic and taxes](../README.md#costs).`,
    table(heading, rows),
    ...(unpriced.length > 0 ? [`The estimate has no price for: ${unpriced.join("; ")}.`] : []),
    `The account's [quotas](../../docs/account.md#quotas) must allow ${vcpus(stack)}.`,
  );
}

/** What `check` compares with the quotas. */
export function vcpus(stack: Stack): string {
  const needs = instanceNeeds(stack);
  const texts = vcpuNeeds(needs, (type) => cpusOf(type) ?? NaN).map(
    ({ name, least, most }) =>
      `**${least} ${name.replace(" of standard instances", "")}**${most > least ? ` (${most} at the peak)` : ""}`,
  );
  return texts.join(" and ");
}

export function asCommandsRead(stack: TerraformStack): Stack {
  return { name: stack.node.id, json: Synthesized.of(stack).json, hasAmbiguousRegion: false, synthesized: new Date() };
}
