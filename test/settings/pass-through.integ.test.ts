import { execFileSync } from "child_process";
import { TerraformStack, TerraformVariable, Token } from "cdktf";
import {
  ClusterSecurity,
  JenkinsMesos,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MetronomeService,
  NodeGroup,
  Secret,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack } from "../support/cluster";
import { settingsOf } from "../support/formats/unit-file";
import { machineConfigs } from "../support/stacks/machine-configs";

const SERVICES = ["zookeeper", "mesos-master", "mesos-agent", "marathon", "metronome", "jenkins", "traefik"] as const;
type Service = (typeof SERVICES)[number];
type Settings = Partial<Record<Service, object>>;

/** All daemons except the agent on one machine. In a hardened cluster, Traefik has its own, and there is no Jenkins. */
function cluster(settings: Settings, isClosed = false, stack = newStack()): TerraformStack {
  const network = newNetwork(stack);
  const nodes = new NodeGroup(stack, "Nodes", { network, size: 1, instanceType: "m5.2xlarge" });
  const shared = isClosed ? {} : { nodes };
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...settings.zookeeper });
  const security = isClosed ? ClusterSecurity.closed({ parameters: "/mesos/test" }) : ClusterSecurity.open();
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security, ...settings["mesos-master"] });
  new MesosAgentPool(stack, "Agents", { masters, ...settings["mesos-agent"] });
  const marathon = new MarathonService(stack, "Marathon", { masters, ...settings.marathon });
  new MetronomeService(stack, "Metronome", { masters, ...settings.metronome });
  new TraefikDiscovery(stack, "Traefik", { marathon, domain: "apps.example.com", ...shared, ...settings.traefik });
  if (!isClosed) {
    const administrator = { password: Secret.fromParameter("/jenkins") };
    const agentTemplates = [{ label: "mesos" }];
    new JenkinsMesos(stack, "Jenkins", { masters, nodes, httpPort: 8090, administrator, agentTemplates, ...settings.jenkins });
  }
  return stack;
}

/** The files of both machines. */
function machineWith(settings: Settings) {
  const files = SynthesizedCluster.fromStack(cluster(settings)).machines.flatMap((machine) => machine.files);
  return { files, file: (path: string) => files.filter((file) => file.path === path)[0] };
}

const plain = machineWith({});
const TEXT = `a "b" 'c' $HOME \${d} %{e} %n \\n \`f\` é`;
const UNITS = "/usr/local/lib/systemd/system";

const EXTRA: Record<Service, object> = {
  zookeeper: { extraConfig: { globalOutstandingLimit: "2000" }, javaOpts: ["-XX:ErrorFile=/tmp/%p.log"], dataDir: "/data/zk" },
  "mesos-master": { extraFlags: { new_flag: TEXT } },
  "mesos-agent": { extraFlags: { new_flag: true } },
  marathon: { extraFlags: { new_option: "10", new_switch: "" } },
  metronome: {},
  jenkins: { extraFlags: { sessionTimeout: "60" } },
  traefik: { extraFlags: { "metrics.prometheus": "", "accessLog.filePath": '/a "b" $c %d \\e' } },
};

describe.each(SERVICES)("%s", (service) => {
  const settings = { [service]: { environment: { GREETING: TEXT }, limits: { nofile: 65_536, core: -1 }, ...EXTRA[service] } };
  const machine = machineWith(settings);
  const dropIn = machine.file(`/etc/systemd/system/${service}.service.d/process.conf`).content;

  test("gets limits, and variables as text", () => {
    expect(dropIn).toContain("LimitCORE=infinity\nLimitNOFILE=65536\n");
    const { content } = machine.file(settingsOf(dropIn, "Service", "EnvironmentFile")[0]);
    expect(execFileSync("sh", ["-c", `${content}printf %s "$GREETING"`], { encoding: "utf8" })).toBe(TEXT);
  });

  test("is the only service that the change restarts", () => {
    const changed = machine.files.filter(
      (file) => !plain.files.some(({ path, content }) => path === file.path && content === file.content),
    );
    const restartTriggers = [...machineConfigs(cluster(settings)).values()].flatMap((config) => config.restartTriggers);
    const isChanged = (input: string) =>
      changed.some(({ path }) => path === input || (input.endsWith("/") && path.startsWith(input)));
    expect(restartTriggers.filter(({ inputs }) => inputs.some(isChanged)).map((each) => each.service)).toEqual([service]);
  });
});

