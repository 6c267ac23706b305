import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { warn } from "../core/warnings";
import { Package, Repository } from "../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { Vendor, VENDORS } from "../machine/software/vendors";
import { isUnresolved } from "../machine/unresolved";
import { RepositoryKey } from "./repository-key";
import { Software } from "./software";

/** A repository of .deb packages, with the fields of a line in sources.list(5). */
export interface AptRepositoryProps {
  /** Address of the repository, such as `https://mirror.example.com/mesos/ubuntu`. `file:` and other methods of apt work too. */
  readonly uri: string;

  /**
   * Suite of the repository. A path that ends in `/` means a flat repository, which has no components.
   *
   * @default - the codename of the machines' operating system, such as `noble`
   */
  readonly suite?: string;

  /**
   * Components of the suite.
   *
   * @default - `main`; none in a flat repository
   */
  readonly components?: string[];

  /** The key that signs the repository. */
  readonly key: RepositoryKey;
}

/** A repository of .rpm packages, with the fields of a section in yum.conf(5). */
export interface YumRepositoryProps {
  /** Address of the folder that contains `repodata`. It can contain yum variables such as `$basearch`. */
  readonly baseurl: string;

  /** The key that signs the packages. */
  readonly key: RepositoryKey;
}

/**
 * A package repository: the vendor's, or your mirror.
 *
 * To make an apt repository, run `apt-get download aventer-mesos` on a master while the vendor still has it. Run these commands in that
 * folder, on a computer outside the cluster, and serve the folder over HTTPS:
 *
 * ```sh
 * apt-ftparchive packages . > Packages
 * apt-ftparchive release . > Release
 * gpg --clearsign --output InRelease Release
 * gpg --armor --export > mirror.asc
 * ```
 */
export class PackageRepository {
  /** A repository of .deb packages, for Debian and Ubuntu. */
  public static apt(props: AptRepositoryProps): PackageRepository {
    const { uri, key } = props;
    const place = props.suite === undefined ? uri : `${uri}/${props.suite}`;
    return new PackageRepository(PackageFormat.APT, (packages, os) => {
      // Named by its address: apt rejects two files that name one repository with two keyrings.
      const name = isUnresolved(place) ? packages[0].name : fileName(place);
      const suite = props.suite ?? os.codename;
      const components = props.components ?? (suite.endsWith("/") ? [] : ["main"]);
      return { kind: "apt", name, uri, suite, components, packages: packages.map((each) => each.name), key: key._key };
    });
  }

  /** A repository of .rpm packages, for CentOS 7 and RHEL 7. */
  public static yum(props: YumRepositoryProps): PackageRepository {
    return new PackageRepository(PackageFormat.YUM, (packages) => ({
      kind: "yum",
      name: packages[0].name,
      baseurl: props.baseurl,
      includepkgs: packages.map(({ name, version }) => (version === undefined ? name : `${name}-${version}`)),
      key: props.key._key,
    }));
  }

  /**
   * A vendor's own repository of .deb packages.
   * @internal
   */
  public static _vendorApt(vendor: Vendor, path = "", props: Partial<AptRepositoryProps> = {}): PackageRepository {
    return PackageRepository.apt({ uri: `${vendor.packages}${path}`, key: RepositoryKey._of(vendor), ...props });
  }

  /**
   * A vendor's own repository of .rpm packages.
   * @internal
   */
  public static _vendorYum(vendor: Vendor, path = ""): PackageRepository {
    return PackageRepository.yum({ baseurl: `${vendor.packages}${path}`, key: RepositoryKey._of(vendor) });
  }

  private constructor(
    private readonly format: PackageFormat,
    private readonly describe: (packages: readonly Package[], os: OperatingSystem) => Repository,
  ) {}

  /**
   * Packages of this repository on the machines of an operating system.
   *
   * @param required further packages that these need from the repository
   * @internal
   */
  public _installOn(
    path: string,
    os: OperatingSystem,
    packages: readonly Package[],
    required: readonly Package[] = [],
  ): Software {
    if (this.format !== os.packageFormat) {
      throw new ConfigurationError(path, {
        what: `the repository must have packages for ${os.toString()}`,
        got: `PackageRepository.${this.format}()`,
        fix: `use PackageRepository.${os.packageFormat}()`,
      });
    }
    return { repositories: [this.describe([...packages, ...required], os)], packages, downloads: [] };
  }
}

/** A file name that apt accepts, for example `rpm-aventer-biz-ubuntu-noble` for `https://rpm.aventer.biz/Ubuntu/noble`. */
function fileName(place: string): string {
  return place
    .toLowerCase()
    .replace(/^[a-z+]+:\/*/, "")
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/-$/, "");
}

/** Warns if packages come from a repository that is offline. */
export function warnAboutDiscontinuedRepository(
  scope: Construct,
  packages: { readonly _isDiscontinued: boolean },
  os?: OperatingSystem,
): void {
  // Adopted hosts already have their packages.
  if (packages._isDiscontinued && os?._isAdopted !== true) {
    warn(
      scope,
      "discontinued-repository",
      `Mesosphere's repository has been offline since ${VENDORS.mesosphere.servedUntil}; set \`repository\` of the packages to your mirror`,
    );
  }
}
