import { dangersOf } from "../../../../cli/commands/adopt/dangers";
import { Inventory, InventoryMachine } from "../../../../cli/commands/adopt/inventory";
import { filesIn, Generated, generated, projectOf } from "./generated";
import {
  agent,
  application,
  inventory,
  machine,
  marathon,
  master,
  metronome,
  SERVERS,
  settingsOf,
  zooKeeper,
} from "./inventories";

const FIRST = "Do this first";
const UNCHECKED = "Settings without a typed property";

const adopted = (cluster: Inventory) => generated(cluster, dangersOf(cluster));
const changed = (
  cluster: Inventory,
  change: (each: InventoryMachine, index: number) => Partial<InventoryMachine>,
): Inventory => ({
  ...cluster,
  machines: cluster.machines.map((each, index) => ({ ...each, ...change(each, index) })),
});
const fileOf = ({ cluster }: Generated, hostname: string, path: string) => cluster.machine(hostname).file(path).content;
const unitOf = (name: string) => ({ name, isEnabled: true, files: [] });

/** The dangers expect each daemon in a unit. */
const inUnits = (cluster: Inventory) =>
  changed(cluster, ({ daemons }) => ({
    daemons: daemons.map((each) => ({
      unit: unitOf({ master: "mesos-master", agent: "mesos-slave" }[each.kind as string] ?? each.kind),
      ...each,
    })),
  }));

/** Adopts a cluster that needs nothing before its first apply. */
async function ready(cluster: Inventory): Promise<Generated> {
  const project = await adopted(inUnits(cluster));
  expect(project.section(FIRST)).toBe("");
  expect(project.main).not.toContain("// Left out");
  return project;
}

describe("a ZooKeeper that the library cannot manage", () => {
  test("on a different team's machine is an import", async () => {
    const usual = inventory({
      master: master({ zk: "zk://10.0.0.40:2181/mesos" }),
      agents: [agent({ master: "zk://10.0.0.40:2181/mesos" })],
    });
    const { main } = await ready(
      changed(usual, ({ daemons }) => ({ daemons: daemons.filter(({ kind }) => kind !== "zookeeper") })),
    );
    expect(main).toMatch(
      /fromZooKeeperEnsembleAttributes[^]*cidrBlocks: \["10.0.0.40\/32"\][^]*new MesosMasters[^]*new MesosAgentPool/,
    );
  });

  test("with an observer keeps running beside the masters", async () => {
    const project = await ready(inventory({ zooKeeper: (id) => zooKeeper(id, { "server.3": "10.0.0.13:2888:3888:observer" }) }));
    expect(project.section("Left out")).toContain("only imports it");
    expect(["master-1", "agent-1"].map((name) => project.cluster.machine(name).services.zookeeper)).toEqual([
      undefined,
      "masked",
    ]);
  });
});

describe("addresses", () => {
  test("of ZooKeeper stay addresses, with their ports, and each member keeps its own", async () => {
    const lines = Object.fromEntries([1, 2, 3].map((id) => [`server.${id}`, `10.0.0.1${id}:12888:13888`]));
    const project = await ready(
      inventory({ zooKeeper: (id) => zooKeeper(id, { ...lines, clientPortAddress: `10.0.0.1${id}` }) }),
    );
    const config = fileOf(project, "master-2", "/etc/zookeeper/conf/zoo.cfg");
    expect(config.match(/^(server|clientPortAddress).*/gm)?.sort()).toEqual([
      "clientPortAddress=10.0.0.12",
      ...Object.entries(lines).map((pair) => pair.join("=")),
    ]);
    expect(fileOf(project, "agent-1", "/etc/mesos/zk")).toBe(`zk://${SERVERS}/mesos\n`);
    expect(project.report).not.toContain("Make them equal");
  });

  test("that the masters advertise stay with their machines", async () => {
    const project = await ready(
      changed(inventory(), ({ daemons }, index) => ({
        daemons: daemons.map((each) =>
          each.kind === "master"
            ? { ...each, settings: { ...each.settings, ...settingsOf({ advertise_ip: `203.0.113.${index + 1}` }) } }
            : each,
        ),
      })),
    );
    expect([1, 2, 3].map((n) => filesIn(project, `master-${n}`, "/etc/mesos-master").advertise_ip)).toEqual([
      "203.0.113.1",
      "203.0.113.2",
      "203.0.113.3",
    ]);
  });

  test("are not replaced by a name that the machines cannot resolve", async () => {
    const named = changed(inventory(), ({ daemons }, index) => ({
      resolves: { [`mesos${index}.public.example`]: [] },
      daemons: daemons.map((each) =>
        each.kind === "master"
          ? { ...each, settings: { ...each.settings, ...settingsOf({ hostname: `mesos${index}.public.example` }) } }
          : each,
      ),
    }));
    const project = await adopted(inUnits(named));
    expect(project.section(FIRST)).toContain("master-2 cannot resolve mesos1.public.example");
    expect(fileOf(project, "master-1", "/etc/zookeeper/conf/zoo.cfg")).toContain("server.2=10.0.0.12:");
  });

  test("replace a master's name that stands for all interfaces", async () => {
    const project = await ready(inventory({ master: master({ hostname: "0.0.0.0" }) }));
    expect(filesIn(project, "master-1", "/etc/mesos-master").hostname).toBe("10.0.0.11");
    expect(fileOf(project, "agent-1", "/etc/mesos/zk")).toBe(`zk://${SERVERS}/mesos\n`);
    expect(project.section("What the first apply changes")).toContain("hostname=0.0.0.0 becomes 10.0.0.11");
  });
});

