import type { NodesManifest } from "../../../lib/contracts/manifests/nodes";
import { escapeRegExp } from "../../../lib/core/regular-expressions";

/** A regular expression for the machines' tag `Name`, or for the name of their Auto Scaling group. */
export function patternOf({ pool, scaling, operations: { machines, domainName } }: NodesManifest): string {
  const pattern = (name: string) =>
    name
      .split(/\$\{.*\}|<known after apply>/)
      .map(escapeRegExp)
      .join(".*");
  const hostnames = pool === undefined ? machines.map(({ hostname }) => pattern(hostname)) : [`${pattern(pool.prefix)}-\\d+`];
  return scaling === undefined ? `(${hostnames.join("|")})\\.${pattern(domainName)}` : pattern(scaling.name);
}
