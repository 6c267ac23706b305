import { Construct } from "constructs";
import { TerraformElement } from "../core/terraform";
import type { Predecessor } from "../record/pinned-value";

const ID = "SharedPtrNotice";

/** Until 0.6.0, a resource with the deployed `sharedPtrDomain` in its only trigger warned about the removal of that property. */
export function sharedPtrNotice(network: Construct): Predecessor {
  const { friendlyUniqueId } = new TerraformElement(network, ID);
  network.node.tryRemoveChild(ID);
  return { address: `terraform_data.${friendlyUniqueId}`, value: "one(values(self.triggers_replace))" };
}
