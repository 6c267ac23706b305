import { MachineFile } from "../../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../../lib/machine/operating-system";
import { UserData } from "../../../lib/nodes/aws/user-data";
import { MachineBuilder } from "../../../lib/nodes/machine-builder";
import { MACHINE } from "../../support/stacks/one-machine";
import { TOKEN } from "../../support/terraform/references";

export const LIMIT = 16_384;

export function configured(...files: MachineFile[]): MachineBuilder {
  const machine = new MachineBuilder({
    path: "Stack/Nodes/zk-1",
    operatingSystem: OperatingSystem.DEBIAN_12,
    machine: MACHINE,
  });
  machine.setPlaceholder("private_ip", { reference: TOKEN, longest: 15 });
  machine.addRole({ name: "Stack/Role", configure: () => ({ files }) });
  return machine;
}

export const userData = (...files: MachineFile[]) => new UserData(configured(...files), "");
