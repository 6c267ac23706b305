import type { SynthesizedStacks, SynthesizedResource } from "./stacks";

/** Created on first use, because it would slow down the import of the package. */
let collatorCache: Intl.Collator | undefined;

/** Sorts numbers in names by their value: zk-2 before zk-10. */
export function naturalCompare(a: string, b: string): number {
  collatorCache ??= new Intl.Collator("en", { numeric: true });
  return collatorCache.compare(a, b);
}

/** Identical machines of one `for_each`. */
export interface Pool {
  readonly prefix: string;
  readonly size: number;
  /** Expression for the value of each machine, which is its subnet. */
  readonly value: string;
}

/** The machines of an Auto Scaling group, which AWS names. */
export interface Scaling {
  readonly prefix: string;
  /** The prefix with the network's domain. */
  readonly name: string;
  readonly min: number;
  readonly max: number;
}

/** Returns the name with the limits: `workers, 3 to 500 machines`. */
export function withLimits(name: string, { min, max }: Scaling): string {
  return `${name}, ${min === max ? min : `${min} to ${max}`} ${max === 1 ? "machine" : "machines"}`;
}

/** Returns the name that stands for any machine of the pool. */
export function patternOf({ prefix }: Pool): string {
  return `${prefix}-####`;
}

export function hostnamesOf({ prefix, size }: Pool): string[] {
  return Array.from({ length: size }, (_, index) => `${prefix}-${fourDigits(index + 1)}`);
}

/** Returns the first and the last name: `agent-0001..0050`. */
export function spanOf({ prefix, size }: Pool): string {
  return `${prefix}-0001..${fourDigits(size)}`;
}

/** Returns the pool whose machines a resource iterates over. */
export function poolOf(stacks: SynthesizedStacks, resource: SynthesizedResource): Pool | undefined {
  if (resource.args.for_each === undefined) {
    return undefined;
  }
  const source = sourceOf(stacks, resource);
  const nodes = stacks.nodes.find(({ resources }) => resources.some((each) => sourceOf(stacks, each) === source));
  return nodes?.pool && { ...nodes.pool, value: String(source.args.for_each).replace(/^.*? => |\}\}$/g, "") };
}

/** Follows the references in `for_each`. For the resources of a pool, they end at its interfaces. */
function sourceOf(stacks: SynthesizedStacks, resource: SynthesizedResource): SynthesizedResource {
  const iterated = stacks.referredTo(resource.args.for_each);
  return iterated === undefined ? resource : sourceOf(stacks, iterated);
}

function fourDigits(index: number): string {
  return String(index).padStart(4, "0");
}
