import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { Lazy } from "../../core/terraform";
import { addToStackOutput } from "../../nodes/component-outputs";
import { renderTemplate } from "../../terraform/template";
import type { MarathonApi } from "../marathon-api";
import { Workload } from "./workload";

/** The addresses at which the proxies of this app serve an application. They are complete only during synthesis. */
export function urlsOf({ proxies }: MarathonApi, application: Workload): string[] {
  return proxies.flatMap((proxy) => proxy.serve(application).urls);
}

/** One output for all applications of a stack keeps Terraform's graph small. `status` reads it by this name. */
export function addUrlsToOutput(scope: Construct, urlsById: () => Record<string, string[]>): void {
  addToStackOutput(scope, "application_urls", () =>
    Object.entries(urlsById()).flatMap(([id, urls]) => urls.map((url) => [renderTemplate(id), renderTemplate(url)] as const)),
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
