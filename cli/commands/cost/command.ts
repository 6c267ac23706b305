import { Command } from "commander";
import { readStacks, Stack, StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { visibleJson } from "../../terminal/escape";
import { columns, print } from "../../terminal/output";
import { estimate, Estimate, range, tableOf } from "./estimate";
import { PRICE_LIST } from "./prices";

const BASIS =
  `These are on-demand prices of ${PRICE_LIST.date} for ${PRICE_LIST.region}, whatever your region is, without traffic and taxes.\n` +
  "An autoscaling pool counts from its minimum to its maximum size, with its first instance type. Spot instances cost less.\n" +
  "With schedules, these sizes are averages over time.\n" +
  "Burstable types such as t3 count without CPU credits, which can cost more than the instance itself.";

export function costCommand(): Command {
  return new Command("cost")
    .summary("estimate what the stacks cost each month on AWS")
    .description(
      "Estimates the monthly cost of the instances, volumes, NAT gateways, and load balancers of the synthesized stacks, including your own, and names " +
        "everything that it has no price for. It connects to nothing.",
    )
    .argument(...STACKS_ARGUMENT)
    .option("--json", "print JSON instead of text")
    .action((names: string[], _, command: Command) => {
      const { json, ...options } = command.optsWithGlobals<StackOptions & { json?: boolean }>();
      const stacks = [...byStack(readStacks(options, names))].map(([name, parts]) => ({
        name,
        ...estimate(parts, options.provider),
      }));
      const total = {
        least: stacks.reduce((sum, { least }) => sum + least, 0),
        most: stacks.reduce((sum, { most }) => sum + most, 0),
        withoutPrice: stacks.flatMap(({ withoutPrice }) => withoutPrice),
      };
      if (json === true) {
        print(visibleJson({ currency: "USD", prices: PRICE_LIST, least: total.least, most: total.most, stacks }, 2));
      } else {
        print([...stacks.map(section), ...(stacks.length > 1 ? [headline("All stacks", total)] : []), BASIS].join("\n\n"));
      }
    });
}

/** The parts of a stack with several AWS providers are named `stack (alias)`. A stack's own name has no spaces. */
function byStack(parts: readonly Stack[]): Map<string, Stack[]> {
  const nameOf = ({ name }: Stack) => name.split(" ")[0];
  return new Map(parts.map((part) => [nameOf(part), parts.filter((each) => nameOf(each) === nameOf(part))]));
}

function headline(name: string, { least, most, withoutPrice }: Omit<Estimate, "priced">): string {
  return `${name}: about ${range(least, most)} US dollars a month${withoutPrice.length > 0 ? ", plus the items without a price" : ""}`;
}

function section(stack: Estimate & { name: string }): string {
  const unpriced = stack.withoutPrice.map(({ item, least, most }) => [item, range(least, most)]);
  const tables = [tableOf(stack), [["without a price", "number"], ...unpriced]].filter((rows) => rows.length > 1);
  return [
    headline(stack.name, stack),
    ...tables.map((rows) =>
      columns(rows)
        .map((line) => `  ${line}`)
        .join("\n"),
    ),
  ].join("\n\n");
}
