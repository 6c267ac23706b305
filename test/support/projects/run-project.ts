import { join } from "path";
import * as cdktf from "cdktf";
import { transformSync } from "esbuild";
import * as library from "../../../lib";
import { savedDirectory } from "../inputs/user-files";

/** Loads a module for a user's program, with this process's copy of the library. */
export function loadModule(name: string): unknown {
  return name === "mesos-constructs" ? library : jest.requireActual(name);
}

/** Calls a function with a different current folder. */
export function inFolder<T>(folder: string, action: () => T): T {
  const before = process.cwd();
  process.chdir(folder);
  try {
    return action();
  } finally {
    process.chdir(before);
  }
}

/** Runs TypeScript as a file of a folder. `globals` can replace `require`. */
export function runIn(folder: string, source: string, globals: object = {}): void {
  const { code } = transformSync(source, { loader: "ts", format: "cjs" });
  const scope = { require: loadModule, module: {}, __dirname: folder, ...globals };
  inFolder(folder, () => new Function(...Object.keys(scope), code)(...Object.values(scope)));
}

export interface SynthesizedProject {
  readonly folder: string;
  readonly output: string;
  readonly stacks: cdktf.TerraformStack[];
}

/** Saves a project's files, and runs its `main.ts` as `npm run synth` does. */
export function runProject(files: Readonly<Record<string, string>>, globals: object = {}): SynthesizedProject {
  const folder = savedDirectory(files);
  const output = join(folder, "cdktf.out");
  const apps: cdktf.App[] = [];

  class App extends cdktf.App {
    public constructor(config: cdktf.AppConfig = {}) {
      super({ ...config, outdir: output, context: { ...JSON.parse(files["cdktf.json"]).context, ...config.context } });
      apps.push(this);
    }
  }

  const load = (name: string) => (name === "cdktf" ? { ...cdktf, App } : loadModule(name));
  runIn(folder, files["main.ts"], { ...globals, require: load });
  return { folder, output, stacks: apps.flatMap((app) => app.node.findAll().filter(cdktf.TerraformStack.isStack)) };
}
