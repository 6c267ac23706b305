import { basename } from "node:path";
import { fileNameOf, LockedFile, Requirement } from "../../../lib/contracts/software/lock-file";
import { KNOWN_AFTER_APPLY, urlOf, withoutLogin } from "../../../lib/contracts/software/software-list";
import { getOrCreate } from "../../collections";
import { Failure } from "../../failure";
import { ExtractedPackage } from "../../software/dcos-installer";
import { checksumOf } from "../../software/download";
import { day, hasExpired } from "../../software/keyring";
import { selectPackage, withDependencies } from "../../software/package-index";
import { unpinnedKey } from "../../software/pins";
import { withChecksum } from "../../software/releases";
import { Repositories } from "../../software/repositories";
import { printError } from "../../terminal/output";
import { Staging } from "./staging";

type Of<Kind extends Requirement["kind"]> = Extract<Requirement, { kind: Kind }>;

/** Verifies the files of requirements, and stages them for the bucket. */
export class Copier {
  private readonly warnings = new Set<string>();
  private readonly installers = new Map<string, Promise<ExtractedPackage[]>>();

  /** @param requirements all of this run, so that it reads the installer only once */
  public constructor(
    private readonly staging: Staging,
    private readonly repositories: Repositories,
    private readonly requirements: readonly Requirement[],
  ) {}

  /**
   * Selects the files that machines would install today.
   *
   * @param variants the requirements with one key. Their machines can refuse or pin different dependencies
   */
  public async copy(variants: readonly Requirement[]): Promise<LockedFile[]> {
    const union = new Map<string, LockedFile>();
    for (const variant of variants) {
      const siblings = variant.kind === "package" ? variant.source.packages : [];
      for (const file of await this.copyVariant(variant)) {
        // A machine that names a dependency takes it from that package's own entry, so the other machines decide the version here.
        if (!union.has(file.name) || !siblings.some(({ name }) => name === file.name)) {
          union.set(file.name, file);
        }
      }
    }
    return [...union.values()];
  }

  private async copyVariant(requirement: Requirement): Promise<LockedFile[]> {
    if (JSON.stringify(requirement).includes(KNOWN_AFTER_APPLY)) {
      throw new Failure("its address or its checksum is known only after apply", "use literal values, or an s3 URL");
    }
    switch (requirement.kind) {
      case "package":
        return this.copyPackage(requirement);
      case "download":
        return [await this.copyDownload(requirement)];
      case "dcos":
        return [await this.copyFromInstaller(requirement)];
    }
  }

  /** Copies locked files that the bucket lacks. Their checksums replace the signatures. */
  public async restore(requirement: Requirement, files: readonly LockedFile[]): Promise<void> {
    for (const file of files.filter((each) => !this.staging.has(each))) {
      if (requirement.kind === "dcos") {
        await this.copyFromInstaller(requirement);
      } else {
        // The lock file has no passwords.
        const current = requirement.kind === "download" ? requirement.download.url : urlOf(requirement.source.repository);
        const url = requirement.kind === "download" ? current : withLoginOf(current, file.origin);
        await this.staging.add(file, () => this.staging.download({ url, checksum: file.sha256 }));
      }
      if (!this.staging.has(file)) {
        throw new Failure(`${file.file} differs from the lock file`, "restore the lock file, or run with --update");
      }
    }
  }

  private async copyPackage({ source, wanted }: Of<"package">): Promise<LockedFile[]> {
    const index = await this.repositories.index(source);
    const files: LockedFile[] = [];
    for (const each of withDependencies(index, selectPackage(index, wanted), source.packages, source.unwantedPackages)) {
      const download = () => this.staging.download(each);
      const signature = await this.repositories.signature(source, each, download);
      const unpinned = unpinnedKey(source.repository.key, signature.signedBy);
      if (unpinned !== undefined && hasExpired(signature)) {
        throw new Failure(`${unpinned.what}, and expired on ${day(signature.expires)}`, unpinned.fix);
      }
      if (unpinned !== undefined && !this.warnings.has(unpinned.message)) {
        this.warnings.add(unpinned.message);
        printError(`warning: ${unpinned.message}`);
      }
      const { name, version, url, checksum } = each;
      const sha256 = source.repository.kind === "apt" ? checksum : await checksumOf(await download());
      const file = fileNameOf(`${name}_${version}.${source.repository.kind === "apt" ? "deb" : "rpm"}`);
      await this.staging.add({ sha256, file }, download);
      files.push({ name, version, origin: withoutLogin(url), sha256, file, signedBy: signature.signedBy });
    }
    return files;
  }

  private async copyDownload({ download }: Of<"download">): Promise<LockedFile> {
    const remote = await withChecksum(download);
    const [name, origin] = [fileNameOf(download.url), withoutLogin(download.url)];
    const file = { name, version: versionIn(origin), origin, sha256: remote.checksum, file: name };
    await this.staging.add(file, () => this.staging.download(remote));
    return file;
  }

  private async copyFromInstaller({ download, name }: Of<"dcos">): Promise<LockedFile> {
    const names = this.requirements.flatMap((each) =>
      each.kind === "dcos" && each.download.checksum === download.checksum ? each.name : [],
    );
    const extracted = getOrCreate(this.installers, download.checksum, () => this.staging.extract(download, names));
    const [{ id, path }] = (await extracted).filter((each) => each.name === name);
    const file = { name, version: id, origin: withoutLogin(download.url), sha256: await checksumOf(path), file: basename(path) };
    await this.staging.add(file, async () => path);
    return file;
  }
}

/** Adds a repository's credentials to a URL on the same server. The paths can differ, because a repository's path can have variables. */
export function withLoginOf(repository: string, url: string): string {
  const server = /^\w+:\/\/[^/]*/.exec(repository)?.[0] ?? repository;
  return url.startsWith(`${withoutLogin(server)}/`) ? url.replace(withoutLogin(server), () => server) : url;
}

/** A version as a folder, as for Jenkins' plugins and GitHub's releases, or else in the name of the file. */
function versionIn(url: string): string | undefined {
  const path = url.replace(/^\w+:\/\/[^/]*|[?#].*/g, "");
  return (/\/v?(\d+\.[^/]*)\/[^/]*$/.exec(path) ?? /(\d+(?:\.\d+)+)[^/]*$/.exec(path))?.[1];
}
