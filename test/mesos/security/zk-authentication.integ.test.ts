import { readFileSync, statSync } from "fs";
import { userInfo } from "os";
import { join } from "path";
import {
  ClusterSecurity,
  JenkinsMesos,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MetronomeService,
  NativeJavaLibrary,
  NodeGroup,
  OperatingSystem,
  Secret,
  ZkAuthentication,
  ZooKeeperEnsemble,
} from "../../../lib";
import { masterUrlOrFile } from "../../../lib/mesos/security/zk-authentication";
import { SynthesizedCluster, SynthesizedMachine } from "../../../lib/testing";
import { writeSecretFiles } from "../../fakes/secrets/write-secret-files";
import { LEAST, plugin } from "../../jenkins/jenkinses";
import { archive, LIBRARY } from "../../marathon/marathons";
import { archive as metronome } from "../../metronome/metronomes";
import { AGENT_PLUGINS } from "../../support/agent-plugins";
import { newNetwork, newStack } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { missingSystemdReader, readBySystemd, sourcedByBash } from "../../support/formats/environment-file";
import { inFolder } from "../../support/tools";
import { withMasters, withZooKeeper } from "../clusters";

const zkAuthentication = { username: "mesos", password: Secret.fromParameter("/mesos/zookeeper") };
const SERVERS = [1, 2, 3].map((n) => `zookeeper-${n}.mesos.example.internal:2181`).join(",");
const URL = `zk://mesos:<zkUrl /mesos/zookeeper>@${SERVERS}/mesos\n`;

interface Described {
  readonly path: string;
  readonly mode: string;
  readonly owner: string;
  readonly content: ReadonlyArray<{ readonly text?: string; readonly secret?: string; readonly escape?: string }>;
}

/** The files with ZooKeeper's URL on a machine, with their mode and owner. */
function urls(machine: SynthesizedMachine): Record<string, string> {
  const { content } = machine.files.find(({ path }) => path === "/etc/mesos-constructs/secrets.json") ?? { content: "[]" };
  const files = (JSON.parse(content) as Described[]).filter(({ path }) => /zk$/.test(path));
  return Object.fromEntries(
    files.map(({ path, mode, owner, content: pieces }) => [
      `${path} ${mode} ${owner}`,
      pieces.map(({ text, secret, escape }) => text ?? `<${escape} ${secret}>`).join(""),
    ]),
  );
}

const machinesOf = ({ stack }: { stack: ReturnType<typeof newStack> }) => {
  const cluster = SynthesizedCluster.fromStack(stack);
  return (name: string) => cluster.machines.find((machine) => machine.name.startsWith(name)) as SynthesizedMachine;
};
const paths = (machine: SynthesizedMachine) => machine.files.map(({ path }) => path);
const needsSecrets = (machine: SynthesizedMachine) =>
  paths(machine)
    .filter((path) => path.endsWith("/secrets.conf"))
    .map((path) => path.split("/").at(-2));

/** Masters and agents, and optionally a framework. */
function cluster(add: (made: ReturnType<typeof withMasters>) => void = () => undefined) {
  const made = withMasters({ zkAuthentication });
  new MesosAgentPool(made.stack, "Agents", { masters: made.masters });
  add(made);
  return machinesOf(made);
}

