import { spawnSync } from "child_process";
import { ClusterSecurity, MesosMasters, OperatingSystem, ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack, warnings } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { pythonPath } from "../support/programs/pythons";
import { zooKeeperArchive } from "../support/zookeeper/archive";

function cluster(props: Partial<ZooKeeperEnsembleProps> = {}) {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), hostnamePrefix: "zk", ...props });
  new MesosMasters(stack, "Masters", { zooKeeper, hostnamePrefix: "master", security: ClusterSecurity.open() });
  const machines = SynthesizedCluster.fromStack(stack);
  return { member: machines.machine("zk-1").text, master: machines.machine("master-1").text };
}

const STARTS_PROGRAM = "ExecStartPost=-+/usr/local/sbin/mesos-keep-alive $MAINPID";

test("masters start the program, and ZooKeeper uses its own setting", () => {
  const { member, master } = cluster();
  expect(master).toContain(STARTS_PROGRAM);
  expect(member).not.toContain(STARTS_PROGRAM);
  expect(member).toContain("tcpKeepAlive=true");
  expect(member).toContain("! grep -qx 7200 /proc/sys/net/ipv4/tcp_keepalive_time || sysctl -q net.ipv4.tcp_keepalive_time=240");
});

test.each(["3.4.10", "3.5.3"])("ZooKeeper %s lacks the setting, and starts the program", (version) => {
  const { member } = cluster({ packages: zooKeeperArchive(version) });
  expect(member).toContain(STARTS_PROGRAM);
  expect(member).not.toMatch(/tcpKeepAlive|tcp_keepalive_time/);
});

test.each<[Partial<ZooKeeperEnsembleProps>, string[]]>([
  [{ extraConfig: { tcpKeepAlive: "false" } }, ["tcpKeepAlive=false"]],
  [{ javaOpts: ["-Dzookeeper.tcpKeepAlive=false"] }, ["tcpKeepAlive=false"]],
  [{ extraConfig: { tcpKeepAlive: "true" } }, ["tcpKeepAlive=true", "time=240"]],
  [{ size: 1 }, []],
])("ZooKeeper with %j has %j", (props, expected) => {
  expect([...(cluster(props).member.match(/tcpKeepAlive=\w+|time=240/g) ?? [])].sort()).toEqual(expected);
});

test("synthesis warns about ZooKeeper only if neither it nor its system can keep connections alive", () => {
  const warningsOf = (props: Partial<ZooKeeperEnsembleProps>) => {
    const stack = newStack();
    new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), ...props });
    stack.runAllValidations();
    return warnings(stack).filter((text) => text.includes("idle connections"));
  };
  const operatingSystem = OperatingSystem.UBUNTU_16_04;
  expect(warningsOf({ operatingSystem })).toEqual([expect.stringContaining("an election of ZooKeeper 3.4.8 can stall")]);
  expect(warningsOf({ operatingSystem, packages: zooKeeperArchive("3.4.14") })).toEqual([]);
  expect(warningsOf({ packages: zooKeeperArchive("3.4.8") })).toEqual([]);
});

/** Holds both ends of a connection and a locked file, runs the program for itself, and prints the options of both ends. */
const SERVICE = `
import fcntl, os, socket, subprocess, sys, tempfile, time
listener = socket.create_server(("127.0.0.1", 0))
ends = [socket.create_connection(listener.getsockname()), listener.accept()[0]]
locked = tempfile.TemporaryFile()
fcntl.lockf(locked, fcntl.LOCK_EX)
subprocess.run([sys.executable, "-c", sys.argv[1], str(os.getpid())], check=True)
options = lambda: [(end.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE), end.getsockopt(socket.SOL_TCP, socket.TCP_KEEPIDLE)) for end in ends]
for _ in range(600):
    if all(is_on for is_on, _ in options()): break
    time.sleep(0.1)
print(options(), "POSIX" in open("/proc/self/fdinfo/%d" % locked.fileno()).read())
`;

describeUnless(process.getuid?.() === 0 ? [] : ["root"], "the program", () => {
  test("turns on keep-alive for another process, leaves its locks, and ends with it", () => {
    const impatient = pythonProgram("installed.keep_alive").replace("sleep(60)", "sleep(0.1)");
    // The program shares the output, so this returns only after it has ended.
    const { stdout } = spawnSync(pythonPath(), ["-c", SERVICE, impatient], { encoding: "utf8" });
    expect(stdout).toBe("[(1, 120), (1, 120)] True\n");
  });
});
