import { createHash } from "crypto";
import { writeFileSync } from "fs";
import { join } from "path";
import { describeUnless } from "../support/describe-unless";
import { missingGroovy } from "../support/jenkins/run-scripts";
import { inFolder, output } from "../support/tools";
import { machineOf, withJenkins, withOldJenkins } from "./jenkinses";

const SCRIPT = "/etc/jenkins/relay.groovy";
const DROP_INS = "/etc/systemd/system/jenkins.service.d";
const JARS = ["groovy-all", "zookeeper", "zookeeper-jute", "slf4j-api", "metrics-core", "snappy-java"].map(
  (name) => `/usr/share/java/${name}.jar`,
);

/** A real ZooKeeper, and two masters that answer each line with their name and never close a connection. */
const scenario = (folder: string) => `
import org.apache.zookeeper.*
import org.apache.zookeeper.server.*
def loopback = InetAddress.getByName('127.0.0.1')
def factory = ServerCnxnFactory.createFactory(new InetSocketAddress(loopback, 0), 10)
factory.startup(new ZooKeeperServer(new File('${folder}'), new File('${folder}'), 2000))
def zooKeeper = new ZooKeeper('127.0.0.1:' + factory.localPort, 30000, { event -> } as Watcher)
def create = { path, text, mode -> zooKeeper.create(path, text.bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode) }
create('/mesos', '', CreateMode.PERSISTENT)
create('/mesos/log_replicas', '', CreateMode.PERSISTENT)
def znodes = ['first', 'second'].collect { name ->
  def server = new ServerSocket(0, 50, loopback)
  Thread.startDaemon { while (true) { def client = server.accept(); Thread.startDaemon { client.inputStream.eachLine { client.outputStream << name + ' ' + it + '\\n' } } } }
  create('/mesos/json.info_', '{"hostname":"127.0.0.1","port":' + server.localPort + '}', CreateMode.EPHEMERAL_SEQUENTIAL)
}
new File('${folder}/masters').text = 'zk://127.0.0.1:' + factory.localPort + '/mesos\\n'
def port = new ServerSocket(0, 50, loopback).with { def free = it.localPort; it.close(); free }
new GroovyShell().evaluate(new File('${folder}/relay.groovy').text.replace('5049', "$port"))

def subscribe = {
  for (attempt in 1..100) {
    def socket = new Socket(loopback, port)
    socket.soTimeout = 60000
    try {
      socket.outputStream << 'subscribed\\n'
      def reader = socket.inputStream.newReader()
      def answer = reader.readLine()
      if (answer != null) { println 'answer: ' + answer; return reader }
    } catch (SocketException error) {}
    Thread.sleep(500)
  }
}
def stream = subscribe()
zooKeeper.delete(znodes[0], -1)
println 'answer: ' + (stream.readLine() ?: 'closed')
subscribe()
System.exit(0)
`;

describeUnless(missingGroovy, "the relay of plugin 2.0", () => {
  test("connects to the leader, closes the connection when it loses its znode, and connects to the next leader", () => {
    inFolder((folder) => {
      const { content } = machineOf(withJenkins()).file(SCRIPT);
      writeFileSync(join(folder, "relay.groovy"), content.replace("/etc/jenkins", folder));
      writeFileSync(join(folder, "main.groovy"), scenario(folder));
      const java = ["-XX:TieredStopAtLevel=1", "--add-opens=java.base/java.lang=ALL-UNNAMED", "-cp", JARS.join(":")];
      const printed = output("java", [...java, "groovy.ui.GroovyMain", join(folder, "main.groovy")]);
      expect(printed.match(/(?<=^answer: ).*/gm)).toEqual(["first subscribed", "closed", "second subscribed"]);
    });
  });
});

test("Jenkins starts the relay, and its plugin never gives up", () => {
  const machine = machineOf(withJenkins());
  const { content } = machine.file(`${DROP_INS}/workarounds.conf`);
  expect(content).toContain(`${SCRIPT} /var/lib/jenkins/init.groovy.d/mesos-constructs-relay.groovy\n`);
  expect(content).toContain("Environment=MESOS_RELAY=http://127.0.0.1:5049\n");
  expect(machine.file(`${DROP_INS}/mesos-constructs.conf`).content).toContain(" -Dusi.jenkins.connection-retries=2147483647");
});

test("a controller that exceeds its user data keeps the workarounds", () => {
  const digests = Array.from({ length: 400 }, (_, index) => createHash("sha256").update(`${index}`).digest("hex"));
  const machine = machineOf(withJenkins({ jobs: [{ name: "a", label: "mesos", command: `echo ${digests.join("")}` }] }));
  expect(machine.file(`${DROP_INS}/workarounds.conf`).content).toContain("MESOS_RELAY=");
});

test("old plugins get no relay, because Mesos' library follows the leader", () => {
  expect(machineOf(withOldJenkins("1.0.0", {})).text).not.toContain(SCRIPT);
});
