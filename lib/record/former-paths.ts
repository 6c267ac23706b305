import { Construct, IConstruct } from "constructs";
import { attach } from "../core/attach";
import { checkLater } from "../core/check-later";
import { ConfigurationError, ErrorDetails } from "../core/errors";
import {
  constructAt,
  FormerPath,
  formerPathOf,
  formerPathsIn,
  isLibraryConstruct,
  lastingIdIn,
  lastingPathInStack,
  standInAt,
} from "../core/lasting-path";
import { TerraformElement, TerraformStack, Token } from "../core/terraform";

const STATE = Symbol("FormerPaths");

/**
 * Lets you rename or move deployed constructs. They keep their Terraform addresses, their names in AWS, and their default host
 * names, so the next plan replaces and restarts nothing.
 *
 * - A moved construct gets the `MachineDefaults`, aspects, and context of its new parents. If these differ, its machines change.
 * - Alarms, metrics, refusals, and `MESOS_CONSTRUCTS_ACCEPT_LOSS` keep the former path. Commands and snapshots show the current one.
 * - An application or a job needs a former path only if its name comes from its construct ID, or if its `id` is a Terraform reference.
 * - Finish `reconfigure` before you rename its constructs.
 * @example
 * FormerPaths.of(stack).add(`${stack.node.path}/Voters`, `${stack.node.path}/Quorum`);
 * new NodeGroup(stack, "Voters", { network });
 */
export class FormerPaths {
  /**
   * The former paths of a stack's constructs.
   *
   * @param scope the stack, or any construct in it
   */
  public static of(scope: IConstruct): FormerPaths {
    if (!Construct.isConstruct(scope)) {
      throw new ConfigurationError("FormerPaths.of()", { what: "scope must be a construct", got: scope, fix: "pass the stack" });
    }

    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new FormerPaths(stack));
  }

  /**
   * The ID under which a construct was first deployed. If your own construct derives a name from an ID, use this one, so that
   * `add()` keeps that name too.
   * Pass the first two arguments of your constructor, not `this`.
   *
   * @param scope the parent of the construct
   * @param id the current ID of the construct, which need not exist yet
   */
  public static lastingId(scope: IConstruct, id: string): string {
    return lastingIdIn(scope, id);
  }

  private readonly declared = new Map<string, FormerPath>();

  private constructor(private readonly stack: TerraformStack) {
    keepLogicalIds(stack);
    checkLater(stack, () => ({ errors: [...this.unusedPaths(), ...this.movesBetweenStacks(), sharedPath(stack)] }));
  }

  /**
   * Names the path under which a construct was first deployed. Call this before you create the construct, and keep the call for
   * as long as the construct is deployed.
   *
   * It covers all of the library's constructs at and below `path`. Your own resources beside them keep the addresses that cdktf
   * gives them. If several calls cover a construct, the one with the longest `path` decides.
   * Constructs that you add there later get their addresses from this call too. If you rename the construct again, change only `path`.
   *
   * To wrap `prod/Cluster` in `Platform`, pass `prod/Platform` and `prod`. If you also rename the cluster, add a second call with
   * `prod/Platform/Mesos` and `prod/Cluster`. For a renamed stack, pass its new and its old ID.
   *
   * @param path the current path, which starts with the ID of the stack, such as `my-cluster/Voters`
   * @param formerPath the first path, such as `my-cluster/Nodes`. For a new construct around deployed ones, pass the path of their former parent
   */
  public add(path: string, formerPath: string): void {
    const problem = this.malformed("path", path) ?? this.malformed("formerPath", formerPath) ?? this.misplaced(path);
    if (problem !== undefined) {
      throw new ConfigurationError(this.stack.node.path, problem);
    }

    const former = splitAtStack(this.stack, formerPath);
    this.declared.set(path, former);
    formerPathsIn(this.stack).set(path, former);
  }

  private malformed(name: string, value: string): ErrorDetails | undefined {
    if (!Token.isUnresolved(value) && !value.split("/").includes("")) {
      return undefined;
    }
    return {
      what: `${name} of FormerPaths.add() must be literal construct IDs with slashes between them`,
      got: value,
      fix: `use a path such as "${this.stack.node.path}/Nodes"`,
    };
  }

  private misplaced(path: string): ErrorDetails | undefined {
    const own = this.stack.node.path;
    if (!`${path}/`.startsWith(`${own}/`)) {
      return { what: "path of FormerPaths.add() must start with the stack", got: path, fix: `use a path such as "${own}/Nodes"` };
    }
    if (this.declared.has(path)) {
      return {
        what: "FormerPaths.add() must be called only once for a path",
        got: path,
        fix: "keep the call that names the path of the first deployment",
      };
    }
    const [created] = this.libraryConstructsAt(path);
    return (
      created && {
        what: `FormerPaths.add() must be called before ${created.node.path} is created`,
        fix: "move the call directly below the line that creates the stack",
      }
    );
  }

  private libraryConstructsAt(path: string): IConstruct[] {
    return constructAt(this.stack, path)?.node.findAll().filter(isLibraryConstruct) ?? [];
  }

  private unusedPaths(): ErrorDetails[] {
    return [...this.declared].flatMap(([path, former]) => {
      const [first] = this.libraryConstructsAt(path);
      if (first === undefined) {
        return {
          what: "path of FormerPaths.add() must be or contain a construct of this library",
          got: path,
          fix: "pass the current path first and the former path second. If the construct has moved again, update the first; if it is gone, remove the call",
        };
      }
      if (first.node.path === path && former.inStack.length === 0) {
        return {
          what: `formerPath of ${path} must have the ID of the stack and the ID of the construct`,
          got: former.stack.join("/"),
          fix: `use a path such as "${this.stack.node.path}/Nodes"`,
        };
      }
      return [];
    });
  }

  private movesBetweenStacks(): ErrorDetails[] {
    const stacks = this.stack.node.root.node.findAll().filter(TerraformStack.isStack);
    const others = stacks.filter((stack) => stack !== this.stack).map(({ node }) => node.path);
    return [...this.declared]
      .filter(([, former]) => others.includes(former.stack.join("/")))
      .map(([path, former]) => ({
        what: `formerPath of ${path} must be in the same stack, because each stack has its own state`,
        got: [...former.stack, ...former.inStack].join("/"),
        fix: `keep the construct in the stack ${former.stack.join("/")}`,
      }));
  }
}

