import { chmodSync } from "node:fs";
import { FakeHost } from "../../../fakes/adopt/fake-host";
import { DaemonSpec } from "../../../fakes/adopt/layouts";
import { settingsOf } from "../../../support/formats/unit-file";
import { generated } from "./generated";
import { inventory, zooKeeper } from "./inventories";
import { adoptedFrom, AGENT, FIRST, MASTER, URL } from "./one-machine";

const UNCHECKED = "Settings without a typed property";
const USERS = { "/etc/passwd": "root:x:0:0::/:\nzookeeper:x:901:901::/:\nmarathon:x:902:902::/:\nmetronome:x:903:903::/:\n" };
const ZOOKEEPER = { uid: 901, flags: { dataDir: "/var/lib/zookeeper", clientPort: "2181" } };
const MARATHON: DaemonSpec = {
  kind: "marathon",
  layout: "variables",
  uid: 902,
  flags: { master: `${URL}/mesos`, zk: `${URL}/marathon` },
};
const METRONOME: DaemonSpec = {
  kind: "metronome",
  layout: "variables",
  uid: 903,
  flags: {},
  environment: { METRONOME_MESOS_MASTER_URL: `${URL}/mesos`, METRONOME_ZK_URL: `${URL}/metronome` },
};

const directoryOf = ({ unit }: { unit: string }) => settingsOf(unit, "Service", "WorkingDirectory").at(-1);

describe("a service gets no sandbox", () => {
  test("if it writes below /usr or /etc, by a setting, through a link, or to a file that no setting names", async () => {
    const marathon = { ...MARATHON, javaOpts: ["-Xloggc:/var/log/marathon/gc.log"] };
    const { written, section } = await adoptedFrom(
      [MASTER, marathon, { ...METRONOME, openForWriting: ["/etc/metronome/audit.log"] }],
      (host) => {
        host.write({ ...USERS, "/usr/share/marathon/logs/.keep": "" }).link("/var/log/marathon", "/usr/share/marathon/logs");
        chmodSync(`${host.root}/usr/share/marathon/logs`, 0o777);
      },
      // The unit has only a part of the sandbox.
      { uid: 901, flags: { ...ZOOKEEPER.flags, dataDir: "/usr/local/zookeeper" }, directives: ["ProtectHome=yes"] },
    );
    const machine = written();
    for (const kind of ["zookeeper", "marathon", "metronome"] as const) {
      expect(machine.start(kind, kind).unit).not.toContain("ProtectSystem");
    }
    expect(section(UNCHECKED).match(/\S+(?= read-only)/g)).toEqual([
      "/usr/local/zookeeper",
      "/usr/share/marathon/logs/gc.log",
      "/etc/metronome/audit.log",
    ]);
    expect(section(FIRST)).toBe("");
  });

  test("if a link leads into /home, or if its unit grants capabilities, but not if it only reads below /etc", async () => {
    const { written } = await adoptedFrom(
      [
        MASTER,
        { ...MARATHON, directives: ["AmbientCapabilities=CAP_NET_BIND_SERVICE"] },
        { ...METRONOME, javaOpts: ["-Djavax.net.ssl.trustStore=/etc/site/trusted.jks"] },
      ],
      (host) => host.write({ ...USERS, "/etc/site/trusted.jks": "", "/home/zk/myid": "1" }).link("/srv/zk", "/home/zk"),
      { uid: 901, flags: { ...ZOOKEEPER.flags, dataDir: "/srv/zk" } },
    );
    const machine = written();
    const sandboxed = (["zookeeper", "marathon", "metronome"] as const).filter((kind) =>
      machine.start(kind, kind).unit.includes("ProtectSystem"),
    );
    expect(sandboxed).toEqual(["metronome"]);
  });
});

