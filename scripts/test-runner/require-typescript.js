/**
 * Lets `require` load TypeScript. The code that tsx generates is slower: it names each closure when it creates it, and
 * reads each import through two getters.
 */
const { createHash } = require("node:crypto");
const { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { transformSync, version } = require("@swc/core");
const SWC_OPTIONS = require("./swc-options.json");

const CACHE = join(__dirname, "../../.work/compiled");

/** @type {(filename: string) => string} */
function compiled(filename) {
  const source = readFileSync(filename, "utf8");
  const key = createHash("sha1")
    .update(JSON.stringify([version, SWC_OPTIONS]))
    .update(source)
    .digest("hex");
  const cached = join(CACHE, key);
  if (!existsSync(cached)) {
    // Write atomically, because another process may read the file.
    const draft = `${cached}.${process.pid}`;
    writeFileSync(draft, transformSync(source, { ...SWC_OPTIONS, filename }).code);
    renameSync(draft, cached);
  }
  return readFileSync(cached, "utf8");
}

mkdirSync(CACHE, { recursive: true });
require.extensions[".ts"] = (module, filename) => module._compile(compiled(filename), filename);
