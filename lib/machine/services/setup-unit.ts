import { systemdUnit, UnitSections, UnitSetting } from "../files/formats";
import { DropIn, MachineFragment, Service } from "../machine-fragment";
import { OperatingSystem } from "../operating-system";
import { sandbox } from "./sandbox";

/** A drop-in for a service. Both names are without suffix. */
export function serviceDropIn(service: string, name: string, sections: UnitSections): DropIn {
  return { unit: `${service}.service`, name: `${name}.conf`, content: systemdUnit(sections) };
}

/** A drop-in that starts a service only after a unit succeeded. `name` is the drop-in's, without suffix. */
export function requiresDropIn(service: string, unit: string, name: string): DropIn {
  return serviceDropIn(service, name, { Unit: { Requires: unit, After: unit } });
}

/** The `unit` of a drop-in for all services that a machine starts, including those of other roles. */
export const EVERY_SERVICE = "*.service";

/** Replaces each drop-in for `EVERY_SERVICE` with one for each started service. */
export function expandDropIns(dropIns: readonly DropIn[], services: readonly Service[]): DropIn[] {
  const units = services.filter(({ state }) => state === "started").map(({ name }) => `${name}.service`);
  return dropIns.flatMap((dropIn) => (dropIn.unit === EVERY_SERVICE ? units.map((unit) => ({ ...dropIn, unit })) : dropIn));
}

/** Commands that create files in /etc for a service. At first, only root can read the files. */
export interface SetupUnitProps {
  /** Name of the unit, without suffix. */
  readonly unit: string;
  /** Name of the service's drop-in, without suffix. */
  readonly dropIn: string;
  readonly description: string;
  /** Additional settings of the section Unit. */
  readonly conditions?: Readonly<Record<string, UnitSetting>>;
  readonly workingDirectory?: string;
  readonly execStart: readonly string[];
  /** Capabilities that the commands need. */
  readonly capabilities?: readonly string[];
}

/** A unit that runs the commands at every boot, and the drop-in that makes the service require it. */
export function setupUnit(
  os: OperatingSystem,
  service: string,
  props: SetupUnitProps,
): Required<Pick<MachineFragment, "units" | "dropIns">> {
  const { unit, dropIn, description, conditions = {}, workingDirectory, execStart, capabilities } = props;
  const name = `${unit}.service`;
  const content = systemdUnit({
    Unit: { Description: description, Before: `${service}.service`, ...conditions },
    Service: {
      Type: "oneshot",
      RemainAfterExit: true,
      UMask: "0077",
      ...(workingDirectory === undefined ? {} : { WorkingDirectory: workingDirectory }),
      ExecStart: execStart,
      ...sandbox(os, { capabilities, writesEtc: true, local: true }),
    },
  });
  return { units: [{ name, content }], dropIns: [requiresDropIn(service, name, dropIn)] };
}
