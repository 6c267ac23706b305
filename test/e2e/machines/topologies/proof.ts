import { readFileSync } from "fs";
import { join } from "path";
import { SynthesizedMachine } from "../../../../lib/testing";
import {
  Bench,
  buildPackagesLayer,
  describeMachines,
  Machine,
  vendorRepository,
  VendorRepository,
} from "../../../support/machine";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { Cluster } from "../cluster";
import { cloudInitSeconds, printFigure } from "../figures";
import { HealthOfMachines } from "../health";
import { connections, listen } from "../ports";
import { comparableAll, plannedFlags } from "../settings/planned-flags";
import { plannedServices } from "../settings/planned-services";
import { sandboxFile } from "../tasks";
import { Topology } from "./topologies";

/** A cluster that runs, and what it was made from. */
export interface Formed {
  readonly vendor: VendorRepository;
  readonly cluster: Cluster;
  readonly health: HealthOfMachines;
}

/** A test whose failure leaves the machines' logs. */
export type Observe = (name: string, body: (formed: Formed) => Promise<void>) => void;

/**
 * Boots a topology, and watches a cluster form and work.
 *
 * @param more tests of the same cluster
 */
export function provesCluster(topology: Topology, more: (topology: Topology, observe: Observe) => void = () => undefined): void {
  describeMachines(topology.name, () => more(topology, describeCluster(topology)));
}

