import { TerraformStack, Testing } from "cdktf";
import { DedicatedMachines } from "../stacks/dedicated-machines";
import { OpenFrameworks } from "../stacks/open-frameworks";
import { OpenMonitoring } from "../stacks/open-monitoring";

/** Whole clusters with those defaults of the single constructs that the examples avoid. */
export const COMPOSED: Record<string, () => TerraformStack> = {
  "composed/dedicated-machines": () => new DedicatedMachines(Testing.app(), "production"),
  "composed/open-frameworks": () => new OpenFrameworks(Testing.app(), "applications"),
  "composed/open-monitoring": () => new OpenMonitoring(Testing.app(), "monitoring"),
};
