import { Construct } from "constructs";
import { TerraformStack } from "../../core/terraform";
import { warn } from "../../core/warnings";
import { INodes } from "../../nodes/nodes";

/** Plans are measured up to these numbers of agents. See docs/development/benchmarks.md. */
const LIMITS = {
  inAws: {
    max: 1000,
    what: "agents without `scaling`",
    fix: "use `scaling` instead of `size`, or spread the agents over several stacks",
  },
  onHosts: { max: 300, what: "agents on existing hosts", fix: "spread the agents over several stacks" },
};

/** The agents of each stack that have their own Terraform resources. */
const countsByStack = new WeakMap<TerraformStack, Record<keyof typeof LIMITS, number>>();

/** Warns if this pool takes the stack of its machines above the measured number of agents. */
export function warnAboutSlowPlans(pool: Construct, nodes: INodes): void {
  if (nodes._machines.scaling !== undefined) {
    return;
  }

  const stack = TerraformStack.of(nodes);
  const kind = nodes._machines.isInAws ? "inAws" : "onHosts";
  const counts = countsByStack.get(stack) ?? { inAws: 0, onHosts: 0 };
  counts[kind] += nodes.hostnames.length;
  countsByStack.set(stack, counts);

  const { max, what, fix } = LIMITS[kind];
  if (counts[kind] > max) {
    warn(
      pool,
      "slow-plans",
      `a stack should have at most ${max} ${what}, because its plans slow down faster than it grows, got ${counts[kind]}; ${fix}`,
    );
  }
}
