import { systemdArgument } from "../../machine/files/formats";
import { pythonFile } from "../../machine/files/python-file";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { MASTER_HANDOVER } from "../../machine/services/restart-triggers";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { keptOn } from "../../settings/kept-settings";
import { MASTER_SERVICE, MesosMasterModel } from "./mesos-master-model";

const FETCH_TIMEOUT = "MESOS_REGISTRY_FETCH_TIMEOUT";
const AFTER_ABORT = "/run/mesos-constructs-master.env";

/** The first version that passes `$EXIT_STATUS` to commands. */
const SYSTEMD_WITH_EXIT_STATUS = 232;

/** Deletes a master's znodes after each exit, so that the election need not wait for the end of its session. */
export function handover(os: OperatingSystem, model: MesosMasterModel, { hostname }: MachineFacts): MachineFragment {
  const port = keptOn(model.kept, hostname).flags.port ?? String(model.port);
  const dropIn = serviceDropIn(MASTER_SERVICE, "handover", {
    // At a shutdown, the machine's own member of ZooKeeper must stop later, because its exit can interrupt the ensemble.
    ...(os._hasUpstart ? {} : { Unit: { After: "zookeeper.service" } }),
    Service: { ExecStopPost: `-${MASTER_HANDOVER} ${systemdArgument(port)}` },
  });

  return { files: [pythonFile(os, MASTER_HANDOVER, "installed.handover")], dropIns: [dropIn] };
}

/**
 * With TLS, a new leader can lose its one request for the registry, and then waits for the whole timeout. So the first attempt is
 * short, but long enough for an aborted master to return. After an abort, a master gets a minute more, as a large registry may need.
 * With less, a master that waits for its quorum would exit so often that an update takes it for broken.
 */
export function shortFirstFetch(os: OperatingSystem, { tls, flags }: MesosMasterModel): MachineFragment {
  const keepsTimeout = os._isAdopted || flags.some(({ name }) => name === "registry_fetch_timeout");
  if (tls === undefined || keepsTimeout || os._facts.systemdVersion < SYSTEMD_WITH_EXIT_STATUS) {
    return {};
  }

  const settings = {
    Environment: `${FETCH_TIMEOUT}=15secs`,
    EnvironmentFile: `-${AFTER_ABORT}`,
    ExecStopPost: `-/bin/sh -c 'if [ "$$EXIT_STATUS" = ABRT ]; then echo ${FETCH_TIMEOUT}=75secs; fi > ${AFTER_ABORT}'`,
  };
  return { dropIns: [serviceDropIn(MASTER_SERVICE, "fetch-timeout", { Service: settings })] };
}
