import { isUtf8 } from "node:buffer";
import { MachineDescription } from "../contracts/stack/machine-description";
import { MachineDownload } from "../machine/machine-fragment";
import { dcosFiles, isFromDcos } from "../machine/software/dcos-packages";
import { isRelease } from "../machine/software/releases";
import type { DescribedMachine } from "../nodes/description-local";
import { naturalCompare } from "./names";

/** A file on a machine. */
export interface SynthesizedFile {
  /** Absolute path on the machine. */
  readonly path: string;

  /**
   * Content of the file. Values that are known after apply are references with readable names, such as
   * `${ZooKeeper/Nodes/zk-1/interface.private_ip}`.
   */
  readonly content: string;

  /** Whether `content` is base64, because the file is not text. */
  readonly base64: boolean;

  /** Permissions as four octal digits, such as `0644`. */
  readonly mode: string;

  /**
   * User that owns the file.
   *
   * @default - root
   */
  readonly owner?: string;
}

/** The contents of a machine in the words of a snapshot. `SynthesizedMachine` documents the fields. */
export interface MachineContents {
  readonly hostname: string;
  readonly fqdn: string;
  readonly files: SynthesizedFile[];
  readonly packages: string[];
  readonly services: Record<string, string>;
  readonly users: string[];
  readonly directories: string[];
  readonly volumes: string[];
  readonly downloads: string[];
  readonly commands: string[];
  readonly archiveChecks?: readonly string[];
}

export function describedContents({ description, largeFiles, commands, firstUnits }: DescribedMachine): MachineContents {
  const { hostname, fqdn, files, packages, users, directories, volumes, downloads } = description;
  const services = [
    ...firstUnits.map((unit) => [unit.replace(/\.service$/, ""), "started"]),
    ...description.services.map(({ name, state }) => [name, state]),
  ];
  return {
    hostname,
    fqdn,
    files: files
      .map((file) => shownFile({ ...file, ...largeFiles.find(({ path }) => path === file.path) }))
      .sort((a, b) => naturalCompare(a.path, b.path)),
    packages: packages.map(({ name, version }) => (version === undefined ? name : `${name}=${version}`)).sort(naturalCompare),
    services: Object.fromEntries(services.sort(([a], [b]) => naturalCompare(a, b))),
    users: users.map(userLine).sort(naturalCompare),
    directories: directories.map(directoryLine).sort(naturalCompare),
    volumes: volumes.map(volumeLine).sort(naturalCompare),
    downloads: downloads.flatMap(downloadLines).sort(naturalCompare),
    commands: [...commands],
    archiveChecks: downloads.flatMap((download) => ("check" in download ? archiveCheckLines(download.check) : [])),
  };
}

/** The version and the features that a command demands of an archive of Mesos. Empty for other commands. */
export function archiveCheckLines(command = ""): string[] {
  const [, path, version, features] = /^\/\S+ "\$1" (\/\S*) (\S+)((?: \w+=\S+)*)$/.exec(command) ?? [];
  return path === undefined ? [] : [`${path}: must have Mesos ${[version, ...(features.match(/\w+(?==)/g) ?? [])].join(", ")}`];
}

/** Decodes base64 if the file is text. */
export function shownFile({
  path,
  content,
  mode = "0644",
  owner,
  encoding,
}: MachineDescription["files"][number]): SynthesizedFile {
  const file = { path, mode, ...(owner !== undefined && { owner }) };
  if (encoding === undefined) {
    return { ...file, content, base64: false };
  }
  const bytes = Buffer.from(content, "base64");
  return isUtf8(bytes) ? { ...file, content: bytes.toString(), base64: false } : { ...file, content, base64: true };
}

export function userLine({ name, home, shell }: MachineDescription["users"][number]): string {
  return `${name}: home ${home}, shell ${shell}`;
}

export function directoryLine({ path, mode, owner, purge }: MachineDescription["directories"][number]): string {
  return `${path}: ${mode} ${owner}:${owner}${purge === true ? ", nothing else in it" : ""}`;
}

export function volumeLine({ mountPoint, mode, owner, device }: MachineDescription["volumes"][number]): string {
  return [`${mountPoint}:`, mode, owner && `${owner}:${owner}`, "on", device].filter(Boolean).join(" ");
}

const SHA1_LENGTH = 40;

/** @param names the packages of DC/OS that a directory gets from one URL */
export function dcosLine(path: string, names: readonly string[], url: string, checksum: string): string {
  return `${path}: unpacked from ${names.join(", ")} in ${url}, ${checksum.length === SHA1_LENGTH ? "SHA-1" : "SHA-256"} ${checksum}`;
}

function downloadLines(download: MachineDownload): string[] {
  const { path } = download;
  if (isFromDcos(download)) {
    const namesAt = (url: string) => download.packages.filter((each) => each.url === url).map(({ name }) => name);
    return dcosFiles([download]).map(({ url, checksum }) => dcosLine(path, namesAt(url), url, checksum));
  }
  if (isRelease(download)) {
    const { url, checksum } = download;
    return [`${path}: unpacked from ${url}, SHA-256 ${"sha256" in checksum ? checksum.sha256 : `from ${checksum.listUrl}`}`];
  }
  const { kind, url, sha256, mode = "0644", owner = "root" } = download;
  return [`${path}: ${kind === "file" ? `${mode} ${owner}:${owner},` : "unpacked from"} ${url}, SHA-256 ${sha256}`];
}
