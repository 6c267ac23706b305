import { TerraformVariable } from "cdktf";
import {
  ClusterSecurity,
  MachineContent,
  MachineContentProps,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  OperatingSystem,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { findings } from "../../mesos/scaling/clusters";
import { newNetwork, newStack } from "../../support/cluster";
import { newHosts } from "../../support/stacks/hosts";

type Props = Omit<MachineContentProps, "nodes">;

/** The errors and warnings of a content on a machine with ZooKeeper, a master, and an agent. */
function findingsOf(props: Props, stack = newStack()): string[] {
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { nodes, masters });
  new MachineContent(stack, "Mine", { nodes, ...props });
  return findings(stack, "Mine");
}

const matching = (patterns: readonly RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));

describe("units and their drop-ins", () => {
  const INSTALL = "[Install]\nWantedBy=multi-user.target\n";
  const DAEMON = `[Service]\nExecStart=/bin/sleep 100\n${INSTALL}`;
  const ONESHOT = `[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n${INSTALL}`;
  const SECOND = "[Service]\nExecStart=/bin/sleep 200\n";
  const web = (unit: string, ...dropIns: string[]): Props => ({
    units: [{ name: "web.service", content: unit }],
    dropIns: dropIns.map((content, index) => ({ unit: "web.service", name: `${index}.conf`, content })),
  });
  const dropIn = (unit: string, content: string): Props => ({ dropIns: [{ unit, name: "mine.conf", content }] });

  test.each<[string, Props, ...RegExp[]]>([
    ["a second command", web(DAEMON, SECOND), /^error: .*web.service .* only one ExecStart.*sleep 200.*an empty ExecStart=/],
    ["two commands in the unit", web(SECOND + DAEMON), /^error: .*only one ExecStart/],
    ["a replaced command", web(DAEMON, "[Service]\nExecStart=\nExecStart=/bin/sleep 200\n")],
    ["a command that an earlier drop-in has removed", web(DAEMON, "[Service]\nExecStart=\n", SECOND)],
    ["a command in a comment or a continued line", web(DAEMON, "[Service]\n# ExecStart=/a\nEnvironment=A=1 \\\n ExecStart=b\n")],
    ["a second command of a oneshot", web(ONESHOT, SECOND)],
    ["no command", web(DAEMON, "[Service]\nExecStart=\n"), /^error: .*must have a command/],
    ["a oneshot that always restarts", web(ONESHOT, "[Service]\nRestart=always\n"), /^error: .*Restart=on-failure/],
    ["no section", web(DAEMON, "LimitNOFILE=9\n"), /^warning: .*0.conf of web.service has settings outside of a section/],
    ["a second command of the agent", dropIn("mesos-agent.service", SECOND), /^error: .*only one ExecStart/],
    ["a second command of a unit of the image", dropIn("cron.service", SECOND), /^warning: .*only one ExecStart/],
  ])("with %s", (_, props, ...expected) => {
    expect(findingsOf(props)).toEqual(matching(expected));
  });

  test("pass if a reference can have the empty ExecStart=", () => {
    const stack = newStack();
    const { stringValue } = new TerraformVariable(stack, "settings", { type: "string" });
    expect(findingsOf(web(DAEMON, stringValue, SECOND), stack)).toEqual([]);
  });
});

describe("accounts", () => {
  const [path, owner] = ["/srv/spool", "nobody"];
  const NO_GROUP =
    /^error: .*owner of \/srv\/spool must be a user with a group of the same name.*"nobody"; add a new name to users/;

  test.each<[string, Props, ...RegExp[]]>([
    ["a directory of nobody", { directories: [{ path, owner }] }, NO_GROUP],
    ["a file of nobody", { files: [{ path, owner, content: "" }] }, NO_GROUP],
    ["a download of nobody", { downloads: [{ path, owner, url: "https://example.com/a", sha256: "a".repeat(64) }] }, NO_GROUP],
    ["a volume of nobody", { volumes: [{ deviceName: "/dev/sdp", mountPoint: path, owner }] }, NO_GROUP],
    ["a secret of nobody, which gets the user's own group", { files: [{ path, owner, secret: Secret.fromParameter("/a") }] }],
    ["a user with the name of a group", { users: [{ name: "staff" }] }, /^error: .*name of a group of Ubuntu 24.04, got "staff"/],
    ["a directory of a new user", { users: [{ name: "spool" }], directories: [{ path, owner: "spool" }] }],
  ])("%s", (_, props, ...expected) => {
    expect(findingsOf(props)).toEqual(matching(expected));
  });

  test.each([
    [OperatingSystem.DEBIAN_12, [/^warning: .*must be a user with a group/]],
    [OperatingSystem.CENTOS_7, []],
  ])("existing hosts with %s can have further groups", (operatingSystem, expected) => {
    const stack = newStack();
    new MachineContent(stack, "Mine", { nodes: newHosts(stack, [1], { operatingSystem }), directories: [{ path, owner }] });
    expect(findings(stack, "Mine")).toEqual(matching(expected));
  });
});

describe("the range of ephemeral ports", () => {
  const range = (value: string, reserved?: string) => ({
    sysctls: { "net.ipv4.ip_local_port_range": value, ...(reserved && { "net.ipv4.ip_local_reserved_ports": reserved }) },
  });

  test("gets a warning for the ports of services and tasks, whose fix ends it", () => {
    const [warning, ...others] = findingsOf(range("1024 65535", "9000"));
    const reserved = /^warning: .*"net.ipv4.ip_local_reserved_ports" in sysctls to "(.*)"$/.exec(warning)?.[1];
    expect([reserved, others]).toEqual(["9000,2181,2888,3888,5050,5051,31000-32000", []]);
    expect(findingsOf(range("1024 65535", reserved))).toEqual([]);
  });

  test.each([
    ["32001 65535", []],
    ["32000\t65535", [/ to "31000-32000"$/]],
  ])("can be %j only without an overlap", (value, expected) => {
    expect(findingsOf(range(value))).toEqual(matching(expected));
  });
});
