import { posix } from "node:path";
import { ConfigurationError } from "../core/errors";
import { combineFragments, MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { checkValue } from "../settings/check-value";
import { literal, SHARED_LIBRARY, text } from "../settings/value-types";
import { mesosLibraryPackages, MesosPackages, saslPackage } from "./mesos-packages";
import { checkDownload, unpackedArchive } from "./software";

/** An archive with the Mesos library for Java. */
export interface NativeJavaLibraryArchiveProps {
  /** URL of a compressed tar archive with one top-level directory, built for the machines' processor architecture. */
  readonly url: string;

  /**
   * SHA-256 checksum of the archive, as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service.
   */
  readonly sha256: string;

  /**
   * Path of the library below the top-level directory. If it needs other libraries, those in its own directory take precedence.
   *
   * @default "lib/libmesos.so"
   */
  readonly path?: string;
}

/** The Mesos library for Java on a machine. */
export interface InstalledLibrary {
  readonly path: string;
  /** Directory of the libraries that it needs, besides the system's. */
  readonly libraryPath?: string;
  /** Directory of the SASL modules, if it does not use the system's. */
  readonly saslPath?: string;
  readonly fragment: MachineFragment;
}

/** Whether the library in Mesos packages has Java bindings. */
export function hasJavaBindings({ _archive, _distribution }: MesosPackages): boolean {
  return _archive?.options.some(({ property }) => property === "javaBindings") ?? _distribution !== "clusterd";
}

export const FILE_IN_ARCHIVE = literal(
  text(
    /^(?!.*\.\.)[\w.+-]+(\/[\w.+-]+)*\.so[\w.]*$/,
    "the path of a shared library below the top-level directory",
    "lib/libmesos.so",
  ),
);

/**
 * The Mesos library with Java bindings (`MESOS_NATIVE_JAVA_LIBRARY`, libmesos). Marathon, Metronome, and old versions of the Jenkins plugin
 * use it to connect to the masters.
 *
 * Mesosphere's packages contain the bindings. clusterd's packages have been built without them since 2023. With those, Marathon and Metronome
 * default to the library in the DC/OS installer.
 *
 * The library assumes that imported masters run clusterd.
 */
export class NativeJavaLibrary {
  /**
   * The library from Mesos packages. Their daemons do not run.
   *
   * @param packages packages whose library has Java bindings: Mesosphere's, or an archive with `javaBindings`
   */
  public static packages(packages: MesosPackages): NativeJavaLibrary {
    return NativeJavaLibrary._fromMasters("NativeJavaLibrary", packages);
  }

  /** A library from an archive, such as Mesosphere's libmesos-bundle from your mirror. Machines unpack it to /opt/libmesos. */
  public static archive(props: NativeJavaLibraryArchiveProps): NativeJavaLibrary {
    const { path: file = "lib/libmesos.so" } = props;
    checkValue("NativeJavaLibrary", { path: file }, FILE_IN_ARCHIVE);
    const archive = checkDownload("NativeJavaLibrary", "the archive of libmesos", props);
    const path = `/opt/libmesos/${file}`;
    const fragment = unpackedArchive(archive, "/opt/libmesos");
    return new NativeJavaLibrary((_, os) => ({
      path,
      libraryPath: posix.dirname(path),
      fragment: combineFragments(fragment, { packages: [{ name: saslPackage(os) }] }),
    }));
  }

  /**
   * A library in the machines' image. For authentication, the image also needs the package `libsasl2-modules` or `cyrus-sasl-md5`.
   *
   * @param path absolute path of the library, such as `/usr/local/lib/libmesos.so`
   */
  public static file(path: string): NativeJavaLibrary {
    checkValue("NativeJavaLibrary", { path }, literal(SHARED_LIBRARY));
    return new NativeJavaLibrary(() => ({ path, fragment: {} }));
  }

  /**
   * The library of the masters' packages. Throws an error if it has no Java bindings.
   * @internal
   */
  public static _fromMasters(path: string, packages: MesosPackages | undefined): NativeJavaLibrary {
    if (packages?._archive !== undefined && !hasJavaBindings(packages)) {
      throw new ConfigurationError(path, {
        what: "this framework needs Java bindings, but javaBindings of MesosPackages.archive() is not set",
        fix: "set it to true if the build has them, or set `nativeJavaLibrary` (see docs/software.md#java-bindings)",
      });
    }
    if (packages === undefined || !hasJavaBindings(packages)) {
      throw new ConfigurationError(path, {
        what: "the library of clusterd's packages (libmesos) has no Java bindings, which this framework needs",
        fix: "set `nativeJavaLibrary` to NativeJavaLibrary.archive() or .file() with a libmesos that was built with Java, or use MesosPackages.mesosphere() (see docs/software.md#java-bindings)",
      });
    }
    return new NativeJavaLibrary(
      (scope, os) => ({ path: `${packages._prefix}/lib/libmesos.so`, fragment: mesosLibraryPackages(scope, os, packages) }),
      packages._isDiscontinued,
    );
  }

  private constructor(
    /** @internal */
    public readonly _installOn: (path: string, os: OperatingSystem) => InstalledLibrary,
    /**
     * Whether the packages come from a repository that is offline.
     * @internal
     */
    public readonly _isDiscontinued = false,
  ) {}
}
