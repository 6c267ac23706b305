import type { TraefikIsolation } from "../../machine/program-inputs";
import { IGNORED_PROTECTIONS } from "../../marathon/applications/routes/restrictions";
import { tagFilters } from "../configuration/version-2-options";
import { behindBalancer } from "../labels/client-addresses";
import { defaultEntryPoints, ownProviders, TraefikModel } from "../traefik-model";
import { HARMFUL_LABELS } from "./label-harms";

/** What the task filter needs to keep the applications of Traefik 2 apart. */
export function isolationSettings(model: TraefikModel): TraefikIsolation {
  const { domain, publicHttps, marathon } = model;
  return {
    domain,
    publicDomain: publicHttps?.domainName ?? "",
    groupsAsSubDomains: marathon.groupsAsSubDomains === true,
    exposedByDefault: marathon.exposedByDefault !== false,
    tagFilters: tagFilters(marathon),
    entryPoints: defaultEntryPoints(model),
    behindBalancer: behindBalancer(model),
    providers: ownProviders(model),
    ignoredProtections: IGNORED_PROTECTIONS.map(([protection, name, value]) => ({
      name: name.source,
      value: value?.source ?? "",
      protection,
    })),
    harmfulLabels: HARMFUL_LABELS.map(({ name, value, harm }) => ({ name: name.source, value: value?.source ?? "", harm })),
  };
}
