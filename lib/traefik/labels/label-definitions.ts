import { Workload } from "../../marathon/applications/placement/workload";
import { PUBLIC_LABEL, routeNames } from "../../marathon/applications/routes/route-labels";
import { isUnknown, items } from "../configuration/option-schema";
import { TraefikModel } from "../traefik-model";

/** A router, a service, or a middleware in the labels of an application. */
export interface Definition {
  /** Such as `http.middlewares`. */
  readonly kind: string;
  readonly name: string;
  /** Values by lowercase option, such as `stripprefix.prefixes`. */
  readonly options: Map<string, string>;
  readonly application: Workload;
}

const LABEL = /^traefik\.((?:http|tcp|udp)\.(?:routers|services|middlewares))\.([^.]+)\.(.+)$/i;

/** The names of headers, and the options of plugins, keep their letter case. */
const OPTION_PARTS = /^(plugin\.|.*?\.\w*headers\.|.*)(.*)$/i;

/** Whether Traefik reads an application. */
export function isEnabled({ marathon }: TraefikModel, { labels, routes, tcpRoutes = [] }: Workload): boolean {
  return routes === undefined
    ? /^(1|t|true)$/i.test(labels["traefik.enable"] ?? String(marathon.exposedByDefault))
    : routes.length + tcpRoutes.length > 0;
}

/** Whether the process behind the public load balancer reads an application. */
export function isPublic({ labels, routes }: Workload): boolean {
  return routes?.some(({ internetFacing }) => internetFacing) ?? labels[PUBLIC_LABEL] === "true";
}

/** The definitions in an application's own labels. Traefik joins names that differ only in case, and keeps the first in alphabetical order. */
export function definitionsOf(application: Workload, labels = application.labels): Definition[] {
  const definitions = new Map<string, Definition>();
  for (const label of Object.keys(labels).sort()) {
    const [, kind, name, option] = LABEL.exec(label) ?? [];
    if (kind !== undefined) {
      const key = `${kind}.${name}`.toLowerCase();
      const definition = definitions.get(key) ?? { kind: kind.toLowerCase(), name, options: new Map(), application };
      definitions.set(key, definition);
      const [, start, rest] = OPTION_PARTS.exec(option) ?? [];
      definition.options.set(start.toLowerCase() + rest, String(labels[label]));
    }
  }
  return [...definitions.values()];
}

/** The definitions of all applications of a Marathon. Their names are global. */
export class Definitions {
  private readonly byName = new Map<string, Definition[]>();
  private indexed = 0;

  /** @param applications grows until the end of the synthesis */
  public constructor(
    private readonly model: TraefikModel,
    public readonly applications: readonly Workload[],
  ) {}

  public named(kind: string, name: string): Definition[] {
    for (; this.indexed < this.applications.length; this.indexed++) {
      this.add(this.applications[this.indexed]);
    }
    return this.byName.get(`${kind}.${name.replace(/@marathon$/, "")}`) ?? [];
  }

  /** The middlewares with these names, and the members of their chains. An application's own definitions come first. */
  public reachedFrom(kind: string, names: readonly string[], user?: Workload): Definition[] {
    const reached = new Set<Definition>();
    const add = (name: string) => {
      const definitions = this.named(kind, name);
      const found = definitions.find(({ application }) => application === user) ?? definitions.at(0);
      return found && reached.add(found);
    };
    names.forEach(add);
    // The loop also visits the definitions that it adds.
    reached.forEach((middleware) => listed(middleware, "chain.middlewares").forEach(add));
    return [...reached];
  }

  private add(application: Workload): void {
    for (const definition of isEnabled(this.model, application) ? withImplied(application) : []) {
      const key = `${definition.kind}.${definition.name}`;
      const known = this.byName.get(key) ?? [];
      this.byName.set(key, known);
      // Many applications can repeat one definition, and two of each variant are enough to name a different application.
      const equal = known.filter((each) => areEqual(each, definition) && isPublic(each.application) === isPublic(application));
      if (equal.length < 2) {
        known.push(definition);
      }
    }
  }
}

/** Adds the services of `routes`, or the one that Traefik makes for an application without any. */
function withImplied(application: Workload): Definition[] {
  const own = definitionsOf(application);
  const { id, routes } = application;
  const implied =
    routes === undefined
      ? own.some(({ kind }) => kind === "http.services")
        ? []
        : [id.slice(1).replaceAll("/", "_")]
      : routeNames(id, routes);
  const missing = implied.filter((name) => !own.some((each) => each.kind === "http.services" && each.name === name));
  return [...own, ...missing.map((name) => ({ kind: "http.services", name, options: new Map(), application }))];
}

/** Traefik joins the tasks of services that differ only in their servers. */
function areEqual(a: Definition, b: Definition): boolean {
  const compared = ({ options }: Definition) =>
    JSON.stringify([...options].filter(([name]) => !name.startsWith("loadbalancer.server.")).sort());
  return compared(a) === compared(b);
}

/** The names in an option. A value that synthesis cannot read has none. */
export function listed({ options }: Definition, option: string): string[] {
  const value = options.get(option);
  return value === undefined || value === "" || isUnknown(value) ? [] : items(value);
}

/** The names that a flag applies to all routers of an entry point. */
export function middlewaresInFlag(flag: string, value: string): string[] {
  return /\.http\.middlewares$/i.test(flag) ? items(value) : [];
}

export function nameOf({ kind, name, application }: Definition): string {
  return `the ${kind.replace(/^\w+\.|s$/g, "")} ${name} of ${application.subject}`;
}
