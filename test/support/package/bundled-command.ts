import { createHash } from "crypto";
import { readFileSync } from "fs";
import { join } from "path";
import { EARLY_CHECK_PROGRAM } from "../../../lib/contracts/stack/early-check";
import { filesIn } from "../manual";
import { filledOnce, output } from "../tools";

const ROOT = join(__dirname, "../../..");

let bundle: string | undefined;

/** The path of the bundled command. All test files share it until a source or a dependency changes. */
export function bundledCommand(): string {
  return (bundle ??= join(filledOnce(`command/${digestOfSources()}`, bundleInto), "main.js"));
}

/** The path of the bundled program of the early check. */
export function bundledEarlyCheck(): string {
  return bundledStep(EARLY_CHECK_PROGRAM);
}

/** The path of a bundled program that synthesis copies into a stack's folder. */
export function bundledStep(file: string): string {
  return join(bundledCommand(), "..", file);
}

function bundleInto(folder: string): void {
  const options = ["--bundle", "--platform=node", "--log-level=error", `--outfile=${join(folder, "main.js")}`];
  output(join(ROOT, "node_modules/.bin/esbuild"), [join(ROOT, "cli/main.ts"), ...options]);
  output(process.execPath, [join(ROOT, "scripts/packaging/step-programs.js"), folder]);
}

function digestOfSources(): string {
  const sources = [...filesIn("lib"), ...filesIn("cli")].filter((name) => /\.(ts|json)$/.test(name));
  const hash = createHash("sha256").update(readFileSync(__filename));
  for (const name of ["package-lock.json", "tsconfig.json", ...sources.sort()]) {
    hash.update(`${name}\0`).update(readFileSync(join(ROOT, name)));
  }
  return hash.digest("hex").slice(0, 16);
}
