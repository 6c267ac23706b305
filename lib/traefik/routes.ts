import lt from "semver/functions/lt";
import { ErrorDetails } from "../core/errors";
import { WarningDetails } from "../core/warning-ids";
import { isUnresolved } from "../machine/unresolved";
import { isUnroutedDatabase, Workload } from "../marathon/applications/placement/workload";
import { Proxy, Served } from "../marathon/applications/routes/proxies";
import { PUBLIC_LABEL } from "../marathon/applications/routes/route-labels";
import { RouteModel } from "../marathon/applications/routes/route-model";
import { IMesosMasters } from "../mesos/cluster";
import { CHOOSE_TRAEFIK_1, isVersion2 } from "./daemon/traefik-binary";
import { routingOf } from "./isolation/label-routing";
import { Neighbors } from "./isolation/neighbors";
import { hiddenClientsIn1, hiddenClientsIn2 } from "./labels/client-addresses";
import { ignoredLabels, ignoredRestrictions } from "./labels/ignored-labels";
import { definitionWarnings, unusableLabels } from "./labels/label-checks";
import { Definitions, isEnabled } from "./labels/label-definitions";
import { referenceWarnings, usesOf } from "./labels/label-references";
import { lostMiddlewares } from "./labels/lost-middlewares";
import { unhashedPasswords } from "./labels/unhashed-passwords";
import { unusedProtections } from "./labels/unused-protections";
import { nameInDomain, privateHost, publicHost } from "./network/default-hosts";
import { checkPublicHost, isAlias, missingRecord } from "./network/public-hosts";
import { isWithin } from "./network/traefik-domain";
import { TraefikModel } from "./traefik-model";
import { TraefikMarathonOptions } from "./traefik-props";

/** Describes Traefik to the applications of its Marathon. */
export function traefikProxy(
  model: TraefikModel,
  masters: IMesosMasters,
  definitions: Definitions,
  { tcp, connect }: Pick<Proxy, "tcp" | "connect">,
): Proxy {
  const neighbors = new Neighbors(model, definitions.applications);
  const isReadBy2 = (each: Workload) => isVersion2(model.version) && isEnabled(model, each);
  const hasUsableLabels = (each: Workload) => isReadBy2(each) && unusableLabels(model, each).length === 0;
  return {
    usesAgents: model.marathon.forceTaskHostname === true,
    tcp,
    connect,
    defaultHost: (id, internetFacing) => (internetFacing ? publicHost(model, id) : privateHost(model, id)),
    checkPublicHost: (host, subject) => model.publicHttps && checkPublicHost(model.publicHttps, host, subject),
    serve: (application) => serve(model, masters, application),
    checkLabels: (application) => [
      ...(isVersion2(model.version) ? neighbors.errorsOf(application) : []),
      ...(isReadBy2(application) ? unhashedPasswords(application) : []),
      ...(isHiddenByTags(model.marathon, application.labels) ? [] : lostRestrictions(model, definitions, application)),
    ],
    unusedProtections: (application) => (isReadBy2(application) ? unusedProtections(model, definitions, application) : []),
    checkNames: (application) =>
      hasUsableLabels(application)
        ? [
            ...definitionWarnings(model, application),
            ...usesOf(model, application).flatMap((use) => referenceWarnings(model, definitions, use)),
            ...recordWarnings(model, masters, application),
          ]
        : [],
  };
}

/** The logins, allow lists, and other restrictions that would not work. */
function lostRestrictions(model: TraefikModel, definitions: Definitions, application: Workload): ErrorDetails[] {
  const hasHttp = httpRoutesOf(model, application).length > 0;
  const ignored = hasHttp ? ignoredRestrictions(model, definitions, application) : [];
  if (!isVersion2(model.version)) {
    return [...ignored, ...(hasHttp ? hiddenClientsIn1(model, application) : [])];
  }
  const routing = routingOf(model, application);
  return [...ignored, ...hiddenClientsIn2(model, definitions, routing), ...lostMiddlewares(model, definitions, routing)];
}

