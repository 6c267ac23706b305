import { TerraformStack } from "cdktf";
import { parameterNames, secretsOf } from "../../../cli/secrets/generated";
import {
  AclEntity,
  ClosingStep,
  ClusterSecurity,
  FrameworkProgram,
  JenkinsMesos,
  JenkinsPackages,
  JenkinsTls,
  MachineAccess,
  MachineCertificates,
  MarathonApplication,
  MarathonPackages,
  MarathonPod,
  MarathonService,
  MarathonServiceProps,
  MesosAgentPool,
  MesosFramework,
  MesosMasters,
  MesosMastersProps,
  MesosMetrics,
  MesosPackages,
  MesosTls,
  MetricsDestination,
  MetronomeService,
  NativeJavaLibrary,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";
import { machineConfigs } from "../../support/stacks/machine-configs";
import { edges } from "../clusters";

const parameters = "/c";
const download = { url: "https://files.example.com/x.tgz", sha256: "a".repeat(64) };
const nativeJavaLibrary = NativeJavaLibrary.archive(download);
const metronome = { nativeJavaLibrary, archive: { version: "0.6.70", ...download } };
const secret = Secret.fromParameter("/own");
const jenkins = { administrator: { password: secret }, agentTemplates: [{ label: "java" }] };

function cluster(props: Partial<MesosMastersProps> = {}) {
  const stack = newStack();
  const network = newNetwork(stack);
  const access = MachineAccess.systemsManager();
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, access });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper,
    access,
    security: ClusterSecurity.closed({ parameters }),
    ...props,
  });
  new MesosAgentPool(stack, "Agents", { masters, access, size: 2 });
  const packages = MarathonPackages.archive({ version: "1.11.24", ...download });
  const marathon = (more: Partial<MarathonServiceProps> = {}) =>
    new MarathonService(stack, more.frameworkName ?? "Marathon", { masters, packages, nativeJavaLibrary, ...more });
  return { stack, network, zooKeeper, masters, marathon };
}

/** The files and the parameters of a construct's first machine. */
function machine(stack: TerraformStack, id: string) {
  const [[, { files, secretFiles }]] = [...machineConfigs(stack)].filter(([path]) => path.startsWith(`test/${id}/`));
  const names = [...JSON.stringify(secretFiles).matchAll(/"name":"(.*?)"/g)].map(([, name]) => name);
  return {
    file: (path: string) => files.find((file) => file.path === path)?.content,
    parameters: [...new Set(names)].sort(),
    passwords: [...new Set(names)].filter((name) => !name.startsWith("/c/tls/")).sort(),
  };
}

describe("secrets", () => {
  const { stack, masters, marathon } = cluster({ authentication: { credentials: [{ principal: "spark", secret }] } });
  const service = marathon({ size: 1 });
  new TraefikDiscovery(stack, "Traefik", { marathon: service, domain: "marathon" });
  new MesosFramework(stack, "Batch", { masters, size: 1, role: "batch", program: FrameworkProgram.fromUrl(download) });
  new MesosMetrics(stack, "Metrics", {
    masters,
    marathons: [service],
    destinations: [MetricsDestination.prometheus({ cidrBlocks: ["10.9.0.0/24"] })],
  });

  test.each([
    ["Agents", ["principals/agents", "principals/agents-http"]],
    ["Zk", ["zookeeper/quorum"]],
    ["Traefik", ["frameworks/marathon/reader"]],
    ["Batch", ["frameworks/batch/mesos"]],
    [
      "Marathon",
      ["admin", "certificate", "mesos", "private-key", "reader", "zookeeper"].map((name) => `frameworks/marathon/${name}`),
    ],
  ])("%s gets only its own", (id, names) => {
    expect(machine(stack, id).passwords).toEqual(names.map((name) => `/c/${name}`));
  });

  test("the list has every generated parameter that a machine reads, and none of the user's", () => {
    const listed = parameterNames(secretsOf(Synthesized.of(stack).json));
    const read = ["Agents", "Zk", "Traefik", "Batch", "Marathon", "Masters"].flatMap((id) => machine(stack, id).parameters);
    expect(read.map((name) => name.replace("agent-0001", "agents-0002")).filter((name) => !listed.includes(name))).toEqual([
      "/own",
    ]);
    expect(read).not.toContain("/c/tls/authority-key");
  });
});

test("synthesizes without warnings", () => {
  const { stack } = cluster();
  Synthesized.of(stack);
  expect(warnings(stack)).toEqual([]);
});

