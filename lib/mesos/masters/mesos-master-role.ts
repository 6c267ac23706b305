import { keepAlive } from "../../machine/keep-alive";
import { combineFragments, MachineFragment, MachineRole } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { daemonFiles, logRetention, restartDropIn } from "../daemon/daemon-files";
import { daemonSoftware } from "../daemon/daemon-software";
import { logLimit } from "../daemon/log-limit";
import { masterHealth } from "./master-health";
import { MASTER_SERVICE, MesosMasterModel } from "./mesos-master-model";

/** The contents of a machine with a master. */
export function mesosMasterRole(name: string, os: OperatingSystem, model: MesosMasterModel): MachineRole {
  return { name, configure: (machine) => configure(name, os, model, machine) };
}

function configure(name: string, os: OperatingSystem, model: MesosMasterModel, machine: MachineFacts): MachineFragment {
  const own = [
    { name: "hostname", value: machine.fqdn },
    { name: "ip", value: machine.privateIp },
    { name: "quorum", value: String(model.quorum) },
    { name: "work_dir", value: model.workDir },
    ...(model.cluster === undefined ? [] : [{ name: "cluster", value: model.cluster }]),
  ];
  const features = model.features.flatMap((feature) => feature.configure?.(machine) ?? []);
  const files = daemonFiles({
    service: MASTER_SERVICE,
    logDir: model.logDir,
    masters: model,
    variables: [["PORT", String(model.port)]],
    zkVariable: "ZK",
    flags: [...own, ...model.flags],
    libprocess: model.libprocess,
    process: model.process,
  });
  return combineFragments(
    daemonSoftware(name, os, model.packages, MASTER_SERVICE),
    files,
    logLimit(os, MASTER_SERVICE, model.logDir),
    // The connections of the replicated log are idle until an agent joins or leaves, and those of frameworks can be too.
    keepAlive(os, MASTER_SERVICE),
    ...features,
    {
      directories: [
        { path: `/etc/${MASTER_SERVICE}`, mode: "0755", owner: "root", purge: true },
        { path: model.logDir, mode: "0755", owner: "root" },
      ],
      files: [logRetention(model.logDir)],
      dropIns: [restartDropIn(MASTER_SERVICE)],
      services: [
        { name: MASTER_SERVICE, state: "started" },
        { name: model.packages.agentServiceName, state: "masked" },
        { name: "zookeeper", state: "masked" },
      ],
      volumes: [{ name: MASTER_SERVICE, mountPoint: model.workDir, mode: "0755", owner: "root", before: MASTER_SERVICE }],
      ports: [{ port: model.port, what: "Mesos master" }],
      health: [masterHealth(MASTER_SERVICE, model, machine)],
    },
  );
}
