import { rolloutTriggers } from "../machine-contents";
import { MachineConfig } from "../merge";

/**
 * Everything that restarts or stops a service, as text. If it stays the same, an update leaves the running service alone.
 *
 * @param triggers the contents of the machine by name
 */
export function serviceInputs(machine: MachineConfig, service: string, triggers = rolloutTriggers(machine)): string {
  const own = machine.restartTriggers.find((triggers) => triggers.service === service)?.inputs ?? [];
  // Services of the image have no triggers, but they have drop-ins.
  const inputs = [...own, `/etc/systemd/system/${service}.service.d/`, `service ${service}`];
  const [names, folders] = [new Set(inputs), inputs.filter((input) => input.endsWith("/"))];
  const isInput = (name: string) => names.has(name) || folders.some((folder) => name.startsWith(folder));
  const contents = [
    ...Object.entries(triggers),
    ...machine.secretFiles.map((file) => [`secret ${file.path}`, JSON.stringify([file.mode, file.owner, file.content])]),
  ];
  return contents
    .filter(([name]) => isInput(name.replace(/^(mode|owner) of /, "")))
    .map((pair) => pair.join("\n"))
    .sort()
    .join("\n");
}