function describeCluster(topology: Topology): Observe {
  let vendor: VendorRepository;
  let cluster: Cluster;
  let health: HealthOfMachines;

  const observe: Observe = (name, body) =>
    test(name, () => cluster.bench.keepingLogs(`${topology.name} ${name}`, () => body({ vendor, cluster, health })));

  beforeAll(async () => {
    vendor = await vendorRepository();
    const stack = topology.stack(vendor);
    health = new HealthOfMachines(stack);
    cluster = new Cluster(await Bench.start(plannedVpc(stack), { vendor, image: await buildPackagesLayer() }), topology);
  });
  afterAll(() => cluster?.bench.stop());

  const all = () => cluster.bench.machines;
  const plan = (machine: Machine) => SynthesizedMachine.fromUserData(machine.userData, machine.privateIp);
  const flagsOf = async (machine: Machine) =>
    (await cluster.get<{ flags: Record<string, string> }>(machine, "/flags"))?.flags ?? {};

  observe("forms without manual steps", async () => {
    const start = Date.now();
    await cluster.bench.powerOn();
    await cluster.formed(600);
    const seconds = (Date.now() - start) / 1000;
    await Promise.all(all().map((machine) => machine.cloudInit()));
    const shares = await Promise.all(all().map(cloudInitSeconds));
    const slowest = shares.reduce((a, b) => (b.whole > a.whole ? b : a));
    printFigure(
      `${topology.name}: formed ${seconds.toFixed(1)} s after power-on of ${all().length} machines; ` +
        `cloud-init took up to ${slowest.whole.toFixed(1)} s of it, ${slowest.packages.toFixed(1)} s of that for packages`,
    );
    expect(shares.filter(({ packages }) => !(packages > 0))).toEqual([]);
  });

  observe("cloud-init reports no error on any machine", async () => {
    for (const machine of all()) {
      const { errors, log } = await machine.cloudInit();
      expect({ machine: machine.hostname, errors, warnings: log.match(/.*(WARNING|Traceback).*/g) ?? [] }).toEqual({
        machine: machine.hostname,
        errors: [],
        warnings: [],
      });
    }
  });

  observe("agents have the configured attributes and resources", async () => {
    const agents = await cluster.registeredAgents();
    expect(agents).toEqual(
      Object.entries(topology.agents)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, { attributes, cpus, mem, ports }]) =>
          expect.objectContaining({
            hostname: `${name}.mesos.example.internal`,
            active: true,
            attributes,
            resources: expect.objectContaining({ cpus, mem, ports }),
          }),
        ),
    );
  });

  observe("every daemon has every setting of the stack", async () => {
    for (const machine of [...cluster.masters, ...cluster.agents]) {
      const role = cluster.masters.includes(machine) ? "master" : topology.agentService.replace("mesos-", "");
      const expected = plannedFlags(plan(machine), `/etc/mesos-${role}`);
      const shown = comparableAll(await flagsOf(machine));
      expect(Object.keys(expected).length).toBeGreaterThan(5);
      const hostname = `${machine.hostname}.mesos.example.internal`;
      expect({ ...shown }).toMatchObject({ ...expected, ip: machine.privateIp, hostname });
      const zk = plan(machine).file("/etc/mesos/zk").content.trim();
      expect(shown[role === "master" ? "zk" : "master"]).toBe(zk);
      expect(shown.log_dir).toBe("/var/log/mesos");
    }
    // What the stack says, in the words of Mesos.
    for (const machine of cluster.masters) {
      expect(comparableAll(await flagsOf(machine))).toMatchObject(comparableAll({ ...topology.masterFlags, quorum: "2" }));
    }
    for (const machine of cluster.agents) {
      expect(comparableAll(await flagsOf(machine))).toMatchObject(comparableAll(topology.agentFlags));
    }
  });

  observe("members of the ensemble run with their planned settings", async () => {
    for (const member of cluster.ensemble) {
      const config = plan(member).file("/etc/zookeeper/conf/zoo.cfg").content;
      expect(await member.run("cat /etc/zookeeper/conf/zoo.cfg")).toBe(config);
      expect(await member.run("cat /var/lib/zookeeper/myid")).toBe(plan(member).file("/etc/zookeeper/conf/myid").content);
      const process = await member.run("tr '\\0' ' ' < /proc/$(systemctl show -p MainPID --value zookeeper)/cmdline");
      expect(process).toContain("-Xmx256m");
    }
  });

  observe("every machine resolves the name and the address of every machine", async () => {
    for (const machine of all()) {
      const lookups = all().map(
        ({ hostname, privateIp }) => `getent hosts ${hostname}.mesos.example.internal ${hostname} ${privateIp}`,
      );
      const found = (await machine.run(lookups.join("\n"))).trim().split("\n");
      expect(found.map((line) => line.split(/\s+/).slice(0, 2))).toEqual(
        all().flatMap(({ hostname, privateIp }) => Array(3).fill([privateIp, `${hostname}.mesos.example.internal`])),
      );
      expect((await machine.run("hostname -f")).trim()).toBe(`${machine.hostname}.mesos.example.internal`);
    }
  });

  observe("only the planned services of the packages run", async () => {
    for (const machine of all()) {
      expect(await machine.services()).toMatchObject(plannedServices(plan(machine)));
      const planned = [
        ...(cluster.ensemble.includes(machine) ? [2181, 3888] : []),
        ...((await cluster.mode(machine)) === "leader" ? [2888] : []),
        ...(cluster.masters.includes(machine) ? [5050] : []),
        ...(cluster.agents.includes(machine) ? [5051] : []),
      ];
      expect({ machine: machine.hostname, ports: await machine.listeningPorts() }).toEqual({
        machine: machine.hostname,
        ports: planned.sort((a, b) => a - b),
      });
    }
  });

  observe("a task finishes on the agent that has enough resources", async () => {
    const [ssd] = cluster.agents;
    const zk = (await ssd.run("cat /etc/mesos/zk")).trim();
    const output = await ssd.run(
      `mesos-execute --master=${zk} --name=first --resources='cpus:1;mem:512' --command='echo written in $MESOS_SANDBOX > result'`,
      { timeoutSeconds: 300 },
    );
    expect(output).toContain("TASK_FINISHED");
    expect(await sandboxFile(ssd, "first", "result")).toMatch(/^written in .*\/frameworks\/.*\n$/);
  });

  observe("the task of docs/mesos.md runs from a master", async () => {
    const page = readFileSync(join(__dirname, "../../../../docs/mesos.md"), "utf8");
    const [command = "false"] = /^sudo mesos-execute .*/m.exec(page) ?? [];
    expect(await cluster.masters[0].run(command, { timeoutSeconds: 300 })).toContain("TASK_FINISHED");
  });

  observe("allows only planned connections", async () => {
    const { ensemble, masters, agents } = cluster;
    const leader = await cluster.memberThatIs("leader");
    /** Who may connect to what listens on a machine. */
    const open = (from: Machine, to: Machine, port: number): boolean => {
      const [member, master, agent] = [ensemble, masters, agents].map((group) => group.includes(from));
      switch (port) {
        case 2181:
          return ensemble.includes(to) && (member || master || agent);
        case 2888:
          return to === leader && member;
        case 3888:
          return ensemble.includes(to) && member;
        case 5050:
          return masters.includes(to) && (master || agent);
        case 5051:
          return agents.includes(to) && master;
        default:
          return from === to;
      }
    };
    await Promise.all(all().map((machine) => listen(machine, 9999)));
    const triedFrom = (from: Machine) =>
      all().flatMap((to) =>
        to === from ? [[to, 9999] as const] : [22, 2181, 2888, 3888, 5050, 5051, 9999].map((port) => [to, port] as const),
      );
    const found = await Promise.all(all().map((from) => connections(from, triedFrom(from))));
    const expected = all().map((from) => triedFrom(from).filter(([to, port]) => open(from, to, port)));
    all().forEach((from, index) => {
      const names = expected[index].map(([to, port]) => `${to.hostname} ${port}`);
      expect({ from: from.hostname, open: found[index].sort() }).toEqual({ from: from.hostname, open: names.sort() });
    });
  });

  const agentNames = () => cluster.agents.map(({ hostname }) => `${hostname}.mesos.example.internal`);

  observe("members pass the health, restart, and readiness checks", async () => {
    const named = [...new Set([...cluster.ensemble, ...cluster.masters])];
    const asked = named.flatMap((machine) => health.services(machine).map((service) => [machine, service] as const));
    expect(asked).toHaveLength(6);
    for (const command of ["wait", "can-restart", "ready"]) {
      const answers = await Promise.all(asked.map(([machine, service]) => health.ask(machine, command, service, 120)));
      expect({ command, answers }).toEqual({ command, answers: asked.map(() => "") });
    }
    const [master] = cluster.masters;
    expect(await health.ask(master, "agents", "mesos-master", 120, agentNames())).toBe("");
    expect(await health.ask(master, "agents", "mesos-master", 0, [...agentNames(), "agent-9.mesos.example.internal"])).toMatch(
      /^mesos-master on \S+ is still missing agents after 0 seconds: 1 of 3 agents: agent-9\S+ is not registered with http:\S+$/,
    );
  });
  return observe;
}
