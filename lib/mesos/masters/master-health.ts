import { HealthCheck } from "../../machine/health-check";
import { MachineFacts } from "../../machine/placeholders";
import { keptOn } from "../../settings/kept-settings";
import { urlOf } from "../daemon/daemon-health";
import { OPERATOR_FILE } from "../security/authentication-features";
import { MesosMasterModel } from "./mesos-master-model";

/** A master is healthy if its replicated log has recovered and the leading master responds. */
export function masterHealth(service: string, model: MesosMasterModel, machine: MachineFacts): HealthCheck {
  const { tls } = model;
  const own = keptOn(model.kept, machine.hostname).flags.hostname ?? machine.fqdn;
  const others = model.fqdns.filter((fqdn) => fqdn !== own);
  return {
    kind: "mesos-master",
    service,
    url: urlOf(tls, tls === undefined ? machine.privateIp : own, model.port),
    others: others.map((fqdn) => urlOf(tls, fqdn, model.port)),
    names: model.fqdns,
    members: model.hostnames,
    quorum: model.quorum,
    tls,
    ...(model.hasOperator ? { credential: OPERATOR_FILE } : {}),
  };
}
