import { ConfigurationError } from "../../core/errors";
import { OperatingSystem, PackageFormat } from "../../machine/operating-system";
import { VENDORS } from "../../machine/software/vendors";
import { PackageRepository } from "../../packages/package-repository";
import { RepositoryKey } from "../../packages/repository-key";
import { Software } from "../../packages/software";
import { checkValue } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";

/** Options for the packages of Jenkins' stable releases. */
export interface JenkinsStablePackagesProps {
  /**
   * Version of the package `jenkins`. It determines the supported Java versions and how the service is configured. System upgrades keep this
   * version.
   *
   * All versions of the `mesos` plugin use a library (Commons Lang 2) that Jenkins removed in 2.579. Of later releases, only the stable 2.580.x have it.
   *
   * @default "2.580.2"
   */
  readonly version?: string;

  /**
   * Key that signs the vendor's repository. The vendor replaces it every three years.
   *
   * @default - jenkins.io-2026.key from pkg.jenkins.io
   */
  readonly key?: RepositoryKey;

  /**
   * Repository with its key, such as your own mirror or a repository that still has an old release.
   *
   * @default - the vendor's repository of stable releases at pkg.jenkins.io
   */
  readonly repository?: PackageRepository;
}

const VERSION = literal(text(/^[2-9](\.\d{1,4}){1,2}$/, "the version of a Jenkins release", "2.580.2"));

/** The packages that install Jenkins. */
export class JenkinsPackages {
  /**
   * The stable releases (LTS) for Debian, Ubuntu, CentOS, and RHEL.
   *
   * @param props version, key, and repository
   */
  public static stable(props: JenkinsStablePackagesProps = {}): JenkinsPackages {
    return new JenkinsPackages(props);
  }

  /** Version of Jenkins, such as `2.580.2`. */
  public readonly version: string;

  private constructor(private readonly props: JenkinsStablePackagesProps) {
    const { version = "2.580.2", key, repository } = props;
    checkValue("JenkinsPackages", { version }, VERSION);
    if (key !== undefined && repository !== undefined) {
      throw new ConfigurationError("JenkinsPackages", {
        what: "key is only for the vendor's repository, but `repository` is set",
        fix: "pass the key to `repository`",
      });
    }
    this.version = version;
  }

  /**
   * Returns the package and its repository for an operating system.
   * @internal
   */
  public _installOn(path: string, os: OperatingSystem): Software {
    const { repository = this.vendor(os) } = this.props;
    // Versions of .rpm packages end with a release number.
    const version = os.packageFormat === PackageFormat.APT ? this.version : `${this.version}-*`;
    return repository._installOn(path, os, [{ name: "jenkins", version }]);
  }

  private vendor(os: OperatingSystem): PackageRepository {
    const apt = os.packageFormat === PackageFormat.APT;
    const vendor = apt ? VENDORS.jenkinsForApt : VENDORS.jenkinsForYum;
    const key = this.props.key ?? RepositoryKey._of(vendor);
    return apt
      ? PackageRepository.apt({ uri: vendor.packages, suite: "binary/", key })
      : PackageRepository.yum({ baseurl: vendor.packages, key });
  }
}
