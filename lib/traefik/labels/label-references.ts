import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { NEXT_TASK_NAME, UNAVAILABLE } from "../daemon/task-filter";
import { ownProviders, TraefikModel } from "../traefik-model";
import { faultsOf } from "./label-checks";
import { Definition, Definitions, definitionsOf, isPublic, listed, nameOf } from "./label-definitions";

/** The library's own configuration file has these. */
const IN_FILE = [`http.middlewares.${NEXT_TASK_NAME}`, `http.services.${UNAVAILABLE}@file`];

type Reference = readonly [kind: string, name: string];

interface Use {
  readonly uses: readonly Reference[];
  readonly user: string;
  readonly isPublic: boolean;
}

/** The names that an application's routes, routers, and services refer to. */
export function usesOf(model: TraefikModel, application: Workload): Use[] {
  const hasPublic = model.publicHttps !== undefined;
  const routes = (application.routes ?? []).map(({ middlewares, internetFacing, property }) => ({
    uses: middlewares.map((name): Reference => ["http.middlewares", name]),
    user: `${property} of ${application.subject}`,
    isPublic: hasPublic && internetFacing,
  }));
  const byHand = definitionsOf(application)
    .filter(({ kind }) => !kind.endsWith(".middlewares"))
    .map((each) => ({
      uses: referencesOf(each),
      user: nameOf(each),
      isPublic: hasPublic && isPublic(application),
    }));
  return [...routes, ...byHand];
}

function referencesOf(definition: Definition): Reference[] {
  const [protocol] = definition.kind.split(".");
  const of = (kind: string, ...options: string[]) =>
    options.flatMap((option) => listed(definition, option)).map((name): Reference => [kind, name]);
  return [
    ...of(`${protocol}.middlewares`, "middlewares", "chain.middlewares"),
    ...of(`${protocol}.services`, "service", "errors.service"),
    ...of("serversTransports", "loadbalancer.serverstransport"),
    ...of("tls.options", "tls.options"),
    ...of("certificatesResolvers", "tls.certresolver"),
  ];
}

/**
 * References that Traefik 2 cannot follow.
 *
 * @param path the definitions that lead here, such as chains
 */
export function referenceWarnings(
  model: TraefikModel,
  all: Definitions,
  use: Use,
  path: readonly Definition[] = [],
): WarningDetails[] {
  return use.uses.flatMap(([kind, name]): WarningDetails[] => {
    const noun = kind.replace(/^(http|tcp|udp)\.|s$/g, "");
    const definitions = all.named(kind, name);
    const definition = definitions.find(({ application }) => !use.isPublic || isPublic(application));
    if (definition === undefined) {
      const fix =
        definitions.length > 0
          ? `copy its labels from ${definitions[0].application.subject}, because the public Traefik reads only public applications`
          : `correct the name, or define it ${placeToDefine(kind, name)}`;
      const what = `${use.user} refers to the ${noun} ${name}, which its Traefik does not have`;
      return isElsewhere(model, kind, name) ? [] : [{ id: "undefined-in-traefik", what, fix }];
    }
    if (path.includes(definition)) {
      return [{ id: "invalid-traefik-label", what: `${nameOf(definition)} contains itself`, fix: "remove it from its chain" }];
    }
    if (faultsOf(model, definition).length > 0 && !use.user.endsWith(definition.application.subject)) {
      const what = `${use.user} refers to ${nameOf(definition)}, which Traefik drops`;
      return [{ id: "undefined-in-traefik", what, fix: "follow the warning of that application" }];
    }
    return referenceWarnings(model, all, { ...use, uses: referencesOf(definition) }, [...path, definition]);
  });
}

/** Labels can define only Marathon's routers, services, and middlewares. */
function placeToDefine(kind: string, name: string): string {
  if (kind === "certificatesResolvers") {
    return "in extraFlags of Traefik";
  }
  const isForLabels = /^(http|tcp|udp)\./.test(kind) && !/@(?!marathon$)/.test(name);
  return isForLabels
    ? "in the application's labels"
    : "with a provider in extraFlags of Traefik, and refer to it as NAME@PROVIDER";
}

/** Whether the library's file, Traefik itself, or a provider in `extraFlags` can have a definition. */
function isElsewhere(model: TraefikModel, kind: string, name: string): boolean {
  const { flags } = model;
  const hasFlags = (prefix: string) => flags.some(([flag]) => `${flag}.`.toLowerCase().startsWith(`${prefix}.`.toLowerCase()));
  const [, provider = "marathon"] = name.split("@");
  if (kind === "certificatesResolvers") {
    return hasFlags(`${kind}.${name}`);
  }
  return (
    IN_FILE.includes(`${kind}.${name}`) ||
    (kind === "tls.options" && name === "default") ||
    (kind === "serversTransports" && name === "default@internal") ||
    (provider === "internal" && kind === "http.services") ||
    ownProviders(model).includes(provider.toLowerCase())
  );
}
