import { program, pythonProgram } from "../core/program";
import { dataVolumeUnit, mountCommand, volumeDevice } from "../machine/data-volume";
import { shellQuote } from "../machine/formats";
import { allPackages, keyDownloads, machineFiles, namesOf, sysctlCommands } from "../machine/machine-contents";
import { MachineConfig } from "../machine/merge";
import { mirroredPackages } from "../machine/mirrored-packages";
import { exportProxy } from "../machine/outbound";
import { centosRepositories, usesApt } from "../machine/repository-files";
import { UNITS } from "../machine/restart-triggers";
import { S3_COPY } from "../machine/s3-downloads";
import { SECRETS_FILE, SECRETS_SCRIPT } from "../machine/secret-files";
import { inlineFiles, runObject, StoredFiles } from "../machine/stored-files";
import { adoptionFunctions, adoptionLibrary, withAdoptionSteps } from "./adoption";
import { heredoc, keyCommands, putFile } from "./commands";
import { downloadCommands, downloadFunctions, downloadLine } from "./downloads";
import { healthChecks, healthProgram } from "./health";

export { heredoc, putFile };

const SHELL_FUNCTIONS = program(
  "update/begin.sh",
  "update/files.sh",
  "installed/retry.sh",
  "installed/fallback-version.sh",
  "update/packages.sh",
  "update/downloads.sh",
  "update/services.sh",
  "update/volumes.sh",
  "update/docker-tasks.sh",
  "installed/trust-in-system.sh",
  "installed/trust-in-java.sh",
  "update/outbound.sh",
);
const APT = program("update/apt.sh");
const YUM = program("update/yum.sh");
export const UPSTART =
  heredoc('cat > "$NEW/systemctl"', `#!/bin/sh\n${program("update/upstart-systemctl.sh")}`) + program("update/upstart.sh");
const MIRRORED_PACKAGES = program("update/mirrored-packages.sh");
const PINNED_KEYS = program("installed/check-signer.sh", "installed/export-key.sh", "update/pinned-keys.sh");

/** The functions that the scripts of all machines use. */
export function updateLibrary(): string {
  const listing = heredoc('"$PYTHON" - "$@"', pythonProgram("update.first_boot_contents"));
  return `${SHELL_FUNCTIONS}\nfirst_boot_contents() {\n${listing}}\n`;
}

/**
 * Renders a machine as a POSIX shell script that updates it while it runs, with the same files, packages, and services as the cloud-config.
 *
 * The script changes only what differs. It restarts the services that use changed files, one at a time. Before each restart, it waits until
 * the cluster has a quorum without the service, and afterwards until the service is healthy.
 */
export function renderScript(machine: MachineConfig, stored?: StoredFiles): string {
  const { repositories } = machine.adoption ?? machine;
  const pins = keyDownloads({ ...machine, repositories }).some(({ pin }) => pin !== undefined) ? [PINNED_KEYS] : [];
  return [
    variables(machine),
    updateLibrary(),
    packageManagerOf(machine.operatingSystem),
    ...pins,
    ...(mirroredPackages(machine).length === 0 ? [] : [MIRRORED_PACKAGES]),
    ...downloadFunctions(machine.downloads),
    ...adoptionFunctions(machine),
    declarations(machine, stored),
    work(machine),
  ].join("\n");
}

/** The functions that read and install packages. */
export function packageManagerOf(system: MachineConfig["operatingSystem"]): string {
  return usesApt(system) ? APT : YUM;
}

/** Shorter files save too little as a local of their own. */
const LONG_FILE = 1000;

/** The parts of a machine's script that other machines can have too: the library's programs, and long files such as installed programs. */
export function commonParts(machine: MachineConfig): string[] {
  const programs = [
    updateLibrary(),
    APT,
    YUM,
    UPSTART,
    MIRRORED_PACKAGES,
    PINNED_KEYS,
    healthProgram(),
    ...downloadFunctions(machine.downloads),
    ...(machine.adoption === undefined ? [] : [adoptionLibrary()]),
  ];
  const files = machineFiles(machine).flatMap(({ content }) => (content.length < LONG_FILE ? [] : content));
  return [...programs, ...files].map((text) => text.trimEnd());
}

/** Changes how long a script waits for healthy services. The default is 300 seconds. */
export function withHealthTimeout(script: string, seconds: number): string {
  return `HEALTH_SECONDS=${seconds}\n${script}`;
}

