import { TerraformStack } from "cdktf";
import { ACLS } from "./acls";
import { ARCHIVES } from "./archives";
import { CNI } from "./cni";
import { COMPOSED } from "./composed";
import { CONTAINERS } from "./containers";
import { CUSTOM_FRAMEWORK } from "./custom-framework";
import { EXAMPLES } from "./examples";
import { METRICS } from "./metrics";
import { OVERSUBSCRIPTION } from "./oversubscription";
import { SECURITY } from "./security";
import { SERVICES } from "./services";
import { SYSTEMS } from "./systems";
import { ZOOKEEPER } from "./zookeeper";

/** Every stack that has golden files, keyed by their folder. */
export const SCENARIOS: Record<string, () => TerraformStack> = {
  ...EXAMPLES,
  ...COMPOSED,
  ...SYSTEMS,
  ...ARCHIVES,
  ...SERVICES,
  ...ACLS,
  ...CNI,
  ...CUSTOM_FRAMEWORK,
  ...OVERSUBSCRIPTION,
  ...ZOOKEEPER,
  ...CONTAINERS,
  ...METRICS,
  ...SECURITY,
};