/** A stack that was moved still has its ID, and a stack that was renamed still has its depth. */
function splitAtStack({ node }: TerraformStack, formerPath: string): FormerPath {
  const ids = formerPath.split("/");
  const depth = node.path.split("/").length;
  const length = ids[depth - 1] !== node.id && ids.includes(node.id) ? ids.indexOf(node.id) + 1 : depth;
  return { stack: ids.slice(0, length), inStack: ids.slice(length) };
}

/**
 * Shows the stack each element of the library at its former place, so that a stack with its own `allocateLogicalId()` keeps its
 * addresses too. Unlike `moved` blocks, this also keeps the addresses that steps have stored, and the targeted plans of commands.
 */
function keepLogicalIds(stack: TerraformStack): void {
  const getLogicalId = stack.getLogicalId.bind(stack);
  stack.getLogicalId = (element) => {
    const isOfLibrary = TerraformElement.isTerraformElement(element) && element.node.scopes.some(isLibraryConstruct);
    const former = isOfLibrary ? formerPathOf(element) : undefined;
    if (former === undefined) {
      return getLogicalId(element);
    }

    const { node: standIn } = standInAt([...former.stack, ...former.inStack]);
    const scopes = [...stack.node.scopes, ...standIn.scopes.slice(1 + former.stack.length)];
    const node = withValues(standIn, { scopes, path: standIn.path, addr: standIn.addr });
    return getLogicalId(withValues(element, { node, cdktfStack: stack }));
  };
}

/** A view of an object in which some properties have different values, even if they are read-only. */
function withValues<T extends object>(original: T, values: object): T {
  return Object.create(original, Object.getOwnPropertyDescriptors(values)) as T;
}

/** cdktf would silently merge the resources of two constructs with one lasting path. */
function sharedPath(stack: TerraformStack): ErrorDetails | undefined {
  const owners = new Map<string, string>();
  for (const construct of stack.node.findAll().filter(isLibraryConstruct)) {
    const { path } = construct.node;
    const inStack = lastingPathInStack(construct);
    if (owners.has(inStack)) {
      return {
        what: `${owners.get(inStack)} and ${path} must not both have the first path ${stack.node.path}/${inStack}`,
        fix: "give the newer construct a different ID, or correct FormerPaths.add()",
      };
    }
    owners.set(inStack, path);
  }
  return undefined;
}
