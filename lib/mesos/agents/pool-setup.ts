import { Construct } from "constructs";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { MachineContent } from "../../nodes/content/machine-content";
import { INodes } from "../../nodes/nodes";
import { drainDuringRollout, graceSeconds } from "../operator-api/agent-draining";
import { watchLeavingAgents } from "../operator-api/leaving-agents";
import { openMetadataToContainers } from "../security/container-metadata";
import { WORK_VOLUME } from "./agent-hardware";
import { agentLifecycleRole } from "./agent-lifecycle";
import { addInstanceStore } from "./disks/instance-store";
import { MesosAgentModel } from "./mesos-agent-model";
import { MesosAgentPoolProps } from "./mesos-agent-pool-props";
import { PoolFacts } from "./offers/pool-facts";
import { PoolSettings } from "./pool-settings";

/** Connects the agents to the masters, to ZooKeeper, and to operators. Frameworks add the rules for tasks. */
export function openPorts(pool: Construct, connections: Connections, model: MesosAgentModel, props: MesosAgentPoolProps): void {
  const { masters } = props;
  const { zooKeeper } = masters;

  const allow = (from: Connections, to: Connections, port: number, description: string) =>
    ConnectionRule.between(pool, { from, to, port: Port.tcp(port), description });
  allow(connections, masters.connections, masters.port, "Mesos agents to masters");
  allow(masters.connections, connections, model.port, "Mesos masters to agents");
  allow(connections, zooKeeper.connections, zooKeeper.clientPort, "Mesos agents to ZooKeeper");
  props.operatorCidrs?.forEach((cidr) => connections.allowFromCidr(cidr, Port.tcp(model.port), "operators to the Mesos agents"));
}

/** Gives each machine the service and its disks, and drains agents before they restart or leave. */
export function installAgents(
  pool: Construct,
  nodes: INodes,
  connections: Connections,
  { model, late, permissions }: PoolSettings,
  props: MesosAgentPoolProps,
): Pick<PoolFacts, "whyReplacementsCannotWait"> {
  const { masters } = props;
  const drained = { masters, nodes, model, maxGracePeriod: props.maxGracePeriod };
  const hasWorkVolume = nodes._machines.scaling === undefined && !model.offer.hasInstanceStore;
  const roleName = model.packages.agentServiceName;

  nodes._machines.add({
    role: late.role,
    connections,
    permissions,
    connectsTo: [masters._nodes, masters.zooKeeper._nodes],
    hooks: drainDuringRollout(pool, drained),
    volumes: hasWorkVolume ? [{ name: "mesos-agent", roleName, props: props.workDirVolume ?? {}, defaultSize: WORK_VOLUME }] : [],
    deletionProtection: () => masters._deletionProtection === true,
  });
  if (model.offer.hasInstanceStore) {
    addInstanceStore(pool, nodes, model);
  }
  openMetadataToContainers(nodes, props);

  return { whyReplacementsCannotWait: watchLeavingAgents(pool, drained) };
}

/** Only for an autoscaling pool. */
export function addLifecycleService(
  pool: Construct,
  nodes: INodes,
  model: MesosAgentModel,
  { maxGracePeriod }: MesosAgentPoolProps,
): void {
  const { path } = pool.node;
  const { operatingSystem: os, _machines: machines } = nodes;
  if (machines.scaling === undefined) {
    return;
  }

  const grace = graceSeconds(path, maxGracePeriod);
  machines.add({ role: agentLifecycleRole(path, { os, model, group: machines.scaling, graceSeconds: grace }) });
  // A machine that cannot register is replaced, and one that is destroyed must still reach the masters.
  machines.startAfter(ConnectionRule.resourcesIn(pool));
}

export function addMountDisks(pool: Construct, nodes: INodes, { mountDisks = [] }: MesosAgentPoolProps): void {
  if (mountDisks.length === 0) {
    return;
  }

  const { aws } = nodes._machines;
  const volumes = mountDisks.map(({ role: _, ...volume }) => volume);
  volumes.forEach(({ deviceName }) => aws?.volumes.ofAgents.add(deviceName.slice("/dev/".length)));
  new MachineContent(pool, "MountDisks", { nodes, before: [pool], volumes });
}
