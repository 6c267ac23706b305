import { DockerEngine, MachineImage, MesosAgentPool, MesosPackages, OperatingSystem } from "../../../../lib";
import { renderScript } from "../../../../lib/in-place-update/render-script";
import { fillPlaceholders } from "../../../../lib/machine/placeholders";
import { eventually } from "../../../support/eventually";
import { Bench, describeMachines, Machine, vendorRepository, VendorRepository } from "../../../support/machine";
import { buildPackagesLayer } from "../../../support/machine/base";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { Agent, Cluster } from "../cluster";
import { HOSTNAME, oneMachine } from "../one-machine";
import { mirror } from "../software/mirror";
import { FINISHED } from "../tasks";
import { device, DISKS, imageWithDisks, mdadmPackage, NO_DISKS, STOPPED } from "./disks";

const AGENT = "batch-0001";
const STORE = "/var/lib/instance-store";

function newPool(vendor: VendorRepository, instanceStore: boolean) {
  const operatingSystem = OperatingSystem.DEBIAN_12;
  const { stack, masters } = oneMachine(operatingSystem, MesosPackages.clusterd({ repository: mirror(vendor) }));
  const machines = { operatingSystem, image: MachineImage.ami("ami-1"), instanceType: "m6id.12xlarge" };
  const pool = new MesosAgentPool(stack, "Batch", {
    masters,
    ...machines,
    instanceStore,
    zoneAware: false,
    docker: DockerEngine.installed(),
  });
  return { stack, pool };
}

describeMachines("an agent with two local disks beside a blank EBS volume", () => {
  let vendor: VendorRepository;
  let bench: Bench;
  let cluster: Cluster;
  let machine: Machine;
  let first: Agent;
  let blank: string;
  let hasFailed = false;

  const checksum = () => machine.run(`sha256sum < ${device("blank")}`);
  const results = () => machine.run(`find ${STORE}/mesos -name result -exec cat {} +`);
  const dockerIsLocal = async () =>
    (
      await machine.try(
        ["docker", "containerd"].map((name) => `[ /var/lib/${name}/starts -ef ${STORE}/${name}/starts ]`).join(" && "),
      )
    ).status === 0;

  /** Each test continues the previous one, so none runs after a failure. */
  function step(name: string, body: () => Promise<void>): void {
    test(name, async () => {
      expect(hasFailed).toBe(false);
      hasFailed = true;
      await bench.keepingLogs(`instance store ${name}`, body);
      hasFailed = false;
    });
  }

  /** The masters must list only the running agent. */
  function onlyAgent(): Promise<Agent> {
    return eventually(120, async () => {
      const [agents, state] = [await cluster.registeredAgents(), await cluster.get<{ id: string }>(machine, "/state")];
      expect(agents).toMatchObject([{ active: true, id: state?.id }]);
      return agents[0];
    });
  }

  async function runTask(name: string): Promise<void> {
    const options = `--master="$(cat /etc/mesos/zk)" --name=${name} --resources='cpus:0.1;mem:64;disk:100'`;
    await machine.run(`mesos-execute ${options} --command='echo ${name} > result' | ${FINISHED}`, { timeoutSeconds: 90 });
  }

  /** Runs the script of a rolling update. Without `instanceStore`, the blank volume is the new work volume. */
  async function deploy(instanceStore: boolean): Promise<void> {
    const [{ config }] = newPool(vendor, instanceStore).pool.nodes._machines.builders;
    const values: Record<string, string> = { hostname: AGENT, private_ip: machine.privateIp };
    await machine.run(
      fillPlaceholders(renderScript(config), (name) => values[name] ?? "volblank"),
      { timeoutSeconds: 150 },
    );
  }

  beforeAll(async () => {
    vendor = await vendorRepository({ more: mdadmPackage() });
    const vpc = plannedVpc(newPool(vendor, true).stack);
    const machines = vpc.machines.map((each) =>
      each.hostname === AGENT ? { ...each, volumes: [...each.volumes, ...DISKS] } : each,
    );
    bench = await Bench.start({ ...vpc, machines }, { vendor, image: `${imageWithDisks()}:${await buildPackagesLayer()}` });
    cluster = new Cluster(bench, { ensemble: [HOSTNAME], masters: [HOSTNAME], agents: { [AGENT]: {} } });
    machine = bench.machine(AGENT);
  });
  afterAll(() => bench?.stop());

  step("offers the disks, and runs a task there", async () => {
    await bench.powerOn();
    blank = await checksum();
    expect((await machine.cloudInit(300)).errors).toEqual([]);
    await cluster.formed(120);
    first = await onlyAgent();
    const megabytes = Number(await machine.run(`df --block-size=1M --output=size ${STORE} | tail -n 1`));
    // An agent offers half of a small file system.
    expect(Math.abs(Number(first.resources.disk) - megabytes / 2)).toBeLessThan(2);
    expect(first.attributes).toEqual({ instance_store: "true" });
    await runTask("first");
    expect(await results()).toBe("first\n");
    expect(await dockerIsLocal()).toBe(true);
  });

  step("keeps its data and its ID through a reboot", async () => {
    await machine.reboot();
    await machine.settled(120);
    expect((await onlyAgent()).id).toBe(first.id);
    expect(await results()).toBe("first\n");
    expect(await dockerIsLocal()).toBe(true);
  });

  step("returns with a new ID after both disks were erased", async () => {
    await machine.run(`touch ${STOPPED}`);
    await machine.cutPower();
    // A stop usually lasts until the masters have given up the agent.
    await eventually(300, async () => expect(await cluster.metric(bench.machine(HOSTNAME), "master/slaves_unreachable")).toBe(1));
    await machine.powerOn();
    await machine.settled(120);
    expect((await onlyAgent()).id).not.toBe(first.id);
    expect(await cluster.metric(bench.machine(HOSTNAME), "master/slaves_active")).toBe(1);
    await runTask("second");
    expect(await results()).toBe("second\n");
    expect(await dockerIsLocal()).toBe(true);
  });

  step("starts neither the agent nor Docker without local disks", async () => {
    await machine.run(`touch ${NO_DISKS}`);
    await machine.reboot();
    await machine.settled(120);
    expect(await machine.services()).toMatchObject({ "mesos-agent": { active: "inactive" }, docker: { active: "inactive" } });
    expect(await machine.run("journalctl -b -u data-volume-instance-store")).toContain("has no local NVMe disk");
    await machine.run(`rm ${NO_DISKS}`);
    await machine.reboot();
    await machine.settled(120);
    await onlyAgent();
  });

  step("has never written to the EBS volume", async () => {
    expect(await checksum()).toBe(blank);
  });

  step("moves to a volume and back while it runs", async () => {
    const before = await onlyAgent();
    await deploy(false);
    const onVolume = await onlyAgent();
    expect(onVolume.id).not.toBe(before.id);
    expect({ isLocal: await dockerIsLocal(), results: await results() }).toEqual({ isLocal: false, results: "second\n" });
    expect(await machine.services()).toMatchObject({ docker: { active: "active" }, containerd: { active: "active" } });
    await deploy(true);
    expect(await dockerIsLocal()).toBe(true);
    expect(await machine.run("readlink /var/lib/mesos/meta/slaves/latest")).toContain(onVolume.id);
    const after = await onlyAgent();
    expect([before.id, onVolume.id]).not.toContain(after.id);
    await runTask("third");
  });
});