/** Changes a script for an agent that masters drain before Docker restarts. It then refuses to end Docker tasks that were not drained. */
export function afterDrain(script: string): string {
  return `DRAINED=yes\n${script}`;
}

/** Changes a script so that it waits until the volumes have these sizes in GiB, by their names, before it grows their file systems. */
export function withVolumeSizes(script: string, sizes: ReadonlyMap<string, number>): string {
  return `VOLUME_SIZES='${[...sizes].map(([name, size]) => `${name}=${size}`).join(" ")}'\n${script}`;
}

/** Changes a script so that it leaves a leader's machine unchanged. A later step must run `ifDeferred()`. */
export function deferringLeader(script: string): string {
  return `MAY_DEFER=yes\n${script}`;
}

/** Changes a script so that it runs only on a machine that has deferred its update. */
export function ifDeferred(script: string): string {
  return `[ -e /var/lib/mesos-constructs/deferred ] || exit 0\n${script}`;
}

/**
 * Changes a script for the first setup of a machine. It does not wait for other machines. If a service with a health check already runs on
 * the machine, it changes nothing.
 */
export function initialSetupScript(script: string): string {
  return `FIRST=yes\n${script}`;
}

function variables(machine: MachineConfig): string {
  const words = (names: readonly string[]) => shellQuote(names.join(" "));
  return [
    `HOST=${shellQuote(machine.hostname)}`,
    `PYTHON=${machine.operatingSystem._facts.python}`,
    `SERVICES=${words(startedServices(machine))}`,
    `MASKED=${words(namesOf(machine.services, "masked"))}`,
    `EXCLUSIVE=${words(machine.directories.filter(({ purge }) => purge === true).map(({ path }) => path))}`,
    `SECRETS=${SECRETS_FILE}`,
    `WRITE_SECRETS=${SECRETS_SCRIPT}`,
    // The defaults of initialSetupScript(), afterDrain(), deferringLeader(), withVolumeSizes(), and withHealthTimeout().
    ': "${FIRST:=}" "${DRAINED:=}" "${MAY_DEFER:=}" "${VOLUME_SIZES:=}"',
    ': "${HEALTH_SECONDS:=300}"',
    "",
  ].join("\n");
}

/** The desired state of the machine, as files for the library. */
function declarations(machine: MachineConfig, stored?: StoredFiles): string {
  const table = (name: string, lines: readonly string[]) =>
    heredoc(`cat > "$NEW/${name}"`, lines.map((line) => `${line}\n`).join(""));
  const { secretFiles, downloads } = machine;
  const packages = allPackages(machine).map(({ name, version = "*", oldestUpgradable = "0", fallbackVersion = "" }) => [
    name,
    version,
    oldestUpgradable,
    fallbackVersion,
  ]);
  return [
    `first_boot\n${machine.adoption === undefined ? "begin" : "begin_on_adopted_host"}\n`,
    'step="reading the configuration"\n',
    machine.operatingSystem._hasUpstart ? UPSTART : "",
    ...exportProxy(machine.outbound).map((line) => `${line}\n`),
    ...inlineFiles(machineFiles(machine), stored).map(putFile),
    ...(stored === undefined ? [] : stageStoredFiles(stored).map((line) => `${line}\n`)),
    table("secret-files", pathsOf(secretFiles)),
    table("places", pathsOf([...downloads, ...keyDownloads(machine)])),
    table(
      "packages",
      packages.map((words) => words.join(" ").trim()),
    ),
    table("downloads", downloads.map(downloadLine)),
    table("inputs", inputLines(machine)),
    heredoc('cat > "$NEW/health.json"', healthChecks(machine)),
    heredoc('cat > "$NEW/health.py"', healthProgram()),
  ].join("");
}

/** Each line has a service, and one thing that restarts it. */
export function inputLines({ restartTriggers }: MachineConfig): string[] {
  return restartTriggers.flatMap(({ service, inputs }) => inputs.map((input) => `${service} ${input}`));
}

/** The lines that an update records on a machine, as far as `programs/cli/rotate/rotate.sh` reads them. */
export interface UpdateRecords {
  readonly services: readonly string[];
  readonly inputs: readonly string[];
}

export function updateRecords(machine: MachineConfig): UpdateRecords {
  return {
    services: [...startedServices(machine), ...namesOf(machine.services, "masked")],
    inputs: inputLines(machine).filter((line) => line.includes(" secret ") || line.includes(` ${UNITS}/`)),
  };
}

