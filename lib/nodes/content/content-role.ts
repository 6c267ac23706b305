import { systemdUnit } from "../../machine/files/formats";
import { combineFragments, DropIn, MachineFragment, MachineRole } from "../../machine/machine-fragment";
import { MachineFacts } from "../../machine/placeholders";
import { allInputs, UNITS } from "../../machine/services/restart-triggers";
import { requiresDropIn } from "../../machine/services/setup-unit";
import { ContentModel } from "./content-model";
import { bootUnit, healthCheckOn } from "./content-units";

/** Mounts volumes and fetches secrets at every boot for contents that have no service. */
const STAND_IN = "machine-content";

/** @param components the roles that start after the content */
export function contentRole(name: string, model: ContentModel, components: readonly MachineRole[]): MachineRole {
  return { name, configure: (machine) => configure(model, machine, startedServices(components, machine)) };
}

function startedServices(roles: readonly MachineRole[], machine: MachineFacts): string[] {
  const services = roles.flatMap((role) => role.configure(machine).services ?? []);
  return [...new Set(services.filter(({ state }) => state === "started").map(({ name }) => name))];
}

function configure(model: ContentModel, machine: MachineFacts, components: readonly string[]): MachineFragment {
  const { services, setups, timers } = model;
  const readers = [...services, ...setups, ...timers, ...components];
  const needsStandIn = readers.length === 0 && model.volumes.length + model.secretFiles.length > 0;
  const before = needsStandIn ? [STAND_IN] : readers;
  const started = [...services, ...timers, ...(needsStandIn ? [STAND_IN] : [])];
  const content = combineFragments(model.fragment, {
    secretFiles: model.secretFiles.map((file) => ({ ...file, before })),
    volumes: model.volumes.map(({ volume }) => ({ ...volume, before })),
  });
  const ownUnits = new Set([...started, ...setups].map((service) => `${service}.service`));
  // Timers, templates, and other units that do not start by themselves can affect every service.
  const shared = allInputs({ ...content, units: model.units.filter(({ name }) => !ownUnits.has(name)) });
  const unitOf = (service: string) => [`${UNITS}/${service}.service`, `/etc/systemd/system/${service}.service.d/`];
  return combineFragments(content, {
    units: [...model.units, ...(needsStandIn ? [bootUnit(STAND_IN, "Volumes and secrets of your content", "/bin/true")] : [])],
    // Without inputs here, so that a restart of one service stops no other unit.
    services: started.map((name) => ({ name, state: "started", inputs: [] })),
    dropIns: components.flatMap((component) => [
      ...setups.map((setup) => requiresDropIn(component, `${setup}.service`, `after-${setup}`)),
      ...services.map((service) => wantsDropIn(component, service)),
    ]),
    serviceInputs: [
      ...[...services, ...timers, ...setups].map((service) => ({ service, inputs: [...shared, ...unitOf(service)] })),
      ...components.map((service) => ({ service, inputs: [...shared, ...[...services, ...setups].flatMap(unitOf)] })),
    ],
    health: model.healthChecks.map((check) => healthCheckOn(machine, check)),
  });
}

/** With `Requires`, every crash of the service would also restart the component, without a check of its quorum. */
function wantsDropIn(component: string, service: string): DropIn {
  const unit = `${service}.service`;
  return {
    unit: `${component}.service`,
    name: `after-${service}.conf`,
    content: systemdUnit({ Unit: { Wants: unit, After: unit } }),
  };
}
