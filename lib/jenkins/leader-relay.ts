import { GENERATED } from "../machine/formats";

/** Port of the relay on the controller's loopback interface. */
export const RELAY_PORT = 5049;

/** The variable with the address that plugin 2.0 gets for the masters. */
export const RELAY_VARIABLE = "MESOS_RELAY";

export const RELAY_URL = `http://127.0.0.1:${RELAY_PORT}`;

/** The file with the masters' `zk://` URL. */
export const MASTERS_FILE = "/etc/jenkins/masters";

/** By default, the plugin gives up for good after five attempts, which is shorter than some elections. */
export const ENDLESS_RETRIES = "-Dusi.jenkins.connection-retries=2147483647";

/**
 * Plugin 2.0 asks ZooKeeper for the leader only once, and keeps that address. This start script gives it one address that always leads to the
 * current leader. It closes all connections when the leader changes, because a master that loses power closes none.
 *
 * The plugin contains ZooKeeper's client. The leader's znode is public, so the script needs no password.
 */
export const RELAY_SCRIPT = `// ${GENERATED}
import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.atomic.AtomicReference
import org.apache.zookeeper.Watcher
import org.apache.zookeeper.ZooKeeper

def (servers, path) = new File('${MASTERS_FILE}').text.trim().substring('zk://'.length()).split('/', 2)
def log = java.util.logging.Logger.getLogger('mesos-constructs')
def leader = new AtomicReference()
def sockets = Collections.newSetFromMap(new ConcurrentHashMap())

Thread.startDaemon('Mesos leader') {
  def zooKeeper
  while (true) {
    try {
      zooKeeper = zooKeeper ?: new ZooKeeper(servers, 10000, { event -> } as Watcher)
      def first = zooKeeper.getChildren('/' + path, false).findAll { it.startsWith('json.info_') }.min()
      if (first != null) {
        def info = new String(zooKeeper.getData('/' + path + '/' + first, false, null), 'UTF-8')
        def found = new groovy.json.JsonSlurperClassic().parseText(info).subMap(['hostname', 'port'])
        if (leader.getAndSet(found) != found) {
          log.info('The leading master is ' + found.hostname)
          sockets.each { it.close() }
        }
      }
    } catch (Exception error) {
      log.warning('Cannot find the leading master: ' + error)
      zooKeeper?.close()
      zooKeeper = null
      Thread.sleep(8000)
    }
    Thread.sleep(2000)
  }
}

def relay = { Socket plugin, Socket master, Closure action ->
  Thread.startDaemon('Mesos relay') {
    try {
      action()
    } catch (IOException error) {
      log.fine(error.toString())
    } finally {
      [plugin, master].each { it.close() }
      sockets.remove(master)
    }
  }
}

def server = new ServerSocket(${RELAY_PORT}, 50, InetAddress.getByName('127.0.0.1'))
Thread.startDaemon('Mesos relay') {
  while (true) {
    Socket plugin = server.accept()
    Socket master = new Socket()
    sockets.add(master)
    relay(plugin, master) {
      def target = leader.get()
      if (target == null) return
      master.connect(new InetSocketAddress(target.hostname as String, target.port as int), 10000)
      relay(plugin, master) { master.outputStream << plugin.inputStream }
      plugin.outputStream << master.inputStream
    }
  }
}
`;
