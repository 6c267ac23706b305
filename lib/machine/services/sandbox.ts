import { UnitSetting } from "../files/formats";
import { OperatingSystem } from "../operating-system";

/** Permissions that a service needs in its sandbox. */
export interface ServiceNeeds {
  /** Capabilities, such as `CAP_CHOWN`. By default, none. */
  readonly capabilities?: readonly string[];
  /** Whether it can write to /etc. By default, it cannot. */
  readonly writesEtc?: boolean;
  /** Whether it connects only to its own machine. By default, it can use the network. */
  readonly local?: boolean;
}

/**
 * Sandbox settings for the section Service of the library's units. Each applies only if the version of systemd supports it: with older
 * versions, for example, the filter would block all system calls.
 *
 * JVMs work with all of these settings. They also prevent services with their own user from getting new privileges, like `NoNewPrivileges`.
 */
export function sandbox(
  { _facts: { systemdVersion: version } }: OperatingSystem,
  { capabilities = [], writesEtc = false, local = false }: ServiceNeeds = {},
): Record<string, UnitSetting> {
  const addressFamilies = local ? ["AF_UNIX"] : ["AF_UNIX", "AF_INET", "AF_INET6", "AF_NETLINK"];
  return {
    CapabilityBoundingSet: capabilities.join(" "),
    ProtectSystem: writesEtc ? true : "full",
    ProtectHome: true,
    PrivateTmp: true,
    PrivateDevices: true,
    // With NoNewPrivileges, SELinux would keep services in systemd's own domain on CentOS 7 and RHEL 7.
    ...(version < 229 ? {} : { RestrictAddressFamilies: addressFamilies.join(" ") }),
    ...(version < 229 || capabilities.length === 0 ? {} : { NoNewPrivileges: true }),
    ...(version < 233 ? {} : { RestrictNamespaces: true }),
    ...(version < 239 ? {} : { SystemCallFilter: "@system-service", SystemCallErrorNumber: "EPERM" }),
  };
}

/** For units that mount disks. They need access to the machine's mounts and devices. */
export const DISK_SANDBOX: Record<string, UnitSetting> = {
  CapabilityBoundingSet: "CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_SYS_ADMIN CAP_SYS_RESOURCE",
};

/** Matches the paths that a service in the sandbox cannot change. */
export const READ_ONLY_IN_SANDBOX = /^\/(boot|efi|etc|usr)(\/|$)/;

/** Matches the paths that a service in the sandbox cannot see. */
export const HIDDEN_BY_SANDBOX = /^\/(home|root|tmp|var\/tmp|run\/user)(\/|$)/;
