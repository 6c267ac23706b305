import { readFileSync } from "fs";
import { join } from "path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Aspects, TerraformResource, TerraformStack } from "cdktf";
import { Construct } from "constructs";
import * as mesos from "../../../lib";
import {
  applicationUrlOf,
  BROKEN_RELEASE,
  CLIENT,
  domainOf,
  hostnameOf,
  repositoryUrlOf,
  RUN_TAG,
  Settings,
  SPOT_MACHINES,
  WORKERS,
} from "./settings";
import { addShop } from "./shop";

const clientUnit = (url: string): string => `[Service]
ExecStart=/usr/bin/python3 /opt/acceptance/client.py ${url} /var/log/requests
Restart=always

[Install]
WantedBy=multi-user.target
`;

const programText = (name: string): string => readFileSync(join(__dirname, name), "utf8");

/** The platform of a run. This folder becomes a separate project, which imports the installed package in place of `lib`. */
export class Platform extends TerraformStack {
  private readonly cluster: mesos.MesosCluster;

  public constructor(
    scope: Construct,
    private readonly settings: Settings,
  ) {
    super(scope, settings.run);
    const { run, account, region, roleArn } = settings;
    new AwsProvider(this, "aws", {
      region,
      allowedAccountIds: [account],
      assumeRole: roleArn === undefined ? undefined : [{ roleArn }],
      defaultTags: [{ tags: { [RUN_TAG]: run } }],
    });
    if (settings.usesDebian) {
      new mesos.MachineDefaults(this, "Defaults", { operatingSystem: mesos.OperatingSystem.DEBIAN_12 });
    }

    this.cluster = this.createCluster();
    this.addApplication();
    this.cluster.addJob("Report", { cmd: `echo report ${settings.jobVersion ?? "first"}` });
    const client = this.addClient();

    if (settings.hasShop) {
      addShop(this.cluster, {
        repositoryUrl: repositoryUrlOf(settings),
        databaseNodes: client,
        databaseHost: `${hostnameOf(run, CLIENT)}.${domainOf(run)}`,
        constraints: [mesos.MarathonConstraint.like("purpose", "shop")],
      });
    }
    this.addShopPools();

    this.addWorkers();
    this.addLaterPools();
    if (settings.hasFeatures) {
      this.addDocker();
    }

    Aspects.of(this).add({ visit: (construct) => this.markBeforeTagging(construct) });
  }

  /** The first deployment has the defaults, except that the last check can destroy it. Each further option is the edit of a later check. */
  private createCluster(): mesos.MesosCluster {
    const { run, account, region, zones, ...edits } = this.settings;
    const { zooKeeperSnapshots, masterSnapshots, maxCompletedFrameworks } = edits;

    return new mesos.MesosCluster(this, "Cluster", {
      name: run,
      deletionProtection: false,
      // This topic does not exist, so nobody is notified.
      alarmActions: [`arn:aws:sns:${region}:${account}:${run}`],
      ...(edits.hasWeightedRecords ? this.sharedNetwork() : { availabilityZones: zones }),
      machineDefaults: edits.hasHourlyBackups ? { backup: { interval: mesos.Duration.hours(1) } } : undefined,
      zooKeeper: zooKeeperSnapshots && { dataVolume: { snapshotIds: zooKeeperSnapshots } },
      masters: { workDirVolume: masterSnapshots && { snapshotIds: masterSnapshots }, flags: { maxCompletedFrameworks } },
      taskLogs: edits.hasShop ? { retention: mesos.Duration.days(1) } : undefined,
      metrics: edits.hasFeatures ? { alarms: { dashboard: true } } : undefined,
    });
  }

