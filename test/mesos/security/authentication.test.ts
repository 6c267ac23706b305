import {
  AclEntity,
  ClusterSecurity,
  DefaultSetting,
  MachineAccess,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MetronomeService,
  NodeGroup,
  OperatingSystem,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { OPERATOR_FILE } from "../../../lib/mesos/security/authentication-features";
import { SynthesizedCluster, SynthesizedMachine } from "../../../lib/testing";
import { archive, LIBRARY } from "../../marathon/marathons";
import { archive as metronome } from "../../metronome/metronomes";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";
import { settingsOf } from "../../support/formats/unit-file";
import { withMasters } from "../clusters";

const secret = (name: string) => Secret.fromParameter(`/mesos/${name}`);
const ADMIN = { principal: "admin", secret: secret("admin") };
const AGENTS = { principal: "agents", secret: secret("agents") };
const MARATHON = { principal: "marathon", secret: secret("marathon") };

/** The secret files of a machine, with names in place of secrets. */
function secretFiles(machine: SynthesizedMachine): Record<string, unknown> {
  const { content } = machine.files.find(({ path }) => path === "/etc/mesos-constructs/secrets.json") ?? { content: "[]" };
  const files = JSON.parse(content) as Array<{
    path: string;
    mode: string;
    owner: string;
    content: Array<Record<string, string>>;
  }>;
  return Object.fromEntries(
    files.map((file) => [
      `${file.path} ${file.mode} ${file.owner}`,
      file.content.map(({ text, secret: name }) => text ?? `<${name}>`).join(""),
    ]),
  );
}

function flagFiles(machine: SynthesizedMachine, service: string): Record<string, string> {
  const files = machine.files.filter(({ path }) => path.startsWith(`/etc/${service}/`));
  return Object.fromEntries(files.map(({ path, content }) => [path.split("/")[3], content.trimEnd()]));
}

function cluster(authentication: object | undefined, frameworks: "shared" | "own" | "none" = "none", agents: object = {}) {
  const made = withMasters({ authentication, instanceType: "m6i.large", ignoreDefaults: [DefaultSetting.ACCESS] });
  const { stack, masters } = made;
  new MesosAgentPool(stack, "Agents", { masters, ...agents });
  if (frameworks !== "none") {
    const size = frameworks === "own" ? 1 : undefined;
    new MarathonService(stack, "Marathon", {
      masters,
      size,
      packages: archive(),
      nativeJavaLibrary: LIBRARY,
      authentication: MARATHON,
    });
  }
  const machines = SynthesizedCluster.fromStack(stack).machines;
  const named = (name: string) => machines.find((machine) => machine.name.startsWith(name)) as SynthesizedMachine;
  return { ...made, master: named("masters-1"), agent: named("agents"), marathon: named("marathon") };
}

const EVERYBODY = { agents: AGENTS, credentials: [ADMIN] };

test("requires authentication from frameworks, agents, and HTTP clients", () => {
  const { master, agent } = cluster(EVERYBODY);
  expect(flagFiles(master, "mesos-master")).toMatchObject({
    authenticate_frameworks: "true",
    authenticate_http_frameworks: "true",
    http_framework_authenticators: "basic",
    authenticate_agents: "true",
    authenticate_http_readonly: "true",
    authenticate_http_readwrite: "true",
    credentials: "/etc/mesos/credentials",
  });
  expect(flagFiles(agent, "mesos-agent")).toMatchObject({
    credential: "/etc/mesos/credential",
    authenticate_http_readonly: "true",
    authenticate_http_readwrite: "true",
    http_credentials: "/etc/mesos/http-credentials",
  });
  expect(flagFiles(agent, "mesos-agent")).not.toHaveProperty("credentials");
});

test("gives executors tokens if the agent's endpoints require authentication", () => {
  const acls = { permissive: false, runTasks: [{ principals: AclEntity.ANY, users: AclEntity.ANY }] };
  const { stack, agent } = cluster(EVERYBODY, "none", { acls });
  expect(flagFiles(agent, "mesos-agent")).toMatchObject({
    authenticate_http_executors: "true",
    jwt_secret_key: "/etc/mesos/executor-key",
  });
  const dropIn = agent.file("/etc/systemd/system/mesos-agent.service.d/executor-key.conf").content;
  expect(settingsOf(dropIn, "Unit", "Requires")).toEqual(["mesos-agent-executor-key.service"]);
  expect(settingsOf(dropIn, "Unit", "After")).toEqual(["mesos-agent-executor-key.service"]);
  expect(warnings(stack).join("\n")).not.toContain("task groups");
  const open = cluster({ ...EVERYBODY, http: false }, "own", { acls });
  expect(flagFiles(open.agent, "mesos-agent")).not.toHaveProperty("authenticate_http_executors");
  expect(open.agent.files.map(({ path }) => path).join()).not.toContain("executor-key");
  expect(warnings(open.stack).join("\n")).toContain("add entries if executors run task groups");
});

test("requires no tokens from executors before Mesos 1.3.0", () => {
  const operatingSystem = OperatingSystem.UBUNTU_16_04;
  const { agent } = cluster(EVERYBODY, "none", { operatingSystem, packages: MesosPackages.mesosphere({ version: "1.2.3" }) });
  expect(flagFiles(agent, "mesos-slave")).toMatchObject({ authenticate_http_readwrite: "true" });
  expect(flagFiles(agent, "mesos-slave")).not.toHaveProperty("authenticate_http_executors");
});

test("writes credentials to files that only root can read", () => {
  const { master, agent } = cluster(EVERYBODY);
  const [[name, text]] = Object.entries(secretFiles(master));
  expect(name).toBe("/etc/mesos/credentials 0400 root");
  expect(JSON.parse(String(text))).toEqual({
    credentials: [
      { principal: "admin", secret: "</mesos/admin>" },
      { principal: "agents", secret: "</mesos/agents>" },
    ],
  });
  const ofAgent = secretFiles(agent);
  expect(Object.keys(ofAgent)).toEqual(["/etc/mesos/credential 0400 root", "/etc/mesos/http-credentials 0400 root"]);
  expect(Object.values(ofAgent).map((content) => JSON.parse(String(content)) as unknown)).toEqual([
    { principal: "agents", secret: "</mesos/agents>" },
    { credentials: [{ principal: "admin", secret: "</mesos/admin>" }] },
  ]);
  for (const [machine, service] of [
    [master, "mesos-master"],
    [agent, "mesos-agent"],
  ] as const) {
    expect(machine.file(`/etc/systemd/system/${service}.service.d/secrets.conf`).content).toContain("Requires=secrets.service");
  }
});

test.each(["shared", "own"] as const)("registers a framework that is created later (machines: %s)", (machines) => {
  const { stack, master, marathon } = cluster(EVERYBODY, machines);
  const text = secretFiles(master)["/etc/mesos/credentials 0400 root"];
  expect(JSON.parse(String(text))).toMatchObject({
    credentials: [{ principal: "admin" }, { principal: "agents" }, { principal: "marathon", secret: "</mesos/marathon>" }],
  });
  expect(secretFiles(machines === "own" ? marathon : master)).toMatchObject({
    "/etc/marathon/mesos-secret 0400 marathon": "</mesos/marathon>",
  });
  const { policy } = Synthesized.of(stack).resource("aws_iam_role_policy", "Masters/Nodes/secrets");
  expect(String(policy)).toContain("parameter/mesos/marathon");
});

test("registers frameworks that authenticate voluntarily", () => {
  const { master, agent } = cluster(undefined, "own");
  expect(flagFiles(master, "mesos-master")).toMatchObject({ credentials: "/etc/mesos/credentials" });
  expect(flagFiles(master, "mesos-master")).not.toHaveProperty("authenticate_frameworks");
  expect(JSON.parse(String(secretFiles(master)["/etc/mesos/credentials 0400 root"]))).toMatchObject({
    credentials: [{ principal: "marathon" }],
  });
  expect(secretFiles(agent)).toEqual({});
  expect(secretFiles(cluster(undefined).master)).toEqual({});
});

test("can register credentials before it requires them", () => {
  const { master, agent } = cluster({ frameworks: false, http: false, credentials: [ADMIN, AGENTS] });
  expect(Object.keys(flagFiles(master, "mesos-master")).filter((flag) => /authenticat|credential/.test(flag))).toEqual([
    "credentials",
  ]);
  expect(JSON.parse(String(secretFiles(master)["/etc/mesos/credentials 0400 root"]))).toMatchObject({
    credentials: [{ principal: "admin" }, { principal: "agents" }],
  });
  expect(secretFiles(agent)).toEqual({});
});

test("keeps custom credentials in flags", () => {
  const { stack, masters } = withMasters({ flags: { credentials: "/etc/own" } });
  const framework = { masters, size: 1, packages: archive(), nativeJavaLibrary: LIBRARY, authentication: MARATHON };
  new MarathonService(stack, "Marathon", framework);
  const master = SynthesizedCluster.fromStack(stack).machines.find(({ name }) => name === "masters-1") as SynthesizedMachine;
  expect(flagFiles(master, "mesos-master")).toMatchObject({ credentials: "/etc/own" });
  expect(secretFiles(master)).toEqual({});
});

describe("authentication.operator", () => {
  const OPERATOR = { principal: "operator", secret: secret("operator") };
  const principals = (text: unknown) =>
    (JSON.parse(String(text)) as { credentials: Array<{ principal: string }> }).credentials.map(({ principal }) => principal);

  test("is registered everywhere, and in a file on the masters only", () => {
    const { master, agent } = cluster({ agents: AGENTS, operator: OPERATOR });
    const { [`${OPERATOR_FILE} 0600 root`]: file, "/etc/mesos/credentials 0400 root": known } = secretFiles(master);
    expect(JSON.parse(String(file))).toEqual({ principal: "operator", secret: "</mesos/operator>" });
    expect(principals(known)).toEqual(["agents", "operator"]);
    expect(Object.keys(secretFiles(agent))).toEqual(["/etc/mesos/credential 0400 root", "/etc/mesos/http-credentials 0400 root"]);
    expect(principals(secretFiles(agent)["/etc/mesos/http-credentials 0400 root"])).toEqual(["operator"]);
  });

  test("can be one of the credentials", () => {
    const { master, agent } = cluster({ credentials: [ADMIN], operator: ADMIN });
    expect(secretFiles(master)).toHaveProperty([`${OPERATOR_FILE} 0600 root`]);
    expect(principals(secretFiles(master)["/etc/mesos/credentials 0400 root"])).toEqual(["admin"]);
    expect(principals(secretFiles(agent)["/etc/mesos/http-credentials 0400 root"])).toEqual(["admin"]);
  });

  test("works without mandatory authentication and with custom credentials", () => {
    const open = cluster({ frameworks: false, http: false, operator: OPERATOR });
    expect(Object.keys(secretFiles(open.master))).toEqual([`${OPERATOR_FILE} 0600 root`, "/etc/mesos/credentials 0400 root"]);
    const { stack } = withMasters({
      authentication: { frameworks: false, http: false, operator: OPERATOR },
      flags: { credentials: "/etc/own", authenticateHttpReadwrite: true },
    });
    const master = SynthesizedCluster.fromStack(stack).machines.find(({ name }) => name === "masters-1") as SynthesizedMachine;
    expect(Object.keys(secretFiles(master))).toEqual([`${OPERATOR_FILE} 0600 root`]);
  });
});

test("can exclude frameworks, agents, or HTTP", () => {
  const { master, agent } = cluster({ frameworks: false, credentials: [ADMIN] });
  expect(Object.keys(flagFiles(master, "mesos-master")).filter((flag) => flag.includes("authenticat"))).toEqual([
    "authenticate_http_readonly",
    "authenticate_http_readwrite",
  ]);
  expect(flagFiles(agent, "mesos-agent")).not.toHaveProperty("credential");
  const { master: other } = cluster({ http: false }, "own");
  expect(Object.keys(flagFiles(other, "mesos-master")).filter((flag) => flag.includes("authenticat"))).toEqual([
    "authenticate_frameworks",
    "authenticate_http_frameworks",
    "http_framework_authenticators",
  ]);
});

test("applies the settings of imported masters to agents and frameworks", () => {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network });
  const masters = MesosMasters.fromMesosMastersAttributes(stack, "Masters", {
    zooKeeper,
    securityGroupId: "sg-1",
    authentication: { agents: AGENTS, http: false },
  });
  new MesosAgentPool(stack, "Agents", { masters });
  const framework = { masters, archive: metronome(), nativeJavaLibrary: LIBRARY, size: 1 };
  expect(() => new MetronomeService(stack, "Metronome", framework)).toThrow(
    /^\[.*Metronome\] authentication is required by the masters/,
  );
  const [agent] = SynthesizedCluster.fromStack(stack).machines.filter(({ name }) => name.startsWith("agents"));
  expect(Object.keys(secretFiles(agent))).toEqual(["/etc/mesos/credential 0400 root"]);
});

