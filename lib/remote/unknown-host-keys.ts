import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { MachineAccess } from "./machine-access";

/**
 * Refuses SSH to machines whose host keys it cannot verify, unless the user has turned that check off.
 *
 * @param hostnames names of the machines; `undefined` for a pool, because `hostKeys` has only named machines
 */
export function requireHostKeys(scope: Construct, access: MachineAccess | undefined, hostnames?: readonly string[]): void {
  const ssh = access?._ssh;
  if (ssh === undefined || ssh.hostCertificateAuthority !== undefined || ssh.strictHostKeyChecking === false) {
    return;
  }

  const refuse = (machines: string, fix: string) =>
    new ConfigurationError(scope.node.path, {
      what: `access must verify the host keys of ${machines}, or SSH allows man-in-the-middle attacks`,
      fix: `${fix} in MachineAccess.ssh(), or accept any key with \`strictHostKeyChecking: false\`. New machines in AWS also need \`keyName\` and \`sshCidrs\``,
    });
  if (hostnames === undefined) {
    throw refuse("a pool", "set `hostCertificateAuthority`");
  }
  const unknown = hostnames.filter((hostname) => !Object.hasOwn(ssh.hostKeys ?? {}, hostname));
  if (unknown.length > 0) {
    throw refuse(unknown.join(", "), "list them in `hostKeys` or set `hostCertificateAuthority`");
  }
}
