import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  CniNetwork,
  CniPlugins,
  DockerEngine,
  ImageProvider,
  JavaRuntime,
  JenkinsMesos,
  JenkinsMesosProps,
  MarathonPackages,
  MarathonService,
  MarathonServiceProps,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosPackages,
  MesosResources,
  OperatingSystem,
  Secret,
  Sysdig,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { AGENT_PLUGINS } from "../agent-plugins";
import { Synthesized } from "../cluster";
import { emptyStack, newHosts } from "../stacks/hosts";

const download = (name: string) => ({ url: `https://files.example.com/${name}.tar.gz`, sha256: "1".repeat(64) });

/** A cluster on one host: Ubuntu 14.04 with the book's versions, or today's defaults. */
class Cluster {
  public readonly stack: TerraformStack = emptyStack();
  private readonly common;

  public constructor(public readonly trusty: boolean) {
    const nodes = newHosts(this.stack, [1], trusty ? { operatingSystem: OperatingSystem.UBUNTU_14_04 } : {});
    const zooKeeper = new ZooKeeperEnsemble(this.stack, "ZooKeeper", { nodes });
    const packages = trusty ? MesosPackages.mesosphere({ version: "1.1.0" }) : undefined;
    this.common = {
      nodes,
      masters: new MesosMasters(this.stack, "Masters", { nodes, zooKeeper, packages, security: ClusterSecurity.open() }),
    };
  }

  public agents(props: Partial<MesosAgentPoolProps>) {
    return new MesosAgentPool(this.stack, "Agents", { ...this.common, nodes: this.host(2), ...props });
  }

  public marathon(props: Partial<MarathonServiceProps> = {}) {
    const packages = MarathonPackages.archive({ version: "1.4.3", ...download("marathon") });
    const book = this.trusty ? { packages, java: this.java } : {};
    return new MarathonService(this.stack, "Marathon", { ...this.common, ...book, ...props });
  }

  public traefik() {
    const props = { marathon: this.marathon(), nodes: this.host(3), domain: "marathon", privateZone: false };
    return new TraefikDiscovery(this.stack, "Traefik", props);
  }

  public jenkins(props: Partial<JenkinsMesosProps> = {}) {
    const plugins = Object.entries({ mesos: "0.15.1", credentials: "2.1.18" }).map(([name, version]) => ({
      name,
      version,
      ...download(name),
    }));
    return new JenkinsMesos(this.stack, "Jenkins", {
      ...this.common,
      nodes: this.host(4),
      administrator: { password: Secret.fromParameter("/jenkins/password") },
      agentTemplates: [{ label: "java" }],
      ...(this.trusty
        ? { plugins: [...plugins, ...AGENT_PLUGINS], java: JavaRuntime.archive({ version: 21, ...download("java") }) }
        : props),
    });
  }

  private get java() {
    return JavaRuntime.archive({ version: 8, ...download("java") });
  }

  private host(number: number) {
    return newHosts(this.stack, [number], { operatingSystem: this.common.nodes.operatingSystem }, `Host${number}`);
  }
}

const docker = (cluster: Cluster) => cluster.agents({ docker: DockerEngine.vendor() });
const jenkins = (cluster: Cluster) => cluster.jenkins();

/** The recipes that depend on the operating system or on versions. */
export const ATTEMPTS: Readonly<Record<string, (cluster: Cluster) => unknown>> = {
  "5.6": (cluster) =>
    cluster.agents({
      packages: MesosPackages.archive({
        ...(cluster.trusty ? { version: "1.1.0" } : { version: "1.11.0", clusterdRelease: "0.9.0" }),
        ...download("mesos"),
        portMappingIsolator: true,
      }),
      isolators: ["network/port_mapping"],
      resources: MesosResources.parse("ephemeral_ports:[32768-57343]"),
    }),
  "5.7": (cluster) => cluster.agents({ imageProviders: [ImageProvider.DOCKER] }),
  "5.8": docker,
  "5.10": (cluster) =>
    cluster.agents({
      cniPlugins: [CniPlugins.archive(download("cni"))],
      cniNetworks: [CniNetwork.bridge("tasks", { ipam: { subnet: "172.16.28.0/24" } })],
    }),
  "5.11": (cluster) => cluster.agents({ sysdig: Sysdig.vendor() }),
  "6.1": (cluster) => cluster.marathon(),
  "6.2": (cluster) => cluster.marathon({ graphite: { host: "10.10.0.9" } }),
  "6.4": docker,
  "6.5": (cluster) => cluster.traefik(),
  "8.1": jenkins,
  "8.2": jenkins,
  "8.3": (cluster) => cluster.jenkins({ onDemandRegistration: true }),
  "8.4": jenkins,
};

/** The error, if any, that a recipe causes on Ubuntu 14.04 and with today's defaults. */
export function refusals(recipe: string): { trusty?: string; today?: string } {
  const errorOn = (cluster: Cluster) => {
    try {
      ATTEMPTS[recipe](cluster);
      Synthesized.of(cluster.stack);
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  };
  return { trusty: errorOn(new Cluster(true)), today: errorOn(new Cluster(false)) };
}
