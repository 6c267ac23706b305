// Corrects the plugin's calls on their way to the masters.

import org.apache.mesos.v1.Protos.FrameworkInfo
import org.apache.mesos.v1.scheduler.Protos.Call

class Calls {
  // The plugin gives each agent this heap, and adds it to the memory of the template.
  static final int FIXED_HEAP = 32
  // Mesos does not set this variable, and tools such as Git and Go need it.
  static final String SET_HOME = 'export HOME="${HOME:-$(getent passwd "$(id -u)" | cut -d : -f 6)}"; '

  static Call correct(Call original, String principal, boolean checkpoint) {
    Call.Builder call = original.toBuilder()
    if (call.hasSubscribe() || call.hasUpdateFramework()) {
      FrameworkInfo.Builder framework = (call.hasSubscribe() ? call.subscribeBuilder : call.updateFrameworkBuilder).frameworkInfoBuilder
      framework.setCheckpoint(checkpoint)
      // Masters take the principal of a subscription from its login, but refuse an update that lacks it.
      if (principal) framework.setPrincipal(principal)
    }
    if (call.hasAccept()) {
      call.acceptBuilder.operationsBuilderList.collectMany { it.launchBuilder.taskInfosBuilderList }.each { task ->
        int memory = task.resourcesList.findAll { it.name == 'mem' }.sum(0) { it.scalar.value }
        def command = task.commandBuilder
        // With an image, its entry point gets the command.
        if (command.shell) command.setValue(SET_HOME + withHiddenSecret(withHeap(command.value, memory)))
        else command.setArguments(0, withHeap(command.getArguments(0), memory))
      }
    }
    call.build()
  }

  // Builds keep three quarters of the template's memory.
  static String withHeap(String command, int memory) {
    int heap = Math.max(FIXED_HEAP, (memory - FIXED_HEAP).intdiv(4))
    command.replace(" -Xmx${FIXED_HEAP}m ", " -Xms16m -Xmx${heap}m ")
  }

  // Mesos logs the arguments of each process that it kills. So Java replaces the shell, and reads the secret from its input.
  static String withHiddenSecret(String command) {
    command.replaceFirst(/^(.* -secret )(\w+)(.*)$/, 'exec $1@/dev/stdin$3 <<END\n$2\nEND\n')
  }

  // Asks for the state of these tasks. An empty list means all that the master knows.
  static Call reconciliation(Call subscription, List<String> taskIds) {
    Call.Reconcile.Builder question = Call.Reconcile.newBuilder()
    taskIds.each { question.addTasksBuilder().taskIdBuilder.setValue(it) }
    Call.newBuilder().setType(Call.Type.RECONCILE).setFrameworkId(subscription.frameworkId).setReconcile(question).build()
  }
}
