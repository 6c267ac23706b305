import {
  ClusterSecurity,
  MesosFramework,
  MesosFrameworkProps,
  MesosMasters,
  MesosMastersProps,
  NodeGroup,
  NodeGroupProps,
  Secret,
  ZooKeeperEnsemble,
} from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack } from "../support/cluster";
import { sourcedByBash } from "../support/formats/environment-file";

export const credential = (principal: string) => ({ principal, secret: Secret.fromParameter(`/mesos/${principal}`) });

export const BATCH = { role: "batch", authentication: credential("batch") };

export const DOWNLOAD = { url: "https://files.example.com/v1/scheduler?from=a/b", sha256: "ab".repeat(32) };

/** Three machines, master-1 to master-3, with ZooKeeper and masters. */
export function newCluster(props: Partial<MesosMastersProps> = {}, machines: Partial<NodeGroupProps> = {}) {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Master", { network: newNetwork(stack, { domainName: "example.internal" }), ...machines });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open(), ...props });
  const add = (framework: Partial<MesosFrameworkProps> = {}, id = "Batch") =>
    new MesosFramework(stack, id, { masters, command: ["scheduler"], ...framework });
  const synth = () => SynthesizedCluster.fromStack(stack);
  const file = (path: string, machine = "master-1") => synth().machine(machine).file(path).content;
  const variables = (machine?: string) => sourcedByBash(file("/etc/default/framework-batch", machine));
  return { stack, zooKeeper, masters, add, synth, file, variables };
}
