import { ConfigurationError } from "../core/errors";
import { homeOf } from "../machine/adoption";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { Architecture } from "../machine/placeholders";
import { checkArchive, CheckedDownload, distributionPackages, Software, unpackedArchive } from "./software";

/** An archive of a JDK or JRE. */
export interface JavaArchiveProps {
  /** Version of Java in the archive, such as `8` or `17`. */
  readonly version: number;

  /**
   * An http or https URL of a compressed tar archive with one top-level directory. It must contain Java for the machines' processor
   * architecture.
   */
  readonly url: string;

  /**
   * SHA-256 checksum of the archive, as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service.
   *
   * @default - required, unless `url` names a directory on adopted hosts that already has the software, such as `file:///opt/software`
   */
  readonly sha256?: string;
}

/** Java on a machine. */
export interface InstalledJava extends Software {
  /** Directory that contains `bin/java`. /usr/bin/java can be a different version. */
  readonly javaHome: string;
  /** Major version, such as 21. */
  readonly version: number;
}

/** The Java that runs a service. A machine can have several versions, and each service uses its own. */
export class JavaRuntime {
  /**
   * The headless OpenJDK of the machines' distribution. Upgrades of the machine include it.
   *
   * `OperatingSystem` lists the versions of each distribution. Other versions are an error.
   *
   * @param version version of Java, such as `8` or `17`
   */
  public static distribution(version: number): JavaRuntime {
    return new JavaRuntime(version);
  }

  /**
   * A JDK or JRE from an archive, for example Eclipse Temurin. Machines unpack it to /opt/java-<version>. Upgrades of the machine do not
   * include it.
   */
  public static archive(props: JavaArchiveProps): JavaRuntime {
    return new JavaRuntime(props.version, checkArchive("JavaRuntime", "the archive of Java", props));
  }

  private constructor(
    /** Version of Java, such as `8` or `17`. */
    public readonly version: number,
    private readonly download?: CheckedDownload,
  ) {
    if (!Number.isInteger(version) || version < 1) {
      throw new ConfigurationError("JavaRuntime", {
        what: "version must be a whole number",
        got: version,
        fix: "use a value such as 17, or 8 for Java 1.8",
      });
    }
  }

  /**
   * This Java on an operating system. Throws an error if the distribution does not have the version.
   * @internal
   */
  public _installOn(path: string, os: OperatingSystem, architecture: Architecture): InstalledJava {
    const { version, download } = this;
    if (download !== undefined) {
      const javaHome = homeOf(download, `/opt/java-${version}`);
      return { ...unpackedArchive(download, javaHome), javaHome, version };
    }
    const { javaVersions } = os._facts;
    if (!javaVersions.includes(version)) {
      throw new ConfigurationError(path, {
        what: `the version of Java must be ${javaVersions.join(", ")} on ${os.toString()}`,
        got: version,
        fix: `use JavaRuntime.distribution(${javaVersions[javaVersions.length - 1]}), or JavaRuntime.archive() for other versions`,
      });
    }
    if (os.packageFormat === PackageFormat.APT) {
      const javaHome = `/usr/lib/jvm/java-${version}-openjdk-${architecture}`;
      return { ...distributionPackages(`openjdk-${version}-jre-headless`), javaHome, version };
    }
    const name = version === 8 ? "1.8.0" : String(version);
    return { ...distributionPackages(`java-${name}-openjdk-headless`), javaHome: `/usr/lib/jvm/jre-${name}`, version };
  }
}