describe("rejects", () => {
  const framework = (authentication: object | undefined, masterAuthentication: object = EVERYBODY) => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), instanceType: "m6i.large" });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper,
      authentication: masterAuthentication,
      security: ClusterSecurity.open(),
    });
    const props = { masters, packages: archive(), nativeJavaLibrary: LIBRARY, authentication };
    new MarathonService(stack, "Marathon", props as ConstructorParameters<typeof MarathonService>[2]);
  };

  test.each<[string, () => unknown, RegExp]>([
    [
      "a framework without authentication",
      () => framework(undefined),
      /^\[.*Marathon\] authentication is required by the masters .*Masters; set it to a principal and a secret/,
    ],
    [
      "a principal with two secrets",
      () => framework({ principal: "admin", secret: secret("other") }),
      /^\[.*Marathon\] a principal must have the same secret as in .*Masters, got "admin"; use the same secret/,
    ],
    [
      "HTTP authentication without credentials",
      () => cluster({ agents: AGENTS }),
      /Masters\] authentication.http requires credentials, because nobody could use/,
    ],
    [
      "an operator with two secrets",
      () => cluster({ credentials: [ADMIN], operator: { principal: "admin", secret: secret("other") } }),
      /Masters\] a principal must have the same secret as in .*Masters, got "admin"/,
    ],
    [
      "an operator without a principal",
      () => cluster({ operator: { principal: "", secret: secret("a") } }),
      /authentication\.operator\.principal must be a name without spaces/,
    ],
    [
      "authentication of frameworks without credentials",
      () => cluster({ http: false }),
      /Masters\] authentication\.credentials must not be empty, because masters would not start; add the credentials/,
    ],
    [
      "an agent flag for the same setting",
      () => cluster(EVERYBODY, "none", { flags: { authenticateHttpExecutors: false } }),
      /Agents\] .*flags\.authenticateHttpExecutors/,
    ],
    [
      "a principal without a secret",
      () => cluster({ credentials: [{ principal: "a" }] }),
      /credentials\[0\]\.secret is required/,
    ],
    [
      "a secret in plain text",
      () => cluster({ credentials: [{ principal: "a", secret: "hunter2" }] }),
      /authentication\.credentials\[0\]\.secret must be a reference(?!.*hunter2)/,
    ],
    [
      "a principal with a colon",
      () => cluster({ credentials: [{ principal: "a:b", secret: secret("a") }] }),
      /authentication\.credentials\[0\]\.principal must be a name without .* got "a:b"; use a value such as operators/,
    ],
    [
      "a master flag for the same setting",
      () => withMasters({ authentication: EVERYBODY, flags: { authenticateAgents: false } }),
      /flags\.authenticateAgents.*authentication/,
    ],
  ])("%s", (_, attempt, message) => {
    expect(attempt).toThrow(message);
  });

  test.each<[string, object]>([
    ["authentication", { authentication: { credentials: [ADMIN] } }],
    ["flags", { flags: { authenticateHttpReadonly: true, authenticateHttpReadwrite: true, credentials: "/etc/mesos/mine" } }],
  ])("machine access without an operator if %s require authentication", (_, props) => {
    const access = MachineAccess.ssh({ strictHostKeyChecking: false });
    const attempt = (given: object) => Synthesized.of(withMasters({ ...props, ...given }).stack);
    expect(() => attempt({ access })).toThrow(
      /Masters\] authentication\.operator is required, because the health checks of machines with `access` must authenticate/,
    );
    expect(() => attempt({ ignoreDefaults: [DefaultSetting.ACCESS] })).not.toThrow();
    const authentication = { frameworks: false, http: "flags" in props ? false : undefined, operator: ADMIN };
    expect(() => attempt({ access, authentication })).not.toThrow();
  });

  test("nothing if a repeated principal has the same secret", () => {
    expect(() => framework(ADMIN)).not.toThrow();
  });
});