/** The addresses at which Traefik serves an application, as far as the stack shows them. */
function serve(model: TraefikModel, masters: IMesosMasters, application: Workload): Served {
  const { forceTaskHostname } = model.marathon;
  const { network, subject } = application;
  if (!isEnabled(model, application)) {
    return { urls: [], warnings: disabledWarnings(application) };
  }

  const unusable = isVersion2(model.version) ? unusableLabels(model, application) : [];
  const warnings = [
    ...unusable,
    ...ignoredLabels(model, application),
    ...publicWarnings(model, application),
    ...tcpWarnings(model, application),
  ];
  if (unusable.length > 0 || !hasPort(model, application) || decidesAtRunTime(model)) {
    return { urls: [], warnings };
  }

  const offered = application.image === "docker" ? [] : masters._pools.all.flatMap(({ _offer }) => _offer?.cniNetworks ?? []);
  const usesHostPort = forceTaskHostname === true && application.hasHostPorts === true;
  if (
    offered.some(
      ({ name, isHostLocalBridge, mapsPorts }) => name === network && isHostLocalBridge && !(usesHostPort && mapsPorts),
    )
  ) {
    const what = `Traefik cannot reach ${subject}, because its address in the CNI bridge ${network} is valid only on its agent`;
    const fix =
      "set forceTaskHostname of Traefik and map a hostPort with CniNetwork.portMapper(), or add the label traefik.enable=false";
    return { urls: [], warnings: [...warnings, { id: "unreachable-cni-bridge", what, fix }] };
  }

  const { urls, defaultName } = addressesOf(model, application);
  const tooLong = urls.filter((url) => !isUnresolved(url) && /[^./:]{64}/.test(url.split("/")[2]));
  const withoutName: WarningDetails = {
    id: "default-name-too-long",
    what: `the default name of ${subject} does not resolve, because a part of a name in DNS has at most 63 characters`,
    got: tooLong[0],
    fix: "set host in its routes",
  };

  return {
    urls: urls.filter((url) => !tooLong.includes(url)),
    defaultName,
    // An application without routes may need no address.
    warnings: tooLong.length > 0 && application.routes !== undefined ? [...warnings, withoutName] : warnings,
  };
}

function hasPort(model: TraefikModel, { labels, portCount = 0 }: Workload): boolean {
  const portLabel = isVersion2(model.version) ? /^traefik\.http\.services\..*\.port$/i : /^traefik\.port$/;
  return portCount > 0 || Object.keys(labels).some((name) => portLabel.test(name));
}

/** With constraints or a template, only Traefik knows what it serves. */
export function decidesAtRunTime({ marathon, template }: TraefikModel): boolean {
  return marathon.constraints !== undefined || template !== undefined;
}

/** The HTTP routes that this Traefik can have for an application, including its default route, unless it looks like a database. */
export function httpRoutesOf(model: TraefikModel, application: Workload): Array<Pick<RouteModel, "internetFacing">> {
  if (!isEnabled(model, application) || !hasPort(model, application) || isUnroutedDatabase(application)) {
    return [];
  }

  const { labels, routes = [{ internetFacing: PUBLIC_LABEL in labels }] } = application;
  return routes.filter(({ internetFacing }) => !internetFacing || model.publicHttps !== undefined);
}

/** Whether a host leads only to private routes of an application. */
export function hasPrivateHost(model: TraefikModel, application: Workload, wanted: string): boolean {
  const { id, routes } = application;
  if (httpRoutesOf(model, application).every(({ internetFacing }) => internetFacing)) {
    return false;
  }
  if (routes === undefined) {
    return (isVersion2(model.version) ? hostsIn2 : hostsIn1)(model, application).includes(wanted);
  }
  const matching = routes.filter(
    ({ host, internetFacing }) => (host ?? (internetFacing ? undefined : privateHost(model, id))) === wanted,
  );
  return matching.length > 0 && matching.every(({ internetFacing }) => !internetFacing);
}

/** The label traefik.enable=false, or empty routes, show that the user wants no route. */
function disabledWarnings({ labels, routes, subject }: Workload): WarningDetails[] {
  const label = Object.keys(labels).find((name) => name.startsWith("traefik."));
  const isIntended = routes !== undefined || /^(0|f|false)$/i.test(labels["traefik.enable"] ?? "");
  const what = `the label ${label} of ${subject} has no effect, because Traefik does not read this application`;
  return label === undefined || isIntended || isUnresolved(labels["traefik.enable"] ?? "")
    ? []
    : [{ id: "unread-traefik-labels", what, fix: "set its label traefik.enable to true or false, or use routes" }];
}

/** What stands before and after the host in the address of a private route. */
export function privateOrigin(model: TraefikModel): { readonly scheme: string; readonly portSuffix: string } {
  const [scheme, port] = model.https === undefined ? ["http", model.httpPort] : ["https", model.https.port];
  return { scheme, portSuffix: port === (scheme === "http" ? 80 : 443) ? "" : `:${port}` };
}

function addressesOf(model: TraefikModel, application: Workload): Omit<Served, "warnings"> {
  const { id, routes, tcpRoutes = [] } = application;
  const { scheme, portSuffix } = privateOrigin(model);
  const origin = (host: string) => `${scheme}://${host}${portSuffix}`;
  if (routes === undefined) {
    const hosts = (isVersion2(model.version) ? hostsIn2 : hostsIn1)(model, application);
    return { urls: hosts.map(origin), defaultName: hosts.find((host) => host === privateHost(model, id)) };
  }
  const urls = routes.flatMap(({ host, path, internetFacing }) => {
    if (!internetFacing) {
      return `${origin(host ?? privateHost(model, id))}${path}`;
    }
    return model.publicHttps === undefined ? [] : `https://${host ?? publicHost(model, id)}${path}`;
  });
  const served = tcpRoutes.filter((route) => model.tcpPorts.includes(route.port));
  return { urls: [...urls, ...served.map((route) => `tcp://${route.host ?? privateHost(model, id)}:${route.port}`)] };
}

