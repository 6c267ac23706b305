import { MachineFragment, Service } from "../machine-fragment";

/** The library's units. Not in /etc/systemd/system, because that folder contains the masks of services until the machine is complete. */
export const UNITS = "/usr/local/lib/systemd/system";

/** What restarts a service of a machine. */
export interface RestartTriggers {
  readonly service: string;
  /** Paths of files, `package NAME`, `download PATH`, and `secret PATH`. A trailing slash includes everything below a directory. */
  readonly inputs: readonly string[];
  /** The library's units that run before the service starts. */
  readonly setupUnits: readonly string[];
}

/** It runs only before an agent starts, so a new version needs no restart. */
export const AGENT_IDENTITY = "/usr/local/sbin/mesos-agent-identity";

/** A timer starts it anew each time. */
export const OUTPUT_LIMIT = "/usr/local/sbin/mesos-output-limit";

/** The agent starts it anew for each call of Docker. */
export const DOCKER_CLIENT = "/usr/local/sbin/mesos-docker";

/** It runs only after a master has exited. */
export const MASTER_HANDOVER = "/usr/local/sbin/mesos-handover";

const STARTED_ANEW = [AGENT_IDENTITY, OUTPUT_LIMIT, DOCKER_CLIENT, MASTER_HANDOVER];

/** Files that only package managers and cleaners read. */
const NOT_READ_BY_SERVICES = /^\/etc\/(apt|yum\.repos\.d|pki\/rpm-gpg|tmpfiles\.d)\//;

/** For each service that these fragments start or have inputs for: everything in its fragments. */
export function restartTriggers(fragments: readonly MachineFragment[]): RestartTriggers[] {
  const started = fragments.flatMap(({ services = [] }) => services).filter(({ state }) => state === "started");
  const further = fragments.flatMap(({ serviceInputs = [] }) => serviceInputs);
  return [...new Set([...started.map(({ name }) => name), ...further.map(({ service }) => service)])].sort().map((service) => {
    const own = fragments.filter((fragment) => startedIn(fragment).some(({ name }) => name === service));
    const units = own.flatMap(({ units: all = [] }) => all.map(({ name }) => name));
    const inputs = [
      ...new Set([`/etc/systemd/system/${service}.service.d/`, ...own.flatMap((f) => inputsOf(f, service))]),
    ].sort();
    return {
      service,
      inputs: [
        ...new Set([...inputs, ...further.filter((each) => each.service === service).flatMap((each) => each.inputs)]),
      ].sort(),
      setupUnits: [...new Set(units)]
        // Stopping the setup unit of a different service would stop that service too.
        .filter((unit) => inputs.includes(`${UNITS}/${unit}`))
        .filter((unit) => unit.endsWith(".service") && !started.some(({ name }) => unit === `${name}.service`))
        // A timer's service ends by itself, and systemd warns if it is stopped.
        .filter((unit) => !units.includes(unit.replace(/\.service$/, ".timer")))
        .sort(),
    };
  });
}

function startedIn({ services = [] }: MachineFragment): Service[] {
  return services.filter(({ state }) => state === "started");
}

/** Everything in a fragment that a service can read. */
export function allInputs(fragment: MachineFragment): string[] {
  const { files = [], units = [], packages = [], downloads = [], secretFiles = [], directories = [] } = fragment;
  return [
    ...files.map(({ path }) => path).filter((path) => !NOT_READ_BY_SERVICES.test(path) && !STARTED_ANEW.includes(path)),
    ...units.map(({ name }) => `${UNITS}/${name}`),
    ...packages.map(({ name }) => `package ${name}`),
    ...downloads.map(({ path }) => `download ${path}`),
    ...secretFiles.map(({ path }) => `secret ${path}`),
    ...directories.filter(({ purge: exclusive }) => exclusive === true).map(({ path }) => `${path}/`),
  ];
}

function inputsOf(fragment: MachineFragment, service: string): string[] {
  const all = allInputs(fragment);
  const services = startedIn(fragment);
  const own = services.find(({ name }) => name === service)?.inputs;
  const others = new Set(services.filter(({ name }) => name !== service).flatMap(({ inputs = [] }) => inputs));
  return own === undefined ? all.filter((input) => !others.has(input)) : all.filter((input) => own.includes(input));
}
