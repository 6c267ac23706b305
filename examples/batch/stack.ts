import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  AgentScaling,
  Capacity,
  ClusterNetwork,
  DockerEngine,
  MesosAgentPool,
  MesosMasters,
  MetronomeJob,
  MetronomeService,
  NodeGroup,
  Size,
  Warnings,
  ZooKeeperEnsemble,
} from "../../lib";

/**
 * A cluster for batch work, without Marathon and Traefik. Its agents are spot instances, and store sandboxes and Docker's images
 * on their local NVMe disks.
 *
 * It leaves out alarms and a software mirror.
 */
export class Batch extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "master", instanceType: "m6i.large" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const masters = new MesosMasters(this, "Masters", { nodes, zooKeeper, cluster: "batch" });

    // Until you add a SoftwareMirror, each launch of an agent depends on the vendors' servers.
    Warnings.of(this).acknowledge("scaling-without-mirror");
    new MesosAgentPool(this, "Workers", {
      masters,
      scaling: AgentScaling.between(0, 10, {
        timeZone: "Europe/Dublin",
        schedules: [
          // A waiting job does not wake an empty pool, so the first machine starts before the job does.
          { cron: "45 8 * * 1-5", minCapacity: 1 },
          // From then on, the pool shrinks to zero when its jobs have ended.
          { cron: "0 18 * * 1-5", minCapacity: 0 },
        ],
      }),
      // Each of these types has one local disk of 474 GB.
      capacity: Capacity.spot({ instanceTypes: ["m6id.2xlarge", "m6idn.2xlarge"] }),
      instanceStore: true,
      rootVolumeSize: Size.gibibytes(20),
      // Whoever can create a job can become root on these agents through Docker, so run only jobs that you trust.
      docker: DockerEngine.vendor(),
    });

    const metronome = new MetronomeService(this, "Metronome", { masters });
    new MetronomeJob(this, "Sort", {
      metronome,
      id: "sort",
      docker: { image: "debian:12" },
      cmd: "cd $MESOS_SANDBOX && seq 1000000000 | sort -S 2G -T . > sorted",
      cpus: 4,
      mem: Size.gibibytes(4),
      disk: Size.gibibytes(100),
      schedule: { id: "weekdays", cron: "0 9 * * 1-5", timeZone: "Europe/Dublin" },
    });
  }
}
