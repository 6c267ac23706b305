import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { SynthesizedCluster } from "../../../lib/testing";
import { machineText } from "../../../lib/testing/printing/machine-text";
import { namedTexts } from "../../../lib/testing/printing/yaml-text";
import { Files, pack, unpack } from "./packing";

/** The expected text of each machine, and of each cluster. */
export class Goldens {
  private readonly stored: Files;
  private readonly texts: Map<string, string>;

  public constructor(private readonly root = join(__dirname, "../../golden")) {
    const paths = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((path) => statSync(join(root, path)).isFile());
    this.stored = new Map(paths.map((path) => [path, readFileSync(join(root, path), "utf8")]));
    this.texts = new Map(unpack(this.stored));
  }

  /** The names of all clusters. */
  public get clusters(): string[] {
    return [...new Set([...this.texts.keys()].map(dirname))].sort();
  }

  /** All machines and clusters, each with its whole files. */
  public get text(): string {
    return [...this.texts.values()].join("\n");
  }

  /** Compares a cluster with its goldens. With UPDATE_GOLDEN=1, it takes over the difference, and still fails, so that you review it. */
  public expect(name: string, cluster: SynthesizedCluster): void {
    const actual = textsOf(name, cluster);
    const expected = new Map([...this.texts].filter(([path]) => dirname(path) === name));
    const different = differentPaths(expected, actual);
    if (different.length === 0) {
      return;
    }
    if (isUpdating()) {
      expected.forEach((_, path) => this.texts.delete(path));
      actual.forEach((text, path) => this.texts.set(path, text));
      throw new Error(`golden files written, review them and run again:\n${different.join("\n")}`);
    }
    const only = (files: Files) => different.map((path) => `${path}\n${files.get(path) ?? "(no such file)\n"}`).join("\n");
    try {
      expect(only(actual)).toBe(only(expected));
    } catch (difference) {
      const reason = `golden files differ (UPDATE_GOLDEN=1 writes them again): ${different.join(", ")}`;
      throw new Error(`${reason}\n\n${(difference as Error).message}`, { cause: difference });
    }
  }

  /** The stored files that an update would change, such as a text that no machine has. */
  public outdatedFiles(): string[] {
    return differentPaths(this.stored, pack(this.texts));
  }

  /** Writes the files of these clusters, and deletes all others, if UPDATE_GOLDEN=1. */
  public save(clusters: readonly string[]): void {
    if (!isUpdating()) {
      return;
    }
    const files = pack(new Map([...this.texts].filter(([path]) => clusters.includes(dirname(path)))));
    rmSync(this.root, { recursive: true });
    for (const [path, content] of files) {
      mkdirSync(dirname(join(this.root, path)), { recursive: true });
      writeFileSync(join(this.root, path), content);
    }
  }
}

const isUpdating = () => process.env.UPDATE_GOLDEN === "1";

function differentPaths(one: Files, other: Files): string[] {
  return [...new Set([...one.keys(), ...other.keys()])].sort().filter((path) => one.get(path) !== other.get(path));
}

function textsOf(name: string, cluster: SynthesizedCluster): Files {
  return new Map([
    [`${name}/cluster.txt`, clusterText(cluster)],
    ...cluster.machines.map((machine) => [`${name}/${machine.name}.txt`, machineText(machine, { withFiles: true })] as const),
  ]);
}

function clusterText({ table, edges, dnsRecords, settings }: SynthesizedCluster): string {
  const section = (title: string, lines: readonly string[]) => `\n${title}\n${lines.map((line) => `  ${line}\n`).join("")}`;
  const lines = namedTexts(settings).split("\n").slice(0, -1);
  return (
    table +
    section("connections", edges) +
    section("DNS records", dnsRecords) +
    (lines.length > 0 ? section("settings", lines) : "")
  );
}
