// The labels and middlewares that a version of Traefik ignores. It serves their application without them.

import gte from "semver/functions/gte";
import { ErrorDetails } from "../../core/errors";
import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { isOfMarathonLb, Restriction, restrictionOf, restrictionOfOption } from "../../marathon/applications/routes/restrictions";
import { NEXT_TASK_NAME } from "../daemon/task-filter";
import { CHOOSE_TRAEFIK_1, isVersion2 } from "../daemon/traefik-binary";
import { TraefikModel } from "../traefik-model";
import { Definition, Definitions, definitionsOf, listed } from "./label-definitions";

const LABEL_OF_2 = /^traefik\.((http|tcp|udp)\.(routers|services|middlewares)|marathon)\./i;
const LABEL_OF_BOTH = /^traefik\.(enable|tags)$/;

/** The labels with which Traefik 1 restricts access, in their exact spelling, and the versions that have added them. */
const APPLIED_IN_1: ReadonlyArray<readonly [option: RegExp, since: string]> = [
  [/\.frontend\.(rule|entryPoints|auth\.basic)$|\.backend\.maxconn\.amount$/, "1.0.0"],
  [/\.frontend\.(whiteList\.sourceRange|whitelistSourceRange|headers\.allowedHosts|rateLimit\.rateSet\..+)$/, "1.6.0"],
  [/\.frontend\.auth\.((basic|digest)\.users(File)?|forward\.address)$/, "1.7.0"],
];

/** What replaces a restriction in each version. */
const REPLACEMENTS: Readonly<Record<Restriction, { readonly in1: string; readonly in2: string }>> = {
  login: { in1: "frontend.auth.basic.users", in2: middlewareOf("basicauth, digestauth, or forwardauth") },
  "allow list": { in1: "frontend.whiteList.sourceRange", in2: middlewareOf("ipallowlist") },
  limit: { in1: "backend.maxconn.amount", in2: middlewareOf("ratelimit or inflightreq") },
  "list of allowed hosts": { in1: "frontend.headers.allowedHosts", in2: middlewareOf("headers.allowedhosts") },
  rule: { in1: "frontend.rule", in2: "replace it with `routes`, or add the label traefik.http.routers.NAME.rule" },
  "choice of entry points": { in1: "frontend.entryPoints", in2: "add the label traefik.http.routers.NAME.entrypoints" },
};

/** A plugin, or a middleware that this app does not define, can restrict access in any way. */
const UNKNOWN = "unknown";

type Effect = Restriction | typeof UNKNOWN;

/** A restriction that an application asks for. */
interface Wish {
  readonly source: string;
  readonly effect: Effect;
  /** Whether it is for all routes, unlike the label of a segment in Traefik 1. */
  readonly isForAll?: boolean;
  readonly isOfMarathonLb?: boolean;
}

export function ignoredLabels(model: TraefikModel, application: Workload): WarningDetails[] {
  return [...labelsOfOtherVersion(model, application), ...hostsOfMarathonLb(model, application)];
}

function hostsOfMarathonLb({ version, marathon }: TraefikModel, { labels, routes, subject }: Workload): WarningDetails[] {
  const isRead = (name: string) => marathon.marathonLBCompatibility === true && name === "HAPROXY_0_VHOST";
  const label = Object.keys(labels).find((name) => /^HAPROXY_\d+_VHOST$/.test(name) && !isRead(name));
  const what = `Traefik ${version} does not serve the host in the label ${label} of ${subject}, which is for marathon-lb`;
  return label === undefined || routes !== undefined
    ? []
    : [{ id: "ignored-traefik-labels", what, got: labels[label], fix: "set it as host in routes" }];
}

function labelsOfOtherVersion({ version }: TraefikModel, { labels, subject }: Workload): WarningDetails[] {
  const isOfOther = (name: string) =>
    isVersion2(version)
      ? name.startsWith("traefik.") && !LABEL_OF_2.test(name) && !LABEL_OF_BOTH.test(name)
      : LABEL_OF_2.test(name);
  const ignored = Object.keys(labels).filter(isOfOther);
  const what = `Traefik ${version} ignores labels of ${subject} that are for Traefik ${isVersion2(version) ? 1 : 2}`;
  const fix = `replace them with routes, or with the labels of Traefik ${isVersion2(version) ? 2 : 1}`;
  return ignored.length === 0 ? [] : [{ id: "ignored-traefik-labels", what, got: ignored.join(", "), fix }];
}

/**
 * The restrictions without which Traefik would serve an application. An application can have one restriction for both versions, so
 * that it stays protected while Traefik changes its version.
 */
