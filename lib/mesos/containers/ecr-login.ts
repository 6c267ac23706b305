import { program } from "../../bundler/program";
import { GENERATED, systemdUnit } from "../../machine/files/formats";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { sandbox } from "../../machine/services/sandbox";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { requireCgroupsV2 } from "../daemon/cgroups";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import type { ContainerSettings } from "./container-features";
import { imagePullers } from "./docker-registries";

const NAME = "ecr-login";
const SCRIPT = `/usr/local/sbin/${NAME}`;
const PROGRAM = program("installed/security/ecr-login.sh");
const CURL_HOME = `/etc/mesos-constructs/${NAME}`;
const TOKENS = `/run/${NAME}`;

/** The helper's default is in HOME, which the agent sets to the sandbox of a task. */
const CACHE = `AWS_ECR_CACHE_DIR=${TOKENS}`;

/** Installs Amazon's credential helper, which gets tokens with the machine's role. Docker's client calls it for each pull. */
export function ecrLoginFeature({ path, os, service }: FeatureContext, settings: ContainerSettings): AgentFeature | undefined {
  const { ecrRegistries: registries } = settings;
  if (registries === undefined) {
    return undefined;
  }
  // The systems with cgroup v1 predate the helper's package.
  requireCgroupsV2(path, "ecrRepositories", os);
  const { withDocker, withMesos } = imagePullers(path, "ecrRepositories", settings);
  const dropIn = serviceDropIn(service, NAME, {
    ...(withMesos && { Unit: { Wants: `${NAME}.service ${NAME}.timer`, After: `${NAME}.service` } }),
    Service: { Environment: [CACHE, ...(withMesos ? [`CURL_HOME=${CURL_HOME}`] : [])] },
  });
  const configure = (): MachineFragment => ({
    packages: [{ name: "amazon-ecr-credential-helper" }],
    // The package recommends an engine.
    unwantedPackages: withDocker ? [] : ["docker.io", "docker-ce"],
    dropIns: [dropIn],
    ...(withMesos && tokensForCurl(os, registries)),
  });
  return { property: "ecrRepositories", variables: ["AWS_ECR_CACHE_DIR", "CURL_HOME"], configure };
}

/**
 * The agent reads `docker_config` only at its start, and its image provisioner knows no credential helpers. But it starts curl for each
 * request, and curl reads a netrc file each time. The helper renews a token after half of its 12 hours.
 */
function tokensForCurl(os: OperatingSystem, registries: readonly string[]): MachineFragment {
  const service = systemdUnit({
    Unit: {
      Description: "ECR tokens for the Mesos containerizer",
      Wants: "network-online.target",
      After: "network-online.target",
    },
    Service: {
      Type: "oneshot",
      Environment: CACHE,
      ExecStart: [SCRIPT, TOKENS, ...registries].join(" "),
      // The agent waits for this unit, and also starts if it fails.
      TimeoutStartSec: 60,
      RuntimeDirectory: NAME,
      RuntimeDirectoryMode: "0700",
      RuntimeDirectoryPreserve: true,
      ...sandbox(os),
    },
  });
  const timer = systemdUnit({
    Unit: { Description: "Renewal of ECR tokens" },
    Timer: { OnActiveSec: "1min", OnUnitInactiveSec: "5min" },
  });
  return {
    files: [
      { path: SCRIPT, mode: "0755", content: `#!/bin/sh\n${PROGRAM}` },
      { path: `${CURL_HOME}/.curlrc`, content: `# ${GENERATED}\nnetrc-optional\nnetrc-file = ${TOKENS}/netrc\n` },
    ],
    units: [
      { name: `${NAME}.service`, content: service },
      { name: `${NAME}.timer`, content: timer },
    ],
  };
}
