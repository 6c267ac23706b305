import * as api from "./api";
import { ClusterInStack } from "./cluster/cluster-workloads";
import { ImportedCluster } from "./cluster/imported-cluster";
import { checkArgumentsOf, checkArgumentsOfMethod } from "./properties/check-properties";

export * from "./api";

checkArgumentsOf(api);

for (const { prototype } of [ClusterInStack, ImportedCluster]) {
  checkArgumentsOfMethod(prototype, "MesosCluster", "addApplication");
  checkArgumentsOfMethod(prototype, "MesosCluster", "addJob");
}
