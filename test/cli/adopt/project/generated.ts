import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as cdktf from "cdktf";
import { transformSync } from "esbuild";
import { Danger } from "../../../../cli/commands/adopt/dangers/danger";
import { Inventory } from "../../../../cli/commands/adopt/inventory";
import { Project, projectFiles, ProjectTools } from "../../../../cli/commands/adopt/project/project";
import { writeFiles } from "../../../../cli/scaffold/write-files";
import * as library from "../../../../lib";
import libraryPackage from "../../../../package.json";

/** Runs an action in a folder with these files, because a project names its files by relative paths. */
export async function amongFiles<Result>(
  files: Iterable<readonly [string, string]>,
  action: () => Result | Promise<Result>,
): Promise<Result> {
  const [before, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), "project-"))];
  writeFiles(folder, files);
  process.chdir(folder);
  try {
    return await action();
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
}

/** Generates a project, and tries it in this process. `check` plays the checks on the hosts. */
export function projectOf(
  inventory: Inventory,
  dangers: readonly Danger[] = [],
  checkHosts: ProjectTools["checkHosts"] = () => Promise.resolve([]),
): Promise<Project> {
  const trial = (script: string) => Promise.resolve(new Function("cdktf", "library", script)(cdktf, library));
  // The command runs outside of Jest's context, whose objects have different prototypes.
  return projectFiles(structuredClone(inventory), dangers, {
    library: libraryPackage,
    withTrial: (files, action) => amongFiles(files, () => action(trial)),
    checkHosts,
  });
}

/** The tests render the stack themselves, if they need that. */
class App extends cdktf.App {
  public override synth(): void {
    expect(this.node.findAll().flatMap(({ node }) => node.validate())).toEqual([]);
  }
}

export interface Generated extends Project {
  readonly main: string;
  readonly report: string;
  readonly stack: cdktf.TerraformStack;
  readonly cluster: library.SynthesizedCluster;
  /** The text of the report below a heading. */
  section(title: string): string;
}

/** Generates a project, and runs its `main.ts`. */
export async function generated(inventory: Inventory, dangers: readonly Danger[] = []): Promise<Generated> {
  const project = await projectOf(inventory, dangers);
  const { "main.ts": main, "REPORT.md": report } = project.files;
  const load = (name: string): unknown => {
    if (!name.startsWith("./")) {
      return name === "cdktf" ? { ...cdktf, App } : library;
    }
    const module = { exports: {} };
    const { code } = transformSync(project.files[`${name.slice(2)}.ts`], { loader: "ts", format: "cjs" });
    new Function("require", "module", code)(load, module);
    return module.exports;
  };
  const section = (title: string) => report.split(/^## /m).find((each) => each.startsWith(`${title}\n`)) ?? "";
  return amongFiles(Object.entries(project.files), () => {
    const { stack } = load("./main") as { stack: cdktf.TerraformStack };
    let cluster: library.SynthesizedCluster | undefined;
    return {
      ...project,
      main,
      report,
      stack,
      section,
      get cluster() {
        return (cluster ??= library.SynthesizedCluster.fromStack(stack));
      },
    };
  });
}

/** The files in a directory of a machine, by their relative paths. */
export function filesIn({ cluster }: Generated, machine: string, directory: string): Record<string, string> {
  const files = cluster.machine(machine).files.filter(({ path }) => path.startsWith(`${directory}/`));
  return Object.fromEntries(files.map(({ path, content }) => [path.slice(directory.length + 1), content.trim()]));
}
