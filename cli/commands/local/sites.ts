// The host names that a local cluster serves itself.
import { basename } from "node:path";
import { manifestsOf } from "../../stacks/manifests";
import { metadataOf, resourcesOf } from "../../stacks/resources";
import { CROSS_STACK, literal, Stack } from "../../stacks/stacks";
import { patternOf } from "./machine-pattern";
import { Block } from "./redirect";
import { Software } from "./software";

/** A host name, and the servers behind it. */
export interface Site {
  /** It can begin with a wildcard. */
  readonly host: string;
  /** Whether clients use HTTPS. */
  readonly isHttps: boolean;
  /** Matches the names of the servers' machines. */
  readonly pattern: string;
  readonly port: number;
  /** Whether the servers' port uses TLS. */
  readonly hasTls: boolean;
  /** The team that can release applications with this name. */
  readonly team?: string;
}

/** An address of an application at Traefik. */
export interface Route extends Site {
  readonly application: string;
  readonly path: string;
}

type Servers = Pick<Site, "pattern" | "port" | "hasTls">;

// These match in JSON at any depth of quoting.
const PUBLIC_ROUTER = /traefik\.http\.routers\.([\w-]+)\.entrypoints\\*": ?\\*"public\\*"/g;
const ROUTER_HOST = /traefik\.http\.routers\.([\w-]+)\.rule\\*": ?\\*"Host\(`([^`]+)/g;
const REGISTRY = /"image\\*": ?\\*"([\w.-]+)(?::\d+)?\//g;

export function routesOf(stack: Stack, all: readonly Stack[]): Route[] {
  // Staging and production can each have a Traefik. A stack with applications reads the state of its cluster.
  const states = stack.json.data?.terraform_remote_state ?? {};
  const stacks = [stack, ...all.filter(({ directory = "" }) => CROSS_STACK + basename(directory) in states), ...all];
  const [traefik] = stacks.flatMap(publicServersOf);
  if (traefik === undefined) {
    return [];
  }

  const publicDomains = stacks.flatMap(publicDomainsOf);
  const publicHosts = publicHostsOf(stack);
  const isPublic = (host: string) => publicHosts.has(host) || publicDomains.some((domain) => `.${host}`.endsWith(`.${domain}`));

  return Object.entries(stack.json.output?.application_urls?.value ?? {}).flatMap(([application, urls]) =>
    literalUrls(urls).map((url) => {
      const name = nameOf(url);
      const servers = name.isHttps && isPublic(name.host) ? traefik : serversAt(url, traefik.pattern);
      return { application, path: url.pathname, ...name, ...servers };
    }),
  );
}

/** The public domains and aliases of Traefik, and the addresses of Jenkins. */
export function sitesOf(stack: Stack): Site[] {
  const [traefik] = publicServersOf(stack);
  const domains = publicDomainsOf(stack).flatMap((domain) => [domain, `*.${domain}`]);
  const hosts = traefik === undefined ? [] : [...domains, ...aliasesOf(stack)];
  return [...hosts.map((host) => ({ host, isHttps: true, ...traefik })), ...jenkinsSitesOf(stack)];
}

/** The names in the teams' shares. Their applications are in other projects. */
export function teamSitesOf(stack: Stack, all: readonly Stack[]): Site[] {
  const [traefik] = [stack, ...all].flatMap(publicServersOf);
  const services = manifestsOf(stack).flatMap(({ operations }) => operations.services);
  const teams = services.flatMap((service) => (service.kind === "marathon" ? (service.teams ?? []) : []));

  return teams.flatMap(({ name: team, routing, hosts = [], publicHosts = [] }) => {
    if (routing === undefined || traefik === undefined) {
      return [];
    }
    const { domain, scheme, portSuffix } = routing;
    const privateSites = literalUrls(`${scheme}://traefik${portSuffix}`).flatMap((origin) =>
      [`${team}-*.${domain}`, ...hosts].map((host) => ({ ...nameOf(origin), host, ...serversAt(origin, traefik.pattern) })),
    );
    const publicSites = publicHosts.map((host) => ({ host, isHttps: true, ...traefik }));
    return [...privateSites, ...publicSites].filter(({ host }) => literal(host)).map((site) => ({ ...site, team }));
  });
}

/** The addresses of TCP routes, each with the ID of its application. */
export function tcpRoutesOf({ json }: Stack): Array<{ readonly application: string; readonly url: string }> {
  return Object.entries(json.output?.application_urls?.value ?? {}).flatMap(([application, urls]) =>
    [urls]
      .flat()
      .map(String)
      .flatMap((url) => (url.startsWith("tcp://") ? { application, url } : [])),
  );
}

export function softwareHostsOf(stacks: readonly Stack[], { downloads }: Software): string[] {
  const servers = literalUrls(downloads.flatMap(({ url, origin }) => [url, origin])).map(({ hostname }) => hostname);
  const registries = [...JSON.stringify(stacks).matchAll(REGISTRY)].map(([, host]) => host);
  return [...new Set([...servers, ...registries])];
}

function jenkinsSitesOf(stack: Stack): Site[] {
  const patterns = manifestsOf(stack).map(patternOf);
  return outputsOf(stack).flatMap(({ url, endpoints }) =>
    literalUrls(endpoints).flatMap((endpoint) => {
      const pattern = patterns.find((each) => new RegExp(`^${each}$`).test(endpoint.hostname));
      return pattern === undefined ? [] : literalUrls(url).map((each) => ({ ...nameOf(each), ...serversAt(endpoint, pattern) }));
    }),
  );
}

/** The load balancer would end TLS, and use the port after that of Traefik's API. */
function publicServersOf(stack: Stack): Servers[] {
  return manifestsOf(stack).flatMap((manifest) =>
    manifest.operations.services.flatMap((service) =>
      service.kind === "traefik" ? { pattern: patternOf(manifest), port: service.port + 1, hasTls: false } : [],
    ),
  );
}

function publicDomainsOf(stack: Stack): string[] {
  return literalUrls(outputsOf(stack).map((output) => output.public_url)).map(({ hostname }) => hostname);
}

function aliasesOf(stack: Stack): string[] {
  return resourcesOf(stack, "aws_route53_record")
    .filter((record) => /\/Public\/Alias [^/]+\/Domain$/.test(metadataOf(record).path ?? ""))
    .map(({ name }) => String(name));
}

/** With an alias or the user's own certificate, the host of a public route can be in any domain. */
function publicHostsOf({ json }: Stack): Set<string> {
  const text = JSON.stringify(json);
  const routers = new Set([...text.matchAll(PUBLIC_ROUTER)].map(([, router]) => router));
  return new Set([...text.matchAll(ROUTER_HOST)].flatMap(([, router, host]) => (routers.has(router) ? host : [])));
}

function outputsOf({ json }: Stack): Block[] {
  return Object.values(json.output ?? {}).map(({ value }) => (value ?? {}) as Block);
}

/** The HTTP addresses in a value or a list, except those that are known only after apply. */
function literalUrls(values: unknown): URL[] {
  const texts = [values].flat().map(String);
  return texts.filter((text) => literal(text) && URL.canParse(text) && text.startsWith("http")).map((text) => new URL(text));
}

function nameOf({ hostname, protocol }: URL): Pick<Site, "host" | "isHttps"> {
  return { host: hostname, isHttps: protocol === "https:" };
}

function serversAt({ port, protocol }: URL, pattern: string): Servers {
  const hasTls = protocol === "https:";
  return { pattern, port: Number(port || (hasTls ? 443 : 80)), hasTls };
}
