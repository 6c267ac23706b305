import { readFileSync } from "fs";
import { join } from "path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Aspects, TerraformResource, TerraformStack } from "cdktf";
import { Construct } from "constructs";
import * as mesos from "../../../lib";
import { BROKEN_RELEASE, domainOf, parametersOf, RUN_TAG, Settings, SPOT_MACHINES, WORKERS } from "./settings";

const CIDR_BLOCK = "10.20.0.0/16";

const CLIENT_UNIT = `[Service]
ExecStart=/usr/bin/python3 /opt/acceptance/client.py http://web.marathon/ /var/log/requests
Restart=always

[Install]
WantedBy=multi-user.target
`;

const programText = (name: string): string => readFileSync(join(__dirname, name), "utf8");

/** The platform of a run. This folder becomes a separate project, which imports the installed package in place of `lib`. */
export class Platform extends TerraformStack {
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
    new mesos.MachineDefaults(this, "Defaults", {
      access: mesos.MachineAccess.systemsManager(),
      backup: { interval: mesos.Duration.hours(1) },
      operatingSystem: settings.usesDebian ? mesos.OperatingSystem.DEBIAN_12 : undefined,
    });
    if (settings.hasMirror) {
      new mesos.SoftwareMirror(this, "Mirror");
    }
    const network = new mesos.ClusterNetwork(this, "Network", {
      cidrBlock: CIDR_BLOCK,
      availabilityZones: settings.zones,
      domainName: domainOf(run),
      sharedPtrDomain: settings.hasWeightedRecords ? domainOf(run) : undefined,
    });

    const nodes = new mesos.NodeGroup(this, "Voter", { network, instanceType: "m6i.large" });
    const masters = new mesos.MesosMasters(this, "Masters", {
      nodes,
      zooKeeper: new mesos.ZooKeeperEnsemble(this, "ZooKeeper", {
        nodes,
        dataVolume: { snapshotIds: settings.zooKeeperSnapshots },
      }),
      workDirVolume: { snapshotIds: settings.masterSnapshots },
      security: mesos.ClusterSecurity.closed({ parameters: parametersOf(run) }),
      flags: { maxCompletedFrameworks: settings.maxCompletedFrameworks },
    });
    // With this feature, Traefik stops sending requests to a task before the task closes its port.
    const marathon = new mesos.MarathonService(this, "Marathon", { masters, options: { enableFeatures: ["task_killing"] } });
    const metronome = new mesos.MetronomeService(this, "Metronome", { masters });
    new mesos.TraefikDiscovery(this, "Traefik", {
      marathon,
      size: 1,
      binary: { version: "2.11" },
      clientCidrs: [CIDR_BLOCK],
      loadBalancer: settings.hasFeatures,
    });
    new mesos.MesosMetrics(this, "Metrics", {
      masters,
      destinations: [mesos.MetricsDestination.cloudWatch()],
      // The alarms about machines exist only with an action. This topic does not exist, so nobody is notified.
      alarms: { alarmActions: [`arn:aws:sns:${region}:${account}:${run}`], dashboard: settings.hasFeatures },
    });

