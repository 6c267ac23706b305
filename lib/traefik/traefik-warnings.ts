import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { warn } from "../core/warnings";
import { warnAboutMachines } from "../mesos/machine-warnings";
import { checkRealZones } from "../nodes/aws/zone-checks";
import { INodes } from "../nodes/nodes";
import { UpgradeGuard } from "../record/upgrade-guard";
import { FrameworkSecrets } from "../workloads/secrets/framework-secrets";
import { flagWarnings } from "./configuration/flag-checks";
import { versionWarning } from "./routes";
import type { TraefikDiscovery } from "./traefik-discovery";
import { TraefikDiscoveryProps } from "./traefik-props";
import { ResolvedTraefik } from "./traefik-setup";

export function warnAboutSettings(
  traefik: Construct,
  nodes: INodes,
  { model, definitions }: ResolvedTraefik,
  props: TraefikDiscoveryProps,
): void {
  checkLater(traefik, () => ({ warnings: flagWarnings(model, definitions) }));
  warnAboutMachines(traefik, nodes, props.marathon.masters);
  guardTemplate(traefik, props);

  const warning = versionWarning(model, props.marathon._version);
  if (warning !== undefined) {
    warn(traefik, "old-traefik", warning);
  }
}

export function warnAboutSingleAvailabilityZone(traefik: TraefikDiscovery): void {
  const { nodes } = traefik;
  const fix = "add a machine in a different zone, for example with a larger `size`";
  checkRealZones(traefik, { id: "traefik-in-one-zone", nodes, needed: 1, loss: "all of Traefik", fix });
}

/** Version 0.5.0 added `readyForSecrets`, and a `MesosCluster` sets it unless its own Traefik has a template. */
function guardTemplate(traefik: Construct, { marathon, template = "" }: TraefikDiscoveryProps): void {
  const change = {
    effect: `hide the variables of applications from the template of ${traefik.node.path}`,
    property: "readyForSecrets: false",
  };
  UpgradeGuard.of(marathon).add(marathon, () => {
    const { isUsed, hidesVariables } = FrameworkSecrets.of(marathon);
    return /\.Env\b/.test(template) && hidesVariables && !isUsed ? [change] : [];
  });
}
