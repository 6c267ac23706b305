import { ConfigurationError } from "../core/errors";

/** How packages are installed: `apt` with .deb packages, or `yum` with .rpm packages. */
export enum PackageFormat {
  /** Debian and Ubuntu. */
  APT = "apt",
  /** CentOS and Red Hat Enterprise Linux 7. */
  YUM = "yum",
}

/** What the library knows about an operating system. All other files read these facts. */
interface SystemFacts {
  readonly name: string;
  readonly version: string;
  readonly codename: string;
  readonly packageFormat: PackageFormat;
  readonly cgroupVersion: number;
  readonly cloudInitVersion: string;
  /** Decides which settings a unit can have. 0 for a system with upstart. */
  readonly systemdVersion: number;
  /** The vendor whose Mesos packages run on the system. */
  readonly mesosVendor: "clusterd" | "mesosphere";
  /** Version of the ZooKeeper package: the distribution's, or Mesosphere's for .rpm packages. */
  readonly zooKeeperVersion: string;
  /** Versions of OpenJDK in the distribution's repositories. */
  readonly javaVersions: readonly number[];
  /** Whether the distribution has the package containernetworking-plugins. */
  readonly hasCniPlugins: boolean;
  /** Whether images contain needrestart, which restarts services after an update of their libraries. */
  readonly hasNeedrestart: boolean;
  /** The AWS account and name of the vendor's images. Without it, users must specify an image. */
  readonly image?: { readonly owner: string; readonly name: string };
  /** The user of the vendor's images that can become root. */
  readonly imageUser: string;
  /** The Python that every image contains, because cloud-init or yum needs it. */
  readonly python: string;
  /** Shell of users that cannot log in. */
  readonly nologinShell: string;
}

const DEBIAN = {
  name: "Debian",
  packageFormat: PackageFormat.APT,
  cgroupVersion: 2,
  mesosVendor: "clusterd",
  hasCniPlugins: true,
  hasNeedrestart: false,
  imageUser: "admin",
  python: "/usr/bin/python3",
  nologinShell: "/usr/sbin/nologin",
} as const;

const UBUNTU = { ...DEBIAN, name: "Ubuntu", hasNeedrestart: true, imageUser: "ubuntu" } as const;

/** AWS accounts that publish images. */
export const DEBIAN_ACCOUNT = "136693071363";
export const CANONICAL_ACCOUNT = "099720109477";

const RED_HAT_7 = {
  version: "7",
  codename: "7",
  packageFormat: PackageFormat.YUM,
  cgroupVersion: 1,
  cloudInitVersion: "19.4",
  systemdVersion: 219,
  mesosVendor: "mesosphere",
  zooKeeperVersion: "3.4.6",
  javaVersions: [8, 11],
  hasCniPlugins: false,
  hasNeedrestart: false,
  python: "/usr/bin/python2.7",
  nologinShell: "/sbin/nologin",
} as const;

const CENTOS_7 = { ...RED_HAT_7, name: "CentOS", imageUser: "centos" } as const;

/**
 * An operating system for the machines of a cluster.
 *
 * It decides how packages are installed, which Mesos packages exist, and how agents limit the resources of tasks.
 */
export class OperatingSystem {
  /**
   * Ubuntu 14.04 LTS (trusty) with cgroup v1, for Mesosphere's packages or an archive. The distribution has Java 7 and ZooKeeper 3.4.5.
   *
   * For `ExistingHosts` only. Services are upstart jobs without a sandbox. Components that need systemd are an error.
   * These are Docker, Jenkins, Traefik, Sysdig, port mapping, timers, hardened clusters, and `TaskMetadata.BLOCKED`.
   *
   * First install the release's updates. Hosts need Python 3.4.3, and `apt-transport-https` for HTTPS. Marathon and Telegraf need `archive()`,
   * and Java 8 needs `JavaRuntime.archive()`. Use ZooKeeper 3.4.
   *
   * Jobs are in /etc/init, and their output is in /var/log/upstart. Mesosphere's packages write to syslog. To fetch secrets again, run
   * `service secrets restart`, and restart the services that read them.
   */
  public static readonly UBUNTU_14_04 = new OperatingSystem({
    ...UBUNTU,
    version: "14.04",
    codename: "trusty",
    cgroupVersion: 1,
    cloudInitVersion: "0.7.5",
    systemdVersion: 0,
    mesosVendor: "mesosphere",
    zooKeeperVersion: "3.4.5",
    javaVersions: [7],
    hasCniPlugins: false,
    hasNeedrestart: false,
  });

  /** Ubuntu 16.04 LTS (xenial) with cgroup v1, for Mesosphere's packages. The distribution has Java 8 and ZooKeeper 3.4.8. */
  public static readonly UBUNTU_16_04 = new OperatingSystem({
    ...UBUNTU,
    version: "16.04",
    codename: "xenial",
    cgroupVersion: 1,
    cloudInitVersion: "21.1",
    systemdVersion: 229,
    mesosVendor: "mesosphere",
    zooKeeperVersion: "3.4.8",
    javaVersions: [8],
    hasCniPlugins: false,
    hasNeedrestart: false,
    image: { owner: CANONICAL_ACCOUNT, name: "ubuntu/images/hvm-ssd/ubuntu-xenial-16.04-amd64-server-*" },
  });

