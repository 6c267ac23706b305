import { readdirSync, rmSync, statSync } from "fs";
import { join } from "path";
import { Daemon, DaemonKind, Inventory } from "../../../cli/commands/adopt/inventory";
import { inventoryOf } from "../../../cli/commands/adopt/reading/assemble";
import { MachineReport } from "../../../cli/commands/adopt/reading/machine-report";
import { FakeApiServers } from "../../fakes/adopt/fake-api-servers";
import { FakeHost, reportsOf } from "../../fakes/adopt/fake-host";
import { ACLS, fakeMixedCluster, SECRET, VOLUME } from "../../fakes/adopt/mixed-cluster";
import { PYTHONS } from "../../support/programs/pythons";
import { temporaryFolder } from "../../support/tools";

const folder = temporaryFolder();
const servers = new FakeApiServers();
let machines: FakeHost[];

const fileTimes = () =>
  readdirSync(folder, { recursive: true }).map((path) => [
    path,
    statSync(join(folder, `${path}`), { throwIfNoEntry: false })?.ctimeMs,
  ]);

beforeAll(async () => {
  machines = await fakeMixedCluster(folder, servers);
});
afterAll(() => servers.close());

describe.each(PYTHONS)("with %s, the reading", (python) => {
  let before: unknown;
  let reports: MachineReport[];
  let inventory: Inventory;
  const daemon = (hostname: string, kind: DaemonKind) =>
    inventory.machines.find((each) => each.hostname === hostname)?.daemons.find((each) => each.kind === kind) as Daemon;
  const notes = (hostname: string, list = inventory.notUnderstood) =>
    list.filter((note) => note.machine === hostname).map(({ text }) => text);
  const marker = expect.stringMatching(/^\(secret \d+\)$/);

  beforeAll(async () => {
    before = fileTimes();
    reports = await reportsOf(python, machines);
    const visits = reports.map((report) => ({
      report,
      ssh: { user: "root", host: report.hostname, port: 22, hostKeys: report.hostKeys },
    }));
    inventory = inventoryOf({ visits, leads: [], unreachable: [] });
  });

  test("writes no file, and only reads from APIs and from ZooKeeper", () => {
    expect(fileTimes()).toEqual(before);
    expect(servers.requests.filter((request) => !/^(GET \/|POST GET_|ZooKeeper (4|8|100|-11)$)/.test(request))).toEqual([]);
  });

  test("sends no password, and numbers equal passwords equally", () => {
    expect(JSON.stringify(reports)).not.toMatch(new RegExp(`${SECRET}|PRIVATE KEY`));
    expect(JSON.stringify(inventory)).not.toMatch(/\(secret \w{24}/);
    const [agent, operator] =
      daemon("master", "master").files.find(({ namedBy }) => namedBy === "credentials")?.credentials?.entries ?? [];
    expect([agent, operator]).toEqual([
      { principal: "agent", secret: marker },
      { principal: "operator", secret: marker },
    ]);
    expect(operator.secret).not.toBe(agent.secret);
    expect(daemon("master", "marathon").files).toContainEqual(
      expect.objectContaining({ path: "/etc/marathon/secret", secret: agent.secret }),
    );
  });

  test("finds the daemons, but not their children, tasks, or containers", () => {
    expect(
      inventory.machines.map(({ address, daemons }) => [
        address,
        ...daemons.map(({ kind, version, unit }) => `${kind} ${version} ${unit?.name}`),
      ]),
    ).toEqual([
      ["10.0.0.1", "master 1.9.0 mesos-master", "zookeeper 3.4.8 undefined", "marathon 1.7.189 marathon"],
      ["10.0.0.2", "agent 1.9.0 worker", "metronome 0.6.33 undefined"],
      ["10.0.0.3", "master 1.11.0 mesos-master", "marathon 1.4.13 marathon"],
    ]);
    expect(inventory.machines[0]).toMatchObject({
      fqdn: "master.example.internal",
      system: { id: "ubuntu", version: "16.04", init: "systemd" },
      ssh: { hostKeys: ["ssh-ed25519 AAAAmaster"] },
      idleUnits: [{ kind: "agent", name: "mesos-slave", isEnabled: true }],
    });
  });

  test("finds the repositories of apt and yum", () => {
    expect(inventory.machines[0].packages).toMatchObject([
      { name: "mesos", repository: { file: "/etc/apt/sources.list.d/own.list", isSigned: false } },
    ]);
    expect(inventory.machines[1].packages).toEqual([
      {
        name: "mesos",
        version: "1.9.0-2.0.1.el7",
        repository: { file: "/etc/yum.repos.d/own.repo", url: "http://b/$basearch", isSigned: false },
      },
    ]);
  });

  test("takes the flags from the process, and names their files", () => {
    const { settings, environment, files, reportedFlags } = daemon("master", "master");
    expect(settings).toMatchObject({
      zk: { value: expect.stringMatching(/^zk:\/\/mesos:\(secret \d+\)@127/), file: "/etc/mesos/zk" },
      authenticate_agents: { value: "true", file: "/etc/mesos-master/authenticate_slaves" },
      quiet: { value: "false", file: "/etc/mesos-master/?no-quiet" },
      acls: { value: ACLS, valueFile: "/etc/mesos/acls" },
      credentials: { value: "/etc/mesos/credentials" },
      cluster: { value: "master", variable: "CLUSTER" },
    });
    expect(reportedFlags).toMatchObject({ authenticate_agents: "true", zk: settings.zk.value });
    expect(Object.keys(environment)).toEqual(["CERT_FILE", "ENABLED", "KEY_FILE"].map((name) => `LIBPROCESS_SSL_${name}`));
    expect(files.filter(({ isSecret }) => isSecret).map(({ path }) => path)).toEqual([
      "/etc/ssl/k.pem",
      "/etc/mesos/credentials",
      "/etc/mesos/zk",
    ]);
  });

  test("reports files that disagree, that would stop the next start, or that have no effect", () => {
    const { disagreements, startFailures, ignored } = daemon("master", "master");
    expect(disagreements).toEqual([{ setting: "quorum", running: "1", configured: "2", file: "/etc/mesos-master/quorum" }]);
    expect(startFailures).toEqual([
      "port is set twice, by /etc/default/mesos-master and /etc/mesos-master/port",
      "/etc/mesos-master/quorum.dpkg-dist sets the unknown flag quorum.dpkg-dist",
    ]);
    expect(ignored.map(({ name, value }) => `${name}=${value}`)).toEqual([
      "/etc/mesos/logging_level=WARNING",
      "MESOS_QUORUM=3",
      "MESOS_WORKDIR=/a b",
    ]);
    expect(notes("master")).toEqual(["/etc/default/mesos computes cluster at each start; the project has its current value"]);
  });

  test("follows a unit's own command, and trusts /flags over a file that has changed", () => {
    expect(daemon("agent", "agent")).toMatchObject({
      agentId: "S1",
      environment: { PATH: { value: "/bin", variable: "PATH" } },
      settings: {
        resources: { value: "cpus:1;mem:2", file: "/etc/systemd/system/worker.service.d/a.conf" },
        work_dir: { source: "environment", variable: "MESOS_WORK_DIR" },
        docker_config: { valueFile: "/etc/docker.json" },
      },
      disagreements: [{ setting: "gc_delay", running: "1days", configured: "2days", file: "/etc/delay" }],
      ignored: [
        { name: "/etc/mesos-slave/isolation", value: "cgroups/cpu" },
        { name: "MESOS_CHECKPOINT", reason: "Mesos 1.9.0 has no such flag" },
      ],
    });
  });

  test("knows what clusterd's wrapper skips", () => {
    expect(daemon("standby", "master")).toMatchObject({
      startFailures: [],
      disagreements: [],
      ignored: [{ name: "/etc/mesos-master/roles" }],
    });
  });

  test("prefers what ZooKeeper reports to its file", () => {
    expect(daemon("master", "zookeeper")).toMatchObject({
      zookeeper: { myid: 1, mode: "leader", configFile: "/etc/zookeeper/conf/zoo.cfg" },
      settings: { tickTime: { value: "2000" }, "ssl.keyStore.password": { value: marker } },
      disagreements: [{ setting: "tickTime", running: "2000", configured: "4000" }],
      ignored: [{ name: "clientPort", value: "1" }],
      javaOptions: ["-Xmx1g", expect.stringContaining("superDigest=(secret")],
    });
  });

  test("reads the options of Marathon from the places that its version uses", () => {
    expect(daemon("master", "marathon")).toMatchObject({
      settings: {
        mesos_authentication: { value: "true" },
        http_credentials: { value: expect.stringMatching(/^admin:\(secret \d+\)$/) },
      },
      ignored: [{ name: "MARATHON_HA" }, { name: "/etc/marathon/conf/ssl_keystore_password", value: "" }],
      disagreements: [],
    });
    expect(daemon("standby", "marathon")).toMatchObject({
      settings: { disable_ha: { file: "/etc/marathon/conf/?disable_ha" } },
      disagreements: [],
    });
  });

  test("reads the leader's state over TLS, with the login that its ACLs allow", () => {
    expect(inventory.mesos).toMatchObject({
      leader: "10.0.0.1",
      agents: [{ id: "S1", address: "10.0.0.2", port: 5051, reservations: [VOLUME] }],
      quotas: [{ role: "db", guarantees: {}, limits: { cpus: 4, gpus: 0 } }],
    });
    expect(inventory.mesos?.weights).toEqual({ db: 2 });
    expect(inventory.mesos?.frameworks.map(({ kind }) => kind)).toEqual(["marathon", undefined]);
  });

  test("keeps definitions as they are, without counters and passwords", () => {
    expect(inventory.marathons).toMatchObject([{ machines: ["10.0.0.1"], pods: [], deploying: ["/web/a"] }]);
    expect(inventory.marathons[0].applications).toEqual([{ id: "/web/a", user: null, env: { DB_PASSWORD: marker, NAME: "ü" } }]);
    expect(inventory.marathons[0].groups).toEqual([{ id: "/web" }, { id: "/web/inner" }]);
    expect(inventory.metronomes).toEqual([
      { machines: ["10.0.0.2"], jobs: [{ id: "backup", run: { env: { S3_SECRET: marker } }, schedules: [] }] },
    ]);
  });

  test("finds masters and instances in ZooKeeper, but does not follow other frameworks", () => {
    const peers = reports[0].daemons.flatMap((each) => each.peers.map(({ kind, name }) => `${kind} ${name}`));
    expect([...new Set(peers)].sort()).toEqual([
      ...["marathon master", "marathon standby", "master other-master"],
      ...["zookeeper 10.0.0.1", "zookeeper 127.0.0.1", "zookeeper zk-2"],
    ]);
  });

  test("says what it could not read or understand", () => {
    expect(inventory.gaps.map(({ machine: name, text }) => `${name}: ${text}`)).toEqual([
      expect.stringMatching(/^master: the ACLs can hide some frameworks .*view_frameworks/),
      "standby: the agent runs in a container, which the library cannot take over",
      "standby: cannot read Marathon's applications: /v2/info refuses the logins on this machine (status 401)",
    ]);
    expect(notes("agent")).toEqual([expect.stringContaining("application.conf"), expect.stringMatching(/^puppet runs here/)]);
    expect(notes("standby")).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^\/etc\/default\/mesos has commands of the shell, in line 1, 2, 3/),
        expect.stringContaining("/flags needs a login"),
      ]),
    );
  });
});