describe("a relative path", () => {
  const master = { ...MASTER, flags: { ...MASTER.flags, credentials: "conf/logins" } };
  const files = (host: FakeHost) =>
    host.write({
      ...USERS,
      "/opt/mesos/conf/logins": "marathon Lantern-71\n",
      "/opt/mesos/conf/name": "shop",
      "/srv/marathon/secret": "Lantern-71",
      "/opt/zookeeper/agents/exporter.jar": "",
    });

  test("becomes absolute in a setting that is known to be a path", async () => {
    const login = { mesos_authentication: "", mesos_authentication_principal: "marathon" };
    const tls = { LIBPROCESS_SSL_CA_FILE: "tls/ca.pem" };
    const agent = { work_dir: "../agent", docker: "docker", containerizers: "docker,mesos", hadoop_home: "hadoop" };
    const { written, section, main } = await adoptedFrom(
      [
        { ...master, flags: { ...master.flags, cluster: "file://conf/name" }, directory: "/opt/mesos" },
        { ...AGENT, layout: "variables", flags: { ...AGENT.flags, ...agent }, environment: tls, directory: "/opt/mesos" },
        {
          ...MARATHON,
          flags: { ...MARATHON.flags, ...login, mesos_authentication_secret_file: "secret" },
          directory: "/srv/marathon",
        },
      ],
      files,
      { ...ZOOKEEPER, flags: { ...ZOOKEEPER.flags, dataDir: "./state", dataLogDir: "log" }, directory: "/opt/zookeeper" },
    );
    const machine = written();
    expect(machine.start("zookeeper", "zookeeper").flags).toMatchObject({
      dataDir: "/opt/zookeeper/state",
      dataLogDir: "/opt/zookeeper/log",
    });
    expect(machine.start("master", "mesos-master").flags).toMatchObject({ cluster: "shop" });
    expect(main).toContain('credentials: "/opt/mesos/conf/logins"');
    expect(main).toContain('Secret.fromFile("/srv/marathon/secret")');
    expect(machine.start("agent", "mesos-slave")).toMatchObject({
      flags: { work_dir: "/opt/agent", docker: "docker", hadoop_home: "/opt/mesos/hadoop" },
      environment: { LIBPROCESS_SSL_CA_FILE: "/opt/mesos/tls/ca.pem" },
    });
    expect(main).not.toContain("WorkingDirectory");
    expect(section("Dangers")).not.toMatch(/runs with .*, but|password in its arguments/);
    expect(section(FIRST)).toBe("");
  });

  test("keeps the working directory anywhere else", async () => {
    const { written, section } = await adoptedFrom(
      [
        { ...MASTER, directives: ["WorkingDirectory=/opt/site", "ExecStartPre=/bin/sh prepare.sh"], directory: "/opt/site" },
        { ...AGENT, flags: { ...AGENT.flags, ip_discovery_command: "./address" }, directory: "/opt/100%" },
        { ...MARATHON, openForWriting: ["/srv/marathon/logs/marathon.log"], directory: "/srv/marathon" },
        { ...METRONOME, javaOpts: ["-XX:HeapDumpPath=dumps"], directory: "/srv/metronome" },
      ],
      files,
      { ...ZOOKEEPER, javaOpts: ["-javaagent:agents/exporter.jar"], directory: "/opt/zookeeper" },
    );
    const machine = written();
    const services = {
      zookeeper: "zookeeper",
      master: "mesos-master",
      agent: "mesos-slave",
      marathon: "marathon",
      metronome: "metronome",
    };
    const directories = Object.entries(services).map(([kind, name]) =>
      directoryOf(machine.start(kind as DaemonSpec["kind"], name)),
    );
    expect(directories).toEqual(["/opt/zookeeper", "/opt/site", "/opt/100%%", "/srv/marathon", "/srv/metronome"]);
    expect(section(UNCHECKED)).toContain("stays /opt/zookeeper, because these depend on it: -javaagent.");
    expect(section(FIRST)).toBe("");
  });

  test("keeps the root directory with upstart too", async () => {
    const relative = { javaOptions: ["-javaagent:opt/exporter.jar"], workingDirectory: "/", relativePaths: ["-javaagent"] };
    const usual = inventory({ zooKeeper: (id) => zooKeeper(id, {}, relative), agents: [] });
    const machines = usual.machines.map((each) => ({
      ...each,
      system: { ...each.system, version: "14.04", init: "upstart" as const },
    }));
    const { cluster, section } = await generated({ ...usual, machines });
    expect(cluster.machine("master-1").file("/etc/init/zookeeper.conf").content).toMatch(/^ *cd '?\/'?$/m);
    expect(section(FIRST)).toBe("");
  });

  test("stops the plan if the working directory is lost", async () => {
    const { section, isSafe } = await adoptedFrom([{ ...master, directory: "/opt/mesos (deleted)" }], files, {
      ...ZOOKEEPER,
      javaOpts: ["-javaagent:agents/exporter.jar"],
    });
    expect(section(FIRST).match(/\S+(?= has a relative path)/g)).toEqual(["-javaagent", "credentials"]);
    expect(isSafe).toBe(false);
  });
});
