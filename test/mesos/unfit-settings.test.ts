import {
  CniNetwork,
  DefaultSetting,
  DockerEngine,
  MachineImage,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosPackages,
  MesosQuota,
  MesosReservation,
  MesosResource,
  MesosResources,
  NativeJavaLibrary,
  NodeGroup,
  OperatingSystem,
  Size,
} from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { warnings } from "../support/cluster";
import { withMasters } from "./clusters";
import { agent, XENIAL } from "./containers/agents";
import { mastersWithAccess } from "./operator-api/masters-with-access";

const resources = (text: string) => ({ resources: MesosResources.parse(text) });
const mounted = { resources: MesosResources.of([MesosResource.mountDisk("/mnt/ssd", Size.gibibytes(500))]) };
const libprocess = { sslEnabled: true, sslKeyFile: "/etc/key.pem", sslCertFile: "/etc/cert.pem" };
const WITH_PORTS_ISOLATOR = MesosPackages.archive({
  version: "1.11.0",
  clusterdRelease: "0.9.0",
  url: "https://files.example.com/mesos.tar.gz",
  sha256: "0".repeat(64),
  networkPortsIsolator: true,
});

const IPAM = { type: "host-local", subnet: "172.16.28.0/24" };
const NAME_SERVER = { nameservers: ["10.20.0.2"] };
const cni = (config = {}, wrap = (network: CniNetwork) => network) => ({
  cniNetworks: [wrap(CniNetwork.of("tasks", { type: "bridge", ipam: IPAM, ...config }))],
});
const defaultDns = (network_name?: string) => ({
  flags: { defaultContainerDns: { mesos: [{ network_mode: "CNI", network_name, dns: NAME_SERVER }] } },
});

function poolWarnings(props: object, ofMasters: object = {}) {
  const { stack, masters } = withMasters(ofMasters);
  new MesosAgentPool(stack, "Agents", { masters, ...props });
  return warnings(stack);
}

function withMarathon(ofMasters: object, mesosRole?: string) {
  const { stack, network, masters } = withMasters(ofMasters);
  const archive = { url: "https://files.example.com/a.tgz", sha256: "0".repeat(64) };
  const packages = MarathonPackages.archive({ version: "1.11.24", ...archive });
  new MarathonService(stack, "Marathon", {
    nodes: new NodeGroup(stack, "MarathonNodes", { network }),
    masters,
    packages,
    nativeJavaLibrary: NativeJavaLibrary.archive(archive),
    options: { mesosRole },
  });
  return stack;
}

test.each([
  ["rename it to cpus", resources("cpu:2")],
  ["rename it to mem", resources("memory:1024")],
  ["rename it to ports", resources("port:[1-2]")],
  ["rename it to gpus", resources("gpu:1")],
  ["rename it to disk", resources("Disk:1")],
  ["cpus:2.5, but the machines have only cpus:2;", resources("cpus:2;cpus(a):0.5")],
  ["mem:4097, but the machines have only mem:4096;", resources("mem:4097")],
  ["disk:51201, but the machines have only disk:51200;", resources("disk:51201")],
  ["the ports 31000-32768", resources("ports:[31000-32768]")],
  ["without a Docker engine", { flags: { containerizers: ["docker", "mesos"] } }],
  ["installs Docker 29 on Ubuntu 24.04, with which", { docker: DockerEngine.distribution(), flags: { docker: "/opt/docker" } }],
  ["remove it to get Docker 28", { docker: DockerEngine.vendor({ version: "29.1.3" }), flags: { docker: "/opt/docker" } }],
  ["containerDiskQuota does not limit tasks of the Docker engine", { docker: DockerEngine.vendor(), containerDiskQuota: {} }],
  ["network/ports finds no tasks on Ubuntu 24.04", { packages: WITH_PORTS_ISOLATOR, isolators: ["network/ports"] }],
  ["the CNI network tasks has no name server", cni()],
  ["the CNI network tasks has no name server", cni({ type: "ptp", dns: { search: ["example.com"] } }, CniNetwork.portMapper)],
  ["the resolver of Ubuntu 22.04", { ...cni(), ...defaultDns("other"), operatingSystem: OperatingSystem.UBUNTU_22_04 }],
  ["without Nvidia's driver", { nvidiaGpus: {}, instanceType: "g5.xlarge" }],
  ["unless /mnt/ssd is mounted", mounted],
  ["workDir /tmp/mesos is in a temporary directory", { workDir: "/tmp/mesos" }],
  ["only the agents have libprocess.sslEnabled", { libprocess }],
])("a pool warns: %s", (warning, props) => {
  expect(poolWarnings(props)).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ["the whole machine", resources("cpus:2;mem:4096;disk:51200;ports:[31000-32767,61000-62000];tpus:1")],
  ["an unknown instance type", { ...resources("cpus:999"), instanceType: "m5.metal" }],
  ["the recommended engine", { docker: DockerEngine.vendor() }],
  ["Docker 29 with the library's client", { docker: DockerEngine.vendor({ version: "29.1.3" }) }],
  ["Ubuntu's engine", { docker: DockerEngine.distribution() }],
  ["Debian's engine", { docker: DockerEngine.distribution(), operatingSystem: OperatingSystem.DEBIAN_12 }],
  ["a CNI network with a name server", cni({ dns: NAME_SERVER })],
  ["a CNI network with its own resolv.conf", cni({ ipam: { ...IPAM, resolvConf: "/run/systemd/resolve/resolv.conf" } })],
  ["a default name server for all CNI networks", { ...cni(), ...defaultDns() }],
  ["a default name server for the CNI network", { ...cni(), ...defaultDns("tasks") }],
  ["a CNI network without a name server on Debian", { ...cni(), operatingSystem: OperatingSystem.DEBIAN_12 }],
  ["an installed engine", { flags: { containerizers: ["docker"] }, docker: DockerEngine.installed() }],
  ["a custom image", { ...mounted, nvidiaGpus: {}, instanceType: "g5.xlarge", image: MachineImage.ami("ami-0123456789abcdef0") }],
])("a pool accepts %s", (_, props) => {
  expect(poolWarnings(props)).toEqual([]);
});

