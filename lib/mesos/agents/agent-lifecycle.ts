import { leavingDropIn, ScalingGroup } from "../../contracts/manifests/scaling-group";
import { ConfigurationError } from "../../core/errors";
import { systemdUnit } from "../../machine/files/formats";
import { pythonFile } from "../../machine/files/python-file";
import { jsonText } from "../../machine/files/reference-escapes";
import { MachineRole } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { LIFECYCLE_UNIT } from "../../machine/outbound";
import { MachineFacts } from "../../machine/placeholders";
import type { LifecycleSettings } from "../../machine/program-inputs";
import { sandbox } from "../../machine/services/sandbox";
import { allocationMetric, HOOKS } from "../../nodes/auto-scaling/scaling-group";
import { daemonTls } from "../daemon/daemon-health";
import { flagValue } from "../flags/resolve-flags";
import { MesosAgentModel } from "./mesos-agent-model";

export const LIFECYCLE_SCRIPT = "/usr/local/sbin/mesos-agent-lifecycle";
export const LIFECYCLE_SETTINGS = "/etc/mesos-constructs/lifecycle.json";

/** How long an agent can be dead, hung, or refused by a leading master. */
const PATIENCE_SECONDS = 300;

/** AWS ends a hook after 100 of its timeouts, whatever the heartbeats. */
const MAX_GRACE_SECONDS = 100 * HOOKS.termination.heartbeatTimeout;

export interface AgentLifecycleProps {
  readonly os: OperatingSystem;
  readonly model: MesosAgentModel;
  readonly group: ScalingGroup;
  /** Time that the tasks get to end before the machine does. */
  readonly graceSeconds: number;
}

/**
 * The service that connects an agent with its Auto Scaling group. It completes the hooks, reports a dead agent, publishes the allocation, and
 * kills the tasks after a notice. It talks only to its own agent, and has no credential for the masters.
 */
export function agentLifecycleRole(path: string, props: AgentLifecycleProps): MachineRole {
  check(path, props);
  const { os } = props;
  return {
    name: path,
    configure: (machine) => ({
      files: [
        pythonFile(os, LIFECYCLE_SCRIPT, "installed.scaling.lifecycle"),
        { path: LIFECYCLE_SETTINGS, content: `${jsonText(settings(props, machine))}\n` },
      ],
      units: [{ name: LIFECYCLE_UNIT, content: unit(props), startsFirst: true }],
    }),
  };
}

function check(path: string, { model, graceSeconds }: AgentLifecycleProps): void {
  if (graceSeconds > MAX_GRACE_SECONDS) {
    throw new ConfigurationError(path, {
      what: `maxGracePeriod must be at most ${MAX_GRACE_SECONDS / 60} minutes with scaling, because AWS then terminates the machine`,
      got: `${graceSeconds} seconds`,
      fix: "lower it",
    });
  }
  if (flagValue(model.flags, "recover") !== undefined) {
    throw new ConfigurationError(path, {
      what: "flags.recover cannot be combined with scaling, because a leaving machine sets it to kill its tasks",
      fix: "remove it",
    });
  }
}

function unit({ os, model, graceSeconds }: AgentLifecycleProps): string {
  return systemdUnit({
    Unit: {
      Description: "Lifecycle of the Mesos agent",
      Wants: "network-online.target",
      // A shutdown stops units in the opposite order, so these still run while the tasks end.
      After: `network-online.target docker.service ${model.packages.agentServiceName}.service`,
    },
    Service: {
      ExecStart: `${LIFECYCLE_SCRIPT} ${LIFECYCLE_SETTINGS}`,
      Restart: "always",
      RestartSec: 5,
      KillMode: "mixed",
      TimeoutStopSec: graceSeconds + 30,
      StandardError: "journal+console",
      OOMScoreAdjust: -900,
      ...sandbox(os),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}

/** The input of programs/installed/scaling/lifecycle.py. */
function settings({ model, group, graceSeconds }: AgentLifecycleProps, machine: MachineFacts): LifecycleSettings {
  const agent = `${model.packages.agentServiceName}.service`;
  const { namespace, metricName, unit: metricUnit, dimension } = allocationMetric(group);
  const datum = "MetricData.member.1";
  return {
    unit: agent,
    address: machine.privateIp,
    name: machine.fqdn,
    port: model.port,
    tls: daemonTls(model.libprocess),
    logins: flagValue(model.flags, "http_credentials")?.replace(/^file:\/\//, ""),
    id: `${model.workDir}/meta/slaves/latest`,
    launched: "/var/lib/mesos-launched-",
    leaving: leavingDropIn(model.packages.agentServiceName),
    patience: PATIENCE_SECONDS,
    grace: graceSeconds,
    group: group.name,
    launch: [HOOKS.launch.name, HOOKS.launch.heartbeatTimeout],
    termination: [HOOKS.termination.name, HOOKS.termination.heartbeatTimeout],
    metric: {
      Version: "2010-08-01",
      Namespace: namespace,
      [`${datum}.MetricName`]: metricName,
      [`${datum}.Unit`]: metricUnit,
      [`${datum}.Dimensions.member.1.Name`]: dimension.name,
      [`${datum}.Dimensions.member.1.Value`]: dimension.value,
    },
  };
}
