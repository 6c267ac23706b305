import { ApiType } from "./api";

/** The sections of the reference's index, with their constructs in the order in which a stack needs them. */
const TASKS: Readonly<Record<string, readonly string[]>> = {
  "Build a cluster": [
    "MesosCluster",
    "ZooKeeperEnsemble",
    "MesosMasters",
    "MesosAgentPool",
    "MarathonService",
    "TraefikDiscovery",
    "MetronomeService",
    "JenkinsMesos",
  ],
  "Choose the network and the machines": [
    "ClusterNetwork",
    "NodeGroup",
    "NodePool",
    "ExistingHosts",
    "ClusterMove",
    "MachineDefaults",
    "MachineContent",
  ],
  "Run applications and jobs": [
    "MarathonApplication",
    "MarathonGroup",
    "MarathonPod",
    "MetronomeJob",
    "MesosTeam",
    "MesosFramework",
  ],
  "Operate a cluster": [
    "MesosMetrics",
    "MesosQuota",
    "MesosRoleWeight",
    "MesosReservation",
    "MesosMaintenance",
    "MesosLoggingLevel",
  ],
  "Provide the software": ["SoftwareMirror", "ArchiveBuilder"],
};

export function byTask(constructs: readonly ApiType[]): Array<[task: string, constructs: ApiType[]]> {
  const unlisted = constructs.find(({ name }) => !Object.values(TASKS).flat().includes(name));
  if (unlisted !== undefined) {
    throw new Error(`${unlisted.name} belongs to no section of the reference; add it to ${__filename}`);
  }
  return Object.entries(TASKS).map(([task, names]) => [
    task,
    names.flatMap((name) => constructs.filter((type) => type.name === name)),
  ]);
}