test("writes flags, keys, and options where each daemon reads them", () => {
  // Only this version has its flags in its unit.
  const traefik = { ...EXTRA.traefik, binary: { version: "1.7.33" } };
  const machine = machineWith({ ...EXTRA, traefik, "mesos-agent": { ...EXTRA["mesos-agent"], limits: { nofile: 65_536 } } });
  const content = (path: string) => machine.file(path).content;
  expect(content("/etc/mesos-master/new_flag")).toBe(`${TEXT}\n`);
  expect(content("/etc/mesos-agent/new_flag")).toBe("true\n");
  expect(content("/etc/default/mesos-agent")).toContain("ULIMIT='-n 65536'\n");
  expect(content("/etc/default/marathon")).toContain('MARATHON_NEW_OPTION="10"\nMARATHON_NEW_SWITCH=\n');
  expect(content("/etc/systemd/system/jenkins.service.d/mesos-constructs.conf")).toContain('"JENKINS_OPTS=--sessionTimeout=60"');
  expect(content(`${UNITS}/traefik.service`)).toContain(
    String.raw`"--accessLog.filePath=/a \"b\" $$c %%d \\e" --metrics.prometheus`,
  );
  expect(content(`${UNITS}/zookeeper.service`)).toContain(' "-XX:ErrorFile=/tmp/%%p.log" -cp ');
  expect(content("/etc/zookeeper/conf/zoo.cfg")).toMatch(/\ndataDir=\/data\/zk\n[^]*\nglobalOutstandingLimit=2000\n$/);
  expect(content(`${UNITS}/data-volume-zookeeper.service`)).toContain(" /data/zk zookeeper 0750\n");
});

