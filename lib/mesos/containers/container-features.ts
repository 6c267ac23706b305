import { Duration } from "../../core/duration";
import { ConfigurationError } from "../../core/errors";
import { systemdUnit } from "../../machine/files/formats";
import { OperatingSystem, PackageFormat } from "../../machine/operating-system";
import { UNITS } from "../../machine/services/restart-triggers";
import { Sysdig } from "../../packages/sysdig";
import { WORK_DIR } from "../checks";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { isAtLeast } from "../flags/mesos-build";
import { MesosResources } from "../resources/mesos-resources";
import { defaultContainerVolumesFeature } from "./default-container-volumes";
import { dockerFeature } from "./docker-feature";
import { dockerRegistriesFeature } from "./docker-registries";
import { ecrLoginFeature } from "./ecr-login";
import { launcherDirectoryFeature } from "./launcher-directory";
import { ContainerDiskQuota, ImageProvider, MesosContainersProps } from "./mesos-containers-props";
import { nvidiaGpusFeature } from "./nvidia-gpus";
import { portMappingFeature } from "./port-mapping";

/** Properties for containers, and other properties that affect them. */
export interface ContainerSettings extends MesosContainersProps {
  readonly flags?: MesosAgentFlags;
  readonly resources?: MesosResources;
  readonly workDir?: string;
  /** The registries of `ecrRepositories`. */
  readonly ecrRegistries?: readonly string[];
}

/** All of `MesosContainersProps` except CNI networks. */
export function containerFeatures(context: FeatureContext, settings: ContainerSettings): readonly AgentFeature[] {
  const { path } = context;
  const { isolators, containerDiskQuota, imageProviders, defaultContainerVolumes, nvidiaGpus, sysdig } = settings;
  const { flags = {}, workDir = WORK_DIR } = settings;
  for (const property of [
    "isolators",
    "imageProviders",
    "dockerRegistries",
    "ecrRepositories",
    "defaultContainerVolumes",
  ] as const) {
    if (settings[property]?.length === 0) {
      throw new ConfigurationError(path, { what: `${property} must not be empty`, fix: "add an item, or omit the property" });
    }
  }
  const isolation = [...(flags.isolation ?? []), ...(isolators ?? [])];
  return [
    launcherDirectoryFeature(context, settings),
    isolators && { property: "isolators", isolators },
    containerDiskQuota && diskQuotaFeature(containerDiskQuota),
    dockerFeature(context, settings),
    imageProviders && imageProvidersFeature(context, imageProviders, workDir),
    dockerRegistriesFeature(context, settings),
    ecrLoginFeature(context, settings),
    defaultContainerVolumes && defaultContainerVolumesFeature(path, defaultContainerVolumes, isolation),
    portMappingFeature(context, isolation, settings.resources),
    nvidiaGpus && nvidiaGpusFeature(nvidiaGpus),
    sysdig && sysdigFeature(context, sysdig),
  ].filter((feature) => feature !== undefined);
}

function diskQuotaFeature({ containerDiskWatchInterval = Duration.seconds(15) }: ContainerDiskQuota): AgentFeature {
  return {
    property: "containerDiskQuota",
    isolators: ["disk/du"],
    flags: { enforceContainerDiskQuota: true, containerDiskWatchInterval },
  };
}

/** The agent removes unused images when their disk is 70% full, as it does with those of the Docker engine. */
const IMAGE_GC = { image_disk_headroom: 0.3, image_disk_watch_interval: { nanoseconds: 300e9 } };

/** The agent downloads images with curl. Mesos' default directory for them is in /tmp, which the system empties. */
function imageProvidersFeature(
  { packages }: FeatureContext,
  imageProviders: readonly ImageProvider[],
  workDir: string,
): AgentFeature {
  const storeOf = (provider: ImageProvider) => (imageProviders.includes(provider) ? `${workDir}/store/${provider}` : undefined);
  const canPrune = imageProviders.includes(ImageProvider.DOCKER) && isAtLeast(packages._build, "1.5.0");
  return {
    property: "imageProviders",
    isolators: ["filesystem/linux", ...imageProviders.map((provider) => `${provider}/runtime`)],
    flags: { imageProviders: [...imageProviders] },
    defaults: {
      dockerStoreDir: storeOf(ImageProvider.DOCKER),
      appcStoreDir: storeOf(ImageProvider.APPC),
      imageGcConfig: canPrune ? IMAGE_GC : undefined,
    },
    configure: () => ({ packages: [{ name: "curl" }] }),
  };
}

const HEADERS = "kernel-headers";

/** Sysdig, and the kernel headers for building its kernel module. */
function sysdigFeature({ path, os }: FeatureContext, sysdig: Sysdig): AgentFeature {
  return {
    property: "sysdig",
    configure: () => ({
      ...sysdig._installOn(path, os),
      units: [{ name: `${HEADERS}.service`, content: kernelHeadersUnit(os) }],
      services: [{ name: HEADERS, state: "started", inputs: [`${UNITS}/${HEADERS}.service`] }],
    }),
  };
}

/** An update can change the kernel, so the unit runs at every boot. systemd replaces %v with the kernel release. */
function kernelHeadersUnit(os: OperatingSystem): string {
  const install =
    os.packageFormat === PackageFormat.APT
      ? "/usr/bin/apt-get -y -o DPkg::Lock::Timeout=600 install linux-headers-%v"
      : "/usr/bin/yum -y install kernel-devel-%v";
  return systemdUnit({
    Unit: {
      Description: "Kernel headers and modules for the running kernel",
      Wants: "network-online.target",
      After: "network-online.target",
    },
    Service: {
      Type: "oneshot",
      RemainAfterExit: true,
      Environment: "DEBIAN_FRONTEND=noninteractive",
      ExecStart: [install, "-/usr/sbin/dkms autoinstall"],
      ProtectHome: true,
      PrivateTmp: true,
    },
    Install: { WantedBy: "multi-user.target" },
  });
}
