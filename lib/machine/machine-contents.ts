import { volumeMountUnit, MOUNT_SCRIPT } from "./data-volume";
import { fileTriggers } from "./files/file-triggers";
import { GENERATED } from "./files/formats";
import { MachineDownload, MachineFile, MachineFragment, Package } from "./machine-fragment";
import { MachineConfig } from "./merge";
import { renderSecrets } from "./secrets/secret-files";
import { UNITS } from "./services/restart-triggers";
import { unpackers } from "./software/archive-formats";
import { dcosFiles, fetchArguments, isFromDcos } from "./software/dcos-packages";
import { pinnedKeyFiles } from "./software/pinned-keys";
import { isRelease } from "./software/releases";
import { aptPreferences, KeyDownload, renderRepository, usesApt } from "./software/repository-files";

/** The units and drop-ins of the roles, and those for volumes and secrets. */
export function allUnits(machine: MachineConfig, secrets = renderSecrets(machine)): Pick<MachineConfig, "units" | "dropIns"> {
  const volumes = machine.volumes.map(volumeMountUnit);
  const units = [...machine.units, ...volumes.map(({ unit }) => unit), ...secrets.units];
  const dropIns = [...machine.dropIns, ...volumes.flatMap((volume) => volume.dropIns), ...secrets.dropIns];
  return { units, dropIns };
}

/** Synthesis reads the files of a machine for its user data, its script, its triggers, and its description. */
const filesCache = new WeakMap<MachineConfig, readonly MachineFile[]>();

/** Every file of a machine, sorted by path: the files of the roles, and those for repositories, units, volumes, and secrets. */
export function machineFiles(machine: MachineConfig): readonly MachineFile[] {
  const files = filesCache.get(machine) ?? collectFiles(machine);
  filesCache.set(machine, files);
  return files;
}

