// Writes Jenkins' problems to a file for the health check. Jenkins itself only logs a failed plugin or start script, and starts anyway.
//
// This script imports no plugin, because it must run without them. lib/jenkins/health.ts writes its settings.

import groovy.json.JsonOutput
import groovy.json.JsonSlurperClassic
import java.util.concurrent.TimeUnit
import jenkins.model.Jenkins

// A script cannot have methods of its own, because the hyphens in its file's name make the names of their classes invalid.
class Health {
  static List<String> problemsOf(Jenkins controller, Map expected) {
    List<String> problems = []
    def manager = controller.pluginManager
    Collection<String> plugins = (manager.failedPlugins*.name + expected.plugins).unique().findAll { !manager.getPlugin(it)?.active }
    if (plugins) problems << 'these plugins have not loaded: ' + plugins.join(', ')
    List<String> scripts = expected.scripts.findAll { !System.getProperty('mesos-constructs.ran.' + it) }
    if (scripts) problems << 'these start scripts have failed: ' + scripts.join(', ')
    if (controller.tcpSlaveAgentListener == null) problems << 'its port for build agents is closed'
    // cloud.groovy puts the stack's cloud after those of users.
    Object cloud = controller.clouds.toList().reverse().find { it.getClass().simpleName == 'MesosCloud' }
    String registration = registrationProblem(cloud, expected)
    if (registration) problems << 'it is not registered with Mesos: ' + registration
    problems
  }

  static String registrationProblem(Object cloud, Map expected) {
    if (cloud == null) return 'its configuration has no Mesos cloud'
    if ('relay' in expected.scripts) return System.getProperty('mesos-constructs.registration', 'the relay has not started')
    // Older plugins show only whether their driver runs. It stops when the masters refuse it.
    if (cloud.onDemandRegistration) return ''
    cloud.getClass().classLoader.loadClass('org.jenkinsci.plugins.mesos.Mesos').getInstance(cloud).schedulerRunning ? '' : 'its driver has stopped'
  }
}

Map expected = new JsonSlurperClassic().parseText(new File('/etc/jenkins/health.json').getText('UTF-8'))
jenkins.util.Timer.get().scheduleWithFixedDelay({
  try {
    Jenkins controller = Jenkins.getInstance()
    List<String> problems = controller.initLevel.name() == 'COMPLETED' ? Health.problemsOf(controller, expected) : ['it is still starting']
    File draft = new File(expected.report + '.new')
    draft.setText(JsonOutput.toJson([problems: problems]), 'UTF-8')
    draft.renameTo(expected.report)
  } catch (Exception error) {
    java.util.logging.Logger.getLogger('mesos-constructs').warning('Cannot report the health: ' + error)
  }
}, 0, 5, TimeUnit.SECONDS)
