import { IConstruct } from "constructs";
import { UpgradeGuard } from "./upgrade-guard";

interface BackupSettings {
  readonly includeAgents?: boolean;
}

/** Until 0.4.0, the `backup` of a `MesosCluster` replaced that of an outer scope, so its agents had snapshots despite that scope. */
export function guardAgentBackups(cluster: IConstruct, own?: BackupSettings, inherited?: BackupSettings): void {
  const losesBackups = own !== undefined && own.includeAgents === undefined && inherited?.includeAgents === false;
  UpgradeGuard.of(cluster).add(cluster, () => [
    losesBackups && {
      effect: "stop the snapshots of its agents' volumes",
      property: "includeAgents: true // in machineDefaults.backup",
    },
  ]);
}
