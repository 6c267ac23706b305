import { Construct } from "constructs";
import { checkLater } from "../../../core/check-later";
import { Lazy } from "../../../core/terraform";
import { addToStackOutput } from "../../../nodes/component-outputs";
import { renderTemplate } from "../../../terraform/template";
import { protectLazyText } from "../../../terraform/template-text";
import type { MarathonApi } from "../../marathon-api";
import { isUnroutedDatabase, Workload } from "../placement/workload";
import { tcpHostOf } from "./tcp-routes";

/** The addresses at which the proxies of this app serve an application. They are complete only during synthesis. */
function urlsOf({ proxies }: MarathonApi, application: Workload): string[] {
  return proxies.flatMap((proxy) => proxy.serve(application).urls);
}

/** The addresses for the stack's output and for the messages of a deployment. */
export function listedUrlsOf(api: MarathonApi, application: Workload): string[] {
  return isUnroutedDatabase(application) ? [] : urlsOf(api, application);
}

/** One output for all applications of a stack keeps Terraform's graph small. `status` reads it by this name. */
export function addUrlsToOutput(scope: Construct, api: MarathonApi, urlsById: () => Record<string, string[]>): void {
  // A team's addresses refer only to what the platform publishes.
  const isPublic = api.teamName !== undefined;
  addToStackOutput(scope, "application_urls", () =>
    Object.entries(urlsById()).flatMap(([id, urls]) =>
      urls.map((url) => [renderTemplate(id), renderTemplate(url), isPublic] as const),
    ),
  );
}

/** Returns the first address. Synthesis fails if there is none. */
export function firstUrl(scope: Construct, api: MarathonApi, application: Workload): string {
  const first = (): string | undefined => urlsOf(api, application)[0];
  const missing = () => ({
    what: `url of ${application.subject} is unknown, because ${api.proxies.length === 0 ? "this app has no TraefikDiscovery for its Marathon" : "Traefik does not serve it, or decides that at run time"}`,
    fix: "publish it with `routes` and a TraefikDiscovery, or write the address yourself",
  });
  checkLater(scope, () => ({ errors: first() === undefined ? [missing()] : [] }));
  return Lazy.stringValue({ produce: () => first() ?? "" });
}

/** Returns the host name of the first TCP route. Synthesis fails if there is none. */
export function firstTcpHost(
  scope: Construct,
  { proxies, contents }: MarathonApi,
  { id, subject, tcpRoutes = [] }: Workload,
): string {
  const first = () => (tcpRoutes.length === 0 ? undefined : tcpHostOf(proxies, tcpRoutes[0]));
  const missing =
    tcpRoutes.length === 0
      ? { what: `host of ${subject} requires a route with tcpPort`, fix: "add such a route, or use `url` for HTTP" }
      : { what: `host of ${subject} is unknown, because no Traefik of this app has its port`, fix: "set host in its route" };
  checkLater(scope, () => ({ errors: first() === undefined ? [missing] : [] }));
  const host = first() ?? Lazy.stringValue({ produce: () => first() ?? "" });
  // A lazy value has this form in the properties of a client.
  contents.readHosts.set(id, protectLazyText(host));
  return host;
}