test("a machine with upstart and only ZooKeeper leads to the masters, unless it serves several clusters", async () => {
  const info = '{"hostname": "master", "pid": "master@10.0.0.1:5050"}';
  const member = async (name: string, znodes: Record<string, string>) => {
    const port = await servers.zookeeper({}, znodes);
    const machine = new FakeHost(join(folder, name), "10.0.0.5")
      .write({
        "/sbin/initctl": "",
        "/etc/init/zookeeper.conf": "respawn\nscript\n  exec java\nend script\n",
        "/etc/init/mesos-master.conf": "exec /usr/bin/mesos-init-wrapper master\n",
        "/etc/init/mesos-master.override": "manual\n",
        "/zoo.cfg": "dataDir=/data\ndynamicConfigFile=/data/dynamic\n",
        "/data/dynamic": `server.7=10.0.0.5:2888:3888:participant;0.0.0.0:${port}\n`,
        "/data/myid": "7",
      })
      .run({ commandLine: ["java", "org.apache.zookeeper.server.quorum.QuorumPeerMain", "zoo.cfg"] })
      .listen(port);
    rmSync(join(machine.root, "/run/systemd"), { recursive: true });
    return machine;
  };
  const [own, shared] = await reportsOf("python3", [
    await member("own", { "/a/json.info_1": info, "/kafka/brokers": "" }),
    await member("shared", { "/a/json.info_1": info, "/b/json.info_1": info }),
  ]);
  expect(own).toMatchObject({
    daemons: [
      { unit: { name: "zookeeper", isEnabled: true }, peers: [{ name: "10.0.0.5" }, { kind: "master", address: "10.0.0.1" }] },
    ],
    idleUnits: [{ name: "mesos-master", isEnabled: false }],
  });
  expect(shared.gaps).toContain("ZooKeeper serves several clusters, at /a, /b; name a master of one of them");
});