test.each<[Service, string]>([
  ["mesos-master", "/etc/default/mesos-master"],
  ["mesos-agent", "/etc/default/mesos"],
  ["marathon", "/etc/default/marathon"],
  ["metronome", "/etc/default/metronome"],
  ["jenkins", "/etc/systemd/system/jenkins.service.d/mesos-constructs.conf"],
])("%s rejects every variable that the library writes to %s", (service, path) => {
  const names = plain.file(path).content.match(/(?<=^|^Environment=")[A-Z_]+(?==)/gm) ?? [];
  expect(names.length).toBeGreaterThan(1);
  for (const name of names) {
    expect(() => cluster({ [service]: { environment: { [name]: "1" } } })).toThrow(`the library manages, got "${name}"`);
  }
});

test("ZooKeeper rejects every key that the library writes", () => {
  for (const key of plain.file("/etc/zookeeper/conf/zoo.cfg").content.match(/^[\w.]+(?==)/gm) ?? [""]) {
    expect(() => cluster({ zookeeper: { extraConfig: { [key]: "1" } } })).toThrow(`the library manages, got "${key}"`);
  }
});

test.each<[Service, object, string]>([
  ["mesos-master", { extraFlags: { offer_timeout: "1mins" } }, "use flags.offerTimeout"],
  ["mesos-master", { extraFlags: { authenticate: "false" } }, "use flags.authenticateFrameworks"],
  ["mesos-master", { extraFlags: { "no-authenticate_agents": "" } }, "in lower case, without hyphens"],
  ["mesos-master", { extraFlags: { acls: "{}" } }, "set the property `acls`"],
  ["mesos-master", { extraFlags: { "../passwd": "" } }, "each name in extraFlags must be"],
  ["mesos-master", { extraFlags: { a: "b\nc" } }, "extraFlags.a must be one line of text"],
  ["mesos-master", { flags: { newFlag: 1 } }, "use extraFlags"],
  ["mesos-agent", { environment: { MESOS_SWITCH_USER: "false" } }, "use flags.switchUser"],
  ["mesos-agent", { environment: { SSL_ENABLED: "false" } }, "use libprocess.sslEnabled"],
  ["mesos-agent", { environment: { https_proxy: "http://a" } }, "use `proxy`"],
  ["mesos-agent", { environment: { "A B": "c" } }, "each name in environment must be"],
  ["mesos-agent", { limits: { files: 1 } }, "each name in limits must be one of"],
  ["mesos-agent", { limits: { nofile: -1 } }, "limits.nofile must be a whole number from 1024 to 1048576"],
  ["marathon", { extraFlags: { disable_http: "" } }, "use options.disableHttp"],
  ["marathon", { extraFlags: { cmd_http_credentials: "a:b" } }, "`httpCredentials`"],
  ["marathon", { environment: { MARATHON_NEW_OPTION: "1" } }, "use extraFlags"],
  ["marathon", { environment: { MESOSPHERE_HTTP_CREDENTIALS: "a:b" } }, "use httpCredentials"],
  ["metronome", { environment: { LIBPROCESS_SSL_ENABLED: "0" } }, "use `tls`"],
  ["metronome", { options: { newOption: 1 } }, "use environment"],
  ["jenkins", { extraFlags: { httpPort: "1" } }, "use httpPort"],
  ["jenkins", { extraFlags: { a: "$(b)" } }, "extraFlags.a must be letters"],
  ["traefik", { extraFlags: { "MARATHON.exposedbydefault": "true" } }, "use exposedByDefault"],
  ["traefik", { extraFlags: { entryPoints: "Name:a" } }, "use httpPort"],
  ["zookeeper", { javaOpts: ["-Xmx1g"] }, "use heapSize"],
  ["zookeeper", { javaOpts: ["-Dzookeeper.4lw.commands.whitelist=*"] }, "use fourLetterWordWhitelist"],
  ["zookeeper", { extraConfig: { dataLogDir: "/a" } }, "use dataDir"],
  ["zookeeper", { dataDir: "/var/lib" }, "dataDir must be"],
  ["zookeeper", { dataDir: "/tmp/zookeeper" }, "dataDir must be"],
  ["zookeeper", { dataDir: "/var/lib/mesos" }, "set a different directory"],
])("%s rejects %j", (service, props, message) => {
  expect(() => cluster({ [service]: props })).toThrow(message);
});

test.each<Settings>([
  { zookeeper: { extraConfig: { skipACL: "yes" } } },
  { zookeeper: { javaOpts: ["-Dzookeeper.DigestAuthenticationProvider.superDigest=super:a"] } },
  { traefik: { extraFlags: { "providers.rest": "" } } },
  { traefik: { binary: { version: "1.7.33" }, extraFlags: { rest: "" } } },
])("only a hardened cluster rejects %j", (settings) => {
  cluster(settings);
  expect(() => cluster(settings, true)).toThrow("`security: ClusterSecurity.open()`");
});

test("accepts references as values, and names a map that is one reference", () => {
  const stack = newStack();
  const { stringValue, value } = new TerraformVariable(stack, "given", {});
  cluster({ zookeeper: { environment: { A: stringValue } } }, false, stack);
  expect(
    SynthesizedCluster.fromStack(stack)
      .machines.map(({ text }) => text)
      .join(),
  ).toMatch(/A="\$\{.*var\.given/);
  expect(() => cluster({ zookeeper: { environment: Token.asStringMap(value) } })).toThrow(
    "environment must be a map with literal keys",
  );
});

test("docker_config in extraFlags can only name a file, and only if no property sets the flag", () => {
  const extraFlags = { docker_config: "file:///etc/logins.json" };
  const agents = (settings: object) => () => cluster({ "mesos-agent": settings });
  expect(machineWith({ "mesos-agent": { extraFlags } }).file("/etc/mesos-agent/docker_config").content).toBe(
    "file:///etc/logins.json\n",
  );
  expect(agents({ extraFlags: { docker_config: "{}" } })).toThrow("use flags.dockerConfig");
  expect(agents({ extraFlags, flags: { dockerConfig: { auths: {} } } })).toThrow("use flags.dockerConfig");
});
