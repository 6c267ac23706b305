import { Construct, IConstruct } from "constructs";
import { attach } from "./attach";
import { TerraformStack } from "./terraform";

/** What `FormerPaths.add()` has declared about a construct, as lists of construct IDs. */
export interface FormerPath {
  /** The former path of its stack. */
  readonly stack: readonly string[];
  /** The rest of its former path. */
  readonly inStack: readonly string[];
}

const STATE = Symbol("LastingPaths");

/** The former paths in all stacks of an app, and the constructs that they can cover. */
class LastingPaths {
  public static of(scope: IConstruct): LastingPaths {
    return attach(scope.node.root, STATE, () => new LastingPaths());
  }

  /** By the current path. */
  public readonly declared = new Map<string, FormerPath>();

  public readonly libraryConstructs = new Set<IConstruct>();
}

/** Every copy of the library marks an app with a symbol of this name, some of them after a prefix. So never rename it. */
export function hasPathsOfSecondCopy({ node }: IConstruct): boolean {
  return Object.getOwnPropertySymbols(node.root).some((key) => key !== STATE && key.description?.endsWith("LastingPaths"));
}

export function formerPathsIn(scope: IConstruct): Map<string, FormerPath> {
  return LastingPaths.of(scope).declared;
}

/** Lets a former path decide the Terraform addresses in a construct. Call it before the construct gets children. */
export function markAsLibraryConstruct(construct: IConstruct): void {
  LastingPaths.of(construct).libraryConstructs.add(construct);
}

export function isLibraryConstruct(construct: IConstruct): boolean {
  return LastingPaths.of(construct).libraryConstructs.has(construct);
}

/** The former path of a construct, by the nearest declaration around it. Undefined if there is none. */
export function formerPathOf(construct: IConstruct): FormerPath | undefined {
  const declared = formerPathsIn(construct);
  return declared.size === 0 ? undefined : formerPathAt(declared, construct.node.path);
}

function formerPathAt(declared: ReadonlyMap<string, FormerPath>, path: string): FormerPath | undefined {
  const ids = path.split("/");
  for (let length = ids.length; length > 0; length--) {
    const former = declared.get(ids.slice(0, length).join("/"));
    if (former !== undefined) {
      return { stack: former.stack, inStack: [...former.inStack, ...ids.slice(length)] };
    }
  }
  return undefined;
}

/**
 * The path under which a construct was first deployed. Use it for everything that reaches Terraform's state, AWS, or a machine.
 * Messages and manifests use `node.path`, which users find in their code.
 */
export function lastingPath(construct: IConstruct): string {
  const former = formerPathOf(construct);
  return former === undefined ? construct.node.path : [...former.stack, ...former.inStack].join("/");
}

/** The lasting form of `node.id`. */
export function lastingId(construct: IConstruct): string {
  return formerPathOf(construct)?.inStack.at(-1) ?? construct.node.id;
}

/** The lasting ID of a child, which need not exist yet. */
export function lastingIdIn(scope: IConstruct, id: string): string {
  // The library `constructs` replaces slashes in the same way.
  const path = `${scope.node.path}/${id.replaceAll("/", "--")}`;
  return formerPathAt(formerPathsIn(scope), path)?.inStack.at(-1) ?? id;
}

/** The lasting form of the ID of a construct's stack. */
export function lastingStackId(construct: IConstruct): string {
  return formerPathOf(construct)?.stack.at(-1) ?? TerraformStack.of(construct).node.id;
}

/** The lasting path of a construct below its stack. */
export function lastingPathInStack(construct: IConstruct): string {
  return (
    formerPathOf(construct)?.inStack.join("/") ?? construct.node.path.slice(TerraformStack.of(construct).node.path.length + 1)
  );
}

/** The lasting form of `node.addr`. */
export function lastingAddr(construct: IConstruct): string {
  const former = formerPathOf(construct);
  return (former === undefined ? construct : standInAt([...former.stack, ...former.inStack])).node.addr;
}

/** The construct that has a path now, in the app of a scope. */
export function constructAt({ node: { root } }: IConstruct, path: string): IConstruct | undefined {
  return path.split("/").reduce<IConstruct | undefined>((scope, id) => scope?.node.tryFindChild(id), root);
}

/** An empty construct with a path, outside of every app. */
export function standInAt(ids: readonly string[]): Construct {
  const root = new Construct(undefined as unknown as Construct, "");
  return ids.reduce((scope, id) => new Construct(scope, id), root);
}
