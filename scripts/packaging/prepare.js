/** Builds the package for `npm pack` and for installs from a git URL. npm runs this twice for a git URL, so it skips a current build. */
const { execSync } = require("node:child_process");
const { existsSync, readdirSync, rmSync, statSync } = require("node:fs");
const { join } = require("node:path");

process.chdir(join(__dirname, "../.."));

/** The bundler writes this file last, so an interrupted build does not count as current. */
const LAST_OUTPUT = "build/LICENSES";

/** @type {() => boolean} */
function isCurrent() {
  const code = ["lib", "cli", "programs"].flatMap((folder) => [
    folder,
    ...readdirSync(folder, { recursive: true }).map((file) => join(folder, file)),
  ]);
  const sources = ["package.json", "package-lock.json", "tsconfig.json", "README.md", "scripts/packaging/bundle.js", ...code];
  const built = existsSync(LAST_OUTPUT) ? statSync(LAST_OUTPUT).mtimeMs : 0;
  return sources.every((file) => statSync(file).mtimeMs <= built);
}

if (!isCurrent()) {
  // Otherwise the package would include the output of deleted sources. Without its build info, the compiler writes every file again.
  for (const output of ["build", "tsconfig.tsbuildinfo"]) {
    rmSync(output, { recursive: true, force: true });
  }
  execSync("npm run build", { stdio: "inherit" });
}