function collectFiles(machine: MachineConfig): MachineFile[] {
  const { operatingSystem } = machine;
  const secrets = renderSecrets(machine);
  // withUpstartJobs() has added the units to the files.
  const { units, dropIns } = operatingSystem._hasUpstart ? { units: [], dropIns: [] } : allUnits(machine, secrets);
  const files: MachineFile[] = [
    ...machine.repositories.flatMap((repository) => renderRepository(repository, operatingSystem).files),
    ...pinnedKeyFiles(machine.repositories, operatingSystem),
    ...(usesApt(operatingSystem) ? aptPreferences(machine.packages, machine.unwantedPackages) : []),
    ...needrestartSettings(machine),
    ...machine.files,
    ...sysctlFile(machine),
    ...unitFiles({ units, dropIns }),
    ...(machine.volumes.length > 0 ? [MOUNT_SCRIPT] : []),
    ...secrets.files,
  ];
  return files.sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** The files of units and drop-ins. */
export function unitFiles({ units = [], dropIns = [] }: MachineFragment): MachineFile[] {
  return [
    ...units.map(({ name, content }) => ({ path: `${UNITS}/${name}`, content })),
    ...dropIns.map(({ unit, name, content }) => ({ path: `/etc/systemd/system/${unit}.d/${name}`, content })),
  ];
}

/** The name sorts after those of the distributions' files, so these values win at a boot. */
const SYSCTL_FILE = "/etc/sysctl.d/zz-mesos-constructs.conf";

function sysctlFile({ sysctls }: MachineConfig): MachineFile[] {
  const lines = sysctls.map(({ name, value }) => `${name} = ${value}\n`);
  return lines.length === 0 ? [] : [{ path: SYSCTL_FILE, content: `# ${GENERATED}\n${lines.join("")}` }];
}

/** Commands that set the kernel parameters without a reboot. */
export function sysctlCommands({ sysctls }: MachineConfig): string[] {
  return sysctls.length === 0 ? [] : ["step='setting the kernel parameters'", `sysctl -q -p ${SYSCTL_FILE}`];
}

/**
 * Prevents needrestart from restarting services. On Ubuntu 24.04, it restarts services that use an updated library, so a security update
 * would restart all voters within an hour. It still lists the services as deferred.
 */
function needrestartSettings({ operatingSystem, services }: MachineConfig): MachineFile[] {
  const started = namesOf(services, "started").map((name) => name.replace(/[^\w-]/g, "\\$&"));
  if (!operatingSystem._facts.hasNeedrestart || started.length === 0) {
    return [];
  }
  // Adds to the table, which contains needrestart's own exceptions.
  const exception = `$nrconf{override_rc}{qr(^(${started.join("|")})\\.service$)} = 0;`;
  return [{ path: "/etc/needrestart/conf.d/mesos-constructs.conf", content: `# ${GENERATED}\n${exception}\n` }];
}

/** Names of the services in a state. */
export function namesOf(services: MachineConfig["services"], wanted: "started" | "masked"): string[] {
  return services.filter(({ state }) => state === wanted).map(({ name }) => name);
}

/** apt's name for the version that it installs by default. */
export const CANDIDATE = "candidate";

/** Every package of a machine, including those that fetch and unpack its downloads. */
export function allPackages({ packages, downloads, operatingSystem }: MachineConfig): readonly Package[] {
  const tools = downloads.length === 0 ? [] : ["curl", ...unpackers(downloads, operatingSystem)];
  return [...packages, ...tools.filter((tool) => !packages.some(({ name }) => name === tool)).map((name) => ({ name }))];
}

/** The signing keys that a machine downloads before it reads its repositories. */
export function keyDownloads({ repositories, operatingSystem }: MachineConfig): KeyDownload[] {
  return repositories.flatMap((repository) => renderRepository(repository, operatingSystem).download ?? []);
}

/** Each step reads them for its script, its triggers, and its impact. */
const triggersCache = new WeakMap<MachineConfig, Readonly<Record<string, string>>>();

/** Everything on a machine by name, as plans show it. A difference here is a difference on the machine. */
export function rolloutTriggers(machine: MachineConfig): Readonly<Record<string, string>> {
  const triggers = triggersCache.get(machine) ?? collectTriggers(machine);
  triggersCache.set(machine, triggers);
  return triggers;
}

function collectTriggers(machine: MachineConfig): Record<string, string> {
  const files = machineFiles(machine);
  const { _mirror: mirror } = machine.operatingSystem;
  return Object.fromEntries([
    ...(mirror === undefined ? [] : [["mirror of CentOS", mirror]]),
    ...Object.entries(fileTriggers(files)),
    ...allPackages(machine).map(({ name, version }) => [`package ${name}`, version ?? "any version"]),
    ...keyDownloads(machine).map(({ path, url, pin }) => [`key ${path}`, pin === undefined ? url : `${url} ${pin.fingerprints}`]),
    ...machine.downloads.map((download) => [`download ${download.path}`, downloadTrigger(download)]),
    ...(machine.adoption?.archives ?? []).map(({ path, directory }) => [`installed ${path}`, directory]),
    ...machine.users.map(({ name, home }) => [`user ${name}`, home]),
    ...machine.directories.map(({ path, mode, owner, purge }) => [
      `directory ${path}`,
      [mode, owner, ...(purge === true ? ["exclusive"] : [])].join(" "),
    ]),
    ...machine.services.map(({ name, state }) => [`service ${name}`, state]),
  ]) as Record<string, string>;
}

function downloadTrigger(download: MachineDownload): string {
  if (isFromDcos(download)) {
    return [...dcosFiles([download]).map(fetchArguments), download.folder, download.check ?? []].flat().join(" ");
  }
  if (isRelease(download)) {
    return [download.url, ...Object.values(download.checksum), download.member].join(" ");
  }
  const { path: _, url, sha256, ...how } = download;
  return [url, sha256, ...Object.values(how)].join(" ");
}
