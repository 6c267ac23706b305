import { Duration } from "../../core/duration";
import { DockerEngine } from "../../packages/docker-engine";
import { Sysdig } from "../../packages/sysdig";
import { CniNetwork } from "./cni-network";
import { CniPlugins } from "./cni-plugins";
import { ContainerVolume } from "./default-container-volumes";
import { DockerRegistryCredentials } from "./docker-registries";
import { NvidiaGpus } from "./nvidia-gpus";

/**
 * Limits the disk usage of containers to what their tasks requested. Mesos kills a container that exceeds the limit (isolator `disk/du`).
 *
 * @see https://mesos.apache.org/documentation/latest/isolators/disk-du/
 */
export interface ContainerDiskQuota {
  /**
   * Interval between measurements of disk usage (`container_disk_watch_interval`). A container can exceed its limit for this time.
   *
   * @default Duration.seconds(15)
   */
  readonly containerDiskWatchInterval?: Duration;
}

/** An image format that the Mesos containerizer runs without Docker. */
export enum ImageProvider {
  /**
   * Docker images, from a registry or a directory: `flags.dockerRegistry`. Mesos reads Docker manifests of version 2 schema 2 since Mesos 1.8.0,
   * and only schema 1 before. It cannot pull images that exist only in OCI format, which most build tools now push. Copy them to your registry
   * with `skopeo copy --format v2s2`, or run them with `docker`.
   */
  DOCKER = "docker",
  /** Appc images: `flags.appcSimpleDiscoveryUriPrefix`. Requires Mesos 1.1.0. */
  APPC = "appc",
}

/** How agents run containers. Each property sets more than one flag. */
export interface MesosContainersProps {
  /**
   * Limits the disk usage of containers. It does not apply to those of the Docker engine.
   *
   * @default - no limit; a task can fill the disk that all tasks share
   */
  readonly containerDiskQuota?: ContainerDiskQuota;

  /**
   * CNI networks that containers can join by name. Each network needs a different name, bridge, and subnet. No subnet can overlap the cluster's
   * network.
   *
   * The library owns the directory with their files. To use your own directory, set `flags.networkCniConfigDir` and
   * `flags.networkCniPluginsDir` instead. Setting both is an error.
   *
   * @default - none; all containers use their machine's network
   */
  readonly cniNetworks?: CniNetwork[];

  /**
   * Sources of the plugins for `cniNetworks`, in search order. Requires `cniNetworks`.
   *
   * @default [CniPlugins.distribution()]
   */
  readonly cniPlugins?: CniPlugins[];

  /**
   * The Docker engine, which runs containers beside the Mesos containerizer: `containerizers` is `docker,mesos`. The agent starts after it, and
   * gives executors 5 minutes to register (`flags.executorRegistrationTimeout`), because large images take time to pull. Images and containers
   * use the root volume, in /var/lib/docker. A new Docker 29 stores images in /var/lib/containerd, even with a different `data-root`.
   * Set `rootVolumeSize` accordingly.
   *
   * Agents limit the logs of Docker's tasks, and remove unused images that they pulled, unless you set `flags.docker`.
   *
   * @default - agents run tasks with the Mesos containerizer only
   */
  readonly docker?: DockerEngine;

  /**
   * Image formats that the Mesos containerizer runs without Docker: `image_providers`, with the isolators `filesystem/linux` and
   * `docker/runtime` or `appc/runtime`. Agents store the images in `workDir` (`flags.dockerStoreDir`, `flags.appcStoreDir`).
   *
   * @default - the Mesos containerizer runs tasks in the machine's file system
   */
  readonly imageProviders?: ImageProvider[];

  /**
   * Registry credentials for all images that agents pull. Machines fetch them at every boot, and store them in a file that only root can read.
   *
   * Docker's client reads this file (DOCKER_CONFIG), and ignores a `.docker/config.json` or `.dockercfg` in the URIs of a task. The Mesos
   * containerizer needs the credentials in the flag `docker_config`, and agents show their flags at /flags, in /state, and at the start of their
   * log. With `imageProviders`, the library therefore denies everyone access to these (`viewFlags` and `accessMesosLogs`, unless `acls` sets
   * them), and only root can open the log directory. A service that collects the machines' logs still sees the credentials.
   *
   * @default - none; agents pull images without authentication
   */
  readonly dockerRegistries?: DockerRegistryCredentials[];

  /**
   * URLs of the Amazon ECR repositories that agents pull from, such as `123456789012.dkr.ecr.eu-west-1.amazonaws.com/team/web`. A name can
   * contain `*`, and a registry alone stands for all of its repositories. The machines' role gets permission to pull, and machines renew their
   * tokens without a restart, for `docker` and for `imageProviders`. Requires Debian 12, or Ubuntu 22.04 or later.
   *
   * As with `dockerRegistries`, Docker's client then ignores a `.docker/config.json` in the URIs of a task. To fill a pull-through cache, the role
   * also needs `ecr:BatchImportUpstreamImage` and `ecr:CreateRepository`; add them with `NodeRole`.
   *
   * @default - only the repositories in the images of this app's applications, pods, and jobs that can run on the pool
   */
  readonly ecrRepositories?: string[];

  /**
   * Additional isolators, such as `cgroups/pids`, or `namespaces/pid` with `filesystem/linux`. The library adds them to the flag `isolation`,
   * which by default limits CPU and memory (`cgroups/cpu` and `cgroups/mem`). To remove a default, set `flags.isolation`. It replaces the
   * defaults, but not the isolators of this and other properties.
   *
   * @default - only the isolators that other properties need
   */
  readonly isolators?: string[];

  /**
   * Volumes for every container that has none of its own (`default_container_info`). They replace shared directories with directories in the
   * sandbox, for example a private /tmp.
   *
   * The library adds the isolator `filesystem/linux` for them, unless `isolators` contains `filesystem/shared`. Mesos has discouraged
   * `filesystem/shared` since 1.5.0. It leaves every volume writable, and is broken on machines with systemd (MESOS-6563).
   *
   * @default - none
   */
  readonly defaultContainerVolumes?: ContainerVolume[];

  /**
   * Offers Nvidia GPUs to frameworks.
   *
   * @default - Mesos does not offer GPUs
   */
  readonly nvidiaGpus?: NvidiaGpus;

  /**
   * Installs Sysdig, to inspect containers with `sysdig` and `csysdig`, and the kernel headers for its kernel module.
   *
   * @default - not installed
   */
  readonly sysdig?: Sysdig;
}
