import { Construct } from "constructs";
import { AppMessages } from "../core/app-messages";
import { warn } from "../core/warnings";
import { MachineAccess } from "./machine-access";

/**
 * Warns if SSH does not verify the host keys of machines. Without any known key, this warns once for each access object. Otherwise, it lists the
 * machines without a key.
 *
 * @param hostnames names of the machines; `undefined` for a pool, because `hostKeys` has only named machines
 */
export function warnAboutUnknownHostKeys(scope: Construct, access: MachineAccess, hostnames?: readonly string[]): void {
  if (access._ssh === undefined || access._ssh.hostCertificateAuthority !== undefined) {
    return;
  }
  const { hostKeys = {} } = access._ssh;
  const unverified = (machines: string, fix: string) =>
    warn(
      scope,
      "unverified-host-keys",
      `SSH does not verify the host keys of ${machines}, which allows man-in-the-middle attacks; ${fix}`,
    );
  if (Object.keys(hostKeys).length === 0) {
    if (AppMessages.of(scope).claimWarning(access, "unverified-host-keys")) {
      unverified("any machine", "set `hostKeys` or `hostCertificateAuthority` in MachineAccess.ssh()");
    }
    return;
  }
  const unknown = hostnames?.filter((hostname) => !(hostname in hostKeys));
  if (unknown === undefined) {
    unverified("pools", "set `hostCertificateAuthority`");
  } else if (unknown.length > 0) {
    unverified(unknown.join(", "), "add their keys to `hostKeys`");
  }
}
