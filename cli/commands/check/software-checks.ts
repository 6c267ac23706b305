import { join } from "node:path";
import { fileNameOf, isMirrorable, unconfirmedPackages } from "../../../lib/contracts/software/lock-file";
import {
  describePackage,
  describeRepository,
  KNOWN_AFTER_APPLY,
  ListedDownload,
  ListedRelease,
  PackageSource,
  SoftwareList,
  withoutLogin,
} from "../../../lib/contracts/software/software-list";
import { Package } from "../../../lib/machine/machine-fragment";
import { isInS3 } from "../../../lib/machine/software/s3-downloads";
import { AwsCli, TRANSFER_SECONDS } from "../../aws/aws-cli";
import { getOrCreate } from "../../collections";
import { SHORT_COMMAND } from "../../launcher";
import { askFor, downloadWithProgress, fetchBytes, RemoteFile, verifyChecksum } from "../../software/download";
import { day, hasExpired, longestValid } from "../../software/keyring";
import { selectPackage, withDependencies } from "../../software/package-index";
import { unpinnedKey } from "../../software/pins";
import { withChecksum } from "../../software/releases";
import { Repositories } from "../../software/repositories";
import { mapConcurrently, withFolder } from "../../subprocess/subprocess";
import { fault, notTried, ok, Row, Verdict, verdictOf, warning } from "./findings";

/** Questions without a download are cheap, and a silent server must not hold up the others. */
const QUICK_CONCURRENCY = 12;

/** Tries software at its origins, as a new machine would. It downloads each file once, even if several groups of machines need it. */
export class SoftwareChecks {
  private readonly repositories = new Repositories();
  private readonly verdicts = new Map<string, Promise<Verdict>>();

  /** @param depth `quick` only asks whether the packages and the downloads from web servers exist */
  public constructor(private readonly depth: "whole" | "quick" = "whole") {}

  public async of(software: SoftwareList, aws: AwsCli): Promise<Row[]> {
    if (this.depth === "quick") {
      const downloads = software.downloads.filter((each) => !isInS3(each));
      const rows = await Promise.all([
        ...software.sources.map((source) => this.source(source, [])),
        mapConcurrently(downloads, (download) => this.download(download, aws), QUICK_CONCURRENCY),
        software.distributionIndex === undefined ? [] : this.distribution(software),
      ]);
      return rows.flat();
    }
    const sources = await mapConcurrently(software.sources, (source) =>
      this.source(source, unconfirmedPackages(software, source)),
    );
    const downloads = await mapConcurrently(software.downloads, (download) => this.download(download, aws));
    return [...sources.flat(), ...downloads, await this.distribution(software)];
  }

  private async source(source: PackageSource, undeclared: readonly string[]): Promise<Row[]> {
    const { repository } = source;
    const { key } = repository;
    const name = describeRepository(source);
    const ofKey = await verdictOf(() => this.key(source));
    const isReadable = await this.repositories.keyring(source).then(Boolean, () => false);
    const ofIndex = name.includes(KNOWN_AFTER_APPLY)
      ? notTried("its address is known only after apply")
      : !isMirrorable(source)
        ? notTried("only http and https can be tried from this computer")
        : isReadable
          ? await verdictOf(() => this.index(source))
          : notTried("it needs the key");
    const hasIndex = ofIndex.result !== "not tried" && (await this.repositories.index(source).then(Boolean, () => false));
    const packages = await mapConcurrently(source.packages, async (wanted): Promise<Row> => {
      const identity = [repository.key, name, describePackage(wanted)];
      const verdict = hasIndex ? await this.once(identity, () => this.package(source, wanted)) : notTried("it needs the index");
      return { kind: "package", name: describePackage(wanted), ...verdict };
    });
    if (hasIndex && undeclared.length > 0) {
      const verdict = await verdictOf(() => this.repositories.rejectUndeclared(source, undeclared).then(() => ok("")));
      if (verdict.result === "failed") {
        packages.push({ kind: "package", name: "packages without a repository", ...verdict });
      }
    }
    return [
      { kind: "key", name: key.kind === "url" ? withoutLogin(key.url) : `key of ${name}`, ...ofKey },
      { kind: "index", name, ...ofIndex },
      ...packages,
    ];
  }

