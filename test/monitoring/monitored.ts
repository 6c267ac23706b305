import { TerraformStack } from "cdktf";
import {
  AgentScaling,
  ClusterSecurity,
  DockerEngine,
  Duration,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MetricsDestination,
  MetronomeService,
  NodeGroup,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";
import { archive as marathonArchive, LIBRARY } from "../marathon/marathons";
import { archive as metronomeArchive } from "../metronome/metronomes";
import { newNetwork, newStack } from "../support/cluster";
import { PUBLIC_HTTPS } from "../traefik/published";
import { TOPIC } from "./telegraf";

export const prometheus = (clusterName?: string, more: object = {}) =>
  MetricsDestination.prometheus({ clusterName, cidrBlocks: ["10.7.0.0/24"], ...more });

export interface MonitoredOptions {
  readonly clusterName?: string;
  readonly isClosed?: boolean;
  /** Whether to add CloudWatch, with every alarm and the dashboard. */
  readonly hasAlarms?: boolean;
  readonly cidrBlock?: string;
}

/** One voter with both frameworks, a public Traefik, and a pool with `scaling` that follows the metrics. */
export function monitored({ clusterName, isClosed = false, hasAlarms = false, cidrBlock }: MonitoredOptions): TerraformStack {
  const stack = newStack();
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a", "eu-west-1b"], ...(cidrBlock && { cidrBlock }) });
  const nodes = new NodeGroup(stack, "Node", { network, size: 1, instanceType: "m6i.2xlarge" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const security = isClosed ? ClusterSecurity.closed({ parameters: "/c" }) : ClusterSecurity.open();
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security });
  const framework = { masters, nativeJavaLibrary: LIBRARY };
  const marathon = new MarathonService(stack, "Marathon", { ...framework, packages: marathonArchive() });
  const metronome = new MetronomeService(stack, "Metronome", { ...framework, archive: metronomeArchive() });
  const traefik = new TraefikDiscovery(stack, "Traefik", {
    marathon,
    size: 1,
    publicHttps: PUBLIC_HTTPS,
    loadBalancer: hasAlarms,
  });
  new MesosMetrics(stack, "Metrics", {
    masters,
    marathons: [marathon],
    metronomes: [metronome],
    interval: Duration.seconds(5),
    destinations: [prometheus(clusterName), ...(hasAlarms ? [MetricsDestination.cloudWatch()] : [])],
    alarms: hasAlarms ? { alarmActions: [TOPIC], traefiks: [traefik], dashboard: true, agentDisks: true } : undefined,
  });
  new MesosAgentPool(stack, "Workers", { masters, scaling: AgentScaling.between(2, 5) });
  if (hasAlarms) {
    new MesosAgentPool(stack, "Batch", { masters, scaling: AgentScaling.between(0, 5) });
    new MesosAgentPool(stack, "Containers", {
      masters,
      size: 1,
      docker: DockerEngine.distribution(),
      backup: { includeAgents: true },
    });
  }
  return stack;
}
