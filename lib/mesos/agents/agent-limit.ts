import { Construct } from "constructs";
import { attach } from "../../core/attach";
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

const STATE = Symbol("AgentCounts");

/** The numbers of a stack's agents that have their own Terraform resources. */
class AgentCounts {
  public static of(nodes: INodes): AgentCounts {
    return attach(TerraformStack.of(nodes), STATE, () => new AgentCounts());
  }

  public inAws = 0;
  public onHosts = 0;
}

/** Warns if this pool takes the stack of its machines above the measured number of agents. */
export function warnAboutSlowPlans(pool: Construct, nodes: INodes): void {
  if (nodes._machines.scaling !== undefined) {
    return;
  }

  const kind = nodes._machines.isInAws ? "inAws" : "onHosts";
  const counts = AgentCounts.of(nodes);
  counts[kind] += nodes.hostnames.length;

  const { max, what, fix } = LIMITS[kind];
  if (counts[kind] > max) {
    warn(
      pool,
      "slow-plans",
      `a stack should have at most ${max} ${what}, because its plans slow down faster than it grows, got ${counts[kind]}; ${fix}`,
    );
  }
}
