import {
  ClosingStep,
  ClusterSecurity,
  CniNetwork,
  DefaultSetting,
  MachineAccess,
  MachineCertificates,
  MachineImage,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  MesosPackages,
  MesosTls,
  NodeGroup,
  OperatingSystem,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { SynthesizedCluster } from "../../../lib/testing";
import { newNetwork, newStack, warnings } from "../../support/cluster";

const KEY = "/etc/mesos/executor-key";
const parameters = "/mesos";
const certificates = MachineCertificates.fromParameters("/mesos/certificates");
const authentication = { operator: { principal: "terraform", secret: Secret.fromParameter("/mesos/terraform") } };
const archive = (tls: boolean) =>
  MesosPackages.archive({
    version: "1.11.0",
    clusterdRelease: "0.9.0",
    url: "https://files.example.internal/mesos.tgz",
    sha256: "a".repeat(64),
    tls,
  });

interface Cluster {
  readonly masters?: Partial<MesosMastersProps>;
  readonly agents?: Partial<MesosAgentPoolProps>;
  readonly operatingSystem?: OperatingSystem;
}

/** What the agents of a cluster with `access` have for their executors. */
function executorsOf({ masters: masterProps, agents, operatingSystem }: Cluster = {}) {
  const stack = newStack();
  const machines = {
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
    image: MachineImage.ami("ami-1"),
    operatingSystem,
  };
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, ...machines });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open(), ...masterProps });
  new MesosAgentPool(stack, "Agents", { masters, ...machines, packages: masterProps?.packages, ...agents });
  const files = SynthesizedCluster.fromStack(stack).machines.flatMap((machine) => machine.files);
  const flag = (name: string) => files.find(({ path }) => new RegExp(`^/etc/mesos-(agent|slave)/\\??${name}$`).test(path));
  const http = flag("http_command_executor");
  return {
    http: http !== undefined && http.content.trim() !== "false",
    key: flag("jwt_secret_key")?.content.trim(),
    createsKey: files.some(({ path }) => path.endsWith("-executor-key.service")),
    warnings: warnings(stack),
  };
}

describe("commands get the grace period of a drain, and a token for later authentication", () => {
  test.each<[string, Cluster]>([
    ["by default", {}],
    ["if the user sets the flag", { agents: { flags: { httpCommandExecutor: true } } }],
    ["with authentication", { masters: { authentication } }],
    ["with TLS", { masters: { tls: MesosTls.mutual(certificates) } }],
    ["with an archive that has TLS", { masters: { packages: archive(true) } }],
  ])("%s", (_, cluster) => {
    expect(executorsOf(cluster)).toMatchObject({ http: true, key: KEY, createsKey: true });
  });

  test("with the user's key", () => {
    const flags = { jwtSecretKey: "/etc/own-key" };
    expect(executorsOf({ agents: { flags } })).toMatchObject({ http: true, key: "/etc/own-key", createsKey: false });
  });
});

test("commands of a hardened cluster get the grace period, but no token", () => {
  const security = ClusterSecurity.closed({ parameters });
  expect(executorsOf({ masters: { security } })).toMatchObject({ http: true, key: undefined, createsKey: false });
});

test.each<[string, Cluster]>([
  ["the user turns the flag off", { agents: { flags: { httpCommandExecutor: false } } }],
  ["the masters do not drain them", { agents: { access: undefined, ignoreDefaults: [DefaultSetting.ACCESS] } }],
  ["TLS can still be turned off", { masters: { tls: MesosTls.server(certificates, { supportDowngrade: true }) } }],
  ["the cluster is being closed", { masters: { security: ClusterSecurity.closed({ parameters, step: ClosingStep.ACCEPT }) } }],
  [
    "the user configures TLS",
    { agents: { libprocess: { sslEnabled: true, sslKeyFile: "/etc/key.pem", sslCertFile: "/etc/certificate.pem" } } },
  ],
  ["their build cannot sign tokens", { masters: { packages: archive(false) } }],
  [
    "Mesos cannot drain",
    { operatingSystem: OperatingSystem.UBUNTU_16_04, masters: { packages: MesosPackages.mesosphere({ version: "1.8.0" }) } },
  ],
])("agents keep the old executor API if %s", (_, cluster) => {
  expect(executorsOf(cluster)).toMatchObject({ http: false, key: undefined, createsKey: false });
});

test("does not ask for the flag in CNI networks with TLS, because the agents have it", () => {
  const agents = { cniNetworks: [CniNetwork.bridge("tasks", { bridge: "tasks0", ipam: { subnet: "172.16.28.0/24" } })] };
  expect(executorsOf({ masters: { tls: MesosTls.mutual(certificates) }, agents }).warnings.join()).not.toContain(
    "httpCommandExecutor",
  );
});
