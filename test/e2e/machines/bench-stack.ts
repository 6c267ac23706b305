import { TerraformStack } from "cdktf";
import { DefaultSetting, MachineDefaults, MachineDefaultsProps } from "../../../lib";
import { newStack } from "../../support/cluster";

/** A stack whose machines have only the access that they name, because a bench has no Systems Manager. */
export function benchStack(defaults: MachineDefaultsProps = {}, id?: string): TerraformStack {
  const stack = newStack(id);
  new MachineDefaults(stack, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS], ...defaults });
  return stack;
}
