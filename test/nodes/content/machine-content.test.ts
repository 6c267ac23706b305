import { writeFileSync } from "fs";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { NodeExporter } from "../../../examples/company/node-exporter";
import {
  ClusterSecurity,
  INodes,
  MachineContent,
  MachineContentProps,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  NodePool,
  PackageRepository,
  RepositoryKey,
  Secret,
  Size,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../../lib";
import { renderCloudConfig } from "../../../lib/cloud-init/render";
import { inputLines, updateRecords } from "../../../lib/in-place-update/records";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";
import { newHosts } from "../../support/stacks/hosts";
import { firstBootScripts } from "../../support/steps/first-boot";
import { temporaryFolder } from "../../support/tools";

type Props = Omit<MachineContentProps, "nodes">;

const SHA256 = "a".repeat(64);
const DAEMON = "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n";
const ONESHOT = "[Service]\nType=oneshot\nExecStart=/bin/true\n";
const VOLUME = { deviceName: "/dev/sdp", mountPoint: "/srv/data" };
const folder = temporaryFolder();

const group = (stack: TerraformStack) => new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
const KINDS: Record<string, (stack: TerraformStack) => INodes> = {
  "a group": group,
  "a pool": (stack) => new NodePool(stack, "Nodes", { network: newNetwork(stack), size: 2 }),
  "existing hosts": (stack) => newHosts(stack, [1]),
};

/** One machine with ZooKeeper, a master, and an agent. */
function cluster() {
  const stack = newStack();
  const nodes = group(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  const agents = new MesosAgentPool(stack, "Agents", { nodes, masters });
  const add = (props: Props, id = "Mine") => new MachineContent(stack, id, { nodes, ...props });
  const machine = () => SynthesizedCluster.fromStack(stack).machines[0];
  return { stack, nodes, zooKeeper, masters, agents, add, machine, config: () => nodes._machines.builders[0].config };
}

test.each(Object.keys(KINDS))("shows every addition in the snapshot of %s", (kind) => {
  const stack = newStack();
  const localFile = join(folder, "binary");
  writeFileSync(localFile, Buffer.from([0, 255, 13, 10]));
  const key = RepositoryKey.fromUrl("https://mirror.example.com/key.asc");
  new MachineContent(stack, "Mine", {
    nodes: KINDS[kind](stack),
    users: [{ name: "web" }],
    directories: [{ path: "/var/lib/web", owner: "web", mode: "750" }],
    files: [
      { path: "/etc/web/text", content: "${a} %{b}\n", owner: "web", mode: "0640" },
      { path: "/etc/web/binary", localFile },
      { path: "/etc/web/password", secret: Secret.fromParameter("/web/password") },
    ],
    packages: [
      { name: "web", version: "1.*", repository: PackageRepository.apt({ uri: "https://mirror.example.com/web", key }) },
    ],
    downloads: [{ url: "https://mirror.example.com/tool", sha256: SHA256, path: "/usr/local/bin/tool", mode: "755" }],
    units: [{ name: "web.service", content: DAEMON }],
    dropIns: [{ unit: "web.service", name: "limits.conf", content: "[Service]\nLimitNOFILE=9\n" }],
    sysctls: { "vm.swappiness": "1" },
    volumes: [VOLUME],
  });
  const [machine] = SynthesizedCluster.fromStack(stack).machines;
  expect(machine.file("/etc/web/text")).toMatchObject({ content: "${a} %{b}\n", owner: "web", mode: "0640" });
  expect(machine.file("/etc/web/binary")).toMatchObject({ content: "AP8NCg==", base64: true });
  expect(machine.file("/etc/mesos-constructs/secrets.json").content).toContain('"path":"/etc/web/password","mode":"0400"');
  expect(machine.file("/etc/apt/sources.list.d/mirror-example-com-web.list").content).toContain("mirror.example.com/web noble");
  expect(machine.file("/etc/sysctl.d/zz-mesos-constructs.conf").content).toContain("\nvm.swappiness = 1\n");
  expect(firstBootScripts(stack)[0].text).toContain("\nsysctl -q -p /etc/sysctl.d/zz-mesos-constructs.conf\n");
  expect(machine.file("/etc/systemd/system/web.service.d/limits.conf").content).toContain("LimitNOFILE=9");
  expect(machine.packages).toContain("web=1.*");
  expect(machine.services).toEqual({ web: "started" });
  expect(machine.users).toEqual([expect.stringMatching(/^web: home \/nonexistent/)]);
  expect(machine.directories).toContain("/var/lib/web: 0750 web:web");
  expect(machine.downloads).toEqual([expect.stringContaining("/usr/local/bin/tool: 0755 root:root")]);
  expect([...machine.volumes, ...machine.directories]).toContainEqual(expect.stringMatching(/^\/srv\/data: /));
});

test("restarts only the units of a changed content, and the components in `before`", () => {
  const { add, config, agents, machine, nodes } = cluster();
  const web = { files: [{ path: "/etc/web", content: "" }], units: [{ name: "web.service", content: DAEMON }] };
  // A child of the component is not a part of it.
  new MachineContent(agents, "Web", { nodes, ...web });
  const units = [
    { name: "prepare.service", content: ONESHOT },
    { name: "helper.service", content: DAEMON },
  ];
  add({ before: [agents], files: [{ path: "/etc/early", content: "" }], units });
  const readers = (path: string) =>
    config().restartTriggers.flatMap(({ service, inputs }) => (inputs.includes(path) ? service : []));
  expect(readers("/etc/web")).toEqual(["web"]);
  expect(readers("/etc/early")).toEqual(["helper", "mesos-agent", "prepare"]);
  // Stopping a required unit in the usual way would stop the component without a check of its quorum.
  expect(config().restartTriggers.flatMap(({ setupUnits }) => setupUnits)).not.toContain("prepare.service");
  // An update reruns the units that have inputs, but are not among its services.
  const [{ services }, inputs] = [updateRecords(config()), inputLines(config())];
  expect(new Set(inputs.map((line) => line.split(" ")[0]).filter((name) => !services.includes(name)))).toEqual(
    new Set(["prepare"]),
  );
  const dropIn = (name: string) => machine().file(`/etc/systemd/system/mesos-agent.service.d/after-${name}.conf`).content;
  expect(dropIn("prepare")).toBe("[Unit]\nRequires=prepare.service\nAfter=prepare.service\n");
  expect(dropIn("helper")).toBe("[Unit]\nWants=helper.service\nAfter=helper.service\n");
});

test("starts a timer instead of its service", () => {
  const { add, machine } = cluster();
  const timer = { name: "clean.timer", content: "[Timer]\nOnCalendar=daily\n" };
  add({ units: [timer, { name: "clean.service", content: ONESHOT }] });
  expect(Object.keys(machine().services).filter((name) => name.includes("clean"))).toEqual(["start-timer-clean"]);
});

test("mounts a volume after a reboot although its content has no service", () => {
  const { add, machine } = cluster();
  add({ volumes: [VOLUME] });
  expect(machine().services["machine-content"]).toBe("started");
  expect(machine().text).toMatch(/machine-content\.service\.d\/data-volume-sdp\.conf/);
});

test("makes Terraform forget a removed volume instead of deleting it", () => {
  const [withVolume, without] = [cluster(), cluster()];
  withVolume.add({ volumes: [VOLUME] });
  const { resource } = Synthesized.of(withVolume.stack).json;
  const addresses = ["aws_ebs_volume", "aws_volume_attachment"].map(
    (type) => `${type}.${Object.keys(resource[type]).find((name) => name.includes("sdp"))}`,
  );
  expect(Synthesized.of(without.stack).json.removed).toEqual(
    expect.arrayContaining(addresses.map((from) => ({ from, lifecycle: { destroy: false } }))),
  );
});

test("offers mount disks beside the disk of the work directory", () => {
  const { stack, masters } = cluster();
  const mountDisks = [{ deviceName: "/dev/sdp", mountPoint: "/mnt/ssd", size: Size.gibibytes(100), role: "db" }];
  new MesosAgentPool(stack, "Storage", { masters, mountDisks });
  const machine = SynthesizedCluster.fromStack(stack).machine("storage-0001");
  expect(JSON.parse(machine.file("/etc/mesos-agent/resources").content)).toMatchObject([
    { name: "disk", scalar: { value: 40_960 } },
    { name: "disk", role: "db", scalar: { value: 92_160 }, disk: { source: { type: "MOUNT", mount: { root: "/mnt/ssd" } } } },
  ]);
  expect(machine.text).toMatch(/mesos-agent\.service\.d\/data-volume-sdp\.conf/);
});

test("opens the port of the node exporter in a security group of the machines", () => {
  const { stack, nodes, config } = cluster();
  new NodeExporter(stack, "Metrics", { nodes, prometheusCidr: "10.9.0.0/24" });
  const { edges, machines } = SynthesizedCluster.fromStack(stack);
  expect(edges).toContainEqual(expect.stringMatching(/10\.9\.0\.0\/24.*9100/));
  expect(machines[0]._securityGroups).toContainEqual(expect.stringContaining("Exporter"));
  expect(config().health).toContainEqual(expect.objectContaining({ service: "node-exporter", path: "/metrics" }));
});

const file = (path: string, more: object = {}): Props => ({ files: [{ path, content: "", ...more }] });
const unit = (name: string, content?: string, more: object = {}): Props => ({ units: [{ name, content, ...more }] });

test.each<[Props, Props, string]>([
  [file("/etc/a"), file("/etc/a", { content: "b" }), "file /etc/a: test/Other and test/Mine"],
  [{ sysctls: { "vm.a": "1" } }, { sysctls: { "vm.a": "2" } }, "kernel parameter vm.a: test/Other and test/Mine"],
  [
    { directories: [{ path: "/etc/a" }] },
    file("/etc/a"),
    "file /etc/a of test/Mine conflicts with the directory /etc/a of test/Other",
  ],
  [file("/etc/a"), file("/etc/a/b"), "file /etc/a/b of test/Mine conflicts with the file /etc/a of test/Other"],
  [
    { volumes: [VOLUME] },
    { volumes: [{ ...VOLUME, mountPoint: "/srv/b" }] },
    "[test/Mine] deviceName is already used by a volume of test/Other",
  ],
  [{}, file("/etc/mesos-master/quorum"), "test/Masters and test/Mine"],
  [{}, file("/var/lib/zookeeper/a"), "of test/Mine must not be inside the volume /var/lib/zookeeper of test/ZooKeeper"],
  [
    {},
    { files: [{ path: "/var/lib/zookeeper/a", secret: Secret.fromParameter("/a") }] },
    "the secret /var/lib/zookeeper/a of test/Mine must not be inside the volume",
  ],
  [
    { volumes: [VOLUME] },
    { volumes: [{ ...VOLUME, deviceName: "/dev/sdq", mountPoint: `${VOLUME.mountPoint}/a` }] },
    "must not be inside the volume",
  ],
  [{}, file("/usr/local/sbin/mount-data-volume"), "of test/Mine conflicts with the file /usr/local/sbin/mount-data-volume"],
  [{}, unit("mesos-master.service", DAEMON), "the unit mesos-master.service conflicts with the service of test/Masters"],
  [{}, { ports: [5050] }, "Mesos master and test/Mine"],
  [{}, { ports: [31000] }, "the port of test/Mine must not be one of the ports of the tasks"],
])("names both sides of a conflict between %j and %j", (other, mine, message) => {
  const { stack, add } = cluster();
  add(other, "Other");
  expect(() => {
    add(mine);
    stack.runAllValidations();
  }).toThrow(message);
});

test.each<[Props, string]>([
  ...["etc/a", "/etc/../a", "/etc/a b", "/etc/a/", "/etc/$(a)"].map((path): [Props, string] => [
    file(path),
    "files[0].path must be an absolute path",
  ]),
  [file("/run/a"), "files[0].path must be outside /dev"],
  [file("/etc/a", { mode: "rw" }), "files[0].mode must be three octal digits"],
  [file("/etc/a", { owner: "a;b" }), "files[0].owner must be a user name"],
  [file("/etc/a", { localFile: "a" }), "exactly one of content, localFile, and secret"],
  [{ files: [{ path: "/etc/a", localFile: "/nonexistent/a" }] }, "cannot read the file /nonexistent/a"],
  [{ files: [{ path: "/usr/a", secret: Secret.fromParameter("a") }] }, "/var/tmp for a secret"],
  [file("/etc/systemd/system/zookeeper.service"), "use units or dropIns"],
  [{ packages: [{ name: "jq curl" }] }, "packages[0].name must be the name of one package"],
  [{ downloads: [{ url: "https://a.example.com/a", sha256: "1", path: "/opt/a" }] }, "SHA-256 of the download to /opt/a"],
  [{ downloads: [{ url: "https://a.example.com/a", sha256: SHA256, path: "/opt/a", unpack: true, owner: "a" }] }, "with unpack"],
  [unit("web", DAEMON), "units[0].name must be the name of a service or timer"],
  [unit("web.service", "[Service]\nExecStart=/bin/a\n"), "would not start after a reboot"],
  [unit("web.service", ONESHOT), "must stay active after its commands"],
  [unit("web.service", DAEMON, { start: false, healthCheck: { port: 80 } }), "must keep running to have a healthCheck"],
  [{ dropIns: [{ unit: "mesos-slave.service", name: "a.conf", content: "" }] }, "use mesos-agent.service"],
  [{ sysctls: { "vm.a": "1\nvm.b = 2" } }, "must be one line"],
  [{ volumes: [{ ...VOLUME, deviceName: "/dev/sdj" }] }, "a device from /dev/sdp to /dev/sdw"],
  [{ volumes: [{ ...VOLUME, mountPoint: "/var" }] }, "not a directory of the operating system"],
])("rejects %j", (props, message) => {
  const { stack, add } = cluster();
  expect(() => {
    add(props);
    stack.runAllValidations();
  }).toThrow(message);
});

test("rejects a component in `before` that runs on different machines", () => {
  const { stack, masters, add } = cluster();
  const elsewhere = new MesosAgentPool(stack, "Elsewhere", { masters });
  expect(() => add({ before: [elsewhere] })).toThrow('on the same nodes, got "test/Elsewhere"');
});

test("volumes without an owner keep the owners that tasks set", () => {
  const { stack, nodes } = cluster();
  new MachineContent(stack, "Mine", { nodes, volumes: [{ deviceName: "/dev/sdp", mountPoint: "/srv/data" }] });
  expect(SynthesizedCluster.fromStack(stack).machines[0].text).toContain(" /srv/data - -\n");
});

test("the first boot lists the files of an archive, so that updates remove no others", () => {
  const { stack, nodes, config } = cluster();
  const downloads = [{ url: "https://example.com/app.tgz", sha256: SHA256, path: "/opt/app", unpack: true }];
  new MachineContent(stack, "Mine", { nodes, downloads });
  expect(renderCloudConfig(config())).toContain("> /var/lib/mesos-constructs/contents/_opt_app");
});

test.each<[Props, string]>([
  [{ units: [{ name: "ssh.service" }] }, "lock Terraform out"],
  [{ volumes: [{ deviceName: "/dev/sdp", mountPoint: "/var/lib/mesos-constructs" }] }, "mountPoint must be outside"],
])("rejects content that would break updates: %j", (props, message) => {
  const { stack, nodes } = cluster();
  expect(() => new MachineContent(stack, "Mine", { nodes, ...props })).toThrow(message);
});