describeUnless(missingSystemdReader, "the ZooKeeper password", () => {
  test("is in a file that only root can read on masters", () => {
    const master = cluster()("masters-1");
    expect(urls(master)).toEqual({ "/etc/mesos/zk 0400 root": URL });
    expect(paths(master)).not.toContain("/etc/mesos/zk");
    expect(needsSecrets(master)).toContain("mesos-master.service.d");
    const expected = { PORT: "5050", MESOS_ZK: "file:///etc/mesos/zk" };
    const { content } = master.file("/etc/default/mesos-master");
    // The wrapper turns ZK into an argument, and passes other variables on.
    expect(sourcedByBash(content)).toEqual(expected);
    expect(readBySystemd(content)).toEqual(expected);
  });

  test("is in a file that only root can read on agents", () => {
    const agent = cluster()("agents");
    expect(urls(agent)).toEqual({ "/etc/mesos/zk 0400 root": URL });
    expect(paths(agent)).not.toContain("/etc/mesos/zk");
    expect(needsSecrets(agent)).toEqual(["mesos-agent.service.d"]);
    const { content } = agent.file("/etc/default/mesos-agent");
    expect(sourcedByBash(content)).toEqual({ MESOS_MASTER: "file:///etc/mesos/zk" });
    expect(readBySystemd(content)).toEqual({ MESOS_MASTER: "file:///etc/mesos/zk" });
  });

  test("is on agents of imported masters", () => {
    const { stack, zooKeeper } = withZooKeeper();
    const attributes = { zooKeeper, securityGroupId: "sg-1" };
    const masters = MesosMasters.fromMesosMastersAttributes(stack, "Corp", { ...attributes, zkAuthentication });
    new MesosAgentPool(stack, "Agents", { masters });
    expect(urls(machinesOf({ stack })("agents"))).toEqual({ "/etc/mesos/zk 0400 root": URL });
    expect(masters.zkUrl).toBe(`zk://${SERVERS}/mesos`);
  });

  test("is in one file for a master and an agent on the same machine", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), instanceType: undefined });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper,
      zkAuthentication,
      workDir: "/srv/master",
      security: ClusterSecurity.open(),
    });
    new MesosAgentPool(stack, "Agents", { nodes, masters });
    const machine = machinesOf({ stack })("nodes-1");
    expect(Object.keys(urls(machine))).toEqual(["/etc/mesos/zk 0400 root"]);
    expect(needsSecrets(machine)).toEqual(["mesos-agent.service.d", "mesos-master.service.d"]);
  });

  test("is in a separate file for each framework", () => {
    const of = cluster(({ stack, masters }) => {
      const common = { masters, size: 1, nativeJavaLibrary: LIBRARY };
      new MarathonService(stack, "Marathon", { ...common, packages: archive() });
      new MetronomeService(stack, "Metronome", { ...common, archive: metronome() });
    });
    expect(urls(of("marathon"))).toEqual({ "/etc/marathon/mesos-zk 0400 marathon": URL });
    expect(of("marathon").file("/etc/default/marathon").content).toContain('MARATHON_MASTER="file:///etc/marathon/mesos-zk"\n');
    expect(urls(of("metronome"))).toEqual({ "/etc/metronome/mesos-zk 0400 metronome": URL });
    expect(of("metronome").file("/etc/default/metronome").content).toContain(
      'METRONOME_MESOS_MASTER_URL="file:///etc/metronome/mesos-zk"\n',
    );
    for (const name of ["marathon", "metronome"]) {
      expect(needsSecrets(of(name))).toEqual([`${name}.service.d`]);
    }
  });

  test("is on Jenkins machines only if the plugin uses libmesos", () => {
    const old = cluster(({ stack, masters }) => {
      const plugins = [plugin("mesos", "1.0.0"), plugin("credentials", "2.1.18"), plugin("metrics", "4.0.2.6"), ...AGENT_PLUGINS];
      const nativeJavaLibrary = NativeJavaLibrary.file("/opt/mesos/libmesos.so");
      new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, plugins, nativeJavaLibrary });
    })("jenkins");
    expect(urls(old)).toEqual({ "/etc/jenkins/mesos-zk 0400 jenkins": URL });
    expect(old.file("/etc/jenkins/mesos-cloud.xml").content).toContain("<master>file:///etc/jenkins/mesos-zk</master>");
    const current = cluster(({ stack, masters }) => new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST }))("jenkins");
    expect(urls(current)).toEqual({});
    expect(JSON.parse(current.file("/etc/jenkins/relay.json").content).zkUrl).toBe(`zk://${SERVERS}/mesos`);
  });

  test("can contain special characters", () => {
    const password = "p@ss:w ord?#%2F$`\"'\\{}";
    inFolder((folder) => {
      const file = { path: join(folder, "zk"), owner: userInfo().username, before: [] };
      const authentication = { username: "m@sos", password: Secret.unsafePlainText(password) };
      const { url, secretFiles } = masterUrlOrFile({ zkUrl: "zk://a:2181,b:2181/mesos", zkAuthentication: authentication }, file);
      expect(url).toBe(`file://${folder}/zk`);
      expect(writeSecretFiles("python3", folder, secretFiles).output).toBe("");
      expect(readFileSync(file.path, "utf8")).toBe(`zk://m@sos:${password}@a:2181,b:2181/mesos\n`);
      expect((statSync(file.path).mode & 0o777).toString(8)).toBe("400");
    });
  });
});

test("the table of machines distinguishes clusters with passwords", () => {
  const { stack, zooKeeper } = withZooKeeper();
  for (const [cluster, id] of [
    ["production", "Production"],
    ["staging", "Staging"],
  ]) {
    const masters = new MesosMasters(stack, id, {
      zooKeeper,
      cluster,
      zkPath: `/${cluster}`,
      zkAuthentication,
      size: 1,
      security: ClusterSecurity.open(),
    });
    new MesosAgentPool(stack, `${id}Agents`, { masters });
  }
  const rows = SynthesizedCluster.fromStack(stack).table.split("\n");
  const clusterOf = (host: string) => rows.find((row) => row.includes(` ${host}`))?.match(/production|staging/)?.[0];
  expect(clusterOf("productionagents")).toBe("production");
  expect(clusterOf("stagingagents")).toBe("staging");
  expect(clusterOf("zookeeper-1")).toBeUndefined();
});

describe("rejects", () => {
  const masters = (authentication: object) => () =>
    withMasters({ zkAuthentication: { ...zkAuthentication, ...authentication } as ZkAuthentication });

  test.each(["", "a:b", "a/b", "a b", "ä", "a\n"])("the user %j", (username) => {
    expect(masters({ username })).toThrow(
      `[test/Masters] zkAuthentication.username must be printable ASCII without spaces, colons, and slashes, got ${JSON.stringify(username)}; `,
    );
  });

  test("a password in plain text", () => {
    expect(masters({ password: "secret" })).toThrow(
      /^\[test\/Masters\] zkAuthentication\.password must be a reference to a secret(?!.*"secret")/,
    );
  });

  test("versions that show the password", () => {
    const packages = (version: string) => MesosPackages.mesosphere({ version });
    const machines = { operatingSystem: OperatingSystem.UBUNTU_16_04 };
    const message = (path: string) =>
      `[test/${path}] zkAuthentication requires Mesos 1.5.0, because earlier versions show the password in their log and at /flags, ` +
      'got "1.4.3"; use newer packages, or omit zkAuthentication';
    const made = (version: string) => withMasters({ ...machines, packages: packages(version), zkAuthentication });
    expect(() => made("1.4.3")).toThrow(message("Masters"));
    const { stack, masters: young } = made("1.5.0");
    expect(() => new MesosAgentPool(stack, "Agents", { ...machines, masters: young, packages: packages("1.4.3") })).toThrow(
      message("Agents"),
    );
  });
});