function hostsIn1(model: TraefikModel, { id, labels }: Workload): string[] {
  const rule = labels["traefik.frontend.rule"];
  const hosts =
    rule === undefined
      ? model.marathon.marathonLBCompatibility === true
        ? labels.HAPROXY_0_VHOST
        : undefined
      : (/^Host:([^;]*)$/.exec(rule)?.[1] ?? "");
  if (hosts !== undefined) {
    return hosts.split(/[\s,]+/).filter((host) => host !== "");
  }
  return isUnresolved(id) ? [] : [`${nameInDomain(model, id)}.${labels["traefik.domain"] ?? model.domain}`];
}

function hostsIn2(model: TraefikModel, { id, labels }: Workload): string[] {
  const rules = Object.entries(labels).filter(([name]) => /^traefik\.(http|tcp)\.routers\.[^.]+\.rule$/i.test(name));
  if (rules.length === 0) {
    return isUnresolved(id) ? [] : [privateHost(model, id)];
  }
  return rules.flatMap(([, rule]) => /^Host\(([^()]*)\)$/.exec(rule)?.[1].match(/[^\s,`"]+/g) ?? []);
}

/** Applications that are public although they seem private, and the reverse. */
function publicWarnings({ publicHttps, marathon }: TraefikModel, { labels, routes, subject }: Workload): WarningDetails[] {
  if (publicHttps === undefined) {
    return [];
  }
  if (routes === undefined) {
    const what = `${subject} is on the internet, because it has the label ${PUBLIC_LABEL}`;
    return labels[PUBLIC_LABEL] === undefined
      ? []
      : [{ id: "public-by-label", what, fix: "remove the label, or replace it with routes" }];
  }
  const isPublic = (host = "") => isWithin(host, publicHttps.domainName) || isAlias(publicHttps, host);
  const hidden = routes.find(({ host, internetFacing }) => !internetFacing && isPublic(host));
  const filtered = lacksTags(marathon, labels) && routes.some(({ internetFacing }) => internetFacing);
  const warnings: Array<WarningDetails | false | undefined> = [
    hidden && {
      id: "private-route-with-public-name",
      what: `a private route of ${subject} has a name that leads to the public load balancer, which does not serve it`,
      got: hidden.host,
      fix: "set internetFacing, or use a host in the private domain",
    },
    filtered && {
      id: "public-route-without-tags",
      what: `the constraints of Traefik also apply to public routes, and ${subject} has no tags`,
      fix: "set its label traefik.tags",
    },
  ];
  return warnings.filter((warning) => typeof warning === "object");
}

function recordWarnings(model: TraefikModel, masters: IMesosMasters, { id, routes = [], subject }: Workload): WarningDetails[] {
  const { publicHttps } = model;
  return routes.flatMap(({ internetFacing, property, host = publicHost(model, id) }) =>
    internetFacing && publicHttps !== undefined && host !== undefined
      ? (missingRecord(masters, publicHttps, host, `${property}.host of ${subject}`) ?? [])
      : [],
  );
}

function tcpWarnings({ marathon, tcpPorts }: TraefikModel, { labels, tcpRoutes = [], subject }: Workload): WarningDetails[] {
  const what = `the constraints of Traefik also apply to TCP routes, and ${subject} has no tags`;
  return tcpRoutes.some(({ port }) => tcpPorts.includes(port)) && lacksTags(marathon, labels)
    ? [{ id: "tcp-route-without-tags", what, fix: "set its label traefik.tags" }]
    : [];
}

/** Whether Traefik's constraints hide an application because it has no tags. */
function lacksTags({ constraints = [], filterMarathonConstraints }: TraefikMarathonOptions, labels: Workload["labels"]): boolean {
  const needsTags = filterMarathonConstraints !== true && constraints.some((each) => each.startsWith("tag=="));
  return needsTags && labels["traefik.tags"] === undefined;
}

/** Whether Traefik's constraints certainly hide an application, for example because a second Traefik serves it. */
function isHiddenByTags(
  { constraints = [], filterMarathonConstraints }: TraefikMarathonOptions,
  labels: Workload["labels"],
): boolean {
  const { "traefik.tags": text = "" } = labels;
  const tags = text.split(",").map((tag) => tag.trim());
  const rejects = (constraint: string) => tags.includes(constraint.slice("tag==".length)) === constraint.startsWith("tag!=");
  const isKnown = filterMarathonConstraints !== true && !isUnresolved(text);
  return isKnown && constraints.some((each) => !each.includes("*") && !isUnresolved(each) && rejects(each));
}

/** Older versions still reach applications at the ports of their agents, so this is no error. */
export function versionWarning({ version }: TraefikModel, marathonVersion = "0.0.0"): string | undefined {
  return lt(version, "1.7.0") && !lt(marathonVersion, "1.5.0")
    ? `Traefik ${version} does not understand the networks and port mappings of Marathon ${marathonVersion}; remove \`binary\` to use Traefik 2.11, or set ${CHOOSE_TRAEFIK_1}`
    : undefined;
}