  /**
   * Ubuntu 22.04 LTS (jammy) with cgroup v2, for clusterd's packages. The distribution has Java 8, 11, 17, 21, and 25, and ZooKeeper 3.4.13.
   */
  public static readonly UBUNTU_22_04 = new OperatingSystem({
    ...UBUNTU,
    version: "22.04",
    codename: "jammy",
    cloudInitVersion: "22.1",
    systemdVersion: 249,
    zooKeeperVersion: "3.4.13",
    javaVersions: [8, 11, 17, 21, 25],
    image: { owner: CANONICAL_ACCOUNT, name: "ubuntu/images/hvm-ssd/ubuntu-jammy-22.04-amd64-server-*" },
  });

  /**
   * Ubuntu 24.04 LTS (noble) with cgroup v2, for clusterd's packages. The distribution has Java 8, 11, 17, 21, and 25, and ZooKeeper 3.9.1.
   */
  public static readonly UBUNTU_24_04 = new OperatingSystem({
    ...UBUNTU,
    version: "24.04",
    codename: "noble",
    cloudInitVersion: "24.1",
    systemdVersion: 255,
    zooKeeperVersion: "3.9.1",
    javaVersions: [8, 11, 17, 21, 25],
    image: { owner: CANONICAL_ACCOUNT, name: "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-*" },
  });

  /** Debian 12 (bookworm) with cgroup v2, for clusterd's packages. The distribution has Java 17 and ZooKeeper 3.8.0. */
  public static readonly DEBIAN_12 = new OperatingSystem({
    ...DEBIAN,
    version: "12",
    codename: "bookworm",
    cloudInitVersion: "22.4.2",
    systemdVersion: 252,
    zooKeeperVersion: "3.8.0",
    javaVersions: [17],
    image: { owner: DEBIAN_ACCOUNT, name: "debian-12-amd64-*" },
  });

  /**
   * CentOS 7 with cgroup v1, for Mesosphere's packages. The distribution has Java 8 and 11.
   *
   * Its vendor no longer publishes images, so set one with `MachineImage.ami()`. The image's own repositories have been offline since 2024.
   * Machines use the archive at vault.centos.org instead, unless the image already has different addresses. For a mirror, see
   * `centos7From()`.
   */
  public static readonly CENTOS_7 = new OperatingSystem(CENTOS_7);

  /**
   * Red Hat Enterprise Linux 7 with cgroup v1, for Mesosphere's packages. The distribution has Java 8 and 11.
   *
   * Set its image with `MachineImage.ami()`.
   */
  public static readonly RHEL_7 = new OperatingSystem({ ...RED_HAT_7, name: "RHEL", imageUser: "ec2-user" });

  /**
   * CentOS 7 with its own packages from a mirror.
   *
   * @param mirror http or https URL of a copy of vault.centos.org, such as `https://mirror.example.com`. It has the packages in folders such as
   * `centos/7/os/x86_64`, and for arm64 `altarch/7/os/aarch64`. To stop using a mirror, set `http://vault.centos.org`. Without it, running
   * machines keep the mirror.
   */
  public static centos7From(mirror: string): OperatingSystem {
    if (!/^https?:\/\/[\w.:/~-]*[\w~-]$/.test(mirror)) {
      throw new ConfigurationError("OperatingSystem", {
        what: "the mirror must be an http or https URL without a slash at the end",
        got: mirror,
        fix: "use a value such as https://mirror.example.com",
      });
    }
    return new OperatingSystem(CENTOS_7, mirror);
  }

  /**
   * Names of the systems that have a property, for error messages.
   * @internal
   */
  public static _namesWith(has: (facts: SystemFacts) => boolean): string {
    const systems = Object.values(OperatingSystem).filter((value) => value instanceof OperatingSystem);
    return systems.filter(({ _facts }) => has(_facts)).join(", ");
  }

  /** Name of the distribution: `Ubuntu`, `Debian`, `CentOS`, or `RHEL`. */
  public readonly name: string;

  /** Version of the distribution, such as `24.04`. */
  public readonly version: string;

  /** Name of the release in package repositories, such as `noble`. Distributions without such names use the version. */
  public readonly codename: string;

  /** How packages are installed. */
  public readonly packageFormat: PackageFormat;

  /** Version of the cgroup hierarchy that the system boots with: 1 or 2. Agents use it to limit the resources of tasks. */
  public readonly cgroupVersion: number;

  /** Version of cloud-init in the current images, such as `22.4.2`. If the images differ, the oldest version. */
  public readonly cloudInitVersion: string;

  private constructor(
    /** @internal */
    public readonly _facts: SystemFacts,
    /**
     * Address of the packages of CentOS 7.
     * @internal
     */
    public readonly _mirror?: string,
    /**
     * Whether somebody has set up the machines by hand. They can have any vendor's packages, and changed units.
     * @internal
     */
    public readonly _isAdopted = false,
  ) {
    this.name = _facts.name;
    this.version = _facts.version;
    this.codename = _facts.codename;
    this.packageFormat = _facts.packageFormat;
    this.cgroupVersion = _facts.cgroupVersion;
    this.cloudInitVersion = _facts.cloudInitVersion;
  }

  /** @internal */
  public get _hasUpstart(): boolean {
    return this._facts.systemdVersion === 0;
  }

  /**
   * The same system on adopted hosts.
   * @internal
   */
  public _asAdopted(): OperatingSystem {
    return new OperatingSystem(this._facts, this._mirror, true);
  }

  /** Distribution and version, such as `Ubuntu 24.04`. */
  public toString(): string {
    return `${this.name} ${this.version}`;
  }
}
