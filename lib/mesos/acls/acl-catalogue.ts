import { isAtLeast, MesosBuild } from "../flags/mesos-build";
import catalogue from "./catalogue.json";

const { actions, objects, paths } = catalogue;

/** The daemons that check ACLs. */
export type AclDaemon = "master" | "agent";

/** The first version of Mesos in which each daemon checks an action or path, and the first version without it. */
type Availability = Readonly<Partial<Record<AclDaemon, string>>> & { readonly removed?: string };

/** An action that ACLs can allow or deny. Names are Mesos' own. */
export interface AclAction extends Availability {
  readonly name: string;
  /** The field of its entries beside `principals`. */
  readonly object: string;
  /** The action that replaces a removed one. */
  readonly instead?: string;
  /** Whether Mesos accepts only ANY and NONE as objects. */
  readonly anyOrNone?: boolean;
  readonly meaning: string;
}

/** Every ACL action since Mesos 1.0.0. */
export const ACTIONS: readonly AclAction[] = actions;

const PATHS: ReadonlyArray<Availability & { readonly path: string }> = paths;

let actionCache: ReadonlyMap<string, AclAction> | undefined;

/** The action that a property of `MesosAcls` sets. */
export function actionOf(property: string): AclAction | undefined {
  actionCache ??= new Map(ACTIONS.map((action) => [propertyOf(action.name), action]));
  return actionCache.get(property);
}

/** The property for an action or object: its name in camel case. jsii rejects names that start with "get". */
export function propertyOf(name: string): string {
  return name.replace(/^get_/, "to_get_").replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** Whether a daemon of this version checks an action or path. */
export function isEnforced({ removed, ...daemons }: Availability, daemon: AclDaemon, build: MesosBuild): boolean {
  const since = daemons[daemon];
  return since !== undefined && isAtLeast(build, since) && !(removed !== undefined && isAtLeast(build, removed));
}

/** Whether Mesos accepts only ANY and NONE as objects of an action. */
export function isAnyOrNone({ object, anyOrNone }: AclAction): boolean {
  return anyOrNone === true || objects.some(({ name, anyOrNone: always }) => name === object && always === true);
}

/** The paths that a daemon checks with `get_endpoints`. */
export function enforcedPaths(daemon: AclDaemon, build: MesosBuild): readonly string[] {
  return PATHS.filter((path) => isEnforced(path, daemon, build)).map(({ path }) => path);
}
