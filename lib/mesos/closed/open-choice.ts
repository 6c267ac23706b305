/** The code with which masters do without hardening. */
export const OPEN_CLUSTER = "security: ClusterSecurity.open()";

/** Completes the fix of an error that only a hardened cluster has. Its user may never have named `security`. */
export function orOpenCluster(fix: string): string {
  return `${fix}, or turn off hardening with \`${OPEN_CLUSTER}\` on the masters`;
}
