import { combineFragments, MachineFragment, MachineRole } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { keepAlive } from "../../machine/services/keep-alive";
import { daemonFragment } from "../daemon/daemon-role";
import { handover, shortFirstFetch } from "./master-handover";
import { masterHealth } from "./master-health";
import { MASTER_SERVICE, MesosMasterModel } from "./mesos-master-model";

/** The contents of a machine with a master. */
export function mesosMasterRole(name: string, os: OperatingSystem, model: MesosMasterModel): MachineRole {
  return { name, configure: (machine) => configure(name, os, model, machine) };
}

function configure(name: string, os: OperatingSystem, model: MesosMasterModel, machine: MachineFacts): MachineFragment {
  const daemon = daemonFragment(name, os, model, machine, {
    service: MASTER_SERVICE,
    otherService: model.packages.agentServiceName,
    masters: model,
    variables: [["PORT", String(model.port)]],
    zkVariable: "ZK",
    ownFlags: [
      { name: "quorum", value: String(model.quorum) },
      ...(model.cluster === undefined ? [] : [{ name: "cluster", value: model.cluster }]),
    ],
  });
  // The connections of the replicated log are idle until an agent joins or leaves, and those of frameworks can be too.
  return combineFragments(daemon, keepAlive(os, MASTER_SERVICE), handover(os, model, machine), shortFirstFetch(os, model), {
    ports: [{ port: model.port, what: "Mesos master" }],
    health: [masterHealth(MASTER_SERVICE, model, machine)],
  });
}
