/** A way to keep requests from an application, in the words of messages. */
export type Restriction = "login" | "allow list" | "limit" | "list of allowed hosts" | "rule" | "choice of entry points";

/** An option of a router or a middleware in Traefik 2, or of a frontend or a backend in Traefik 1, without their names. */
const OPTION =
  /^traefik\.(?:(?:http|tcp)\.(routers|middlewares)\.[^.]+|(?!http\.|tcp\.|udp\.)(?:.+?\.)??(frontend|backend))\.(.+)$/i;

/** These patterns also match misspelled options, which protect nothing. The first match counts. */
const RESTRICTIONS: ReadonlyArray<readonly [Restriction, option: RegExp, value?: RegExp]> = [
  ["login", /^(frontend|middlewares)\.(basic|digest|forward)?auth/i],
  ["allow list", /^(frontend|middlewares)\.(ip)?(allow|white)list/i],
  ["allow list", /^routers\.rule$/i, /\bClientIP\(/i],
  ["limit", /^(frontend|backend|middlewares)\.(ratelimit|maxconn|inflight)/i],
  ["list of allowed hosts", /^(frontend|middlewares)\.headers\.allowedhosts$/i],
  // An application's default route has all paths and methods.
  ["rule", /^(frontend|routers)\.rule$/i, /\b(Path\w*\s*[:(](?!\s*[`"]?\/[`"]?\s*([;)]|$))|(Method|Headers\w*|Query)\s*[:(])/i],
  // The default route is also on the entry point for plain HTTP, which asks for no client certificate.
  ["choice of entry points", /^(frontend|routers)\.entrypoints$/i, /^(?!(.*,)?\s*http\s*(,|$))./],
  ["choice of entry points", /^routers\.tls\.options$/i],
];

const OF_HAPROXY = /^HAPROXY_\d+_/i;

/** The labels of marathon-lb. Most of them replace a part of HAProxy's configuration, which can have its own rules. */
const OF_MARATHON_LB: typeof RESTRICTIONS = [
  ["login", /^HAPROXY_\d+_AUTH$/i],
  ["allow list", /^HAPROXY_\d+_BACKEND_NETWORK_ALLOWED_ACL$/i],
  ["rule", /^HAPROXY_\d+_PATH$/i, /[^/\s]/],
  ["login", OF_HAPROXY, /\bhttp_auth\w*\(|\bhttp-request\s+auth\b|\bverify\s+required\b/],
  ["allow list", OF_HAPROXY, /^[^#\n]*\b(http-request\s+(deny|reject|tarpit)|tcp-request\s+\w+\s+reject|block\s+(if|unless))\b/m],
];

/** The logins and allow lists that Traefik 2 ignores. The first match counts. The task filter gets these patterns, so Python must understand them too. */
export const IGNORED_PROTECTIONS: typeof RESTRICTIONS = [
  ["login", /^traefik\.(?!http\.|tcp\.|udp\.)(.+\.)?frontend\.auth/i],
  ["allow list", /^traefik\.(?!http\.|tcp\.|udp\.)(.+\.)?frontend\.whitelist/i],
  ...OF_MARATHON_LB.filter(([restriction]) => restriction !== "rule"),
];

export function isOfMarathonLb(label: string): boolean {
  return OF_HAPROXY.test(label);
}

/** How a label for marathon-lb, or for any version of Traefik, restricts access, if it does. */
export function restrictionOf(label: string, value: string): Restriction | undefined {
  if (isOfMarathonLb(label)) {
    return firstMatch(OF_MARATHON_LB, label, value);
  }
  const [, kindIn2, kindIn1, option] = OPTION.exec(label) ?? [];
  return option === undefined ? undefined : restrictionOfOption(`${kindIn2 ?? kindIn1}.${option}`, value);
}

/** @param option such as `middlewares.basicauth.users` */
export function restrictionOfOption(option: string, value: string): Restriction | undefined {
  return firstMatch(RESTRICTIONS, option, value);
}

function firstMatch(table: typeof RESTRICTIONS, option: string, value: string): Restriction | undefined {
  return table.find(([, name, values]) => name.test(option) && values?.test(value) !== false)?.[0];
}
