import { program } from "../../bundler/program";
import { Duration } from "../../core/duration";
import { Warning, warningIf } from "../../core/warning-ids";
import { combineFragments, MachineFragment } from "../../machine/machine-fragment";
import { DOCKER_CLIENT } from "../../machine/services/restart-triggers";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { DockerEngine } from "../../packages/docker-engine";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import type { ContainerSettings } from "./container-features";

const CLIENT_PROGRAM = program("installed/mesos-docker.sh");

/** The property `docker`. */
export function dockerFeature(
  context: FeatureContext,
  { docker, containerDiskQuota, cniNetworks = [], flags = {} }: ContainerSettings,
): AgentFeature | undefined {
  if (docker === undefined) {
    return undefined;
  }
  const { path, os, packages, service } = context;
  const hasCni = cniNetworks.length > 0 || flags.networkCniConfigDir !== undefined;
  const cni = packages._distribution === "clusterd" && !hasCni ? emptyCni(service) : {};
  // With Requires=, systemd would not start the agent again after Docker failed once. The agent itself retries.
  const order = serviceDropIn(service, "docker", { Unit: { Wants: "docker.service", After: "docker.service" } });
  return {
    property: "docker",
    containerizers: ["docker"],
    warnings: [...versionWarnings(context, docker, flags), ...(containerDiskQuota === undefined ? [] : [NO_QUOTA])],
    defaults: {
      // Mesos' default timeout is too short for pulling large images.
      executorRegistrationTimeout: Duration.minutes(5),
      // An ended container keeps its files, its log, and its image on the disk.
      dockerRemoveDelay: Duration.hours(1),
    },
    configure: () => combineFragments(docker._installOn(path, os), limitingClient(service, flags), cni, { dropIns: [order] }),
  };
}

const NO_QUOTA: Warning = {
  id: "docker-without-disk-quota",
  text:
    "containerDiskQuota does not limit tasks of the Docker engine, which can still fill the disks; " +
    "run their images with imageProviders instead of docker, or move them to a separate pool",
};

/** The script stays if flags name a different client, because running executors still call it. */
function limitingClient(service: string, flags: MesosAgentFlags): MachineFragment {
  const dropIn = serviceDropIn(service, "docker-client", { Service: { Environment: `MESOS_DOCKER=${DOCKER_CLIENT}` } });
  return {
    files: [{ path: DOCKER_CLIENT, mode: "0755", content: `#!/bin/sh\n${CLIENT_PROGRAM}` }],
    dropIns: usesOwnClient(flags) ? [] : [dropIn],
  };
}

/** Whether agents bypass the library's client. */
export function usesOwnClient({ docker, dockerMesosImage }: MesosAgentFlags): boolean {
  return (docker ?? dockerMesosImage) !== undefined;
}

const NO_CNI = "/var/lib/mesos-no-cni";

/**
 * clusterd's Docker executor aborts unless its agent has both directories of CNI. Variables leave the flags unset, which synthesis would
 * take for the user's own networks.
 */
function emptyCni(service: string): MachineFragment {
  const Environment = `MESOS_NETWORK_CNI_CONFIG_DIR=${NO_CNI} MESOS_NETWORK_CNI_PLUGINS_DIR=${NO_CNI}`;
  return {
    directories: [{ path: NO_CNI, mode: "0755", owner: "root" }],
    dropIns: [serviceDropIn(service, "no-cni", { Service: { Environment } })],
  };
}

/** Engines that are too new for the agents' Mesos. */
function versionWarnings({ path, os, packages }: FeatureContext, docker: DockerEngine, flags: MesosAgentFlags): Warning[] {
  if (os._facts.mesosVendor !== "clusterd") {
    return [];
  }
  const installed = docker._installOn(path, os).packages ?? [];
  // NaN if the version is not pinned.
  const major = Number(/^5:(\d+)/.exec(installed[0]?.version ?? "")?.[1]);
  if (packages._distribution !== "clusterd") {
    const text =
      "Apache Mesos cannot read images from Docker 26 and later; set an older version in DockerEngine.vendor(), or build clusterd";
    return warningIf(Number.isNaN(major) || major >= 26, "docker-too-new", text);
  }
  // The library's client asks for the answers of the previous API.
  if (!usesOwnClient(flags)) {
    return [];
  }
  const problem = "with which clusterd 0.9.0 and your own Docker client cannot run images that set no environment variables";
  if (os.name === "Ubuntu" && installed.some(({ name }) => name === "docker.io")) {
    const text = `DockerEngine.distribution() installs Docker 29 on ${os.toString()}, ${problem}; use DockerEngine.vendor() for new pools`;
    return [{ id: "docker-too-new", text }];
  }
  const text = `the version of DockerEngine.vendor() selects Docker ${major}, ${problem}; remove it to get Docker 28`;
  return warningIf(major >= 29, "docker-too-new", text);
}
