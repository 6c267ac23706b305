import lt from "semver/functions/lt";
import valid from "semver/functions/valid";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { Architecture } from "../machine/placeholders";
import { DOWNLOADS, SOURCE_PACKAGES, VENDORS } from "../machine/software/vendors";
import { checkValue } from "../settings/check-value";
import { literal } from "../settings/value-types";
import { PackageRepository } from "./package-repository";
import { checkDownload, Software, unpackedArchive } from "./software";

/** Options of the vendor's packages of Telegraf. */
export interface TelegrafRepositoryProps {
  /**
   * Version of the package `telegraf`, such as `1.39.3`; 1.29 or later. Upgrades of the machine keep it.
   *
   * @default - the newest version when a machine boots; upgrades of the machine include Telegraf
   */
  readonly version?: string;

  /**
   * Repository that contains the package, such as your mirror.
   *
   * @default - the vendor's repository at repos.influxdata.com. Machines download its key at their first boot, and again whenever their
   * packages change, because the vendor replaces the subkeys every few years
   */
  readonly repository?: PackageRepository;
}

/** The vendor's archive of Telegraf. */
export interface TelegrafArchive {
  /** Version of Telegraf, such as `1.39.3`; 1.29 or later. */
  readonly version: string;

  /** SHA-256 checksum of the archive for the machines' architecture, from the release notes. */
  readonly sha256: string;

  /**
   * URL of the archive.
   *
   * @default - the vendor's at dl.influxdata.com
   */
  readonly url?: string;
}

/** Telegraf on a machine. */
export interface InstalledTelegraf extends Software {
  readonly program: string;
  readonly unwantedPackages?: readonly string[];
}

/** The names of the options that select metrics exist since 1.29.0. */
const VERSION = literal({
  description: "a release of Telegraf, 1.29.0 or later",
  example: "1.39.3",
  accepts: (version) => valid(version as string) === version && !lt(version as string, "1.29.0"),
});

/** The software that collects metrics, Telegraf. The library runs it with its own unit. */
export class TelegrafPackages {
  /**
   * The vendor's packages, for every operating system. They are signed, and upgrades of the machine include them.
   *
   * Machines and mirrors omit the recommended package `influxdata-archive-keyring`, because apt refuses its second entry for the repository.
   * An update removes it from instances. Existing hosts keep it without upgrades, and a conflicting `influxdata.list` or `influxdata.sources`
   * gets the suffix `.disabled`. To install the package anyway, name it in a `MachineContent`, and set your own `repository` here.
   */
  public static repository(props: TelegrafRepositoryProps = {}): TelegrafPackages {
    const { version } = props;
    checkValue("TelegrafPackages", { version }, VERSION);
    return new TelegrafPackages((path, os) => ({
      ...(props.repository ?? vendor(os, version))._installOn(path, os, [
        { name: "telegraf", ...(version === undefined ? {} : { version: `${version}-*` }) },
      ]),
      unwantedPackages: [SOURCE_PACKAGES.telegraf.name],
      program: "/usr/bin/telegraf",
    }));
  }

  /**
   * The vendor's archive, for machines that cannot reach a package repository. It contains one program without dependencies, and runs on
   * every operating system.
   */
  public static archive(archive: TelegrafArchive): TelegrafPackages {
    const { version, sha256 } = archive;
    checkValue("TelegrafPackages", { version }, VERSION);
    return new TelegrafPackages((path, _, architecture) => {
      const { url = `${DOWNLOADS.telegraf}/telegraf-${version}_linux_${architecture}.tar.gz` } = archive;
      const directory = "/opt/telegraf";
      return {
        ...unpackedArchive(checkDownload(path, "the archive of Telegraf", { url, sha256 }), directory),
        program: `${directory}/usr/bin/telegraf`,
      };
    });
  }

  private constructor(
    /** @internal */
    public readonly _installOn: (path: string, os: OperatingSystem, architecture: Architecture) => InstalledTelegraf,
  ) {}
}

function vendor(os: OperatingSystem, version: string | undefined): PackageRepository {
  if (os.packageFormat === PackageFormat.APT) {
    const telegraf = os.codename === "xenial" ? VENDORS.telegrafWithoutSubkeys : VENDORS.telegraf;
    return PackageRepository._vendorApt(telegraf, "/debian", { suite: "stable" });
  }
  const isOld = version !== undefined && lt(version, "1.37.1");
  const telegraf = isOld ? VENDORS.telegrafBefore2026 : VENDORS.telegrafWithoutSubkeys;
  return PackageRepository._vendorYum(telegraf, "/stable/$basearch/main");
}
