import { ConfigurationError } from "../core/errors";
import { MachineFragment, Package } from "../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { VENDORS } from "../machine/software/vendors";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { PackageRepository } from "./package-repository";
import { distributionPackages, Software } from "./software";

/** Options of the packages of Docker, Inc. */
export interface DockerVendorPackagesProps {
  /**
   * Version of the package `docker-ce` and its client, such as `28.5.2`. Upgrades of the machine keep it. The newest version for Ubuntu
   * 16.04 is 20.10.7.
   *
   * Mesosphere's Mesos cannot read images from Docker 26 and later, so these versions are an error on CentOS 7 and RHEL 7. Agents adapt
   * Docker 29 to clusterd 0.9.0.
   *
   * @default - the newest version before 26 for CentOS 7 and RHEL 7, the newest 28 for systems with clusterd's packages. Machines that
   * already have Docker 29 keep it
   */
  readonly version?: string;

  /**
   * Repository that contains the packages, such as your mirror.
   *
   * @default - the vendor's repository at download.docker.com, with the key that the vendor publishes there. RHEL 7 uses the one for CentOS
   * 7, because the vendor has none for it
   */
  readonly repository?: PackageRepository;
}

const VERSION = literal(text(/^\d+(\.\d+){1,2}$/, "a version number without epoch and release", "28.5.2"));

/** The Docker engine of a machine, with its client. */
export class DockerEngine {
  /**
   * The engine of the machines' distribution: the package `docker.io` of Debian and Ubuntu (20.10 in Debian 12), and `docker` 1.13 of CentOS
   * 7 and RHEL 7. Upgrades of the machine include it. Ubuntu has Docker 29, which agents adapt to clusterd 0.9.0.
   *
   * The package `docker` is in the repository Extras, which images of RHEL 7 must enable. It uses SELinux, but Mesos does not label
   * sandboxes for it. If SELinux is in enforcing mode, containers cannot use their sandbox, so use `vendor()` there.
   */
  public static distribution(): DockerEngine {
    return new DockerEngine((_, os) => distributionPackages(os.packageFormat === PackageFormat.APT ? "docker.io" : "docker"));
  }

  /**
   * The packages of Docker, Inc.: `docker-ce` with its client and containerd. On CentOS 7 and RHEL 7 they need `container-selinux` from the
   * repository Extras, which images of RHEL 7 must enable.
   */
  public static vendor(props: DockerVendorPackagesProps = {}): DockerEngine {
    checkValue("DockerEngine", { version: props.version }, VERSION);
    return new DockerEngine((path, os) => fromVendor(path, os, props));
  }

  /** The engine in the machines' image. It must have a service `docker` that starts at boot, and a client `docker`. */
  public static installed(): DockerEngine {
    return new DockerEngine();
  }

  private constructor(private readonly install?: (path: string, os: OperatingSystem) => Software) {}

  /**
   * The engine on an operating system. The library controls its service, so it starts only on a complete machine.
   * @internal
   */
  public _installOn(path: string, os: OperatingSystem): MachineFragment {
    if (this.install === undefined) {
      return {};
    }
    const software = this.install(path, os);
    // Other changes of a machine do not restart the engine and its containers.
    const inputs = software.packages.map(({ name }) => `package ${name}`);
    return { ...software, services: [{ name: "docker", state: "started", inputs }] };
  }
}

function fromVendor(path: string, os: OperatingSystem, { version, repository }: DockerVendorPackagesProps): Software {
  const apt = os.packageFormat === PackageFormat.APT;
  if (version !== undefined && !apt && Number(version.split(".")[0]) >= UNREADABLE) {
    throw new ConfigurationError(path, {
      what: `the version of DockerEngine.vendor() must be before 26 on ${os.toString()}, because its Mesos cannot read images from newer engines`,
      got: version,
      fix: "use 25.0.5",
    });
  }
  // Debian versions start with an epoch, and both formats append a release.
  const chosen = version === undefined ? readableVersion(os) : { version: apt ? `5:${version}*` : `${version}-*` };
  const packages = [{ name: "docker-ce", ...chosen }, { name: "docker-ce-cli", ...chosen }, { name: "containerd.io" }];
  // yum resolves the requirements of the engine and its client only if their repository includes these packages.
  const required = ["docker-ce-rootless-extras", "docker-buildx-plugin", "docker-compose-plugin", "docker-scan-plugin"];
  return (repository ?? vendor(os))._installOn(
    path,
    os,
    packages,
    required.map((name) => ({ name })),
  );
}

/** Since this version, images have no field `ContainerConfig`, which Mesosphere's Mesos reads. */
const UNREADABLE = 26;

/** Versions whose images every Mesos of a system can read. Docker 29 needs the help of the agent's client. */
function readableVersion(os: OperatingSystem): Pick<Package, "version" | "preferredVersion"> {
  if (os.packageFormat === PackageFormat.YUM) {
    // Matches 17 to 25 of the versions that exist for these systems.
    return { version: "[12][!6].*" };
  }
  return os._facts.mesosVendor === "clusterd" ? { preferredVersion: "5:28.*" } : {};
}

function vendor(os: OperatingSystem): PackageRepository {
  if (os.packageFormat === PackageFormat.YUM) {
    return PackageRepository._vendorYum(VENDORS.dockerForCentos, "/7/$basearch/stable");
  }
  const docker = os.name === "Debian" ? VENDORS.dockerForDebian : VENDORS.dockerForUbuntu;
  return PackageRepository._vendorApt(docker, "", { components: ["stable"] });
}