  private async key(source: PackageSource): Promise<Verdict> {
    const { key, kind } = source.repository;
    const best = longestValid((await this.repositories.keyring(source)).trusted.filter(({ isRevoked }) => !isRevoked));
    const unpinned = unpinnedKey(key, best.fingerprint);
    if (unpinned === undefined) {
      return ok(`${best.fingerprint} is pinned, and is not revoked`);
    }
    // rpm ignores the dates of all keys.
    return kind === "apt" && hasExpired(best)
      ? fault(`${unpinned.what}, and expired on ${day(best.expires)}`, unpinned.fix)
      : warning(unpinned.what, unpinned.fix);
  }

  private async index(source: PackageSource): Promise<Verdict> {
    const { signature } = await this.repositories.index(source);
    if (signature === undefined) {
      return ok("readable");
    }
    // The row of the key has its own end, but a subkey can end earlier.
    const { trusted } = await this.repositories.keyring(source);
    const unpinned = unpinnedKey(source.repository.key, signature.signedBy);
    if (unpinned !== undefined && hasExpired(signature) && !hasExpired(longestValid(trusted))) {
      return fault(`${unpinned.what}, and its signing key expired on ${day(signature.expires)}`, unpinned.fix);
    }
    return signature.usesSha1
      ? warning(
          "its signature uses SHA-1, which apt 1.4 and later reject",
          `run \`${SHORT_COMMAND} mirror\`, and add a SoftwareMirror`,
        )
      : ok(`signed by ${signature.signedBy}`);
  }

  private async package(source: PackageSource, wanted: Package): Promise<Verdict> {
    const index = await this.repositories.index(source);
    const [selected, ...dependencies] = withDependencies(
      index,
      selectPackage(index, wanted),
      source.packages,
      source.unwantedPackages,
    );
    const isSibling = ({ name }: Package) => source.packages.some((each) => each.name === name);
    const others = dependencies.filter((each) => !isSibling(each));
    for (const each of [selected, ...others]) {
      await (this.depth === "quick"
        ? askFor(each.url)
        : withDownload(each, (path) => this.repositories.signature(source, each, async () => path)));
    }
    const preferred = wanted.preferredVersion ?? wanted.version ?? "*";
    if (!index.matches(preferred, selected.version)) {
      return warning(
        `the repository lacks ${preferred}, so new machines get ${selected.version}`,
        "test that version and set it as `version`, or set `repository`",
      );
    }
    return ok(`${selected.version}${others.length === 0 ? "" : `, with ${others.map(({ name }) => name).join(", ")}`}`);
  }

  private async download(download: ListedDownload | ListedRelease, aws: AwsCli): Promise<Row> {
    const { url } = download;
    const verdict = await this.once([url, "checksum" in download && download.checksum], async () => {
      if (JSON.stringify(download).includes(KNOWN_AFTER_APPLY)) {
        return notTried("its address or its checksum is known only after apply, as for the result of an ArchiveBuilder");
      }
      const remote = await withChecksum(download);
      if (this.depth === "quick") {
        await askFor(url);
        return ok("exists");
      }
      if (!isInS3(download)) {
        await withDownload(remote, async () => undefined);
        return ok(
          "checksum" in download ? "the checksum matches" : `matches the release's list; its SHA-256 is ${remote.checksum}`,
        );
      }
      await withFolder(async (folder) => {
        await aws.output(() => ["s3", "cp", "--only-show-errors", url, join(folder, "file")], { seconds: TRANSFER_SECONDS });
        await verifyChecksum(remote, join(folder, "file"), "restore the object, or set its new checksum");
      });
      return ok("the checksum matches; read with your credentials, not with the machines' role");
    });
    return { kind: "download", name: fileNameOf(url.replaceAll(KNOWN_AFTER_APPLY, "...")), ...verdict };
  }

  private async distribution({ operatingSystem, distributionPackages, distributionIndex }: SoftwareList): Promise<Row> {
    if (distributionIndex === undefined) {
      const verdict = notTried(`${distributionPackages.join(", ")}: the image decides their repositories`);
      return { kind: "package", name: `packages of ${operatingSystem}`, ...verdict };
    }
    const read = () => fetchBytes(distributionIndex).then(() => ok("readable; its packages were not tried"));
    return { kind: "index", name: distributionIndex, ...(await this.once(distributionIndex, read)) };
  }

  private once(identity: unknown, attempt: () => Promise<Verdict>): Promise<Verdict> {
    return getOrCreate(this.verdicts, JSON.stringify(identity), () => verdictOf(attempt));
  }
}

/** Only a complete download shows whether a file has changed. */
function withDownload<Result>(remote: RemoteFile, action: (path: string) => Promise<Result>): Promise<Result> {
  return withFolder(async (folder) => {
    const path = join(folder, "file");
    await downloadWithProgress(remote, path);
    return action(path);
  });
}