test("agents issue no tokens, launch nothing on request, and check the senders of messages", () => {
  const { file } = machine(cluster().stack, "Agents");
  expect(file("/etc/mesos-agent/jwt_secret_key")).toBeUndefined();
  const launches = Object.entries(JSON.parse(file("/etc/mesos-agent/acls") ?? "")).filter(([name]) => name.startsWith("launch_"));
  expect(launches.map(([, entries]) => entries)).toEqual(
    Array(5).fill([{ principals: { type: "NONE" }, users: { type: "ANY" } }]),
  );
  expect(file("/etc/default/mesos-agent")).toMatch(/^LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH=.?true/m);
});

test("the user's ACLs replace a default, but never allow root or the agents' credential", () => {
  const { ANY } = AclEntity;
  const { stack } = cluster({
    acls: { updateWeights: [{ principals: ANY, roles: ANY }], runTasks: [{ principals: ANY, users: ANY }] },
  });
  expect(JSON.parse(machine(stack, "Masters").file("/etc/mesos-master/acls") ?? "")).toMatchObject({
    update_weights: [{ principals: { values: ["agents", "metrics"] }, roles: { type: "NONE" } }, { principals: { type: "ANY" } }],
    run_tasks: [{ principals: { type: "NONE" }, users: { values: ["root"] } }, { users: { type: "ANY" } }],
  });
});

test("a new Marathon on the masters' machines is checked after all masters know its credential", () => {
  const { stack, marathon } = cluster();
  marathon();
  const { health } = machineConfigs(stack).get("test/Masters/Nodes/masters-1") ?? {};
  expect(health?.find(({ service }) => service === "marathon")?.registration).toContain("/c/frameworks/marathon/mesos");
  expect(Object.keys(Synthesized.of(stack).resources("null_resource"))).toContainEqual(expect.stringMatching(/^Marathon.ready/));
});

test.each(["metrics", "admin"])("a denial for %s does not open the action to frameworks", (name) => {
  const { stack } = cluster({ acls: { updateWeights: [{ principals: AclEntity.some(name), roles: AclEntity.NONE }] } });
  expect(JSON.parse(machine(stack, "Masters").file("/etc/mesos-master/acls") ?? "").update_weights.slice(-2)).toEqual([
    { principals: { values: expect.arrayContaining(["terraform"]) }, roles: { type: "ANY" } },
    { principals: { type: "NONE" }, roles: { type: "ANY" } },
  ]);
});

test("warns about settings that open the cluster again", () => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "P", {
    masters,
    acls: { launchStandaloneContainers: [{ principals: AclEntity.ANY, users: AclEntity.ANY }] },
  });
  new MetronomeService(stack, "Jobs", { masters, ...metronome, operatorCidrs: ["10.0.0.0/8"] });
  expect(warnings(stack)).toEqual([
    expect.stringContaining("acls.launchStandaloneContainers lets"),
    expect.stringContaining("Metronome has no authentication"),
  ]);
});

test("agents install the masters' own build", () => {
  const { stack } = cluster({
    packages: MesosPackages.archive({ version: "1.11.0", clusterdRelease: "0.9.0", tls: true, ...download }),
  });
  expect(machineConfigs(stack).get("test/Agents/Nodes")).toMatchObject({ repositories: [], downloads: [download] });
});

describe("the port of a scheduler's driver", () => {
  const program = FrameworkProgram.fromUrl(download);
  const callers = (stack: TerraformStack, port: number) =>
    edges(Synthesized.of(stack)).flatMap((edge) => (edge.endsWith(` ${port}`) ? [edge.split(" ")[0]] : []));

  test("of Marathon and Metronome is open only to the masters", () => {
    const { stack, masters, marathon } = cluster();
    marathon();
    new MetronomeService(stack, "Metronome", { masters, ...metronome });
    expect([callers(stack, 9090), callers(stack, 9091)]).toEqual([["Masters"], ["Masters"]]);
  });

  test("stays open to agents until the cluster is closed", () => {
    const { stack, marathon } = cluster({ security: ClusterSecurity.closed({ parameters, step: ClosingStep.ACCEPT }) });
    marathon();
    expect(callers(stack, 9090)).toEqual(["Agents", "Masters"]);
  });

  test("of a user's framework is open to agents, but not to their tasks", () => {
    const { stack, masters } = cluster();
    new MesosFramework(stack, "Batch", { masters, size: 1, program, libprocessPort: 9100 });
    new MesosAgentPool(stack, "Later", { masters });
    expect(callers(stack, 9100)).toEqual(["Agents", "Later", "Masters"]);
    for (const pool of ["Agents", "Later"]) {
      expect(machine(stack, pool).file("/etc/local-firewall.nft")).toMatch(
        /ip daddr \{ [^,}]+ \} tcp dport 9100 skuid != 0 reject/,
      );
    }
  });

  test("causes a warning if the agents' stack cannot know its address", () => {
    const { stack, masters } = cluster();
    const other = new TerraformStack(stack.node.root, "other");
    new MesosFramework(other, "Batch", { masters, size: 1, program, libprocessPort: 9100 });
    expect(warnings(other)).toContainEqual(expect.stringContaining("tasks of test/Agents can connect to libprocessPort"));
    expect(machine(stack, "Agents").file("/etc/local-firewall.nft")).not.toContain("9100");
  });
});

