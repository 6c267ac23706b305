import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { WarningDetails } from "../core/warning-ids";
import { warn } from "../core/warnings";
import { IMarathonService } from "../marathon/marathon-service";
import { warnAboutMachines } from "../mesos/machine-warnings";
import { INodes } from "../nodes/nodes";
import { trustFlags } from "./configuration/forwarded-headers";
import { adaptsRoutes, isVersion2 } from "./daemon/traefik-binary";
import { httpRoutesOf } from "./routes";
import { TraefikModel } from "./traefik-model";
import { TraefikDiscoveryProps } from "./traefik-props";

/** Warns about harmful defaults of a Traefik and its Marathon. They stay, because a change would disturb deployed clusters. */
export function warnAboutDefaults(
  traefik: Construct,
  nodes: INodes,
  model: TraefikModel,
  { binary = {}, marathon }: TraefikDiscoveryProps,
): void {
  warnAboutMachines(traefik, nodes, marathon.masters);
  checkLater(traefik, () => ({ warnings: [forgedHeaders(marathon, model)] }));

  if (!isVersion2(model.version) && (binary.version ?? binary.url) === undefined) {
    const fix = `set binary to { version: "2.11" }, which ignores labels for 1.7 (see docs/publishing.md), or to { version: "${model.version}" } to keep it`;
    warn(
      traefik,
      "unmaintained-traefik",
      `the default Traefik ${model.version} is from 2021, and gets no security updates; ${fix}`,
    );
  }
}

/** The default stays, because a proxy of the user can stand before Traefik and set these headers. */
function forgedHeaders({ _api: api }: IMarathonService, model: TraefikModel): WarningDetails | undefined {
  const hasRoutes = api?.routing.applications.some((application) => httpRoutesOf(model, application).length > 0);
  if (!adaptsRoutes(model) || model.trustsForwardedHeaders !== undefined || hasRoutes !== true) {
    return undefined;
  }

  return {
    id: "forged-forwarding-headers",
    what: `clients can forge their address, because Traefik ${model.version} passes on their X-Real-Ip and X-Forwarded-* headers`,
    fix: `set ${trustFlags(model).join(" and ")} in extraFlags to "false", or to "true" if only your own proxy reaches Traefik`,
  };
}
