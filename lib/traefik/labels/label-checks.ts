import { ErrorDetails } from "../../core/errors";
import { WarningDetails, withId } from "../../core/warning-ids";
import { isUnresolved } from "../../machine/unresolved";
import { Workload } from "../../marathon/applications/placement/workload";
import { PUBLIC_ENTRY_POINT } from "../../marathon/applications/routes/route-labels";
import { optionFault } from "../configuration/option-schema";
import { entryPointsOf, TraefikModel } from "../traefik-model";
import { Definition, definitionsOf, isPublic, listed, nameOf } from "./label-definitions";
import { LABELS, REQUIRED_OPTIONS } from "./label-schema";

/** Traefik 2 parses these labels, and ignores all others. */
const PARSED = /^traefik\.(enable|marathon\.|http|tcp|udp|tls)/i;

/** Labels with which Traefik 2 does not serve an application as its deployment says, whatever the other applications have. */
export function unusableLabels(model: TraefikModel, application: Workload): WarningDetails[] {
  const { labels, subject } = application;
  const unreadable = Object.entries(labels).flatMap(([label, value]) => {
    const fault =
      PARSED.test(label) && !isUnresolved(label) && optionFault(LABELS, label.slice("traefik.".length), String(value));
    return fault ? { what: `Traefik cannot use the label ${label} of ${subject}, because ${fault.what}`, fix: fault.fix } : [];
  });
  if (unreadable.length > 0) {
    return unreadable.map((fault) => withId("invalid-traefik-label", fault));
  }
  const routers = definitionsOf(application).filter(({ kind }) => kind.endsWith(".routers"));
  return routers.flatMap((router) => entryPointFaults(model, router)).map((fault) => withId("unknown-entry-point", fault));
}

function entryPointFaults(model: TraefikModel, router: Definition): ErrorDetails[] {
  const existing = entryPointsOf(model).filter((name) => name !== PUBLIC_ENTRY_POINT || isPublic(router.application));
  const unknown = listed(router, "entrypoints").filter((name) => !existing.includes(name));
  const what = `${nameOf(router)} must have entry points of Traefik`;
  return unknown.length === 0
    ? []
    : [
        {
          what,
          got: unknown.join(", "),
          fix: `use ${existing.filter((name) => name !== "traefik").join(", ")}, or replace the labels with routes`,
        },
      ];
}

/** Routers, services, and middlewares that Traefik 2 drops. */
export function definitionWarnings(model: TraefikModel, application: Workload): WarningDetails[] {
  const own = definitionsOf(application);
  const services = own.filter(({ kind }) => kind.endsWith(".services"));
  const routers = application.routes === undefined ? own.filter(({ kind }) => kind.endsWith(".routers")) : [];
  const faults = [
    ...own.filter(({ kind }) => kind === "http.middlewares").flatMap(middlewareFaults),
    ...routers.flatMap((router) => routerFaults(model, router, services)),
    ...services.flatMap(serviceFaults),
  ];
  return faults.map((fault) => withId("invalid-traefik-label", fault));
}

/** Why Traefik drops a definition, or its whole application. */
export function faultsOf(model: TraefikModel, definition: Definition): ErrorDetails[] {
  const unusable = unusableLabels(model, definition.application);
  return [...unusable, ...(definition.kind === "http.middlewares" ? middlewareFaults(definition) : [])];
}

function middlewareFaults(middleware: Definition): ErrorDetails[] {
  const options = [...middleware.options]
    .filter(([name, value]) => name.includes(".") || /^true$/i.test(value))
    .map(([name]) => name);
  const types = [...new Set(options.map((name) => name.split(".")[0]))];
  if (types.length !== 1) {
    const fix = "define one middleware for each type, and list them all in the route";
    return [{ what: `${nameOf(middleware)} must have exactly one type`, got: types.join(", ") || undefined, fix }];
  }
  const required = REQUIRED_OPTIONS[types[0]]?.map((name) => `${types[0]}.${name}`);
  if (required !== undefined && !required.some((name) => options.includes(name))) {
    return [{ what: `${nameOf(middleware)} is incomplete`, fix: `set its option ${required.join(" or ")}` }];
  }
  const criteria = new Set(options.flatMap((name) => /\.sourcecriterion\.(\w+)/.exec(name)?.[1] ?? []));
  return criteria.size > 1
    ? [{ what: `${nameOf(middleware)} must have one sourcecriterion`, got: [...criteria].join(", "), fix: "keep one of them" }]
    : [];
}

function routerFaults(model: TraefikModel, router: Definition, services: readonly Definition[]): ErrorDetails[] {
  const { kind, options } = router;
  const candidates = services.filter((service) => service.kind === kind.replace("routers", "services"));
  if (!options.has("service") && candidates.length > 1) {
    const fix = `set its option service to ${candidates.map(({ name }) => name).join(" or ")}`;
    return [{ what: `${nameOf(router)} must choose one of the application's services`, fix }];
  }
  if (kind === "tcp.routers" && !options.has("rule")) {
    return [{ what: `${nameOf(router)} is incomplete`, fix: "set its option rule" }];
  }
  const hasTls = [...options].some(([name, value]) => name.startsWith("tls.") || (name === "tls" && /^true$/i.test(value)));
  const entryPoints = listed(router, "entrypoints");
  const isPlain = (entryPoints.length > 0 ? entryPoints : entryPointsOf(model)).every((name) =>
    ["http", "traefik", PUBLIC_ENTRY_POINT].includes(name),
  );
  return kind === "http.routers" && hasTls && isPlain
    ? [
        {
          what: `${nameOf(router)} serves only HTTPS, but its entry points are for HTTP`,
          fix: "remove its option tls, or set https of Traefik",
        },
      ]
    : [];
}

function serviceFaults(service: Definition): ErrorDetails[] {
  const { options, application } = service;
  const index = /^index:(\d+)$/.exec(options.get("loadbalancer.server.port") ?? "")?.[1];
  return index !== undefined && Number(index) >= (application.portCount ?? Infinity)
    ? [{ what: `${nameOf(service)} must have a port of the application`, got: `index:${index}`, fix: "count its ports from 0" }]
    : [];
}
