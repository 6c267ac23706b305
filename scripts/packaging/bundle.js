/**
 * Joins the library and the packages that it uses into build/index.js. One file loads much faster than several hundred, and users install no
 * further packages. cdktf, its providers, and constructs stay outside, because programs share them with the library.
 * The command is a separate file, so an import of the library does not load it.
 */
const { readdirSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { build } = require("esbuild");
const { name: NAME, version: VERSION } = require("../../package.json");
const { bundleStepPrograms } = require("./step-programs");

const ROOT = join(__dirname, "../..");

/** Columns of catalogues that only the generators of docstrings read. */
const DOCUMENTATION = ["meaning", "unset"];

/** @type {import("esbuild").Plugin} Node spends most of an import on parsing the code. */
const lessToParse = {
  name: "less to parse",
  setup({ onLoad }) {
    onLoad({ filter: /\.json$/ }, ({ path }) => {
      const omitted = path.endsWith("catalogue.json") ? DOCUMENTATION : [];
      const data = JSON.parse(readFileSync(path, "utf8"), (key, value) => (omitted.includes(key) ? undefined : value));
      return { contents: `export default JSON.parse(${JSON.stringify(JSON.stringify(data))});` };
    });
    // The library only writes TOML.
    onLoad({ filter: /toml[\\/]toml\.js$/ }, () => ({ contents: 'export { default as stringify } from "./stringify.js";' }));
  },
};

/** @type {import("esbuild").Plugin} Loads each class of a provider on first use. A stack needs about half of them. */
const lazyProviders = {
  name: "lazy providers",
  setup({ onLoad }) {
    onLoad({ filter: /lib[\\/]core[\\/](aws|null-provider)\.ts$/ }, ({ path }) => {
      const contents = readFileSync(path, "utf8").replace(
        /^export \{ (\w+)(?: as (\w+))? \} from (".*");$/gm,
        (_, name, alias = name, file) =>
          `let ${alias}; Object.defineProperty(classes, "${alias}", { get: () => (${alias} ??= require(${file}).${name}) });`,
      );
      if (/^export /m.test(contents)) {
        throw new Error(`${path} must export one class on each line`);
      }
      // Each of the many imports copies all of a module's own properties, but shares its prototype.
      return { contents: `const classes = {};\n${contents}\nmodule.exports = Object.create(classes);` };
    });
  },
};

/** jsii's compiler adds this to each class, but the bundle comes from the sources. Without it, Python would see objects as their base classes. */
const TYPE_NAMES = `for (const [name, value] of Object.entries(module.exports)) {
  if (typeof value === "function") Object.defineProperty(value, Symbol.for("jsii.rtti"), { value: { fqn: "${NAME}." + name, version: "${VERSION}" } });
}
`;

/** @type {import("esbuild").BuildOptions & { metafile: true }} */
const COMMON = { absWorkingDir: ROOT, bundle: true, metafile: true, platform: "node", target: "node26" };

/** @type {() => Promise<string[]>} Returns the paths of the sources. */
async function bundleLibrary() {
  const { metafile } = await build({
    ...COMMON,
    entryPoints: ["lib/index.ts"],
    outfile: "build/index.js",
    external: ["cdktf", "constructs", "@cdktf/*"],
    // Removes comments too, which Node would read at each start.
    minifyWhitespace: true,
    // Node prints the whole line of an uncaught error.
    lineLimit: 200,
    footer: { js: TYPE_NAMES },
    plugins: [lessToParse, lazyProviders],
    // Use yaml's ES modules, from which the bundler can remove unused code.
    alias: { yaml: "./node_modules/yaml/browser/index.js" },
  });
  return Object.keys(metafile.inputs);
}

/** @type {() => Promise<string[]>} */
async function bundleCommand() {
  const entryPoints = { main: "cli/main.ts", deploy: "cli/deploy-script/main.ts" };
  const { metafile } = await build({ ...COMMON, entryPoints, outdir: "build/cli" });
  const sources = Object.keys(metafile.inputs);
  if (sources.some((path) => /node_modules\/(cdktf|constructs|@cdktf)\//.test(path))) {
    throw new Error("cli must import only pure code of the library; use `import type` for the rest");
  }
  return sources;
}

async function main() {
  const sources = [...(await bundleLibrary()), ...(await bundleCommand()), ...(await bundleStepPrograms("build/cli"))];
  // The licenses of the bundled packages require a copy of their text.
  const packages = new Set(sources.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
  const licenses = [...packages].sort().map((path) => {
    const folder = join(ROOT, path);
    const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
    const license =
      file === undefined
        ? JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).license
        : readFileSync(join(folder, file), "utf8");
    return `${path.replace(/^.*node_modules\//, "")}\n\n${license.trim()}\n`;
  });
  writeFileSync(
    join(ROOT, "build/LICENSES"),
    `index.js and the programs in cli contain these packages.\n\n${licenses.join("\n---\n\n")}`,
  );
}

void main();
