import { HealthCheck } from "../../machine/health-check";
import { MachineFacts } from "../../machine/placeholders";
import { daemonTls, urlOf } from "../daemon/daemon-health";
import { workDirOn } from "../daemon/daemon-role";
import { flagValue } from "../flags/resolve-flags";
import { MesosAgentModel } from "./mesos-agent-model";

/** An agent is healthy if it is registered with the leading master. */
export function agentHealth(service: string, model: MesosAgentModel, machine: MachineFacts): HealthCheck {
  const tls = daemonTls(model.libprocess);
  return {
    kind: "mesos-agent",
    service,
    url: urlOf(tls, tls === undefined ? machine.privateIp : machine.fqdn, model.port),
    hostname: machine.fqdn,
    masters: model.masterUrls,
    detectedDisk: needsIdForLargerDisk(model) ? workDirOn(model, machine) : undefined,
    tls,
  };
}

function needsIdForLargerDisk({ resources, flags }: MesosAgentModel): boolean {
  // The flag is text or JSON.
  const hasDisk = /(^|;)disk[(:]|"name": ?"disk"/.test(resources);
  return !hasDisk && flagValue(flags, "reconfiguration_policy") !== "additive";
}
