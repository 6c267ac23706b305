import {
  AclEntity,
  ClosingStep,
  ClusterSecurity,
  CniNetwork,
  DockerEngine,
  ImageProvider,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  MesosMetrics,
  MesosPackages,
  MetricsDestination,
  OperatingSystem,
  Secret,
  TaskMetadata,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack, warnings } from "../../support/cluster";
import { machineConfigs } from "../../support/stacks/machine-configs";

const BLOCKED = { taskMetadata: TaskMetadata.BLOCKED };
const ALLOWED = { taskMetadata: TaskMetadata.ALLOWED };
const METADATA = 'ip daddr 169.254.169.254 tcp dport 80 skuid != { 0, "telegraf" } reject';
const ZOOKEEPER = /^ +tcp dport 2182 skuid != 0 reject/m;
const STRICT = {
  taskUser: "tasks",
  authentication: { operator: { principal: "operator", secret: Secret.fromParameter("/operator") } },
  acls: {
    runTasks: [
      { principals: AclEntity.ANY, users: AclEntity.some("tasks") },
      { principals: AclEntity.NONE, users: AclEntity.ANY },
    ],
  },
};

const CLOSED = { security: ClusterSecurity.closed({ parameters: "/c" }) };
const CLOSING = { security: ClusterSecurity.closed({ parameters: "/c", step: ClosingStep.ACCEPT }) };

function pool(props: Partial<MesosAgentPoolProps>, ofMasters: Partial<MesosMastersProps> = CLOSED) {
  const stack = newStack();
  const zooKeeper = ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(stack, "ZooKeeper", {
    network: newNetwork(stack),
    hosts: ["zk.example.com:2182"],
    securityGroupId: "sg-0123456789abcdef0",
  });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...ofMasters });
  new MesosAgentPool(stack, "Agents", { masters, ...props });
  const [[, machine]] = [...machineConfigs(stack)].filter(([path]) => path.includes("/Agents/"));
  return {
    stack,
    masters,
    machine,
    rules: machine.files.find(({ path }) => path === "/etc/local-firewall.nft")?.content,
    gaps: warnings(stack).filter((warning) => warning.includes("cannot stop")),
  };
}

describe("taskMetadata", () => {
  test("adds no firewall by default, with ALLOWED, or before a hardened cluster is enforced", () => {
    expect([pool({}, STRICT).rules, pool({}, CLOSING).rules]).toEqual([undefined, undefined]);
    expect(pool(ALLOWED, STRICT).machine).toEqual(pool({}, STRICT).machine);
  });

  test("blocks only the metadata service outside a hardened cluster", () => {
    const { rules, gaps } = pool(BLOCKED, STRICT);
    expect(rules).toContain(METADATA);
    expect(rules).not.toContain("2182");
    expect(gaps).toEqual([expect.stringContaining("their executor's token")]);
  });

  test("blocks the metadata service and an imported ensemble's port in a hardened cluster", () => {
    const { rules, gaps } = pool({});
    expect(gaps).toEqual([]);
    expect(rules).toContain(METADATA);
    expect(rules).toMatch(ZOOKEEPER);
  });

  test("still blocks ZooKeeper and the masters in a hardened cluster with ALLOWED", () => {
    const { rules } = pool(ALLOWED);
    expect(rules).not.toContain("169.254");
    expect(rules).toMatch(/daddr .* tcp dport 5050 skuid != 0 reject/);
    expect(rules).toMatch(ZOOKEEPER);
  });

  test("filters Docker's containers without restarting Docker", () => {
    const { machine } = pool({ ...BLOCKED, docker: DockerEngine.distribution() });
    expect(machine.dropIns.find(({ unit }) => unit === "docker-.scope")?.content).toBe(
      "[Scope]\nIPAddressDeny=169.254.169.254 fd00:ec2::254\n",
    );
    const docker = ({ restartTriggers, dropIns }: typeof machine) => [
      restartTriggers.find(({ service }) => service === "docker"),
      dropIns.filter(({ unit }) => unit === "docker.service"),
    ];
    expect(docker(machine)).toEqual(docker(pool({ ...ALLOWED, docker: DockerEngine.distribution() }).machine));
  });

  test("restarts the firewall and Docker without stopping a unit that the agent requires", () => {
    const { restartTriggers } = pool({ docker: DockerEngine.distribution() }).machine;
    expect(Object.fromEntries(restartTriggers.map(({ service, setupUnits }) => [service, setupUnits]))).toEqual({
      docker: [],
      "local-firewall": [],
      "mesos-agent": ["mesos-cgroups.service"],
    });
  });

  test("declares the same user as Telegraf's role", () => {
    const { stack, masters, machine } = pool(BLOCKED, { taskUser: "tasks" });
    new MesosMetrics(stack, "Metrics", { masters, destinations: [MetricsDestination.prometheus()] });
    const monitored = machineConfigs(stack).get(machine.path);
    expect(monitored?.services).toContainEqual({ name: "telegraf", state: "started" });
    expect(monitored?.users).toEqual(machine.users);
  });

  test("rejects unknown values, old systems, and masters without taskUser", () => {
    expect(() => pool({ taskMetadata: "BLOCKED" as TaskMetadata })).toThrow(/taskMetadata must be a TaskMetadata, got "BLOCKED"/);
    const old = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.11.0" }) };
    expect(() => pool({ ...BLOCKED, ...old }, STRICT)).toThrow(
      /requires one of Ubuntu 22.04, Ubuntu 24.04, Debian 12, got "Ubuntu 16.04"/,
    );
    expect(() => pool(BLOCKED, {})).toThrow(/taskMetadata BLOCKED requires taskUser of the masters/);
  });

  test.each<[string, Partial<MesosAgentPoolProps>, Partial<MesosMastersProps>]>([
    ["or ssm-user or telegraf; allow only tasks", {}, { acls: undefined }],
    ["their agent's API", {}, { authentication: undefined }],
    ["Docker containers", { flags: { containerizers: ["docker", "mesos"] } }, {}],
    ["setuid", { imageProviders: [ImageProvider.DOCKER] }, {}],
    ["NET_RAW", { isolators: ["linux/capabilities"] }, {}],
    ["CNI network lan", { cniNetworks: [CniNetwork.of("lan", { type: "macvlan", master: "ens5" })] }, {}],
  ])("warns about a bypass: %s", (text, props, ofMasters) => {
    expect(pool({ ...BLOCKED, ...props }, { ...STRICT, ...ofMasters }).gaps).toContainEqual(expect.stringContaining(text));
  });

  test("accepts bridges with mapped ports, and images without new privileges", () => {
    const cniNetworks = [CniNetwork.portMapper(CniNetwork.of("web", { type: "bridge" }))];
    expect(pool({ ...BLOCKED, cniNetworks, imageProviders: [ImageProvider.DOCKER] }).gaps).toEqual([]);
  });
});
