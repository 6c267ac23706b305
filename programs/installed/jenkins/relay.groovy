// The server that the plugin takes for its master. It passes each call to the leader, with the framework's login.

import java.security.MessageDigest
import java.util.logging.Level
import java.util.logging.Logger
import org.apache.mesos.v1.scheduler.Protos.Event

class Relay {
  static final String PROTOBUF = 'application/x-protobuf'
  static final long RECONCILE_MILLIS = 60000

  final Masters masters
  final BuildAgents agents
  // Only the plugin knows this value, so no other client can use the login. User-Agent is the only header that its settings can change.
  final String userAgent = 'relay/' + UUID.randomUUID()
  // The ID of the current subscription.
  volatile String streamId
  // With checkpoints, builds survive a restart of their Mesos agent.
  volatile boolean checkpoint = true

  Relay(Masters masters, BuildAgents agents) {
    this.masters = masters
    this.agents = agents
    report('the plugin has not connected yet')
  }

  // Without a source, the log would name one of Groovy's own classes.
  static void log(Level level, String text) {
    Logger.getLogger('mesos-constructs').logp(level, 'mesos-constructs', 'relay', text)
  }

  // Tells health.groovy why the framework is not registered. Empty text means that it is.
  static void report(String problem) {
    if (System.setProperty('mesos-constructs.registration', problem) != problem) {
      log(Level.INFO, problem ? 'Not registered with Mesos: ' + problem : 'Registered with Mesos')
    }
  }

  void listen(int port) {
    ServerSocket server = new ServerSocket(port, 50, InetAddress.getByName('127.0.0.1'))
    Thread.startDaemon('Mesos relay') {
      while (true) {
        try {
          Socket socket = server.accept()
          Thread.startDaemon('Mesos relay') { serve(socket) }
        } catch (IOException error) {
          // The process can be out of file descriptors.
          Thread.sleep(1000)
        }
      }
    }
  }

  // After any error, it closes the connection, and the plugin subscribes again. The plugin would follow a redirect past the relay.
  void serve(Socket socket) {
    try {
      // The plugin closes idle connections after 30 seconds.
      socket.soTimeout = 120000
      HttpConnection plugin = new HttpConnection(socket)
      Map request = readCall(plugin)
      while (!request.call.hasSubscribe()) request = forwardCalls(plugin, request)
      subscribe(plugin, request.call)
    } catch (IOException error) {
      log(Level.FINE, error.toString())
    } finally {
      socket.close()
    }
  }

  Map readCall(HttpConnection plugin) {
    Map<String, String> head = plugin.readHead()
    if (!MessageDigest.isEqual(userAgent.bytes, (head['user-agent'] ?: '').bytes)) {
      plugin.send(['HTTP/1.1 403 Forbidden', 'Content-Length: 0', ''])
      throw new IOException('refused a client other than the plugin')
    }
    Call call = Call.parseFrom(plugin.readBody(head))
    [call: Calls.correct(call, masters.settings.principal, checkpoint), streamId: head['mesos-stream-id']]
  }

  // Returns the first call of the next subscription. The plugin can send it on the same connection, but it can be for a new leader.
  Map forwardCalls(HttpConnection plugin, Map request) {
    String id = request.streamId
    masters.connect { Socket socket ->
      HttpConnection master = new HttpConnection(socket)
      while (request.streamId == id) {
        // A client can repeat a failed call. If that succeeded, the plugin would keep a subscription that the relay has ended.
        if (id != streamId) throw new IOException('refused a call of an ended subscription')
        try {
          post(master, request.call, id)
        } catch (IOException error) {
          end(id, error)
          throw error
        }
        // The plugin sends this call after each subscription. Only now do the masters refuse a changed user.
        if (request.call.hasUpdateFramework()) confirm(id)
        plugin.send(['HTTP/1.1 202 Accepted', 'Content-Length: 0', ''])
        request = readCall(plugin)
      }
    }
    request
  }

  void subscribe(HttpConnection plugin, Call call) {
    if (streamId) end(streamId, new IOException('the plugin has ended its subscription'))
    String id
    try {
      masters.connect { Socket socket ->
        HttpConnection master = new HttpConnection(socket)
        id = streamId = post(master, call, null)['mesos-stream-id']
        plugin.send(['HTTP/1.1 200 OK', 'Content-Type: ' + PROTOBUF, 'Transfer-Encoding: chunked', 'Mesos-Stream-Id: ' + id, ''])
        long reconciled = 0
        while (id == streamId) {
          plugin.sendChunk(readEvent(master))
          if (System.currentTimeMillis() - reconciled > RECONCILE_MILLIS) {
            reconcile(call, id)
            reconciled = System.currentTimeMillis()
          }
        }
      }
    } catch (Exception error) {
      end(id, error)
    }
  }

  // The plugin never asks for its tasks, but kills those that it does not expect. A new leader reports a lost task only if asked by ID.
  void reconcile(Call subscription, String id) {
    masters.connect { Socket socket ->
      HttpConnection master = new HttpConnection(socket)
      [[], agents.launched()].unique().each { post(master, Calls.reconciliation(subscription, it), id) }
    }
  }

  // Returns a record of RecordIO, which is a line with its length, and the event.
  static byte[] readEvent(HttpConnection master) {
    byte[] record = master.readChunk()
    Event event = Event.parseFrom(Arrays.copyOfRange(record, record.findIndexOf { it == 10 } + 1, record.length))
    if (event.hasError()) throw new IOException(event.error.message)
    record
  }

  // Returns the head of a successful response.
  Map<String, String> post(HttpConnection master, Call call, String id) {
    Map settings = masters.settings
    byte[] body = call.toByteArray()
    List<String> lines = ['POST /api/v1/scheduler HTTP/1.1', 'Host: ' + masters.leader.hostname]
    lines += ['Accept: ' + PROTOBUF, 'Content-Type: ' + PROTOBUF, 'Content-Length: ' + body.length]
    if (id) lines << 'Mesos-Stream-Id: ' + id
    if (settings.principal) {
      String login = settings.principal + ':' + new File(settings.secretFile).getText('UTF-8')
      lines << 'Authorization: Basic ' + login.getBytes('UTF-8').encodeBase64()
    }
    master.send(lines + '', body)
    Map<String, String> head = master.readHead()
    String text = new String(master.readBody(head), 'UTF-8')
    if (!head.start.startsWith('HTTP/1.1 20')) throw new IOException("${call.type} got ${head.start - 'HTTP/1.1 '} $text".trim())
    head
  }

  synchronized void confirm(String id) {
    if (id == streamId) report('')
  }

  // Reports only the first error of a subscription, because the others follow from it.
  synchronized void end(String id, Exception error) {
    if (id != streamId) return
    streamId = null
    String reason = (masters.leader ? masters.leader.hostname + ': ' : '') + (error.message ?: error)
    // A framework that is registered without this setting cannot change it.
    if (reason.contains('FrameworkInfo.checkpoint')) checkpoint = !checkpoint
    boolean needsNewId = reason =~ /has been removed|framework's principal|FrameworkInfo\.user/
    report(needsNewId ? reason + '; set a new frameworkName' : reason)
  }
}
