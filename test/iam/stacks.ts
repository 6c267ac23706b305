import { TerraformStack } from "cdktf";
import { COMPOSED } from "../support/scenarios/composed";
import { EXAMPLES } from "../support/scenarios/examples";

const { "book-cluster-b": _onExistingHosts, ...onAws } = EXAMPLES;

/** The examples with roles, and the clusters with other defaults. */
export const STACKS: Record<string, () => TerraformStack> = { ...onAws, ...COMPOSED };
