// Adapts the tasks that have a `dockerImage`. The plugin alone supports only an image whose entry point takes a shell command as
// one argument, and whose user can use Mesos' sandbox.

import org.apache.mesos.v1.Protos.TaskInfo

class ImageRelay extends Relay {
  // Docker and shells use these codes for a program that they cannot find or run.
  static final String NOT_STARTED = /exited with status 12[67]\b/
  // The plugin keeps workspaces in ./jenkins, and many images start in /.
  static final String WRITABLE_DIRECTORY = '[ -w . ] || [ -w jenkins ] || cd "$(mktemp -d)" || exit; '

  // Whether an image needs a shell in place of its entry point. Only an attempt can show that, and an entry point that works must stay.
  final Map<String, Boolean> needsShell = [:]
  // The build agents whose start has no result yet.
  final List<Map> attempts = []

  ImageRelay(Masters masters, BuildAgents agents) {
    super(masters, agents)
  }

  Map<String, String> post(HttpConnection master, Call original, String id) {
    Call.Builder call = original.toBuilder()
    if (call.hasAccept()) {
      List<TaskInfo.Builder> tasks = call.acceptBuilder.operationsBuilderList.collectMany { it.launchBuilder.taskInfosBuilderList }
      tasks.findAll { !it.command.shell }.each { adapt(it) }
    }
    super.post(master, call.build(), id)
  }

  synchronized void adapt(TaskInfo.Builder task) {
    learn()
    String image = task.container.docker.image
    boolean hasShell = needsShell.get(image)
    def agent = agents.api.state.values().find { it.nodeName == task.taskId.value }
    if (agent != null) attempts << [agent: agent, image: image, hasShell: hasShell]

    String program = task.command.urisList*.value.find { it.endsWith('/jnlpJars/agent.jar') }
    String command = forAnyUser(program) + task.command.getArguments(0)
    if (hasShell) task.commandBuilder.setShell(true).clearArguments().setValue(command)
    // With `tls`, the entry point already gets several commands. Otherwise, it can rely on getting one.
    else if (program == null) task.commandBuilder.setArguments(0, command)
  }

  // The plugin forgets a failed agent, but leaves its last status in it.
  void learn() {
    attempts.findAll { it.agent.currentStatus.toString() =~ NOT_STARTED }.each { Map attempt ->
      needsShell.put(attempt.image, !attempt.hasShell)
      if (attempt.hasShell) log(Level.WARNING, 'Build agents cannot start in ' + attempt.image + '; add java and curl to its PATH')
      else log(Level.INFO, 'The entry point of ' + attempt.image + ' cannot run a shell command, so /bin/sh replaces it')
    }
    attempts.retainAll { it.agent in agents.api.state.values() }
  }

  // The sandbox belongs to the framework's user. With `tls`, the command downloads the program, so there is no URL here.
  static String forAnyUser(String program) {
    String download = program == null ? '' : ' curl -q -fsS --noproxy "*" --retry 3 -o "$MESOS_SANDBOX/agent.jar" ' + program + ' || exit;'
    String test = program == null ? '[ -w "$MESOS_SANDBOX" ]' : '[ -r "$MESOS_SANDBOX/agent.jar" ]'
    WRITABLE_DIRECTORY + test + ' || { MESOS_SANDBOX=$(mktemp -d) || exit;' + download + ' }; '
  }
}
