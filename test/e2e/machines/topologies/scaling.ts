import { setTimeout } from "timers/promises";
import { TerraformStack } from "cdktf";
import { MachineImage, MesosAgentPool, MesosMasters } from "../../../../lib";
import { connect } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { eventually } from "../../../support/eventually";
import { plannedObjects } from "../../../support/plan/planned-objects";
import { plannedRoles } from "../../../support/plan/planned-roles";
import { temporaryFolder } from "../../../support/tools";
import { Cluster } from "../cluster";
import { awsCertificate } from "../security/closed-cluster";
import { Observe } from "./proof";
import { Topology } from "./topologies";
import { Worker, WORKERS } from "./worker";

/** Seconds until a dead agent counts as unhealthy in these tests. */
const PATIENCE = 10;

/** The life of machines in an Auto Scaling group, in an open cluster. The tests build on each other. */
export class ScalingProof {
  private readonly folder = temporaryFolder();
  private certificate!: ReturnType<typeof awsCertificate>;
  private stack!: TerraformStack;
  private service = "";

  public addPool(topology: Topology): Topology {
    this.service = topology.agentService;
    return {
      ...topology,
      stack: (vendor) => {
        this.stack = topology.stack(vendor);
        this.certificate = awsCertificate(this.folder);
        const masters = this.stack.node.findChild("Masters") as MesosMasters;
        const { operatingSystem } = masters.nodes;
        const machines = { operatingSystem, image: MachineImage.ami("ami-1"), caCertificates: [this.certificate.certificate] };
        new MesosAgentPool(this.stack, "Workers", { masters, ...machines, ...WORKERS });
        return this.stack;
      },
    };
  }

  public describe(observe: Observe): void {
    const { service } = this;
    let aws: FakeAws;
    let worker: Worker;
    afterAll(() => aws?.stop());

    const registered = async (cluster: Cluster) =>
      (await cluster.registeredAgents()).filter(({ hostname }) => hostname === worker.registration.hostname);
    const unhealthy = () => worker.calls("SetInstanceHealth");
    const reported = () => worker.machine.console.match(/mesos-constructs: .*/g) ?? [];

    observe(
      "scaling: a machine boots from the launch template, and completes its hook when it has joined",
      async ({ cluster }) => {
        aws = await FakeAws.start();
        await aws.setUp({ instances: plannedRoles(this.stack), s3: { objects: plannedObjects(this.stack) } });
        await connect(aws, cluster.bench, this.certificate.file);
        worker = new Worker(cluster.bench, aws, this.stack);
        await worker.launch();
        await worker.completes("launch");
        expect(await registered(cluster)).toMatchObject([worker.registration]);
        const { errors, log } = await worker.machine.cloudInit();
        expect([errors, log.match(/.*(WARNING|Traceback).*/g), reported()]).toEqual([[], null, []]);
        expect(await worker.machine.run("hostname -f")).toBe(`${worker.registration.hostname}\n`);
      },
    );

    observe("scaling: it keeps its agent's ID in a reboot, and publishes again without a hook", async ({ cluster }) => {
      const [{ id }] = await registered(cluster);
      await worker.machine.reboot();
      await worker.change({ calls: [] });
      expect(await worker.allocation()).toBe(0);
      await eventually(60, async () => expect(await registered(cluster)).toMatchObject([{ id, active: true }]));
      expect(await worker.calls("refused")).toEqual([]);
    });

    observe(
      "scaling: it is unhealthy if its agent hangs or cannot start, with the reason on the console",
      async ({ cluster }) => {
        const { machine } = worker;
        await worker.setPatience(PATIENCE);
        await machine.run(`systemctl kill --kill-who=main -s STOP ${service}`);
        await eventually(90, async () => expect(await unhealthy()).toMatchObject([{ HealthStatus: "Unhealthy" }]));
        await machine.run(
          `systemctl kill -s CONT ${service}; echo unheard_of > /etc/${service}/hooks; systemctl restart ${service}`,
        );
        await worker.setPatience(PATIENCE);
        await eventually(90, async () => expect(reported()).toHaveLength(2));
        expect(reported()).toEqual([
          expect.stringMatching(/did not run or answer.*timed out/),
          expect.stringMatching(/did not run or answer.*unheard_of/),
        ]);
        await machine.run(`rm /etc/${service}/hooks; systemctl restart ${service}`);
        // mesos-execute gives up after offers that are too small.
        await eventually(60, async () => expect(await cluster.metric(machine, "slave/uptime_secs")).toBeGreaterThan(3));
        await eventually(60, async () => expect(await registered(cluster)).toMatchObject([{ active: true }]));
      },
    );

    observe("scaling: after a termination notice, its task ends gracefully before the hook completes", async ({ cluster }) => {
      const task = await worker.runTask(cluster.agents[0], "scale-in");
      await worker.setPatience(300);
      await worker.change({ calls: [] });
      await eventually(90, async () => expect(await worker.allocation()).toBeCloseTo(75.01));
      await worker.terminate();
      await task.endedGracefully();
      await task.isLost();
      expect(await registered(cluster)).toEqual([]);
      expect(await worker.machine.run(`systemctl show -p ActiveState -p Restart ${service}`)).toBe(
        "Restart=no\nActiveState=inactive\n",
      );
    });

    observe("scaling: a machine without masters stays healthy, and still leaves in time", async ({ cluster }) => {
      const { machine } = worker;
      await worker.launch();
      await worker.completes("launch");
      const task = await worker.runTask(cluster.agents[0], "alone");
      await worker.setPatience(PATIENCE);
      const routes = [...cluster.ensemble, ...cluster.masters].map(({ privateIp }) => `ip route add blackhole ${privateIp}`);
      await machine.run(routes.join("\n"));
      await eventually(90, async () => expect(await cluster.metric(machine, "slave/registered")).toBe(0));
      await setTimeout((PATIENCE + 10) * 1000);
      await worker.terminate();
      await task.endedGracefully();
      expect([await unhealthy(), reported()]).toEqual([[], []]);
    });

    observe("scaling: a machine that shuts down without a notice unregisters first", async ({ cluster }) => {
      const { machine } = worker;
      await worker.launch();
      await worker.completes("launch");
      const task = await worker.runTask(cluster.agents[0], "shutdown");
      await machine.try("systemctl poweroff", { timeoutSeconds: 60 });
      await task.isLost();
      // 69 means that the machine is down.
      await eventually(120, async () => expect((await machine.try("true", { timeoutSeconds: 10 })).status).toBe(69));
      await machine.cutPower();
      await machine.powerOn();
      await eventually(60, () => task.endedGracefully());
    });

    observe("scaling: a failed first boot abandons the launch at once", async () => {
      const { machine } = worker;
      // The configuration comes from S3, so the test edits it after the machine has verified its checksum.
      const sabotage = "sed -i 's/cloud-init single --name write_files.*/exit 1/' $boot/cloud-config";
      await worker.launch(machine.userData.replace("- boot_from ", `- ${sabotage}\n$&`));
      machine.expectBrokenBoot();
      await worker.completes("launch", "ABANDON");
      expect(reported()).toEqual([expect.stringContaining("stopped while writing the configuration")]);
      await machine.cutPower();
    });
  }
}
