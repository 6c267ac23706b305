import { TerraformStack } from "cdktf";
import { Synthesized } from "../cluster";

/** Matches the Terraform address of a resource, data source, or local. */
const ADDRESS = /(?<![\w.-])(?:data\.)?[a-z][a-z0-9_]*\.[\w-]+/g;

/**
 * Returns the addresses in a dependency cycle, which Terraform would reject, or `undefined` if there is no cycle. Follows `depends_on` and the
 * references in arguments and provisioners.
 */
export function cycleIn(stack: TerraformStack): string[] | undefined {
  return circle(graphOf(Synthesized.of(stack).json));
}

/** Returns a function that lists everything that Terraform creates before an address, and destroys after it. */
export function dependenciesOf(stack: TerraformStack): (address: string) => string[] {
  return dependenciesIn(Synthesized.of(stack).json);
}

/** Like `dependenciesOf()`, for a stack that is already synthesized. */
export function dependenciesIn(json: object): (address: string) => string[] {
  const graph = graphOf(json);
  return (address) => {
    const found = new Set(graph.get(address));
    found.forEach((each) => graph.get(each)?.forEach((next) => found.add(next)));
    return [...found];
  };
}

function graphOf(json: object): Map<string, string[]> {
  const { resource = {}, data = {}, locals = {} } = json as Record<string, Blocks>;
  const blocks = new Map<string, unknown>([
    ...addresses(resource, ""),
    ...addresses(data, "data."),
    ...Object.entries(locals).map(([name, value]): [string, unknown] => [`local.${name}`, value]),
  ]);
  return new Map([...blocks].map(([address, block]) => [address, references(block).filter((other) => blocks.has(other))]));
}

type Blocks = Record<string, Record<string, unknown>>;

function addresses(blocks: Blocks, prefix: string): Array<[string, unknown]> {
  return Object.entries(blocks).flatMap(([type, named]) =>
    Object.entries(named).map(([name, block]): [string, unknown] => [`${prefix}${type}.${name}`, block]),
  );
}

/** The addresses that a block refers to. Skips comments and `lifecycle`, whose `ignore_changes` lists argument names. */
function references(block: unknown): string[] {
  if (typeof block === "string") {
    // The message of a failed removal names its own resource, as plain text.
    return block.replace(/terraform state rm \S+/g, "").match(ADDRESS) ?? [];
  }
  if (typeof block !== "object" || block === null) {
    return [];
  }
  return Object.entries(block).flatMap(([name, value]) => (["//", "lifecycle"].includes(name) ? [] : references(value)));
}

function circle(waitsFor: ReadonlyMap<string, readonly string[]>): string[] | undefined {
  const done = new Set<string>();
  const walk = (address: string, path: readonly string[]): string[] | undefined => {
    if (path.includes(address)) {
      return [...path.slice(path.indexOf(address)), address];
    }
    if (done.has(address)) {
      return undefined;
    }
    for (const next of waitsFor.get(address) ?? []) {
      const found = walk(next, [...path, address]);
      if (found !== undefined) {
        return found;
      }
    }
    done.add(address);
    return undefined;
  };
  for (const address of waitsFor.keys()) {
    const found = walk(address, []);
    if (found !== undefined) {
      return found;
    }
  }
  return undefined;
}
