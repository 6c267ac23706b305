import { Construct } from "constructs";
import { quorumOf } from "../contracts/voters/members";
import { checkLater } from "../core/check-later";
import { warnAll } from "../core/warnings";
import { INamedNodes } from "../nodes/nodes";
import { warnAboutDiscontinuedRepository } from "../packages/package-repository";
import { javaOptsWarnings } from "../settings/overridden-options";
import { packagesFor } from "./ensemble-setup";
import { missingExporter } from "./exporter";
import { idleElectionWarning } from "./idle-elections";
import { managedOptions } from "./pass-through";
import { warnAboutFewVoters } from "./quorum";
import type { ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "./zookeeper-ensemble";
import { riskySettings, ZooKeeperModel } from "./zookeeper-model";

export function warnAboutSettings(ensemble: Construct, nodes: INamedNodes, model: ZooKeeperModel): void {
  const { operatingSystem } = nodes;
  warnAll(ensemble, riskySettings(model));
  warnAll(ensemble, javaOptsWarnings(managedOptions(operatingSystem._isAdopted), model.javaOpts));

  checkLater(ensemble, () => ({ warnings: [missingExporter(operatingSystem, model)] }));
  if (nodes._machines.network !== undefined) {
    checkLater(ensemble, () => ({ warnings: [idleElectionWarning(operatingSystem, model)] }));
  }
}

export function warnAboutEnsemble(ensemble: ZooKeeperEnsemble, model: ZooKeeperModel, props: ZooKeeperEnsembleProps): void {
  const { nodes } = ensemble;
  const voters = model.voters.map(({ hostname }) => hostname);
  warnAboutFewVoters(ensemble, "ZooKeeper member", { nodes, voters, quorum: quorumOf(voters.length) });
  warnAboutDiscontinuedRepository(ensemble, packagesFor(nodes, props), nodes.operatingSystem);
}
