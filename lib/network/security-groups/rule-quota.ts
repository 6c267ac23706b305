import { WarningDetails } from "../../core/warning-ids";

/** The default for each direction. */
const MAX_RULES = 60;

export interface RuleCounts {
  readonly inbound: number;
  readonly outbound: number;
}

/** An account can have a higher quota, so this is no error. */
export function ruleQuotaWarnings(counts: RuleCounts): WarningDetails[] {
  return (["inbound", "outbound"] as const)
    .filter((direction) => counts[direction] > MAX_RULES)
    .map((direction) => ({
      id: "security-group-rules",
      what: `this security group has ${counts[direction]} ${direction} rules, and by default AWS allows ${MAX_RULES}`,
      fix:
        'before you apply, increase the quota "Inbound or outbound rules per security group" (L-0EA8095F), or let several ' +
        `${direction === "inbound" ? "clients" : "servers"} share one security group or network`,
    }));
}
