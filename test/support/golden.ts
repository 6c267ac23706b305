import { createHash } from "crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { basename, dirname, join } from "path";
import { SynthesizedCluster, SynthesizedFile, SynthesizedMachine } from "../../lib/testing";
import { machineText } from "../../lib/testing/printing/machine-text";
import { namedTexts } from "../../lib/testing/printing/yaml-text";

/** The folder of all golden files. */
export const GOLDEN = join(__dirname, "..", "golden");

/** The subfolder that holds the programs of all machines. */
const PROGRAMS = "programs";

/**
 * Compares a cluster with its golden files: one for each machine, and one for the cluster. Missing and additional files are differences too.
 *
 * With UPDATE_GOLDEN=1, it rewrites the files that differ and still fails, so that you review the difference.
 *
 * @param name the cluster's folder
 * @param root the folder of all golden files
 */
export function expectGolden(name: string, cluster: SynthesizedCluster, root = GOLDEN): void {
  const actual = goldenFiles(name, cluster);
  const paths = new Set([...actual.keys(), ...clusterFiles(name, root)]);
  const expected = new Map([...paths].map((path) => [path, read(join(root, path))]));
  const different = [...paths].sort().filter((path) => expected.get(path) !== actual.get(path));
  if (different.length === 0) {
    return;
  }
  if (process.env.UPDATE_GOLDEN === "1") {
    different.forEach((path) => write(join(root, path), actual.get(path)));
    throw new Error(`golden files written, review them and run again:\n${different.join("\n")}`);
  }
  const only = (files: ReadonlyMap<string, string | undefined>) =>
    different.map((path) => `${path}\n${files.get(path) ?? "(no such file)\n"}`).join("\n");
  try {
    expect(only(actual)).toBe(only(expected));
  } catch (difference) {
    const { message } = difference as Error;
    const reason = `golden files differ (UPDATE_GOLDEN=1 writes them again): ${different.join(", ")}`;
    throw new Error(`${reason}\n\n${message}`, { cause: difference });
  }
}

/** The names of golden programs that no machine has. With UPDATE_GOLDEN=1, it deletes them. */
export function unusedPrograms(root = GOLDEN): string[] {
  const texts = readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".txt"))
    .map((path) => readFileSync(join(root, path), "utf8"));
  const used = new Set(texts.flatMap((text) => text.match(/(?<=: see programs\/)\S+$/gm) ?? []));
  const unused = readdirSync(join(root, PROGRAMS)).filter((name) => !used.has(name));
  if (process.env.UPDATE_GOLDEN === "1") {
    unused.forEach((name) => rmSync(join(root, PROGRAMS, name)));
  }
  return unused;
}

function goldenFiles(name: string, cluster: SynthesizedCluster): Map<string, string> {
  const files = new Map([[join(name, "cluster.txt"), clusterText(cluster)]]);
  for (const machine of cluster.machines) {
    const programs = machine.files.filter(isProgram);
    programs.forEach((program) => files.set(goldenProgram(program), program.content));
    files.set(join(name, `${machine.name}.txt`), withoutPrograms(machine));
  }
  return files;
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

/** Many machines share the same programs, so each program is stored in a separate file. */
function withoutPrograms(machine: SynthesizedMachine): string {
  const files = machine.files.map((file) => (isProgram(file) ? { ...file, content: `see ${goldenProgram(file)}\n` } : file));
  return machineText({ ...machine, files }, { withFiles: true });
}

function isProgram({ path, mode, content }: SynthesizedFile): boolean {
  return (mode === "0755" && content.startsWith("#!")) || path.endsWith(".py");
}

function goldenProgram({ path, content }: SynthesizedFile): string {
  return join(PROGRAMS, `${basename(path)}-${createHash("sha256").update(content).digest("hex").slice(0, 8)}`);
}

/** The paths of a cluster's existing golden files, relative to the root. */
function clusterFiles(name: string, root: string): string[] {
  const folder = join(root, name);
  // A subfolder belongs to a different cluster.
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  return entries.filter((entry) => entry.isFile()).map((file) => join(name, file.name));
}

function read(path: string): string | undefined {
  return existsSync(path) ? readFileSync(path, "utf8") : undefined;
}

function write(path: string, content: string | undefined): void {
  if (content === undefined) {
    rmSync(path);
    return;
  }
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}
