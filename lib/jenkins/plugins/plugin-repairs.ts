import { JenkinsAgentMode } from "../agents/agent-template";
import type { JenkinsModel } from "../jenkins-model";
import { isAtLeast } from "./jenkins-plugins";

/** Returns the start script that works around faults of Jenkins and its plugin `mesos`. */
export function repairScript({ version, cloud: { plugin, templates } }: JenkinsModel): string {
  const label = templates.find(({ mode }) => mode === JenkinsAgentMode.NORMAL)?.label;
  const repairs = [
    INTERRUPTED_BUILDS,
    ...(label === undefined ? [] : [agentsForUnlabeledJobs(label)]),
    ...(plugin.isHttp && isAtLeast(version, "2.509") ? [LOG_VIEW] : []),
  ];
  return ["import jenkins.model.Jenkins\n", ...repairs].join("\n");
}

/** Jenkins saves a freestyle build only at its end, so a restart can remove it from the history. It loads a saved one without a result as aborted. */
const INTERRUPTED_BUILDS = `import hudson.model.listeners.RunListener

class StartedBuilds extends RunListener {
  StartedBuilds() { super(hudson.model.AbstractBuild) }
  void onStarted(hudson.model.Run build, hudson.model.TaskListener listener) { build.save() }
}
Jenkins.getInstance().getExtensionList(RunListener).add(new StartedBuilds())
`;

/** The plugin starts agents only for labels, and the controller has no executors. The label needs no escaping, because it is a DNS label. */
const agentsForUnlabeledJobs = (label: string) => `import hudson.slaves.NodeProvisioner

class UnlabeledJobs extends NodeProvisioner.Strategy {
  NodeProvisioner.StrategyDecision apply(NodeProvisioner.StrategyState state) {
    def load = state.snapshot
    int missing = load.queueLength - load.availableExecutors - load.connectingExecutors - state.plannedCapacitySnapshot - state.additionalPlannedCapacity
    if (state.label == null && missing > 0) {
      def label = Jenkins.getInstance().getLabelAtom('${label}')
      def cloud = Jenkins.getInstance().clouds.toList().find { it.getClass().simpleName == 'MesosCloud' && it.canProvision(label) }
      if (cloud != null) state.recordPendingLaunches(cloud.provision(label, missing))
    }
    NodeProvisioner.StrategyDecision.CONSULT_REMAINING_STRATEGIES
  }
}
Jenkins.getInstance().getExtensionList(NodeProvisioner.Strategy).add(new UnlabeledJobs())
`;

/** Plugin 2.0 fails to create its log view, because Jenkins 2.509 removed the field that it uses. Its attempt precedes all start scripts. */
const LOG_VIEW = `import hudson.logging.LogRecorder

def logs = Jenkins.getInstance().log
if (logs.getLogRecorder('Mesos Cloud') == null) {
  def recorder = new LogRecorder('Mesos Cloud')
  recorder.loggers = ['org.jenkinsci.plugins.mesos', 'com.mesosphere', 'akka'].collect { new LogRecorder.Target(it, java.util.logging.Level.ALL) }
  logs.recorders.add(recorder)
  recorder.save()
}
`;