function pathsOf(items: ReadonlyArray<{ readonly path: string }>): string[] {
  return items.map(({ path }) => path);
}

/** Uses the staged s3-copy, because the machine can still lack it. */
function stageStoredFiles(stored: StoredFiles): string[] {
  return ['step="downloading the stored files"', ...runObject(stored, `"$PYTHON" "$NEW/root${S3_COPY}"`, '"$NEW/stored"')];
}

/** The steps, in the order of cloud-init: each needs the previous ones. */
function work(machine: MachineConfig): string {
  const started = startedServices(machine);
  const unitsOf = new Map(machine.restartTriggers.map(({ service, setupUnits }) => [service, setupUnits]));
  const hasSecrets = machine.secretFiles.length > 0;
  const { operatingSystem } = machine;
  const voters = machine.health.flatMap((check) => ("members" in check ? [check.service] : []));
  const comparing = [
    "compare_files",
    "compare_packages",
    "compare_downloads",
    ...(hasSecrets ? ["compare_secrets"] : []),
    "find_affected",
  ];
  const steps = [
    "skip_setup_if_running",
    ...growVolumes(machine),
    ...comparing,
    // Masters come before ZooKeeper, because their election takes much longer.
    ...(voters.length === 0 ? [] : [`defer_if_leader ${[...voters].sort().join(" ")}`]),
    "show_differences",
    "confirm_restarts",
    ...voters.map((service) => `check_membership ${service}`),
    "check_docker_tasks",
    "check_restarts",
    "schedule_restarts",
    "save_changes",
    ...machine.users.map(({ name, home }) => `user ${name} ${shellQuote(home)} ${operatingSystem._facts.nologinShell}`),
    "update_outbound",
    "replace_below '/etc/apt/'",
    "replace_below '/etc/yum.repos.d/'",
    "replace_below '/etc/pki/'",
    "remove_obsolete_repositories",
    ...keyDownloads(machine).flatMap(keyCommands),
    "stop_obsolete_services",
    "mask_services",
    ...centosRepositories(operatingSystem).map((command) => command.map(shellQuote).join(" ")),
    mirroredPackages(machine).length === 0 ? "install_packages" : "install_mirrored_packages",
    // Packages can add and replace files.
    ...comparing,
    "schedule_restarts",
    "replace_below '/'",
    "remove_obsolete_files",
    ...sysctlCommands(machine),
    'step="mounting the data volumes"',
    "systemctl daemon-reload",
    ...machine.volumes.map((volume) => `mount_volume ${UNITS}/${dataVolumeUnit(volume)} ${mountCommand(volume)}`),
    ...machine.directories.map(({ path, mode, owner }) => `directory ${mode} ${owner} ${shellQuote(path)}`),
    // First, because a new archive can contain the path of an obsolete file.
    "remove_obsolete_downloads",
    ...downloadCommands(machine.downloads),
    "update_outbound_of_services",
    ...(hasSecrets ? ["write_secrets"] : []),
    ...[...unitsOf.keys()].filter((service) => !started.includes(service)).map((service) => `rerun ${service}`),
    ...started.map((service) => `restart ${[service, ...(unitsOf.get(service) ?? [])].join(" ")}`),
    ...started.map((service) => `healthy ${service}`),
    "remove_obsolete_archives",
    "restart_systems_manager",
    "finish",
    "",
  ];
  return (machine.adoption === undefined ? steps : withAdoptionSteps(steps)).join("\n");
}

function growVolumes({ volumes, health }: MachineConfig): string[] {
  return volumes.map((volume) => {
    const changesId = health.some((check) => check.kind === "mesos-agent" && check.detectedDisk === volume.mountPoint);
    return `${changesId ? "report_growth" : "grow_volume"} ${volume.name} ${volumeDevice(volume)} ${volume.mountPoint}`;
  });
}

/** Services that other services need: containers before agents, ZooKeeper before masters, masters before frameworks. */
const FIRST = ["kernel-headers", "docker", "zookeeper", "mesos-master", "mesos-agent", "mesos-slave"];

/** The running services, in the order of their restarts. */
function startedServices({ services }: MachineConfig): string[] {
  return inRestartOrder(namesOf(services, "started"));
}

export function inRestartOrder(services: readonly string[]): string[] {
  const rank = (name: string) => (FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length);
  return [...services].sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1));
}
