import { ConfigurationError } from "../../core/errors";
import { systemdUnit } from "../../machine/files/formats";
import { combineFragments, MachineFragment, MachineRole } from "../../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { sandbox } from "../../machine/services/sandbox";
import { requiresDropIn } from "../../machine/services/setup-unit";
import { USEFUL_CONTROLLERS } from "../daemon/cgroups";
import { daemonFragment, workDirOn } from "../daemon/daemon-role";
import { isAtLeast } from "../flags/mesos-build";
import { agentHealth } from "./agent-health";
import { agentIdentity } from "./agent-identity";
import { MesosAgentModel } from "./mesos-agent-model";
import { taskOutputLimit } from "./task-output-limit";

/** The contents of a machine with an agent. */
export function mesosAgentRole(name: string, os: OperatingSystem, model: MesosAgentModel): MachineRole {
  const { _archive, _build } = model.packages;
  if (_archive !== undefined && model.cgroupsV2 !== undefined && !isAtLeast(_build, "1.12.0") && !os._isAdopted) {
    throw new ConfigurationError(name, {
      what: `packages must support cgroup version 2 for agents on ${os.toString()}`,
      got: `Apache Mesos ${_archive.version}`,
      fix: "build clusterd and set clusterdRelease, use a system with cgroup version 1, or set flags.launcher to Launcher.POSIX to run tasks without limits",
    });
  }
  return { name, configure: (machine) => configure(name, os, model, machine) };
}

function configure(name: string, os: OperatingSystem, model: MesosAgentModel, machine: MachineFacts): MachineFragment {
  const service = model.packages.agentServiceName;
  const daemon = daemonFragment(name, os, model, machine, {
    service,
    otherService: "mesos-master",
    masters: model.masters,
    zkVariable: "MASTER",
    ownFlags: [
      { name: "port", value: String(model.port) },
      ...model.attributes.map((attribute) => ({ name: `attributes/${attribute.name}`, value: attribute.value })),
      ...(model.resources === "" ? [] : [{ name: "resources", value: model.resources }]),
    ],
  });
  return combineFragments(
    model.offer.hasInstanceStore ? withoutVolume(daemon, model.workDir) : daemon,
    agentIdentity(os, service, workDirOn(model, machine)),
    taskOutputLimit(os, service, workDirOn(model, machine)),
    model.cgroupsV2 === undefined ? {} : cgroupControllers(os, service, model.cgroupsV2),
    {
      // HTTP health checks of tasks run curl. Systems with rpm always have it.
      packages: os.packageFormat === PackageFormat.APT ? [{ name: "curl" }] : [],
      ports: [{ port: model.port, what: "Mesos agent" }],
      health: [agentHealth(service, model, machine)],
      // Adopted agents would get new IDs with a different range.
      portRanges: (os._isAdopted ? [] : model.taskPorts).map((range) => ({ ...range, what: "tasks of the Mesos agent" })),
    },
  );
}

/** On local disks, the work directory is no mount point. */
function withoutVolume({ directories = [], ...daemon }: MachineFragment, workDir: string): MachineFragment {
  return { ...daemon, volumes: [], directories: [...directories, { path: workDir, mode: "0755", owner: "root" }] };
}

/** On cgroup version 2, the agent does not enable controllers for the cgroups of tasks. Without this unit, tasks do not start. */
function cgroupControllers(
  os: OperatingSystem,
  service: string,
  { root, needed }: NonNullable<MesosAgentModel["cgroupsV2"]>,
): MachineFragment {
  const useful = USEFUL_CONTROLLERS.filter((controller) => !needed.includes(controller));
  const hierarchy = "/sys/fs/cgroup";
  const name = "mesos-cgroups.service";
  const cgroup = `${hierarchy}/${root}`;
  // Every parent must enable a controller.
  const levels = root.split("/").map((_, index, names) => [hierarchy, ...names.slice(0, index + 1)].join("/"));
  const enable = (controller: string) =>
    [hierarchy, ...levels].map((level) => `echo +${controller} > ${level}/cgroup.subtree_control`).join(" && ");
  return {
    units: [
      {
        name,
        content: systemdUnit({
          Unit: {
            Description: "cgroup v2 controllers for the tasks of the Mesos agent",
            ConditionPathExists: `${hierarchy}/cgroup.controllers`,
          },
          Service: {
            Type: "oneshot",
            RemainAfterExit: true,
            ExecStart: [
              `/bin/mkdir -p ${cgroup}`,
              ...needed.map((c) => `/bin/sh -c '${enable(c)}'`),
              ...useful.map((c) => `-/bin/sh -c '${enable(c)}'`),
            ],
            // Even root cannot write to the top of the hierarchy without this capability.
            ...sandbox(os, { local: true, capabilities: ["CAP_DAC_OVERRIDE"] }),
          },
        }),
      },
    ],
    dropIns: [requiresDropIn(service, name, "cgroups")],
  };
}
