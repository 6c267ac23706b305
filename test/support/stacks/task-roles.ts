import * as mesos from "../../../lib";
import { newNetwork, newStack } from "../cluster";

/** A framework name with characters that an external ID cannot have, and the identity of its job `db.dump`. */
export const JOBS = { frameworkName: "jobs: é", identity: "jobs=3a=20=c3=a9:db_dump_20300101000000aBc12" };

/** An open cluster without pools, and functions that add pools and containers. */
export function clusterForRoles(defaults: mesos.MachineDefaultsProps = {}, mastersProps: Partial<mesos.MesosMastersProps> = {}) {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager(), ...defaults });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new mesos.MesosMasters(stack, "Masters", {
    zooKeeper,
    security: mesos.ClusterSecurity.open(),
    taskUser: "tasks",
    ...mastersProps,
  });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters });

  const addPool = (id: string, props: Partial<mesos.MesosAgentPoolProps> = {}, scope = stack) =>
    new mesos.MesosAgentPool(scope, id, { masters, docker: mesos.DockerEngine.vendor(), ...props });
  const addApplication = (id: string, props: Partial<mesos.MarathonApplicationProps> = {}, scope = stack) =>
    new mesos.MarathonApplication(scope, id, {
      marathon,
      id: `/${id.toLowerCase()}/api`,
      container: { docker: { image: "shop:1" } },
      networks: [mesos.MarathonNetwork.bridge()],
      ...props,
    });
  return { stack, masters, marathon, addPool, addApplication };
}
