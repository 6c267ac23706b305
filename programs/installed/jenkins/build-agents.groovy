// Keeps Jenkins' nodes and the plugin's tasks in step, so that none of them holds resources or a build without the other.

import jenkins.model.Jenkins
import org.jenkinsci.plugins.mesos.MesosApi
import org.jenkinsci.plugins.mesos.MesosJenkinsAgent

class BuildAgents {
  // Null until the plugin has connected.
  volatile MesosApi api
  // The subscription in which the previous round saw each agent, by its name.
  Map<String, String> seenIn = [:]
  // The current subscription, or the previous one while there is none.
  String lastStreamId

  // The IDs of the tasks that a master has confirmed.
  List<String> launched() {
    api == null ? [] : api.state.values().findAll { it.currentStatus.present }*.nodeName
  }

  void cleanUp(String streamId) {
    Jenkins controller = Jenkins.getInstance()
    List<MesosJenkinsAgent> nodes = controller.nodes.findAll { it instanceof MesosJenkinsAgent && it.api.frameworkId == api.frameworkId }
    Map<String, MesosJenkinsAgent> tasks = api.state.values().collectEntries { [it.nodeName, it] }
    // Without its node, a build on a lost machine fails at once.
    nodes.findAll { !tasks[it.nodeName] || isSpent(it) || isForgotten(it, streamId) }.each { it.terminate() }
    api.state.each { id, MesosJenkinsAgent agent ->
      // The plugin adds a node shortly after its task, so this skips new tasks.
      if (seenIn.containsKey(agent.nodeName) && controller.getNode(agent.nodeName) == null) {
        // A kill can get lost. The plugin repeats it for an unknown task, at the next reconciliation.
        api.stateMap.remove(id)
        api.killAgent(id)
        // Otherwise, a job waits five minutes for this agent before it gets a new one.
        agent.waitUntilOnlineKillSwitch.abort(new IllegalStateException(agent.nodeName + ' was removed'))
      }
    }
    lastStreamId = streamId ?: lastStreamId
    seenIn = tasks.collectEntries { name, agent -> [name, lastStreamId] }
  }

  // An agent takes only one build, but would keep its resources for the idle time, and hold back drains.
  static boolean isSpent(MesosJenkinsAgent agent) {
    def computer = agent.toComputer()
    computer != null && !computer.acceptingTasks && computer.idle
  }

  // The plugin drops the launches that wait for an offer when its subscription ends.
  boolean isForgotten(MesosJenkinsAgent agent, String streamId) {
    String before = seenIn[agent.nodeName]
    streamId && before && before != streamId && !agent.currentStatus.present && !agent.online
  }
}
