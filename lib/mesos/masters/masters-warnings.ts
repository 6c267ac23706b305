import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { warnAll } from "../../core/warnings";
import { idleWarning } from "../../machine/services/keep-alive";
import { warnAboutZonesOfOtherClusters } from "../../network/dns/zone-owners";
import { INamedNodes } from "../../nodes/nodes";
import { warnAboutDiscontinuedRepository } from "../../packages/package-repository";
import { warnAboutFewVoters } from "../../zookeeper/quorum";
import { warnAboutKeptUrls } from "../cluster-checks";
import { warnAboutCluster } from "../machine-warnings";
import { MesosMasterModel } from "./mesos-master-model";
import type { MesosMasters } from "./mesos-masters";

export function warnAboutSettings(masters: Construct, nodes: INamedNodes, model: MesosMasterModel): void {
  if (nodes._machines.network !== undefined && nodes.hostnames.length > 1) {
    const effect = "the leading master can fail over after 5 days without a new agent";
    checkLater(masters, () => ({
      warnings: [idleWarning(nodes.operatingSystem, effect, "use a newer operatingSystem")],
    }));
  }

  warnAboutKeptUrls(masters, model.kept);
}

export function warnAboutMasters(masters: MesosMasters, model: MesosMasterModel): void {
  warnAboutZonesOfOtherClusters(masters, masters.network);
  warnAboutCluster(masters);
  warnAboutFewVoters(masters, "Mesos master", masters);

  model.features.forEach(({ warnings = [] }) => warnAll(masters, warnings));
  warnAboutDiscontinuedRepository(masters, model.packages, masters.nodes.operatingSystem);
}
