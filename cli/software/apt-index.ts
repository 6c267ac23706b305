import { withoutLogin } from "../../lib/contracts/software/software-list";
import { AptRepository } from "../../lib/machine/machine-fragment";
import { Architecture } from "../../lib/machine/placeholders";
import { Failure, Fault } from "../failure";
import { SHORT_COMMAND } from "../launcher";
import { fetchBytes, firstServed } from "./download";
import { Keyring, Signature } from "./keyring";
import { fetchIndex, IndexedPackage, joinUrl, PackageIndex, Dependency } from "./package-index";
import { compareDebian, matchesPattern } from "./versions";

type Stanza = Readonly<Record<string, string | undefined>>;

/** The first two need no further program. */
const COMPRESSIONS = [".gz", "", ".xz", ".bz2", ".zst"];

const ORDERS: Readonly<Record<string, number[]>> = { "<<": [-1], "<=": [-1, 0], "=": [0], ">=": [0, 1], ">>": [1] };

/** Reads a repository as apt does: the key signs the release file, which has the checksums of the package lists. */
export async function readAptIndex(
  repository: AptRepository,
  architecture: Architecture,
  keys: Keyring,
  allowExpired: boolean,
): Promise<PackageIndex> {
  const [uri, suite] = [repository.uri, repository.suite].map((text) => text.replaceAll("$(ARCH)", architecture));
  const isFlat = suite.endsWith("/");
  const folder = isFlat ? joinUrl(uri, suite) : joinUrl(uri, "dists", suite);

  const { text, ...signature } = await readRelease(folder, keys);
  const [release = {}] = parseStanzas(text);
  if (!allowExpired && Date.parse(release["valid-until"] ?? "") < Date.now()) {
    throw new Fault(
      `the index was valid only until ${release["valid-until"]}`,
      `ask the repository's owner to sign it again, or run \`${SHORT_COMMAND} mirror\` with --allow-expired-indexes`,
    );
  }

  const lines = (release.sha256 ?? "").split("\n").map((line) => line.trim().split(/\s+/));
  const checksums = new Map(lines.map(([checksum, , path]) => [path, checksum]));
  const formsOf = (list: string) =>
    COMPRESSIONS.flatMap((suffix) => {
      const checksum = checksums.get(list + suffix);
      return checksum === undefined ? [] : () => fetchIndex({ url: joinUrl(folder, list + suffix), checksum });
    });

  const paths = isFlat
    ? ["Packages"]
    : repository.components.flatMap((component) => [architecture, "all"].map((each) => `${component}/binary-${each}/Packages`));
  // apt skips a list unless the index has its uncompressed form.
  const lists = paths.filter((path) => checksums.has(path)).map(formsOf);
  if (lists.length === 0) {
    throw new Failure(
      `the index of ${withoutLogin(folder)} has no SHA-256 of ${paths[0]}`,
      "correct `suite` and `components`, or use a different architecture",
    );
  }

  const packages = (await Promise.all(lists.map(firstServed)))
    .flatMap(parseStanzas)
    .filter((stanza) => [architecture, "all"].includes(stanza.architecture ?? "") && stanza.sha256 !== undefined)
    .map((stanza) => indexedPackage(uri, stanza));
  return { packages, signature, compare: compareDebian, matches: matchesPattern };
}

function readRelease(folder: string, keys: Keyring): Promise<Signature & { readonly text: string }> {
  const what = `the index of ${withoutLogin(folder)}`;
  return firstServed([
    async () => keys.verifyInline(what, await fetchBytes(`${folder}/InRelease`)),
    async () => {
      const release = await fetchBytes(`${folder}/Release`);
      return {
        ...(await keys.verifyDetached(what, await fetchBytes(`${folder}/Release.gpg`), release)),
        text: release.toString(),
      };
    },
  ]);
}

/** Field names are in lower case. */
function parseStanzas(text: string): Stanza[] {
  return text.split(/\n\s*\n/).map((stanza) => {
    const fields = [...stanza.matchAll(/^([\w-]+):(.*(?:\n[ \t].*)*)/gm)];
    return Object.fromEntries(fields.map(([, name, value]) => [name.toLowerCase(), value.trim()]));
  });
}

function indexedPackage(uri: string, stanza: Stanza): IndexedPackage {
  const { package: name = "", version = "", filename = "", sha256 = "" } = stanza;
  // S3 reads a plus as a space, so apt encodes it.
  const path = filename.split("/").map(encodeURIComponent);
  return {
    name,
    version,
    url: joinUrl(uri, ...path),
    checksum: sha256.toLowerCase(),
    provides: parseRelations(stanza.provides).flatMap((names) => names.map((each) => each.name)),
    // apt installs recommended packages by default.
    requires: [stanza["pre-depends"], stanza.depends, stanza.recommends].flatMap(parseRelations),
  };
}

function parseRelations(field: string | undefined): Dependency[][] {
  return (field?.split(",") ?? []).map((item) =>
    item.split("|").map((alternative) => {
      const [, name = "", relation, version] = /([^\s:(]+)[^(]*(?:\(\s*([<=>]+)\s*([^\s)]+))?/.exec(alternative) ?? [];
      return relation in ORDERS ? { name, bound: { version, orders: ORDERS[relation] } } : { name };
    }),
  );
}