  /** Moves the deployed network out of the cluster, as a user would who needs room in it for a second cluster. */
  private sharedNetwork(): Partial<mesos.MesosClusterProps> {
    const { run, zones } = this.settings;
    mesos.FormerPaths.of(this).add(`${run}/Network`, `${run}/Cluster/Network`);

    const network = new mesos.ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: zones,
      domainName: domainOf(run),
      sharedPtrDomain: domainOf(run),
    });
    return { network, traefik: { clientCidrs: [network.cidrBlock] } };
  }

  private addApplication(): void {
    const { release = "first" } = this.settings;
    this.cluster.addApplication("Web", {
      cmd: 'exec python3 -u -c "$SERVER"',
      env: { SERVER: programText("server.py"), RELEASE: release, STATUS: release === BROKEN_RELEASE ? "500" : "200" },
      healthCheckPath: "/",
    });
  }

  private addClient(): mesos.NodeGroup {
    const { run } = this.settings;
    const { network } = this.cluster;
    const nodes = new mesos.NodeGroup(this.cluster, "Client", { network, size: 1, hostnamePrefix: hostnameOf(run, "client") });

    const requests = new mesos.MachineContent(this, "Requests", {
      nodes,
      files: [{ path: "/opt/acceptance/client.py", content: programText("client.py") }],
      units: [{ name: "client.service", content: clientUnit(applicationUrlOf(run)) }],
    });
    requests.connections.allowToCidr(network.cidrBlock, mesos.Port.tcp(80), "client to Traefik");
    return nodes;
  }

  /** The pool `early` also builds the images. The pool `later` must get all that they need from the applications. */
  private addShopPools(): void {
    const { run, account, region, hasEarlyPool, hasLaterPool } = this.settings;
    const options = { size: 1, attributes: { purpose: "shop" } };
    if (hasEarlyPool) {
      const { nodes } = this.cluster.addAgentPool("Early", { ...options, ecrRepositories: [repositoryUrlOf(this.settings)] });
      mesos.NodeRole.of(nodes).addToPolicy({
        actions: ["ecr:InitiateLayerUpload", "ecr:UploadLayerPart", "ecr:CompleteLayerUpload", "ecr:PutImage"],
        resources: [`arn:aws:ecr:${region}:${account}:repository/${run}`],
      });
    }
    if (hasLaterPool) {
      this.cluster.addAgentPool("Later", options);
    }
  }

  private addWorkers(): void {
    const { generation = "first", breaksWorkers } = this.settings;
    const workers = this.cluster.addAgentPool("Workers", {
      scaling: mesos.AgentScaling.between(WORKERS, WORKERS),
      attributes: { generation },
    });

    if (breaksWorkers) {
      const units = [{ name: "broken.service", content: "[Service]\nType=oneshot\nExecStart=/bin/false\n" }];
      new mesos.MachineContent(this, "Broken", { nodes: workers.nodes, before: [workers], units });
    }
  }

  private addLaterPools(): void {
    const { hasSpotPool, onDemandBase = 1, hasLoad, wakeTime } = this.settings;
    if (hasSpotPool) {
      this.cluster.addAgentPool("Spot", {
        scaling: mesos.AgentScaling.between(SPOT_MACHINES, SPOT_MACHINES + 1),
        capacity: mesos.Capacity.spot({ instanceTypes: ["m6i.large", "m5.large"], onDemandBase }),
        attributes: { purpose: "load" },
      });
    }
    if (hasLoad) {
      this.cluster.addApplication("Load", {
        cmd: "exec sleep infinity",
        // 90% of each machine, which is above the pool's target.
        cpus: 1.8,
        instances: SPOT_MACHINES,
        // AWS can put all spot machines into one zone.
        constraints: [mesos.MarathonConstraint.like("purpose", "load"), mesos.MarathonConstraint.maxPer("zone", SPOT_MACHINES)],
        routes: [],
      });
    }
    if (wakeTime !== undefined) {
      const time = new Date(wakeTime);
      const schedules = [{ cron: `${time.getUTCMinutes()} ${time.getUTCHours()} * * *`, desiredCapacity: 1 }];
      this.cluster.addAgentPool("Batch", { scaling: mesos.AgentScaling.between(0, 1, { schedules }) });
    }
  }

  private addDocker(): void {
    this.cluster.addAgentPool("Docker", { size: 1, instanceType: "m6id.large", instanceStore: true });
    this.cluster.addApplication("Container", {
      // Docker Hub limits anonymous pulls.
      image: "public.ecr.aws/docker/library/busybox:1.37",
      cmd: "exec sleep 86400",
      constraints: [mesos.MarathonConstraint.is("instance_store", "true")],
    });
  }

  /** Terraform tags zones and buckets in a second call. If a run is killed before that call, the clean-up finds them by these marks. */
  private markBeforeTagging(construct: Construct): void {
    if (!TerraformResource.isTerraformResource(construct)) {
      return;
    }
    if (construct.terraformResourceType === "aws_route53_zone") {
      construct.addOverride("comment", this.settings.run);
    } else if (construct.terraformResourceType === "aws_s3_bucket") {
      construct.addOverride("bucket_prefix", `mesos-files-${this.settings.run}-`);
    }
  }
}