    this.addAgents(masters);
    this.addLaterPools(masters, marathon);
    this.addApplication(marathon);
    if (settings.hasFeatures) {
      this.addDocker(masters, marathon);
    }
    new mesos.MetronomeJob(this, "Report", { metronome, id: "report", cmd: `echo report ${settings.jobVersion ?? "first"}` });
    new mesos.MachineContent(this, "Requests", {
      nodes: new mesos.NodeGroup(this, "Client", { network, size: 1 }),
      files: [{ path: "/opt/acceptance/client.py", content: programText("client.py") }],
      units: [{ name: "client.service", content: CLIENT_UNIT }],
    }).connections.allowToCidr(CIDR_BLOCK, mesos.Port.tcp(80), "client to Traefik");
    Aspects.of(this).add({ visit: (construct) => this.markBeforeTagging(construct) });
  }

  /** One more agent than the application needs, so that its instances can move. */
  private addAgents(masters: mesos.MesosMasters): void {
    const { generation = "first", breaksWorkers } = this.settings;
    new mesos.MesosAgentPool(this, "Agent", { masters, size: 1, attributes: { purpose: "web" } });
    const workers = new mesos.MesosAgentPool(this, "Workers", {
      masters,
      scaling: mesos.AgentScaling.between(WORKERS, WORKERS),
      attributes: { purpose: "web", generation },
    });
    if (breaksWorkers) {
      const units = [{ name: "broken.service", content: "[Service]\nType=oneshot\nExecStart=/bin/false\n" }];
      new mesos.MachineContent(this, "Broken", { nodes: workers.nodes, before: [workers], units });
    }
  }

  private addLaterPools(masters: mesos.MesosMasters, marathon: mesos.MarathonService): void {
    const { hasSpotPool, onDemandBase = 1, hasLoad, wakeTime } = this.settings;
    if (hasSpotPool) {
      new mesos.MesosAgentPool(this, "Spot", {
        masters,
        scaling: mesos.AgentScaling.between(SPOT_MACHINES, SPOT_MACHINES + 1),
        capacity: mesos.Capacity.spot({ instanceTypes: ["m6i.large", "m5.large"], onDemandBase }),
        attributes: { purpose: "load" },
      });
    }
    if (hasLoad) {
      new mesos.MarathonApplication(this, "Load", {
        marathon,
        id: "/load",
        cmd: "exec sleep infinity",
        // 90% of each machine, which is above the pool's target.
        cpus: 1.8,
        instances: SPOT_MACHINES,
        constraints: [mesos.MarathonConstraint.like("purpose", "load")],
        routes: [],
      });
    }
    if (wakeTime !== undefined) {
      const time = new Date(wakeTime);
      const schedules = [{ cron: `${time.getUTCMinutes()} ${time.getUTCHours()} * * *`, desiredCapacity: 1 }];
      new mesos.MesosAgentPool(this, "Batch", { masters, scaling: mesos.AgentScaling.between(0, 1, { schedules }) });
    }
  }

  private addDocker(masters: mesos.MesosMasters, marathon: mesos.MarathonService): void {
    const pool = new mesos.MesosAgentPool(this, "Docker", {
      masters,
      size: 1,
      instanceType: "m6id.large",
      instanceStore: true,
      docker: mesos.DockerEngine.vendor(),
    });
    mesos.Warnings.of(pool).acknowledge("firewall-gap-docker");
    new mesos.MarathonApplication(this, "Container", {
      marathon,
      id: "/container",
      cmd: "exec sleep 86400",
      cpus: 0.1,
      // Docker Hub limits anonymous pulls.
      container: {
        docker: { image: "public.ecr.aws/docker/library/busybox:1.37", parameters: [{ key: "user", value: "nobody" }] },
      },
      constraints: [mesos.MarathonConstraint.is("instance_store", "true")],
      routes: [],
    });
  }

  /** It follows the manual's advice for releases and drains that lose no request. */
  private addApplication(marathon: mesos.MarathonService): void {
    const { release = "first" } = this.settings;
    const isBroken = release === BROKEN_RELEASE;
    new mesos.MarathonApplication(this, "Web", {
      marathon,
      id: "/web",
      cmd: 'exec python3 -u -c "$SERVER"',
      env: { SERVER: programText("server.py"), RELEASE: release, STATUS: isBroken ? "500" : "200" },
      cpus: 0.1,
      instances: 2,
      constraints: [mesos.MarathonConstraint.unique("hostname"), mesos.MarathonConstraint.like("purpose", "web")],
      taskKillGracePeriod: mesos.Duration.seconds(10),
      healthChecks: [{ path: "/", interval: mesos.Duration.seconds(10), timeout: mesos.Duration.seconds(9) }],
      routes: [{}],
      rollback: true,
      timeout: isBroken ? mesos.Duration.minutes(2) : undefined,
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
