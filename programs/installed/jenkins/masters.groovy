// Connections to the leading master. The plugin asks ZooKeeper for the leader only once, and has no TLS.

import groovy.json.JsonSlurperClassic
import java.security.KeyStore
import java.security.cert.CertificateFactory
import java.util.concurrent.ConcurrentHashMap
import javax.net.ssl.*
import org.apache.zookeeper.Watcher
import org.apache.zookeeper.ZooKeeper

class Masters {
  // The fields of relay.json; see lib/jenkins/relay.ts.
  final Map settings
  final SSLSocketFactory tls
  final Set<Socket> sockets = ConcurrentHashMap.newKeySet()
  volatile Map leader
  volatile String whyNoLeader = 'ZooKeeper has not answered yet'

  Masters(Map settings) {
    this.settings = settings
    tls = settings.tls ? tlsFactory(settings.tls) : null
  }

  static SSLSocketFactory tlsFactory(Map<String, String> files) {
    KeyStore authorities = KeyStore.getInstance('JKS')
    authorities.load(null, null)
    new File(files.authority).withInputStream { CertificateFactory.getInstance('X.509').generateCertificates(it) }
        .eachWithIndex { certificate, index -> authorities.setCertificateEntry('authority-' + index, certificate) }
    TrustManagerFactory trust = TrustManagerFactory.getInstance('PKIX')
    trust.init(authorities)

    // Java reads only one of PEM's formats for keys. The store stays in memory, so its password is no secret.
    Process openssl = ['openssl', 'pkcs12', '-export', '-passout', 'pass:relay', '-in', files.certificate, '-inkey', files.key].execute()
    ByteArrayOutputStream store = new ByteArrayOutputStream()
    openssl.waitForProcessOutput(store, System.err as OutputStream)
    if (openssl.exitValue() != 0) throw new IOException('openssl cannot read ' + files.key + ' or its certificate')
    KeyStore identity = KeyStore.getInstance('PKCS12')
    identity.load(new ByteArrayInputStream(store.toByteArray()), 'relay'.chars)
    KeyManagerFactory keys = KeyManagerFactory.getInstance('SunX509')
    keys.init(identity, 'relay'.chars)

    SSLContext context = SSLContext.getInstance('TLS')
    context.init(keys.keyManagers, trust.trustManagers, null)
    context.socketFactory
  }

  // The plugin contains ZooKeeper's client. The leader's znode is public, so this needs no password.
  void followLeader() {
    def (String servers, String path) = settings.zkUrl.substring('zk://'.length()).split('(?=/)', 2)
    ZooKeeper zooKeeper
    while (true) {
      try {
        zooKeeper = zooKeeper ?: new ZooKeeper(servers, 10000, { event -> } as Watcher)
        String first = zooKeeper.getChildren(path, false).findAll { it.startsWith('json.info_') }.min()
        whyNoLeader = 'ZooKeeper knows no master'
        if (first != null) {
          switchTo(new JsonSlurperClassic().parseText(new String(zooKeeper.getData(path + '/' + first, false, null), 'UTF-8')))
        }
      } catch (Exception error) {
        whyNoLeader = 'cannot ask ZooKeeper for the leading master: ' + error.message
        zooKeeper?.close()
        zooKeeper = null
        Thread.sleep(8000)
      }
      Thread.sleep(2000)
    }
  }

  // Closes all connections, because a master that loses power closes none.
  void switchTo(Map master) {
    if (master == leader) return
    leader = master
    sockets.each { it.close() }
  }

  // Runs an action with a socket that is connected to the leader.
  void connect(Closure action) {
    Socket socket = new Socket(Proxy.NO_PROXY)
    sockets.add(socket)
    try {
      Map master = leader
      if (master == null) throw new IOException(whyNoLeader)
      socket.connect(new InetSocketAddress(master.hostname as String, master.port as int), 10000)
      // Five heartbeats.
      socket.soTimeout = 75000
      action(tls ? encrypt(socket, master.hostname) : socket)
    } finally {
      sockets.remove(socket)
      socket.close()
    }
  }

  // Groovy's reflection cannot access the JDK's own classes for TLS.
  @groovy.transform.CompileStatic
  Socket encrypt(Socket socket, String hostname) {
    SSLSocket encrypted = (SSLSocket) tls.createSocket(socket, hostname, socket.port, true)
    SSLParameters parameters = encrypted.getSSLParameters()
    parameters.endpointIdentificationAlgorithm = 'HTTPS'
    encrypted.setSSLParameters(parameters)
    encrypted
  }
}
