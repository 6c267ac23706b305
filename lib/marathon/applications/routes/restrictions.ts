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

/** How a label for any version of Traefik restricts access, if it does. */
export function restrictionOf(label: string, value: string): Restriction | undefined {
  const [, kindIn2, kindIn1, option] = OPTION.exec(label) ?? [];
  return option === undefined ? undefined : restrictionOfOption(`${kindIn2 ?? kindIn1}.${option}`, value);
}

/** @param option such as `middlewares.basicauth.users` */
export function restrictionOfOption(option: string, value: string): Restriction | undefined {
  return RESTRICTIONS.find(([, name, values]) => name.test(option) && values?.test(value) !== false)?.[0];
}
