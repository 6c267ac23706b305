import {
  dcosKey,
  downloadKey,
  isMirrorable,
  Lock,
  LockedFile,
  objectUrl,
  packageKey,
  releaseKey,
  requirementsOf,
} from "../../contracts/software/lock-file";
import { PackageSource, softwareOf } from "../../contracts/software/software-list";
import { MachineDownload } from "../../machine/machine-fragment";
import { MachineConfig } from "../../machine/merge";
import { Architecture } from "../../machine/placeholders";
import { isFromDcos } from "../../machine/software/dcos-packages";
import { mirroredPackagesFile } from "../../machine/software/mirrored-packages";
import { isRelease } from "../../machine/software/releases";
import { isInS3, S3_COPY, s3CopyFile } from "../../machine/software/s3-downloads";

/**
 * The same machine with all software from the bucket. Names, versions, and checksums stay, so a running machine installs and restarts
 * nothing. Only a release without a checksum gets the locked one, and is installed again. If the lock lacks an entry, the machine is unchanged, and `SoftwareMirror` reports the error.
 */
export function fromMirror(machine: MachineConfig, architecture: Architecture, lock: Lock): MachineConfig {
  const software = softwareOf(machine, architecture);
  const requirements = requirementsOf(software);
  if (requirements.length === 0 || requirements.some(({ key }) => lock.entries[key] === undefined)) {
    return machine;
  }
  const { operatingSystem, files } = machine;
  const sources = software.sources.filter(isMirrorable);
  const packageFiles = new Map(sources.flatMap((source) => filesOfPackages(source, lock)));
  return {
    ...machine,
    repositories: machine.repositories.filter((each) => !sources.some(({ repository }) => repository === each)),
    packages: machine.packages.map((each) => (packageFiles.has(each.name) ? { ...each, isMirrored: true } : each)),
    downloads: machine.downloads.map((download) => mirroredDownload(download, lock)),
    files: [
      ...files.filter(({ path }) => path !== S3_COPY),
      s3CopyFile(operatingSystem),
      ...(packageFiles.size === 0 ? [] : [mirroredPackagesFile(operatingSystem, lock.location, packageFiles)]),
    ],
  };
}

/** A dependency that the machine also names itself has the version of its own entry. */
function filesOfPackages(source: PackageSource, lock: Lock): Array<[string, LockedFile[]]> {
  const entries = new Map(source.packages.map((wanted) => [wanted.name, lock.entries[packageKey(source, wanted)] ?? []]));
  return [...entries].map(([name, [own, ...dependencies]]) => {
    // An entry also has the dependencies that only other machines accept.
    const needed = dependencies.flatMap((file) => entries.get(file.name) ?? file);
    const all = [own, ...needed.filter((file) => !source.unwantedPackages.includes(file.name))];
    const preferred = (file: LockedFile) => entries.get(file.name)?.[0] ?? file;
    return [name, all.filter((file, index) => all.findIndex((other) => other.name === file.name) === index).map(preferred)];
  });
}

function mirroredDownload(download: MachineDownload, { location, entries }: Lock): MachineDownload {
  const moved = <Item extends { readonly url: string }>(item: Item, key: string): Item => {
    const [file] = entries[key] ?? [];
    return isInS3(item) ? item : { ...item, url: objectUrl(location, file), sha256: file.sha256 };
  };
  if (isFromDcos(download)) {
    return { ...download, packages: download.packages.map((each) => moved(each, dcosKey(each.name, each.installerSha1))) };
  }
  if (isRelease(download)) {
    const { url, checksum } = download;
    const [file] = entries["sha256" in checksum ? downloadKey(checksum.sha256) : releaseKey(url)] ?? [];
    return isInS3(download)
      ? download
      : { ...download, url: objectUrl(location, file), checksum: { sha256: file.sha256, ...("sha256" in checksum && checksum) } };
  }
  // The stack's checksum stays, so an edited lock file cannot replace the software.
  return { ...moved(download, downloadKey(download.sha256)), sha256: download.sha256 };
}
