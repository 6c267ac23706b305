import type { IConstruct } from "constructs";
import { attach } from "./attach";

/** The owner of a key, or of some numbers of it. */
interface Registration {
  readonly path: string;
  readonly first: number;
  readonly last: number;
}

const STATE = Symbol("UniqueKeys");

/** The names and numbers that only one construct of an app can have. */
class UniqueKeys {
  public static of(scope: IConstruct): UniqueKeys {
    return attach(scope.node.root, STATE, () => new UniqueKeys());
  }

  public readonly held = new Map<string, Registration[]>();
}

/** Registers a key for a construct in its app. Returns the path of the construct that already has the key. */
export function registerUnique(construct: IConstruct, ...key: string[]): string | undefined {
  return registerNumbers(construct, 0, 0, ...key)?.path;
}

/** Registers the numbers from `first` to `last` of a key. Returns the owner that already has one of them. */
export function registerNumbers(construct: IConstruct, first: number, last: number, ...key: string[]): Registration | undefined {
  const { path } = construct.node;
  const { held } = UniqueKeys.of(construct);
  const name = JSON.stringify(key);
  const others = held.get(name) ?? [];
  const holder = others.find((other) => other.first <= last && first <= other.last);
  if (holder === undefined) {
    held.set(name, [...others, { path, first, last }]);
  }
  return holder;
}
