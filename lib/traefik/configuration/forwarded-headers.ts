import { ConfigurationError } from "../../core/errors";
import { Entry } from "../../settings/pass-through";
import { adaptsRoutes } from "../daemon/traefik-binary";
import type { TraefikModel } from "../traefik-model";

/** The headers that Traefik 2.11 does not accept from clients. */
export const FORWARDED_HEADERS = [
  "X-Real-Ip",
  ...["For", "Host", "Method", "Port", "Prefix", "Proto", "Tls-Client-Cert", "Tls-Client-Cert-Info", "Uri"].map(
    (name) => `X-Forwarded-${name}`,
  ),
];

const FLAG = /^entryPoints\.[^.]+\.forwardedHeaders\b/i;

const HEADERS = "X-Real-Ip and the X-Forwarded-* headers";

/** The flag of Traefik 2.11 for each entry point. */
function trustFlags({ https }: { readonly https?: unknown }): string[] {
  return ["http", ...(https === undefined ? [] : ["https"])].map((name) => `entryPoints.${name}.forwardedHeaders.insecure`);
}

/** The code that accepts the headers of all clients, for messages. */
export function trustingFlags(settings: { readonly https?: unknown }): string {
  const flags = trustFlags(settings).map((name) => `"${name}": "true"`);
  return `extraFlags: { ${flags.join(", ")} }`;
}

/**
 * Traefik 1 passes on the forwarding headers of every client, and has no flag against that. Its `trustedIPs` do not help either, because it
 * trusts a client that names one of them in X-Forwarded-For. So the task filter implements the flag of Traefik 2.11, for all entry points.
 * As in 2.11, its default is "false".
 */
export function withForwardedHeaders(path: string, model: TraefikModel): TraefikModel {
  const given = model.flags.filter(([flag]) => FLAG.test(flag));
  const describe = (flags: readonly Entry[]) => flags.map(([flag, value]) => `${flag}=${value || "true"}`).sort();
  const got = describe(given).join(", ");
  const names = trustFlags(model);
  const areAll = (value: string) =>
    got.toLowerCase() ===
    describe(names.map((name) => [name, value]))
      .join(", ")
      .toLowerCase();
  const isTrusted = areAll("true");
  if (given.length > 0 && !isTrusted && !areAll("false")) {
    throw new ConfigurationError(path, {
      what: `extraFlags must trust the forwarding headers of all clients or of none with Traefik ${model.version}`,
      got,
      fix: `set only ${names.join(" and ")}, to "true" or "false", or remove \`binary\` to use Traefik 2.11`,
    });
  }
  if (!isTrusted && !adaptsRoutes(model)) {
    const accept = `accept that with ${trustingFlags(model)}`;
    throw new ConfigurationError(
      path,
      model.template === undefined
        ? {
            what: `binary.version must be 1.7 or later, or clients can forge ${HEADERS}`,
            got: model.version,
            fix: `upgrade Traefik, or ${accept}`,
          }
        : { what: `template lets clients forge ${HEADERS}`, fix: `remove it, or ${accept}` },
    );
  }
  return { ...model, flags: model.flags.filter((flag) => !given.includes(flag)), trustsForwardedHeaders: isTrusted };
}
