// Starts the relay, and registers the framework. The plugin alone would wait for the first build.

import java.util.concurrent.TimeUnit
import org.jenkinsci.plugins.mesos.MesosCloud

class Plugin {
  // Java forgets a logger that nothing refers to, together with its filter.
  static final Logger EVENTS = Logger.getLogger('com.mesosphere.usi.core.logic.MesosEventsLogic')

  // The plugin reads its settings from system properties when it connects.
  static MesosApi connect(MesosCloud cloud, String userAgent) {
    Class config = MesosApi.classLoader.loadClass('com.typesafe.config.ConfigFactory')
    String property = 'akka.http.client.user-agent-header'
    synchronized (MesosApi) {
      // A job from the queue of the last run can have connected the plugin already.
      MesosApi.sessions.remove(cloud.frameworkId)?.system?.terminate()
      System.setProperty(property, userAgent)
      config.invalidateCaches()
      try {
        MesosApi.getInstance(cloud)
      } finally {
        System.clearProperty(property)
        config.invalidateCaches()
      }
    }
  }
}

// The plugin would warn about each heartbeat.
Plugin.EVENTS.filter = { !it.message?.startsWith('No handler defined for event HEARTBEAT') } as java.util.logging.Filter

Map settings = new JsonSlurperClassic().parseText(new File('/etc/jenkins/relay.json').getText('UTF-8'))
Masters masters = new Masters(settings)
Thread.startDaemon('Mesos leader') { masters.followLeader() }
BuildAgents agents = new BuildAgents()
Relay relay = settings.server ? new TlsRelay(masters, agents) : new ImageRelay(masters, agents)
relay.listen(settings.port)

MesosCloud cloud = Jenkins.getInstance().clouds.toList().find { it instanceof MesosCloud }
agents.api = Plugin.connect(cloud, relay.userAgent)
jenkins.util.Timer.get().scheduleWithFixedDelay({
  try {
    agents.cleanUp(relay.streamId)
  } catch (Exception error) {
    Relay.log(Level.WARNING, 'Cannot clean up the build agents: ' + error)
  }
}, 5, 5, TimeUnit.SECONDS)
