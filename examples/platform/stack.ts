import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  ClusterSecurity,
  Duration,
  JenkinsMesos,
  MachineAccess,
  MachineDefaults,
  MarathonApplication,
  MarathonConstraint,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MesosQuota,
  MesosResources,
  MetricsDestination,
  MetronomeService,
  NodeGroup,
  Secret,
  Size,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";

const secret = (name: string) => Secret.fromParameter(`/platform/${name}`);

/**
 * All services. Three machines of a closed cluster run ZooKeeper, a master, Marathon, and Metronome. Agents and Traefik have dedicated
 * machines. Prometheus reads the metrics, and CloudWatch has the alarms. Jenkins has a separate cluster, so that no build runs beside an application.
 *
 * Before you deploy:
 * - Run `npx cdktn synth` and `npx --no-install mesos-constructs create-secrets` in this folder. The second one first builds the library.
 * - Put Traefik's certificate and Jenkins' password into Systems Manager, below `/platform/`.
 */
export class Platform extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });
    new MachineDefaults(this, "Defaults", { backup: { interval: Duration.hours(6), retention: Duration.days(14) } });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    // The operators' own network, such as a VPN. Keep it small, because Metronome has no login.
    const operatorCidrs = ["10.99.0.0/24"];
    const access = MachineAccess.systemsManager();

    const nodes = new NodeGroup(this, "Nodes", { network, access, hostnamePrefix: "master", instanceType: "m6i.xlarge" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", {
      nodes,
      heapSize: Size.gibibytes(1),
    });
    const masters = new MesosMasters(this, "Masters", {
      nodes,
      zooKeeper,
      cluster: "platform",
      security: ClusterSecurity.closed({ parameters: "/platform/mesos" }),
      operatorCidrs,
    });
    new MesosAgentPool(this, "Agents", { masters, access, size: 6, batchSize: 2, instanceType: "m6i.2xlarge", operatorCidrs });

    const marathon = new MarathonService(this, "Marathon", {
      masters,
      heapSize: Size.gibibytes(2),
      javaOpts: ["-XX:+UseG1GC"],
      options: { taskLaunchTimeout: Duration.minutes(10) },
      operatorCidrs,
    });
    const metronome = new MetronomeService(this, "Metronome", {
      masters,
      heapSize: Size.gibibytes(1),
      operatorCidrs,
    });
    // The apply waits for the certificate until the parent domain delegates to this zone.
    const publicZone = new Route53Zone(this, "PublicZone", { name: "apps.example.com" });
    const traefik = new TraefikDiscovery(this, "Traefik", {
      marathon,
      access,
      domain: "marathon",
      groupsAsSubDomains: true,
      // The certificate must name each application, such as server.web.marathon.
      https: { certificate: secret("traefik/certificate"), privateKey: secret("traefik/key"), redirectHttp: true },
      publicHttps: { domainName: "apps.example.com", hostedZoneId: publicZone.zoneId },
      clientCidrs: ["10.20.0.0/16"],
      operatorCidrs,
    });

    new MesosMetrics(this, "Metrics", {
      masters,
      marathons: [marathon],
      metronomes: [metronome],
      destinations: [MetricsDestination.prometheus({ cidrBlocks: operatorCidrs }), MetricsDestination.cloudWatch()],
      alarms: { agentDisks: true, traefiks: [traefik] },
    });

    // Frameworks in the role batch get at most half of the resources.
    new MesosQuota(this, "Batch", { masters, role: "batch", limits: { cpus: 24, mem: Size.gibibytes(96) } });
    // Its addresses are https://server.web.marathon in the network, and https://web-server.apps.example.com on the internet.
    new MarathonApplication(this, "WebServer", {
      marathon,
      id: "/web/server",
      cmd: "mkdir site && echo Hello > site/index.html && exec python3 -m http.server --directory site $PORT0",
      cpus: 0.1,
      mem: Size.mebibytes(64),
      instances: 2,
      constraints: [MarathonConstraint.unique("hostname")],
      healthChecks: [{ path: "/" }],
      routes: [{ internetFacing: false }, { internetFacing: true }],
    });

    // Every build can become root on this cluster. Security groups keep it from the daemons of the closed one.
    const ci = new NodeGroup(this, "Ci", { network, access, instanceType: "m6i.xlarge" });
    const ciMasters = new MesosMasters(this, "CiMasters", {
      nodes: ci,
      zooKeeper: new ZooKeeperEnsemble(this, "CiZooKeeper", { nodes: ci }),
    });
    new MesosAgentPool(this, "CiAgents", { nodes: ci, masters: ciMasters, resources: MesosResources.parse("mem:12288") });
    new JenkinsMesos(this, "Jenkins", {
      masters: ciMasters,
      access,
      administrator: { password: secret("jenkins/password") },
      agentTemplates: [{ label: "java", cpus: 1, mem: Size.gibibytes(2) }],
      heapSize: Size.gibibytes(2),
      instanceType: "m6i.large",
      operatorCidrs,
    });
  }
}
