import lt from "semver/functions/lt";
import { ConfigurationError } from "../core/errors";
import { homeOf } from "../machine/adoption";
import { OperatingSystem } from "../machine/operating-system";
import { DCOS_INSTALLER, DcosInstaller } from "./dcos-installer";
import { mesosphere } from "./mesos-packages";
import { PackageRepository } from "./package-repository";
import {
  anyBuildOf,
  checkArchive,
  CheckedDownload,
  checkPackagesExist,
  Software,
  unpackedArchive,
  upstreamVersion,
} from "./software";

/** Options of Mesosphere's package of Marathon. */
export interface MesosphereMarathonPackagesProps {
  /**
   * Version of the package `marathon`, complete or only the beginning: `1.4.13` matches any build of it, `1.4.13-1.0.685.ubuntu1604` one
   * build.
   */
  readonly version: string;

  /**
   * Repository that contains the package. The vendor's own repository is offline, so use your mirror.
   *
   * @default - the vendor's repository at repos.mesosphere.com, and a warning at synthesis
   */
  readonly repository?: PackageRepository;
}

/** Options of Marathon's archive. */
export interface MarathonArchiveProps {
  /** Version of Marathon in the archive, such as `1.11.24`. It decides which options exist and how Marathon reads them. */
  readonly version: string;

  /** URL of the archive (`.tgz` or `.zip`). It must have one top-level directory that contains `bin` and `lib`. */
  readonly url: string;

  /**
   * SHA-256 checksum of the archive, as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service.
   *
   * @default - required, unless `url` names a directory on adopted hosts that already has the software, such as `file:///opt/software`
   */
  readonly sha256?: string;
}

/** Marathon on a machine. */
export interface InstalledMarathon extends Software {
  /** The start script, and its working directory. */
  readonly program: string;
  readonly directory: string;
}

/** From this version on, start scripts read environment variables. Older packages read one file for each option. */
const NEW_LAUNCHER = "1.5.0";

/** The version of Marathon in the version of a package. Throws an error if the library does not support it. */
export function marathonVersion(path: string, packageVersion: string): string {
  const version = upstreamVersion(packageVersion);
  if (version === null || lt(version, "1.3.0") || !lt(version, "2.0.0")) {
    throw new ConfigurationError(path, {
      what: "version must be from 1.3.0 to 1.11.24, or a build of such a version",
      got: packageVersion,
      fix: "use a value such as 1.11.24 or 1.4.13-1.0.685.ubuntu1604",
    });
  }
  return version;
}

/** The software that runs Marathon. Its version decides which options exist and how Marathon reads them. */
export class MarathonPackages {
  /** Mesosphere's package, which the book uses (package `marathon`), for Ubuntu 16.04, CentOS 7, and RHEL 7. */
  public static mesosphere(props: MesosphereMarathonPackagesProps): MarathonPackages {
    return new MarathonPackages(props.version, props);
  }

  /**
   * An archive, for every operating system. Systems newer than Ubuntu 18.04 and CentOS 7 have no packages of Marathon.
   */
  public static archive(props: MarathonArchiveProps): MarathonPackages {
    return new MarathonPackages(props.version, checkArchive("MarathonPackages", "the archive of Marathon", props));
  }

  /**
   * The default: Marathon from the DC/OS installer.
   * @internal
   */
  public static _fromInstaller(installer: DcosInstaller): MarathonPackages {
    return new MarathonPackages(DCOS_INSTALLER.marathonVersion, installer);
  }

  /** Version of Marathon, such as `1.4.13`. */
  public readonly version: string;

  private constructor(
    private readonly packageVersion: string,
    private readonly source: MesosphereMarathonPackagesProps | CheckedDownload | DcosInstaller,
  ) {
    this.version = marathonVersion("MarathonPackages", packageVersion);
  }

  /**
   * Whether the package comes from a repository that is offline.
   * @internal
   */
  public get _isDiscontinued(): boolean {
    const { source } = this;
    return !(source instanceof DcosInstaller || "sha256" in source) && source.repository === undefined;
  }

  /**
   * How the start script reads options.
   * @internal
   */
  public get _optionForm(): "confDirectory" | "sourcedFile" | "environmentFile" {
    return this.hasNewLauncher ? "environmentFile" : "sha256" in this.source ? "sourcedFile" : "confDirectory";
  }

  /**
   * Marathon on an operating system. Throws an error if it does not exist there.
   * @internal
   */
  public _installOn(path: string, os: OperatingSystem, serviceName: string): InstalledMarathon {
    const { source } = this;
    if (source instanceof DcosInstaller || "sha256" in source) {
      const directory = homeOf(source instanceof DcosInstaller ? undefined : source, `/opt/${serviceName}`);
      const program = `${directory}/bin/${this.hasNewLauncher ? "marathon" : "start"}`;
      const software = source instanceof DcosInstaller ? source.marathon(directory) : unpackedArchive(source, directory);
      return { ...software, program, directory };
    }
    checkPackagesExist(path, "MarathonPackages.mesosphere()", os, {
      on: ({ mesosVendor }) => os._isAdopted || mesosVendor === "mesosphere",
      instead: "MarathonPackages.archive()",
    });
    const version = anyBuildOf(this.packageVersion);
    const directory = "/usr/share/marathon";
    return {
      ...(source.repository ?? mesosphere(os))._installOn(path, os, [{ name: "marathon", version }]),
      ...(this.hasNewLauncher
        ? { program: `${directory}/bin/marathon`, directory }
        : { program: "/usr/bin/marathon", directory: "/" }),
    };
  }

  private get hasNewLauncher(): boolean {
    return !lt(this.version, NEW_LAUNCHER);
  }
}