test("Jenkins follows with a plugin that can authenticate", () => {
  const { stack, masters } = cluster();
  const plugins = ["mesos", "credentials", "metrics"].map((name) => ({ name, version: "1.0.0", ...download }));
  new JenkinsMesos(stack, "Jenkins", {
    masters,
    ...jenkins,
    nativeJavaLibrary,
    plugins,
    tls: JenkinsTls.none(),
    packages: JenkinsPackages.stable({ version: "2.190.3" }),
  });
  Synthesized.of(stack);
  expect(machine(stack, "Jenkins").passwords).toEqual(["/c/frameworks/jenkins/mesos", "/own"]);
});

test("agents of imported masters get the same secrets", () => {
  const { stack, zooKeeper } = cluster();
  const attributes = { zooKeeper, securityGroupId: "sg-1", security: ClusterSecurity.closed({ parameters }) };
  new MesosAgentPool(stack, "More", { masters: MesosMasters.fromMesosMastersAttributes(stack, "Imported", attributes) });
  expect(machine(stack, "More").parameters).toEqual(machine(stack, "Agents").parameters);
});

describe("steps", () => {
  const accept = ClusterSecurity.closed({ parameters, step: ClosingStep.ACCEPT });
  const authenticate = ClusterSecurity.closed({ parameters, step: ClosingStep.AUTHENTICATE, openFrameworks: ["marathon"] });

  test.each([accept, authenticate])("a running framework keeps its identity and its port in step %#", (security) => {
    const { stack, marathon } = cluster({ security });
    expect(marathon().port).toBe(8080);
    const variables = machine(stack, "Masters").file("/etc/default/marathon");
    expect(variables).toContain('MARATHON_MESOS_USER="root"');
    expect(variables).not.toContain("PRINCIPAL");
    expect(warnings(stack)).toEqual([expect.stringContaining("the cluster is still open")]);
  });

  test("a new framework has its final identity", () => {
    const [during, after] = [cluster({ security: authenticate }), cluster()].map(({ stack, marathon }) => {
      marathon({ frameworkName: "apps", size: 1, options: { mesosRole: "marathon" } });
      return machine(stack, "apps")
        .file("/etc/default/marathon-apps")
        ?.match(/^MARATHON_.*/gm);
    });
    expect(during).toEqual(after);
    expect(after).toContain('MARATHON_MESOS_USER="tasks"');
  });

  test("existing authentication stays required, and agents drop the operators' logins in the second step", () => {
    const authentication = { operator: { principal: "ops", secret } };
    const [first, second] = [accept, authenticate].map((security) => cluster({ security, authentication }).stack);
    expect(machine(first, "Masters").file("/etc/mesos-master/authenticate_frameworks")).toBe("true\n");
    expect(machine(first, "Agents").passwords).toEqual(expect.arrayContaining(["/own", "/c/principals/agents-http"]));
    expect(machine(second, "Agents").passwords).toEqual(["/c/principals/agents", "/c/principals/agents-http"]);
  });

  test("rejects a misspelled framework", () => {
    expect(() => Synthesized.of(cluster({ security: authenticate }).stack)).toThrow(
      'must name frameworks of this app, got "marathon"',
    );
  });
});

