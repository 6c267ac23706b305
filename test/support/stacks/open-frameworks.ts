import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  ClusterSecurity,
  DockerEngine,
  Duration,
  MachineAccess,
  MarathonApplication,
  MarathonConstraint,
  MarathonGroup,
  MarathonNetwork,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MetronomeConcurrencyPolicy,
  MetronomeJob,
  MetronomeRestartPolicy,
  MetronomeService,
  NodeGroup,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";

/** An open cluster with the defaults of Marathon and Metronome, two applications, a group, and a job. */
export class OpenFrameworks extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    const access = MachineAccess.systemsManager();
    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "master", instanceType: "m6i.xlarge", access });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const masters = new MesosMasters(this, "Masters", {
      nodes,
      zooKeeper,
      cluster: "applications",
      security: ClusterSecurity.open(),
    });
    new MesosAgentPool(this, "Agents", { masters, size: 3, docker: DockerEngine.vendor(), attributes: { disk: "ssd" } });

    const marathon = new MarathonService(this, "Marathon", {
      masters,
      httpCredentials: { user: "applications", password: Secret.fromParameter("/applications/marathon/password") },
    });
    const metronome = new MetronomeService(this, "Metronome", { masters });

    // Recipe 6.3: a web server. The agent chooses its port.
    const server = new MarathonApplication(this, "WebServer", {
      marathon,
      id: "/web/server",
      cmd: "python3 -m http.server $PORT0",
      cpus: 0.1,
      mem: Size.mebibytes(64),
      disk: Size.mebibytes(64),
      instances: 2,
      healthChecks: [{ path: "/", interval: Duration.seconds(10) }],
      labels: { "traefik.enable": "true" },
      constraints: [MarathonConstraint.unique("hostname")],
    });

    // Recipe 6.4: a web server in a Docker container with a bridge network.
    new MarathonApplication(this, "DockerServer", {
      marathon,
      id: "/web/docker",
      cpus: 0.1,
      mem: Size.mebibytes(64),
      container: { docker: { image: "nginx:1.27" }, portMappings: [{ containerPort: 80, name: "http" }] },
      networks: [MarathonNetwork.bridge()],
      healthChecks: [{ path: "/" }],
      dependencies: [server],
    });

    // Two applications in one deployment.
    new MarathonGroup(this, "Shop", {
      marathon,
      id: "/shop",
      applications: [
        { id: "/shop/queue", cmd: "sleep infinity", cpus: 0.1, mem: Size.mebibytes(32) },
        { id: "/shop/worker", cmd: "sleep infinity", cpus: 0.1, mem: Size.mebibytes(32), dependencies: ["/shop/queue"] },
      ],
    });

    // Recipe 7.3: a load test every five minutes.
    new MetronomeJob(this, "Vegeta", {
      metronome,
      id: "vegeta",
      cmd: "echo GET http://web.example.internal | ./vegeta attack -duration=5s | ./vegeta report",
      cpus: 0.1,
      mem: Size.mebibytes(32),
      artifacts: [{ uri: "https://files.example.internal/vegeta-12.12.0.tar.gz" }],
      maxLaunchDelay: Duration.minutes(5),
      restart: { policy: MetronomeRestartPolicy.NEVER },
      schedule: {
        id: "every-5-minutes",
        cron: "*/5 * * * *",
        timezone: "Europe/Warsaw",
        startingDeadline: Duration.minutes(1),
        concurrencyPolicy: MetronomeConcurrencyPolicy.FORBID,
      },
    });
  }
}
