import { TerraformVariable } from "cdktf";
import {
  ArchiveBuilder,
  ClusterSecurity,
  CommonMachineOptions,
  DockerEngine,
  HttpProxy,
  ImageProvider,
  MachineDefaults,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";
import { renderScript } from "../../lib/in-place-update/render-script";
import { machineFiles } from "../../lib/machine/machine-contents";
import { proxyFor } from "../../lib/machine/outbound";
import { outboundSettings } from "../../lib/nodes/defaults/outbound-settings";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { newAuthority } from "../support/keys/certificate";
import { machineConfigs } from "../support/stacks/machine-configs";
import { output } from "../support/tools";

const url = "http://proxy.example.com:3128";
const [first, second] = [newAuthority(), newAuthority()];

/** A machine with ZooKeeper, a master, and an agent with Docker. */
function clusterWith(options: CommonMachineOptions) {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Node", { network: newNetwork(stack), size: 1, ...options });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", {
    nodes,
    masters,
    docker: DockerEngine.distribution(),
    imageProviders: [ImageProvider.DOCKER],
    ecrRepositories: ["123456789012.dkr.ecr.eu-west-1.amazonaws.com/web"],
  });
  const [config] = machineConfigs(stack).values();
  return { stack, files: Object.fromEntries(machineFiles(config).map(({ path, content }) => [path, content])) };
}

const unitsIn = (paths: readonly string[]) => paths.flatMap((path) => /([^/]+)\.service\.d\/10-outbound/.exec(path)?.[1] ?? []);
const OF_IMAGE = ["snap.amazon-ssm-agent.amazon-ssm-agent", "snapd"];

test("only units that leave the cluster get the proxy", () => {
  const { files } = clusterWith({ proxy: { url, noProxy: [".example.org"] } });
  expect(unitsIn(Object.keys(files))).toEqual(["amazon-ssm-agent", "docker", "ecr-login", "mesos-agent", ...OF_IMAGE]);
  expect(files["/etc/systemd/system/docker.service.d/10-outbound.conf"]).toContain(
    'Environment="NO_PROXY=localhost,127.0.0.1,169.254.169.254,10.20.0.5,mesos.example.internal,10.20.0.0/16,example.org"\n',
  );
});

test("a new authority restarts only the daemons that cache authorities", () => {
  const [before, after] = [first, second].map(
    (each) => clusterWith({ proxy: { url }, caCertificates: [each.certificate] }).files,
  );
  expect(unitsIn(Object.keys(after).filter((path) => before[path] !== after[path]))).toEqual([
    "amazon-ssm-agent",
    "docker",
    ...OF_IMAGE,
  ]);
});

test("a bundle becomes one file for each certificate", () => {
  const bundle = `# Company\r\n${first.certificate}${second.certificate}`.replaceAll("\n", "\r\n");
  const { files } = clusterWith({ caCertificates: [bundle, first.certificate] });
  const contents = Object.entries(files).flatMap(([path, content]) => (path.endsWith(".crt") ? content : []));
  expect(contents.sort()).toEqual([first.certificate, second.certificate].sort());
});

test("apt reaches the cluster and the exceptions directly", () => {
  const { files } = clusterWith({ proxy: { url, noProxy: ["*.example.org", "192.168.2.0/23", "172.16.0.9"] } });
  const choice = (host: string) =>
    output("sh", ["-c", files["/etc/apt/mesos-constructs-proxy"], "-", `http://${host}/a@b:c`]).trim();
  const direct = ["example.org", "a.example.org:8080", "192.168.3.7", "172.16.0.9", "10.20.9.9", "zk-1.mesos.example.internal"];
  const proxied = ["notexample.org", "example.org.example.com", "192.168.4.1", "172.16.0.99", "10.21.0.1"];
  expect([...direct, ...proxied].map(choice)).toEqual([...direct.map(() => "DIRECT"), ...proxied.map(() => url)]);
});

test.each<[HttpProxy, string[]]>([
  [{ url: "http://10.1.0.7:3128" }, ["10.1.0.7/32"]],
  [{ url, cidrBlock: "10.1.0.0/24" }, ["10.1.0.0/24"]],
  [{ url: "http://proxy.example.com:80" }, []],
])("security groups allow the proxy %j", (proxy, blocks) => {
  const rules = Object.values(Synthesized.of(clusterWith({ proxy }).stack).resources("aws_vpc_security_group_egress_rule"));
  expect([...new Set(rules.filter(({ description }) => description === "proxy").map(({ cidr_ipv4 }) => cidr_ipv4))]).toEqual(
    blocks,
  );
});

test("the host of the proxy can be a reference", () => {
  const stack = newStack();
  const proxy = { url: `http://${new TerraformVariable(stack, "proxy", {}).stringValue}:3128` };
  new NodeGroup(stack, "Node", { network: newNetwork(stack), size: 1, proxy });
  const [instance] = Object.values(Synthesized.of(stack).resources("aws_instance"));
  expect(instance.user_data).toContain("http_proxy=http://${var.proxy}:3128");
});

test("an update sets the proxy before it downloads stored files", () => {
  const [config] = machineConfigs(clusterWith({ proxy: { url } }).stack).values();
  const script = renderScript(config, { stored: { url: "s3://bucket/files", sha256: "0".repeat(64), paths: new Set() } });
  expect(script.match(/^export http_proxy|s3:\/\/bucket\/files/gm)).toEqual(["export http_proxy", "s3://bucket/files"]);
});

test("metrics go to CloudWatch through the proxy, unless noProxy has its endpoint", () => {
  const through = (entry: string) => proxyFor(outboundSettings("", { proxy: { url, noProxy: [entry] } }), "monitoring");
  const entries = ["s3.eu-west-1.amazonaws.com", "monitoring.eu-west-1.amazonaws.com", ".amazonaws.com"];
  expect(entries.map(through)).toEqual([url, undefined, undefined]);
});

test("authorities that exceed the user data of a build are an error", () => {
  const stack = newStack();
  const caCertificates = Array.from({ length: 9 }, () => newAuthority().certificate);
  const props = { network: newNetwork(stack), commands: ["true"], folder: "out", caCertificates };
  expect(() => new ArchiveBuilder(stack, "Build", props)).toThrow("set fewer caCertificates");
});

test.each<[CommonMachineOptions, RegExp]>([
  [{ proxy: { url: "http://user:hunter2@proxy:3128" } }, /^(?!.*hunter2).*proxy.url must not contain a user name or a password/],
  [{ proxy: { url: "https://proxy:3128" } }, /proxy.url must be http:\/\/HOST:PORT/],
  [{ proxy: { url: "http://proxy" } }, /proxy.url must be http:\/\/HOST:PORT/],
  [{ proxy: { url: "http://proxy:70000" } }, /proxy.url must be http:\/\/HOST:PORT/],
  [{ proxy: { url, noProxy: ["a.com,b.com"] } }, /proxy.noProxy\[0\] must be a domain/],
  [{ proxy: { url, noProxy: ["10.0.0.1/8"] } }, /proxy.noProxy must be an IPv4 network/],
  [{ caCertificates: ["company-ca.pem"] }, /caCertificates\[0\] must be literal PEM text/],
  [{ caCertificates: [first.certificate + second.certificate.slice(0, 200)] }, /must be literal PEM text of complete/],
  [{ caCertificates: [first.certificate + first.privateKey] }, /^(?!.*BEGIN).*must not contain a private key/],
])("rejects invalid settings (%#)", (options, message) => {
  expect(() => new MachineDefaults(newStack(), "Defaults", options)).toThrow(message);
});
