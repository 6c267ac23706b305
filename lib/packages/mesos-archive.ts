import { program } from "../bundler/program";
import { ConfigurationError } from "../core/errors";
import { isInstalled } from "../machine/adoption";
import { GENERATED } from "../machine/files/formats";
import { MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { checkArchive, CheckedDownload, distributionPackages, Software } from "./software";

/** Your own build of Mesos, and the options that it was built with. */
export interface MesosArchiveProps {
  /** Version of Mesos, 1.0.0 or later, as `mesos-master --version` prints it. It decides which flags exist. */
  readonly version: string;

  /**
   * URL of a compressed tar archive, built for the machines' operating system and processor. Its only top-level directory has the content of
   * `prefix`, such as `sbin` and `lib`.
   *
   * Bundled libraries must be directly in `lib`. Like every archive of this library, it can be a zip file, or a tar file with gzip, xz, bzip2,
   * or zstd. The extension in the URL selects the unpacker. On AWS, every `url` with a `sha256` also accepts `s3://bucket/key`. Write `s3://`
   * literally, even if the rest is a reference.
   */
  readonly url: string;

  /**
   * SHA-256 checksum of the archive, as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service.
   *
   * @default - required, unless `url` names a directory on adopted hosts that already has the software, such as `file:///opt/software`
   */
  readonly sha256?: string;

  /**
   * The build's `--prefix`: /usr/local, or a directory under /usr/local, /opt, or /srv. Machines unpack the archive there.
   *
   * @default "/usr/local"
   */
  readonly prefix?: string;

  /**
   * Release of clusterd, such as `0.9.0`, if you built that fork. It adds clusterd's flags and cgroup version 2.
   *
   * @default - the build is Apache Mesos
   */
  readonly clusterdRelease?: string;

  /**
   * Whether the build has TLS (`--enable-ssl`). The masters' `tls` requires it. Since Mesos 1.3, agents also need it for HTTP authentication.
   *
   * @default false
   */
  readonly tls?: boolean;

  /**
   * Whether the build has Java bindings (no `--disable-java`). Marathon, Metronome, and old Jenkins plugins then need no `nativeJavaLibrary`.
   *
   * With a recent compiler, the sources of the bindings can need patches.
   *
   * @default false
   */
  readonly javaBindings?: boolean;

  /**
   * Whether the build has the isolator `network/port_mapping` (`--enable-port-mapping-isolator`, formerly `--with-network-isolator`).
   *
   * @default false
   */
  readonly portMappingIsolator?: boolean;

  /**
   * Whether the build has the isolator `network/ports` (`--enable-network-ports-isolator`).
   *
   * @default false
   */
  readonly networkPortsIsolator?: boolean;

  /**
   * Whether the build has the isolator `linux/seccomp` (`--enable-seccomp-isolator`).
   *
   * @default false
   */
  readonly seccompIsolator?: boolean;

  /**
   * Whether the build has the isolator `disk/xfs` (`--enable-xfs-disk-isolator`).
   *
   * @default false
   */
  readonly xfsDiskIsolator?: boolean;

  /**
   * Additional packages of the distribution that the build needs to run, such as `libjemalloc2`.
   *
   * @default - only the libraries of a standard build: APR, curl, SASL, and Subversion, and libevent or libnl if an option needs them
   */
  readonly runtimePackages?: string[];
}

/** An option of a build. */
interface BuildOption {
  readonly property: keyof MesosArchiveProps;
  /** Its name in Mesos' source, and in the catalogue of flags. */
  readonly macro: string;
  /** Part of a symbol that libmesos has only with this option. */
  readonly symbol: string;
  readonly apt?: readonly string[];
  readonly yum?: readonly string[];
}

const LIBNL = { apt: ["libnl-idiag-3-200", "libnl-route-3-200"], yum: ["libnl3"] };

export const BUILD_OPTIONS: readonly BuildOption[] = [
  // The names of libevent's own packages change with every release. libevent-dev depends on all of them.
  { property: "tls", macro: "USE_SSL_SOCKET", symbol: "SSL_CTX_new", apt: ["libevent-dev"], yum: ["libevent"] },
  { property: "javaBindings", macro: "MESOS_HAS_JAVA", symbol: "Java_org_apache_mesos" },
  {
    property: "portMappingIsolator",
    macro: "ENABLE_PORT_MAPPING_ISOLATOR",
    symbol: "PortMappingIsolator",
    apt: [...LIBNL.apt, "ethtool", "iproute2"],
    yum: [...LIBNL.yum, "ethtool", "iproute"],
  },
  { property: "networkPortsIsolator", macro: "ENABLE_NETWORK_PORTS_ISOLATOR", symbol: "NetworkPortsIsolator", ...LIBNL },
  { property: "seccompIsolator", macro: "ENABLE_SECCOMP_ISOLATOR", symbol: "LinuxSeccompIsolator" },
  { property: "xfsDiskIsolator", macro: "ENABLE_XFS_DISK_ISOLATOR", symbol: "XfsDiskIsolator" },
];

/** A build with all defaults applied and all values checked. */
export interface MesosArchive {
  readonly version: string;
  readonly download: CheckedDownload;
  readonly prefix: string;
  readonly options: readonly BuildOption[];
  readonly runtimePackages: readonly string[];
}

const VERSION = literal(text(/^[1-9]\d*\.\d+\.\d+$/, "a version of Mesos since 1.0.0", "1.11.0"));
const RELEASE = literal(text(/^\d+\.\d+\.\d+$/, "a release of clusterd", "0.9.0"));
const PACKAGE = literal(text(/^[A-Za-z0-9][\w.+-]*[\w+]$/, "the name of a package", "libjemalloc2"));
// Package managers own the rest of /usr, and sandboxes hide /home from frameworks.
const PREFIX = literal(
  text(
    /^\/(usr\/local|(usr\/local|opt|srv)(\/\w[\w.-]*)+)$/,
    "/usr/local or a directory under /usr/local, /opt, or /srv",
    "/opt/mesos",
  ),
);

export function resolveMesosArchive(props: MesosArchiveProps): MesosArchive {
  const path = "MesosPackages";
  const { version } = props;
  const prefix = props.prefix ?? "/usr/local";
  const runtimePackages = [...(props.runtimePackages ?? [])];
  checkValue(path, { version }, VERSION);
  checkValue(path, { clusterdRelease: props.clusterdRelease ?? undefined }, RELEASE);
  checkValue(path, { prefix }, PREFIX);
  checkValue(path, { runtimePackages }, PACKAGE);
  const options = BUILD_OPTIONS.filter(({ property }) => props[property] === true);
  return { version, download: checkArchive(path, "the archive of Mesos", props), prefix, options, runtimePackages };
}

const CHECK = "/usr/local/sbin/check-mesos-archive";
const CHECK_PROGRAM = program("installed/software/check-mesos-archive.sh");

/** The build and its libraries on a machine. */
export function installMesosArchive(
  path: string,
  os: OperatingSystem,
  archive: MesosArchive,
): Software & Pick<MachineFragment, "files"> {
  const { version, download, prefix, options, runtimePackages } = archive;
  const withLibnl = options.find(({ apt }) => apt?.includes(LIBNL.apt[0]));
  if (withLibnl !== undefined && os.codename === "trusty") {
    throw new ConfigurationError(path, {
      what: `${withLibnl.property} requires libnl 3.2.26, which ${os.toString()} lacks`,
      fix: "use a build without the isolator, or a newer system",
    });
  }
  const check = [CHECK, '"$1"', prefix, version, ...options.map(({ property, symbol }) => `${property}=${symbol}`)].join(" ");
  return {
    ...distributionPackages(
      // A build that already runs has its libraries.
      ...(isInstalled(download)
        ? []
        : [...standardLibraries(os), ...options.flatMap((option) => option[os.packageFormat] ?? [])]),
      ...runtimePackages,
    ),
    downloads: [{ ...download, path: prefix, kind: "archive", check }],
    files: [
      { path: CHECK, mode: "0755", content: `#!/bin/sh\n${CHECK_PROGRAM}` },
      // Executors do not inherit LD_LIBRARY_PATH. The name sorts last, so the system's libraries keep their precedence.
      { path: "/etc/ld.so.conf.d/zz-mesos.conf", content: `# ${GENERATED}\n${prefix}/lib\n` },
    ],
  };
}

/** Subversion's library depends on APR and SASL. */
function standardLibraries(os: OperatingSystem): string[] {
  if (os.packageFormat === PackageFormat.YUM) {
    return ["subversion-libs"];
  }
  // Mesos' manual links to the NSS variant of libcurl, which Ubuntu 24.04 dropped.
  return ["libsvn1", ...(os.codename === "noble" ? [] : ["libcurl3-nss"])];
}
