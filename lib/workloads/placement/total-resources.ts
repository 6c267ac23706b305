import { Construct } from "constructs";
import { attach } from "../../core/attach";
import { checkLater } from "../../core/check-later";
import { TerraformStack } from "../../core/terraform";
import { warn } from "../../core/warnings";
import { IMesosAgentPool, IMesosMasters } from "../../mesos/cluster";
import { mostValues } from "./agent-values";
import { AgentRequirements, poolsFor } from "./matching-agents";

const UNITS = { cpus: "CPUs", mem: "MiB of memory", disk: "MiB of disk", gpus: "GPUs" };

type ResourceName = keyof typeof UNITS;
type Pools = readonly IMesosAgentPool[];

/** An application or a pod. Unlike jobs and builds, all of them run at the same time. */
interface Application {
  readonly scope: Construct;
  readonly requirements: AgentRequirements;
}

interface Shortage {
  /** The application that needs the most. */
  readonly scope: Construct;
  readonly text: string;
}

const STATE = Symbol("ResourceDemand");

/** The applications of all frameworks that share the agents of a cluster. */
class ResourceDemand {
  public static of(masters: IMesosMasters): ResourceDemand {
    return attach(masters, STATE, () => new ResourceDemand());
  }

  public readonly applications: Application[] = [];

  /** The stacks that already have the check. */
  public readonly stacks = new Set<TerraformStack>();
}

/**
 * Warns at the end of the synthesis if a cluster's applications need more than their agents offer together. A different app can add agents, so
 * this is no error.
 */
export function checkTotalResources(scope: Construct, masters: IMesosMasters, requirements: AgentRequirements): void {
  // Imported masters usually have agents that this app does not know.
  if (masters._nodes === undefined) {
    return;
  }
  const { applications, stacks } = ResourceDemand.of(masters);
  applications.push({ scope, requirements });

  // Each stack collects its warnings right after its own checks.
  const stack = TerraformStack.of(scope);
  if (!stacks.has(stack)) {
    stacks.add(stack);
    checkLater(scope, () => {
      shortages(masters, applications)
        .filter((shortage) => TerraformStack.of(shortage.scope) === stack)
        .forEach((shortage) => warn(shortage.scope, "not-enough-resources", shortage.text));
      return {};
    });
  }
}

/** Compares each selection of pools with the applications that can run nowhere else. */
function shortages(masters: IMesosMasters, applications: readonly Application[]): Shortage[] {
  const placed = applications
    .map((application) => ({ ...application, pools: poolsFor(masters, application.requirements) }))
    .filter(({ pools }) => pools.length > 0);
  const usedPools = masters._pools.all.filter((pool) => placed.some(({ pools }) => pools.includes(pool)));
  const selections = new Map([...placed.map(({ pools }) => pools), usedPools].map((pools) => [pathsOf(pools), pools]));

  return [...selections.values()].flatMap((selection) => {
    const confined = placed.filter(({ pools }) => pools.every((pool) => selection.includes(pool)));
    return (Object.keys(UNITS) as ResourceName[]).flatMap((name) => shortageOf(name, selection, confined) ?? []);
  });
}

function shortageOf(name: ResourceName, pools: Pools, applications: readonly Application[]): Shortage | undefined {
  const needs = applications.map(({ requirements }) => neededBy(requirements, name));
  const needed = total(needs);
  const offered = total(pools.map((pool) => offeredBy(pool, name)));
  if (needed <= offered) {
    return undefined;
  }

  const most = Math.max(...needs);
  const { scope, requirements } = applications[needs.indexOf(most)];
  const demand =
    most === needed
      ? `${requirements.subject} needs ${needed} ${UNITS[name]}`
      : `applications need ${needed} ${UNITS[name]}, including ${most} for ${requirements.subject}`;
  return {
    scope,
    text:
      `${demand}, but all agents of ${pathsOf(pools)} together offer at most ${offered}, so some instances cannot start; ` +
      `reduce instances or ${name}, or use more or larger agents`,
  };
}

/** References are negative numbers, and count as zero. */
function neededBy({ instances = 1, resources }: AgentRequirements, name: ResourceName): number {
  return rounded(Math.max(instances, 0) * Math.max(resources[name] ?? 0, 0));
}

/** An autoscaling pool counts with its maximum size. An unknown amount is infinite. */
function offeredBy(pool: IMesosAgentPool, name: ResourceName): number {
  const ofOneAgent = pool._offer?.[name] ?? Infinity;
  return ofOneAgent === 0 ? 0 : ofOneAgent * (mostValues([{ pool }], "hostname") ?? Infinity);
}

function total(amounts: readonly number[]): number {
  return rounded(amounts.reduce((sum, amount) => sum + amount, 0));
}

/** Mesos counts in thousandths. */
function rounded(amount: number): number {
  return Number(amount.toFixed(3));
}

function pathsOf(pools: Pools): string {
  return pools.map(({ node }) => node.path).join(", ");
}
