import { MesosClusterProps } from "../../../lib";
import { newCluster } from "../../cluster/clusters";

export type Edit = MesosClusterProps & { readonly hasJob: boolean };

/** A trial with an application and a job. */
export function program({ hasJob = true, ...props }: Partial<Edit>) {
  const { stack, cluster } = newCluster({ trial: true, ...props });
  cluster.addApplication("Shop", { image: "shop:1", port: 8080, healthCheckPath: "/" });
  if (hasJob) {
    cluster.addJob("Report", { cmd: "true" });
  }
  return stack;
}
