/** Finds the mutants of Python with mutmut's operators. */
const { execFileSync } = require("node:child_process");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { pythonWith } = require("../../embedded-aws/python");
const { cached, withIds } = require("../mutants");

/** The files that decide which mutants a source has. */
const FINDER = ["find_mutants.py", "operators.py", "requirements.txt"];

/**
 * `code` is the replacement with its line breaks. Lines and columns start at 0.
 *
 * @typedef {{ line: number, column: number }} Position
 * @typedef {{ start: Position, end: Position, code: string, isStatement: boolean }} Change
 * @typedef {import("../mutants").Mutant & Change} PythonMutant
 */

/** @type {(sources: import("../mutants").Source[]) => Promise<PythonMutant[]>} */
async function pythonMutants(sources) {
  if (sources.length === 0) {
    return [];
  }

  const finder = FINDER.map((name) => readFileSync(join(__dirname, name), "utf8"));
  const found = await cached([finder, sources], () => find(sources));

  return withIds(found, sources).map((mutant, index) => {
    const { location, replacement, isStatement } = found[index];
    return { ...mutant, key: mutant.id, ...location, code: replacement, isStatement };
  });
}

/** @type {(sources: import("../mutants").Source[]) => object[]} */
function find(sources) {
  const python = pythonWith(join(__dirname, "requirements.txt"));
  const options = { input: JSON.stringify(sources), encoding: "utf8", maxBuffer: 2 ** 28 };
  return JSON.parse(execFileSync(python, [join(__dirname, "find_mutants.py")], options));
}

module.exports = { pythonMutants };
