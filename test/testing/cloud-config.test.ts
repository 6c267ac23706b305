import { readFileSync } from "fs";
import { join } from "path";
import { Fn, TerraformVariable, Testing, Token } from "cdktf";
import { parse } from "yaml";
import {
  AgentScaling,
  ClusterSecurity,
  Secret,
  MachineContent,
  MesosAgentPool,
  MesosMasters,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../lib";
import { CloudConfig } from "../../lib/cloud-init/cloud-config";
import { placeholder } from "../../lib/machine/placeholders";
import { readableCloudConfig } from "../../lib/testing/printing/readable-cloud-config";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { largeText } from "../support/inputs/large-content";
import { savedDirectory } from "../support/inputs/user-files";
import { temporaryFolder } from "../support/tools";

describe.each([
  ["user data", "{{ a }} ${b} %{c}\n"],
  ["S3", largeText(0, 250)],
])("a cloud-config in %s", (place, content) => {
  const folder = temporaryFolder();
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper,
    size: 1,
    hostnamePrefix: "master",
    security: ClusterSecurity.open(),
  });
  const agents = new MesosAgentPool(stack, "Agents", { masters, size: 2 });
  const workers = new MesosAgentPool(stack, "Workers", { masters, scaling: AgentScaling.between(1, 2) });
  for (const { nodes, node } of [masters, agents, workers]) {
    new MachineContent(stack, `Content${node.id}`, { nodes, files: [{ path: "/etc/ssl/own", content }] });
  }
  const cluster = SynthesizedCluster.fromStack(stack);

  test.each([
    ["master-1", "master-1"],
    ["agents-####", "${each.key}"],
    ["workers", "${hostname}.eu-west-1.compute.internal"],
  ])("has all files of %s, with readable references", (name, hostname) => {
    const { cloudConfig = "", files } = cluster.machine(name);
    const config = parse(cloudConfig, { version: "1.1" }) as CloudConfig;
    const byPath = (list: CloudConfig["write_files"]) => Object.fromEntries(list.map((file) => [file.path, file.content]));
    expect(cloudConfig).toMatch(/^#cloud-config\n/);
    expect(config.hostname).toBe(hostname);
    expect(byPath(config.write_files)).toEqual({ ...byPath(files), "/etc/ssl/own": content });
  });

  test.each(["master-1", "agents-####", "workers"])("of %s has the settings of Mesos first, and programs last", (name) => {
    const config = parse(cluster.machine(name).cloudConfig ?? "", { version: "1.1" }) as CloudConfig;
    const kinds = config.write_files.map(({ path, content: text }) =>
      /^\/etc\/(default\/mesos|mesos(-master|-agent)?\/)/.test(path) ? "m" : text.startsWith("#!") ? "p" : "-",
    );
    expect(kinds.join("")).toMatch(/^m+-+p+$/);
    expect(Object.keys(config).filter((key) => /cmd|files/.test(key))).toEqual(["write_files", "bootcmd", "runcmd"]);
  });

  test("is written beside the machine's files", () => {
    cluster.writeTo(folder);
    expect(readFileSync(join(folder, "master-1/cloud-config.yaml"), "utf8")).toBe(cluster.machine("master-1").cloudConfig);
  });

  test("can be read from the result of Testing.synth()", () => {
    const json = Testing.synth(stack);
    expect(json.includes("aws_s3_object")).toBe(place === "S3");
    expect(SynthesizedCluster.fromJson(json).machine("master-1").cloudConfig).toContain("- path: /etc/ssl/own\n");
  });
});

test.each(["- @", '- "@"', "- '@'", "- [@]", "- |-\n  @"])("a reference with YAML's syntax stays one string in %j", (yaml) => {
  const text = yaml.replace("@", placeholder("reference:0"));
  const shown = readableCloudConfig({ text, references: [`var.a ? "it's #1" :\n join("\\n", var.b)`] });
  expect(parse(shown).flat()).toEqual([`\${var.a ? "it's #1" : join("\\n", var.b)}`]);
});

test("a launch template has the settings of Mesos before other files too", () => {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Workers", { masters, scaling: AgentScaling.between(1, 2) });
  const [template] = Object.values(Synthesized.of(stack).withTexts.resource.aws_launch_template);
  const paths = [...String(template.user_data).matchAll(/- path: ([\w/.-]+)/g)].map(([, path]) => path);
  expect(paths).toContain("/etc/mesos/zk");
  expect(paths.indexOf("/etc/mesos/zk")).toBeLessThan(paths.indexOf("/etc/apt/preferences.d/mesos-constructs"));
});

test("rootfs has the files with secrets, with a placeholder for each secret", () => {
  const folder = savedDirectory({});
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const security = ClusterSecurity.closed({ parameters: "/prod" });
  const { nodes } = new MesosMasters(stack, "Masters", { zooKeeper, size: 1, hostnamePrefix: "master", security });
  const stage = new TerraformVariable(stack, "stage", {});
  const secret = Secret.fromSecretsManager(Token.asString(Fn.lookup({ prod: "a", dev: "b" }, stage.stringValue, "none")), {
    jsonField: "password",
  });
  new MachineContent(stack, "Content", { nodes, files: [{ path: "/etc/own/password", secret }] });
  SynthesizedCluster.fromStack(stack).writeTo(folder);

  const text = (path: string) => readFileSync(join(folder, "master-1/rootfs", path), "utf8");
  expect(text("/etc/mesos/zk")).toMatch(/^zk:\/\/mesos:<secret \/prod\/zookeeper\/mesos>@zookeeper-1\.\S+:2181\/mesos\n$/);
  expect(text("/etc/own/password")).toMatch(/^<secret \$\{lookup\(\{.*"prod".*\}, var\.stage, "none"\)\}, field password>$/);
});
