import { ConfigurationError } from "../core/errors";
import { IS_REHEARSAL } from "../core/rehearsal";
import { DcosDownload } from "../machine/machine-fragment";
import { Architecture } from "../machine/placeholders";
import { DOWNLOADS } from "../machine/software/vendors";
import type { InstalledJava } from "./java-runtime";
import type { InstalledLibrary } from "./native-java-library";
import { checkDownloadUrl, Software } from "./software";

/** The last build of DC/OS, from commit 79b9a39b4. Only its SHA-1 is on record. No known attack on SHA-1 can match a given file. */
export const DCOS_INSTALLER = {
  url: DOWNLOADS.dcosInstaller,
  sha1: "85a317a4a3e6d00c90a5a08071bcdc1faa08cccd",
  marathonVersion: "1.11.24",
  metronomeVersion: "0.6.70",
};

/** Mesos, and the packages with the libraries that it needs. */
const LIBRARY_PACKAGES = ["boost-libs", "curl", "libevent", "libseccomp", "mesos", "openssl"];

/** In this build, the Java bindings are not part of libmesos.so. */
const BINDINGS = "libmesos-java.so";

/** Includes missing versions of symbols. The JVM provides its own libraries. */
const CHECK_LIBRARIES = [
  `cd "$1" && ls ${BINDINGS} > /dev/null || exit`,
  `m=$(LD_LIBRARY_PATH=$1 ldd ${BINDINGS} 2>&1 | sed -n "/libjvm\\|libjawt/d; s/ => not found//p; s/.*version .\\(.*\\). not found.*/\\1/p" | sort -u | xargs)`,
  '[ -z "$m" ] || { echo "libmesos needs $m, which this machine lacks; add it to the image, or set nativeJavaLibrary"; exit 1; }',
].join("; ");

/** The DC/OS installer as the default source of Marathon, Metronome, libmesos, and Java 8. */
export class DcosInstaller {
  private readonly url: string;
  private used = false;

  /**
   * @param path path of the framework's construct, for errors
   * @param url address of a copy
   */
  public constructor(
    private readonly path: string,
    url?: string,
  ) {
    this.url = url === undefined ? DCOS_INSTALLER.url : checkDownloadUrl(path, "dcosInstallerUrl", url);
  }

  /** Whether machines get anything from the installer. */
  public get isUsed(): boolean {
    return this.used;
  }

  public marathon(directory: string): Software {
    return this.unpacked({ path: directory, folder: "./marathon" }, ["marathon"]);
  }

  public metronome(directory: string): Software {
    return this.unpacked({ path: directory, folder: "." }, ["metronome"]);
  }

  public library(architecture: Architecture): InstalledLibrary {
    this.checkArchitecture(architecture, "nativeJavaLibrary", "libmesos", "NativeJavaLibrary.archive()");
    const directory = "/opt/dcos/lib";
    return {
      path: `${directory}/${BINDINGS}`,
      libraryPath: directory,
      saslPath: `${directory}/sasl2`,
      fragment: this.unpacked({ path: directory, folder: "./lib", check: CHECK_LIBRARIES }, LIBRARY_PACKAGES),
    };
  }

  public java(architecture: Architecture): InstalledJava {
    this.checkArchitecture(architecture, "java", "Java 8", "JavaRuntime.archive()");
    const javaHome = "/opt/dcos/java";
    return { ...this.unpacked({ path: javaHome, folder: "./usr/java" }, ["java"]), javaHome, version: 8 };
  }

  private checkArchitecture(architecture: Architecture, property: string, what: string, instead: string): void {
    if (architecture !== "amd64") {
      throw new ConfigurationError(this.path, {
        what: `${property} is required on ${architecture} machines, because the DC/OS installer has ${what} only for amd64`,
        fix: `set it to ${instead} with a build for ${architecture}, or use amd64 machines${IS_REHEARSAL ? " on an amd64 computer" : ""}`,
      });
    }
  }

  private unpacked(directory: Omit<DcosDownload, "kind" | "packages">, names: readonly string[]): Software {
    this.used = true;
    const packages = names.map((name) => ({ name, url: this.url, installerSha1: DCOS_INSTALLER.sha1 }));
    return { repositories: [], packages: [], downloads: [{ kind: "dcos", ...directory, packages }] };
  }
}
