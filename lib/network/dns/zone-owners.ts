import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { TerraformStack, Tokenization } from "../../core/terraform";
import { WarningDetails } from "../../core/warning-ids";
import { AppNetworks } from "../app-networks";
import type { IClusterNetwork } from "../cluster-network";
import { reverseZonesOf } from "./dns-zones";

/** Warns if a cluster's DNS depends on the stack of a different cluster, whose destruction would delete its zones or records. */
export function warnAboutZonesOfOtherClusters(masters: Construct, network: IClusterNetwork | undefined): void {
  if (network === undefined) {
    return;
  }
  const own = TerraformStack.of(masters);
  const { stacksWithClusters } = AppNetworks.of(masters);
  stacksWithClusters.add(own);
  checkLater(masters, () => {
    const owners = new Set([TerraformStack.of(network), ...[network.zoneId, ...reverseZonesOf(network)].flatMap(stacksBehind)]);
    return { warnings: [...owners].filter((stack) => stack !== own && stacksWithClusters.has(stack)).map(dependencyOn) };
  });
}

function dependencyOn({ node }: TerraformStack): WarningDetails {
  return {
    id: "zone-of-other-cluster",
    what: `the network's DNS zones come from the stack ${node.path}, so this cluster breaks if you destroy the cluster there`,
    fix: "keep shared zones in a stack without a cluster, and pass their IDs to each cluster's own network",
  };
}

/** The stacks that a value refers to. cdktf has no public way to ask for the stack of a reference. */
function stacksBehind(value: string): TerraformStack[] {
  return Tokenization.reverse(value).flatMap((token) => (token as { readonly originStack?: TerraformStack }).originStack ?? []);
}