test.each<[string, (made: ReturnType<typeof cluster>) => unknown]>([
  ["parameters must be 1 to 11 levels", () => ClusterSecurity.closed({ parameters: "production/" })],
  ["step must be a ClosingStep", () => ClusterSecurity.closed({ parameters, step: "accept" as ClosingStep })],
  [
    "own principal and secret",
    () => cluster({ authentication: { agents: { principal: "a", secret }, operator: { principal: "b", secret } } }),
  ],
  [
    "both clusters would have the same secrets",
    ({ stack, zooKeeper }) =>
      new MesosMasters(stack, "M", { zooKeeper, zkPath: "/m", security: ClusterSecurity.closed({ parameters }) }),
  ],
  [
    "serverRequireSasl must be true",
    ({ stack, network }) =>
      new MesosMasters(stack, "M", {
        zooKeeper: new ZooKeeperEnsemble(stack, "Z", {
          network,
          quorumAuthentication: { password: secret, serverRequireSasl: false },
        }),
        security: ClusterSecurity.closed({ parameters: "/m" }),
      }),
  ],
  [
    "test/Open could read the secrets",
    ({ stack, zooKeeper }) =>
      new MesosAgentPool(stack, "Open", {
        nodes: zooKeeper.nodes,
        masters: new MesosMasters(stack, "M", { zooKeeper, zkPath: "/m", security: ClusterSecurity.open() }),
      }),
  ],
  [
    "nodes must not run Metronome",
    ({ stack, masters, marathon }) => [
      new TraefikDiscovery(stack, "T", { marathon: marathon(), domain: "marathon", nodes: masters.nodes }),
      new MetronomeService(stack, "Jobs", { masters, ...metronome }),
    ],
  ],
  ["step must not be undefined", () => ClusterSecurity.closed({ parameters, step: undefined })],
  ["requires openFrameworks", () => ClusterSecurity.closed({ parameters, step: ClosingStep.AUTHENTICATE })],
  ["openFrameworks requires step", () => ClusterSecurity.closed({ parameters, openFrameworks: [] })],
  ["tls is not allowed in a hardened cluster", () => cluster({ tls: MesosTls.server(MachineCertificates.fromParameters("/t")) })],
  ["authentication.frameworks must be true", () => cluster({ authentication: { frameworks: false } })],
  ["must have its own principal", () => cluster({ authentication: { agents: { principal: "admin", secret } } })],
  [
    "[test/P] a hardened cluster requires dedicated machines for agents",
    ({ stack, zooKeeper, masters }) => new MesosAgentPool(stack, "P", { masters, nodes: zooKeeper.nodes }),
  ],
  [
    "test/P could read the secrets of test/Masters",
    ({ stack, masters }) => new MesosAgentPool(stack, "P", { masters, nodes: masters.nodes }),
  ],
  [
    "[test/Marathon] a hardened cluster requires dedicated machines for agents",
    ({ stack, network, masters, marathon }) =>
      marathon({ nodes: new MesosAgentPool(stack, "P", { masters, nodes: new NodeGroup(stack, "N", { network }) }).nodes }),
  ],
  [
    "requires a separate instanceProfileName",
    ({ stack, masters, marathon }) => [
      marathon({ size: 1, instanceProfileName: "all" }),
      new MesosAgentPool(stack, "P", { masters, instanceProfileName: "all" }),
    ],
  ],
  [
    "operatingSystem of a hardened cluster must be",
    ({ stack, masters }) =>
      new MesosAgentPool(stack, "P", {
        masters,
        operatingSystem: OperatingSystem.UBUNTU_16_04,
        packages: MesosPackages.mesosphere({ version: "1.9.0" }),
      }),
  ],
  ["httpPort is not allowed", ({ marathon }) => marathon({ httpPort: 8081 })],
  [
    "backupLocation in S3 requires dedicated machines",
    ({ marathon }) => marathon({ options: { backupLocation: "s3://bucket/key" } }),
  ],
  [
    "readOnlyPort has no effect",
    () => cluster({ security: ClusterSecurity.open() }).marathon({ readOnlyPort: 8000, readyForSecrets: false }),
  ],
  [
    "pods cannot run in a hardened cluster",
    ({ stack, marathon }) => new MarathonPod(stack, "P", { marathon: marathon(), definition: { id: "/p" } }),
  ],
  [
    "acls.runTasks",
    ({ stack, marathon }) =>
      new MarathonApplication(stack, "A", {
        marathon: marathon(),
        id: "/a",
        cmd: "true",
        cpus: 1,
        mem: Size.mebibytes(64),
        user: "ubuntu",
      }),
  ],
  [
    "basicAuth is not allowed",
    ({ stack, marathon }) =>
      new TraefikDiscovery(stack, "T", { marathon: marathon(), domain: "marathon", basicAuth: { user: "a", password: secret } }),
  ],
])("rejects: %s", (message, change) => {
  const made = cluster();
  expect(() => [change(made), Synthesized.of(made.stack)]).toThrow(message);
});