describe("what the first apply would refuse comes first", () => {
  test("with the name of an unusual service", async () => {
    const project = await adopted(inUnits(inventory({ master: master({}, { unit: unitOf("mesos_leader") }) })));
    expect(project.section(FIRST)).toContain("runs in the service mesos_leader");
  });

  test("as each host's own check has found it", async () => {
    const { files, isSafe } = await projectOf(inventory(), [], (json, machineOf) => {
      expect(json).toContain("checking whether the host can be adopted");
      return Promise.resolve([{ hostname: machineOf("agent-1").hostname, refusals: ["the package curl is not installed"] }]);
    });
    expect(files["REPORT.md"]).toMatch(
      /## Do this first[^#]*agent-1:\*\* The first apply would refuse: the package curl is not installed\./,
    );
    expect([isSafe, files["main.ts"].includes("ready_to_adopt")]).toEqual([false, true]);
  });
});

describe("an ordinary cluster keeps", () => {
  test("Cloudera's ZooKeeper in its directory", async () => {
    const cloudera = { package: "zookeeper", version: "3.4.5", installation: "/usr/lib/zookeeper/zookeeper-3.4.5-cdh5.16.2.jar" };
    const project = await ready(
      changed(inventory({ zooKeeper: (id) => zooKeeper(id, {}, cloudera) }), ({ system }) => ({
        system: { ...system, id: "centos", version: "7" },
        packages: [
          { name: "mesos", version: "1.9.0-2.0.1.el7" },
          { name: "zookeeper", version: "3.4.5+cdh5.16.2" },
        ],
      })),
    );
    expect(project.main).toContain('url: "file:///usr/lib/zookeeper"');
    expect(project.cluster.machine("master-1").packages.join()).not.toContain("zookeeper");
    expect(fileOf(project, "master-1", "/usr/local/lib/systemd/system/zookeeper.service")).toContain(":/opt/zookeeper/*:");
  });

  test("harmless variables, a login file of Java, and a principal without a secret", async () => {
    const jaas = "-Djava.security.auth.login.config=/etc/site/jaas.conf";
    const framework = marathon(
      { mesos_role: "db", mesos_authentication_principal: "services" },
      { environment: settingsOf({ LIBPROCESS_SSL_ENABLED: "false" }) },
    );
    const project = await ready(
      inventory({
        zooKeeper: (id) => zooKeeper(id, {}, { javaOptions: ["-Xmx512m", jaas] }),
        master: master({}, { environment: settingsOf({ USER: "root" }) }),
        frameworks: [framework],
        applications: [application("/web")],
      }),
    );
    expect(project.main).toContain("MarathonApplication.fromFile");
    expect(project.main).not.toContain("USER");
    expect(fileOf(project, "master-1", "/usr/local/lib/systemd/system/zookeeper.service")).toContain(jaas);
    expect(fileOf(project, "master-1", "/etc/default/marathon").match(/AUTHENTICATION.*/g)).toEqual([
      'AUTHENTICATION_PRINCIPAL="services"',
    ]);
    expect(fileOf(project, "master-1", "/etc/default/marathon.adopted")).toContain('LIBPROCESS_SSL_ENABLED="false"');
    expect(project.section(UNCHECKED)).toContain("login.config");
    expect(project.section(UNCHECKED)).not.toContain("use quorumAuthentication");
  });

  test("TLS without its own CA, as a risk", async () => {
    const environment = settingsOf({
      LIBPROCESS_SSL_ENABLED: "1",
      LIBPROCESS_SSL_CERT_FILE: "/etc/c.pem",
      LIBPROCESS_SSL_KEY_FILE: "/etc/k.pem",
    });
    const project = await ready(inventory({ master: master({}, { environment }), agents: [agent({}, { environment })] }));
    expect(project.section("Dangers")).toContain("TLS without its own CA");
    expect(JSON.stringify(project.stack.toTerraform())).toContain(
      String.raw`\"tls\":{\"certificate\":\"/etc/c.pem\",\"key\":\"/etc/k.pem\",\"verify\":false}`,
    );
  });

  test("all ports for tasks, and one directory for a master and an agent", async () => {
    const project = await ready(inventory({ frameworks: [agent({ resources: "ports:[1-65535]" })], agents: [] }));
    expect(filesIn(project, "master-1", "/etc/mesos-slave")).toMatchObject({
      resources: "ports:[1-65535]",
      work_dir: "/var/lib/mesos",
    });
    expect(project.section("Dangers")).toMatch(/offers its own port 5051[^]*share the work_dir/);
  });

  test("the names of its frameworks' services, and gives each its own port", async () => {
    const second = marathon(
      { framework_name: "batch", http_port: "8081", zk: `zk://${SERVERS}/batch` },
      { unit: unitOf("marathon2") },
    );
    const project = await ready(inventory({ frameworks: [marathon({ framework_name: "prod" }), second, metronome()] }));
    expect(project.cluster.machine("master-1").services).toMatchObject({ marathon: "started", marathon2: "started" });
    expect(project.main.match(/libprocessPort: \d+/g)).toEqual([9090, 9100, 9091].map((port) => `libprocessPort: ${port}`));
  });

  test("one pool for agents that differ only in their own address", async () => {
    const dns = (n: number) => ({
      default_container_dns: `{"docker": [{"network_mode": "BRIDGE", "dns": {"nameservers": ["10.0.0.${n}"]}}]}`,
    });
    const usual = inventory({ agents: [] });
    const project = await ready({
      ...usual,
      machines: [...usual.machines, ...[31, 32].map((n) => machine(`agent-${n}`, n, [agent(dns(n))]))],
    });
    expect(project.main.match(/new MesosAgentPool/g)).toHaveLength(1);
    expect(filesIn(project, "agent-32", "/etc/mesos-slave")).toMatchObject(dns(32));
  });
});
