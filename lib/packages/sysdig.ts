import { combineFragments, MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { VENDORS } from "../machine/software/vendors";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { PackageRepository } from "./package-repository";
import { checkPackagesExist, distributionPackages } from "./software";

/** Options of the packages of Sysdig, Inc. */
export interface SysdigVendorPackagesProps {
  /**
   * Version of the package `sysdig`, such as `0.34.1`. Upgrades of the machine keep it. 0.34.1 is the last version in which `sysdig -m` and
   * `csysdig -m` get the names of tasks from Mesos and Marathon.
   *
   * @default - the newest version in the repository when a machine boots, without `-m`
   */
  readonly version?: string;

  /**
   * Repository that contains the package, such as your mirror.
   *
   * @default - the vendor's repository at download.sysdig.com, with the key that the vendor publishes there
   */
  readonly repository?: PackageRepository;

  /**
   * Repository that contains the package `dkms` for CentOS 7 and RHEL 7. It builds the kernel module.
   *
   * @default - EPEL 7 in the archive of the Fedora project
   */
  readonly epelRepository?: PackageRepository;
}

const VERSION = literal(text(/^\d+\.\d+\.\d+$/, "a version of Sysdig", "0.34.1"));

/**
 * The packages of Sysdig. The machine builds the kernel module for its running kernel, with the headers of that kernel.
 *
 * `csysdig -m http://<master>:5050,http://<marathon>:8080` shows tasks by name up to version 0.34.1. Version 0.35.0 removed the option, and
 * newer versions show the names of containers instead.
 */
export class Sysdig {
  /**
   * The package of the machines' distribution, with the kernel module that it recommends: 0.29 in Debian 12, 0.27 in Ubuntu 22.04, 0.36 in
   * Ubuntu 24.04, and 0.8 in Ubuntu 16.04. CentOS and RHEL have none.
   */
  public static distribution(): Sysdig {
    return new Sysdig((path, os) => {
      checkPackagesExist(path, "Sysdig.distribution()", os, {
        on: ({ packageFormat }) => packageFormat === PackageFormat.APT,
        instead: "Sysdig.vendor()",
      });
      return distributionPackages("sysdig");
    });
  }

  /** The packages of Sysdig, Inc. */
  public static vendor(props: SysdigVendorPackagesProps = {}): Sysdig {
    checkValue("Sysdig", { version: props.version }, VERSION);
    return new Sysdig((path, os) => fromVendor(path, os, props));
  }

  private constructor(
    /** @internal */
    public readonly _installOn: (path: string, os: OperatingSystem) => MachineFragment,
  ) {}
}

function fromVendor(path: string, os: OperatingSystem, props: SysdigVendorPackagesProps): MachineFragment {
  const { version, repository, epelRepository } = props;
  const apt = os.packageFormat === PackageFormat.APT;
  // Only .rpm packages append a release to the version.
  const sysdig = { name: "sysdig", ...(version === undefined ? {} : { version: apt ? version : `${version}-*` }) };
  return combineFragments(
    (repository ?? vendor(apt))._installOn(path, os, [sysdig]),
    apt
      ? distributionPackages("dkms")
      : (epelRepository ?? PackageRepository._vendorYum(VENDORS.epel, "/$basearch"))._installOn(path, os, [{ name: "dkms" }]),
  );
}

function vendor(apt: boolean): PackageRepository {
  return apt
    ? PackageRepository._vendorApt(VENDORS.sysdig, "/deb", { suite: "stable-$(ARCH)/" })
    : PackageRepository._vendorYum(VENDORS.sysdig, "/rpm/$basearch");
}