export function ignoredRestrictions(model: TraefikModel, all: Definitions, application: Workload): ErrorDetails[] {
  const { version } = model;
  const missing = isVersion2(version) ? missingIn2(all, application) : missingIn1(version, all, application);
  const onePerEffect = missing.filter(({ effect }, index) => missing.findIndex((each) => each.effect === effect) === index);
  return onePerEffect.map(({ source, effect, ...wish }) => ({
    what: `Traefik ${version} ignores ${source} of ${application.subject}, and would serve the application without ${effect === UNKNOWN ? "any restriction that it has" : `that ${effect}`}`,
    fix: fixFor(version, effect === UNKNOWN ? "login" : effect, wish),
  }));
}

function fixFor(version: string, restriction: Restriction, wish: Pick<Wish, "isOfMarathonLb">): string {
  const { in1, in2 } = REPLACEMENTS[restriction];
  if (wish.isOfMarathonLb === true) {
    return `${isVersion2(version) ? in2 : `add the label traefik.${in1}`}, or set \`routes\` to [] if only marathon-lb serves it`;
  }
  return isVersion2(version)
    ? `${in2}, or set ${CHOOSE_TRAEFIK_1} on Traefik`
    : `remove \`binary\` to use Traefik 2.11, or use a label of Traefik 1.7 such as traefik.${in1}`;
}

function middlewareOf(type: string): string {
  return `define a middleware with ${type} in labels below traefik.http.middlewares.NAME, and add NAME to \`middlewares\` of each route`;
}

function missingIn1(version: string, all: Definitions, application: Workload): Wish[] {
  const isApplied = (label: string) =>
    !LABEL_OF_2.test(label) && APPLIED_IN_1.some(([option, since]) => option.test(label) && gte(version, since));
  const applied = wishesIn(application, isApplied).map(({ effect }) => effect);
  const guardsClients = applied.includes("login") || applied.includes("allow list");

  const names = [
    ...(application.routes ?? []).flatMap(({ middlewares, internetFacing }) => (internetFacing ? [] : middlewares)),
    ...routersOf(application).flatMap((router) => listed(router, "middlewares")),
  ];
  const middlewares = names.flatMap((name) =>
    effectsOf(all, application, name).map((effect) => ({ source: `the middleware ${name}`, effect })),
  );
  return [...middlewares, ...wishesIn(application, () => true)].filter(({ effect }) =>
    effect === UNKNOWN ? !guardsClients : !applied.includes(effect),
  );
}

function missingIn2(all: Definitions, application: Workload): Wish[] {
  const through = (names: readonly string[]) => names.flatMap((name) => effectsOf(all, application, name));
  const routers =
    application.routes?.map(({ middlewares, path }): Effect[] => [
      ...through(middlewares),
      ...(path === "" ? [] : ["rule" as const]),
    ]) ?? routersOf(application).map((router) => [...ownEffects(router), ...through(listed(router, "middlewares"))]);

  return wishesIn(application, (label) => !LABEL_OF_2.test(label)).filter(({ effect, isForAll }) => {
    const protectedRouters = routers.filter((effects) => effects.includes(effect) || effects.includes(UNKNOWN));
    return protectedRouters.length === 0 || (isForAll === true && protectedRouters.length < routers.length);
  });
}

function wishesIn({ labels, portCount = 0 }: Workload, isIncluded: (label: string) => boolean): Wish[] {
  return Object.entries(labels).flatMap(([label, value]) => {
    const effect = isIncluded(label) ? restrictionOf(label, String(value)) : undefined;
    // A label of marathon-lb is for one port.
    const isForAll = isOfMarathonLb(label) ? portCount <= 1 : /^traefik\.(front|back)end\./i.test(label);
    return effect === undefined
      ? []
      : [{ source: `the label ${label}`, effect, isForAll, isOfMarathonLb: isOfMarathonLb(label) }];
  });
}

function routersOf(application: Workload): Definition[] {
  return definitionsOf(application).filter(({ kind }) => kind === "http.routers");
}

/** @param chains the chains that lead to this middleware */
function effectsOf(all: Definitions, application: Workload, name: string, chains: readonly string[] = []): Effect[] {
  if (name === NEXT_TASK_NAME) {
    return [];
  }

  const definitions = all.named("http.middlewares", name);
  const middleware = definitions.find((each) => each.application === application) ?? definitions.at(0);
  if (middleware === undefined || [...middleware.options.keys()].some((option) => option.startsWith("plugin."))) {
    return [UNKNOWN];
  }

  const members = listed(middleware, "chain.middlewares").filter((member) => !chains.includes(member));
  return [...ownEffects(middleware), ...members.flatMap((member) => effectsOf(all, application, member, [...chains, member]))];
}

function ownEffects({ kind, options }: Definition): Effect[] {
  return [...options].flatMap(([option, value]) => restrictionOfOption(`${kind.split(".")[1]}.${option}`, value) ?? []);
}