test("agents and frameworks warn about TLS on the masters alone", () => {
  const warning = expect.stringContaining("only the masters have libprocess.sslEnabled; set `tls`");
  // A drain would need the masters' CA.
  const undrained = { ignoreDefaults: [DefaultSetting.ACCESS] };
  expect(poolWarnings(undrained, { libprocess })).toEqual([warning]);
  expect(warnings(withMarathon({ libprocess }))).toEqual([warning]);
  expect(poolWarnings({ ...undrained, libprocess }, { libprocess })).toEqual([]);
  expect(poolWarnings(undrained, { libprocess: { ...libprocess, sslSupportDowngrade: true } })).toEqual([]);
});

test("a reservation warns about resources that its agent lacks", () => {
  const { stack, masters } = mastersWithAccess();
  const volumes = [{ id: "data", containerPath: "data", size: Size.gibibytes(45) }];
  new MesosReservation(stack, "Db", {
    masters,
    agent: "large-0001",
    role: "db",
    ...resources("cpus:4;disk:1;memory:1"),
    volumes,
  });
  new MesosAgentPool(stack, "Large", { masters, instanceType: "m5.xlarge" });
  expect(warnings(stack).filter((warning) => warning.startsWith("test/Db"))).toEqual([
    expect.stringContaining("rename it to mem"),
    expect.stringContaining("needs disk:46081, but agents of test/Large offer at most disk:46080"),
  ]);
});

test("a quota warns about a misspelled resource", () => {
  const { stack, masters } = mastersWithAccess();
  new MesosQuota(stack, "Quota", { masters, role: "dev", limits: { others: { cpu: 1 } } });
  expect(warnings(stack)).toContainEqual(expect.stringContaining("cpu in limits.others is a custom resource"));
});

test("agents have curl for HTTP health checks", () => {
  expect(agent(XENIAL).packages).toContain("curl");
});

test("machines with libmesos from an archive have the SASL modules", () => {
  const machine = SynthesizedCluster.fromStack(withMarathon({})).machines.find(({ name }) => name.startsWith("marathon"));
  expect(machine?.packages).toContain("libsasl2-modules");
});

test("a framework needs a role that the masters list", () => {
  const flags = { roles: ["web"] };
  expect(() => withMarathon({ flags }, "dev")).toThrow(`flags.roles, got "dev"; add it there, or use one of web, *`);
  expect(() => [withMarathon({ flags }, "web"), withMarathon({ flags }), withMarathon({}, "dev")]).not.toThrow();
});

test("two masters with a quorum of 1 get advice that leads to a cluster without warnings", () => {
  expect(() => withMasters({ size: 2, quorum: 1 })).toThrow("got 1; remove quorum, and use 3 masters (1 for trials)");
  expect(warnings(withMasters({ size: 3 }).stack)).toEqual([]);
});
