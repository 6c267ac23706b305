import { namesOf, rolloutTriggers } from "../machine/machine-contents";
import { MachineConfig } from "../machine/merge";
import { serviceInputs } from "../machine/services/service-inputs";
import { downloadLine } from "./downloads";

/** Something that the update script does to a service. */
export interface ServiceRestart {
  /** In words, such as `restarts zookeeper`. */
  readonly action: string;
  /** The script does it if this text changes. */
  readonly causes: string;
}

/** The services of the image that `update/outbound.sh` restarts for a new proxy or authority. */
const OUTBOUND_DROP_IN = /^\/etc\/systemd\/system\/(docker|snapd|amazon-ssm-agent)\.service\.d\/10-outbound\.conf$/;

/** What the update script restarts, from the same inputs that it compares. It also repairs manual changes, which only the machine knows. */
export function serviceRestarts(machine: MachineConfig): ServiceRestart[] {
  const contents: Record<string, string> = {
    ...rolloutTriggers(machine),
    // The script keeps a download whose checksum stays, even if it has a new URL.
    ...Object.fromEntries(machine.downloads.map((download) => [`download ${download.path}`, downloadLine(download)])),
  };
  const started = namesOf(machine.services, "started");
  const own = machine.restartTriggers.map(({ service }) => ({
    // The others are setup units, which run before the services that require them.
    action: `${started.includes(service) ? "restarts" : "reruns"} ${service}`,
    causes: serviceInputs(machine, service, contents),
  }));
  const ofImage = Object.entries(contents).flatMap(([path, causes]) => {
    const service = OUTBOUND_DROP_IN.exec(path)?.[1];
    return service === undefined || started.includes(service) ? [] : { action: `restarts ${service}, if it runs,`, causes };
  });
  return [...own, ...ofImage];
}
