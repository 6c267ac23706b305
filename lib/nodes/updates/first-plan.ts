import { TerraformResource } from "../../core/terraform";
import { hasToken } from "../../core/tokens";
import { terraformAddress } from "../../terraform/dependencies";

/** A text with more than ten lines. */
const LONG_FILE = /^(?:[^\n]*\n){10}./s;

/** The daemons' variables. `review` reads them even for new machines, to find a Marathon without checkpoints. */
const VARIABLES = "/etc/default/";

/**
 * Makes the plan that creates a machine print each long file as "known after apply". Otherwise, programs and units would be most of that plan.
 * The triggers keep their values, so no step runs again, and later plans show every difference. Call it during synthesis.
 *
 * Pools do not use it. A plan prints their files only once, and `review` would wrongly report that those files depend on the network's stack.
 *
 * @param triggers the contents of a machine, as Terraform templates
 * @param networkInterface unlike the instance, it persists when a machine is replaced
 */
export function foldedInFirstPlan(triggers: Record<string, string>, networkInterface: TerraformResource): Record<string, string> {
  const emptyText = `\${substr(${terraformAddress(networkInterface)}.id, 0, 0)}`;

  return Object.fromEntries(
    Object.entries(triggers).map(([name, text]) => [name, canFold(name, text) ? emptyText + text : text]),
  );
}

/** A reference can be sensitive, and `review` must see such a value to hide it elsewhere. */
function canFold(name: string, text: string): boolean {
  return LONG_FILE.test(text) && !name.startsWith(VARIABLES) && !hasToken(text);
}
