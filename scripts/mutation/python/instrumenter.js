/**
 * Compiles mutants into Python as switches. The text of a program is then the same whichever mutant is on, so a test that only
 * compares texts or sizes kills none, and the bundler's cache stays valid.
 */
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { ACTIVE, HITS } = require("../switches");

const SWITCH_IMPORT = "from programs.mutant_switch import is_mutant\n";

/** The docstring and `__future__` must stay first. */
const PREAMBLE = /^(#.*\n|\n|"""[^]*?"""\n|from __future__ .*\n)*/;

/**
 * @typedef {import("../mutants").Source} Source
 * @typedef {import("./mutants").PythonMutant} PythonMutant
 */

/** @type {(sources: Source[], mutants: PythonMutant[], project: string) => Source[]} The files to write into `project`. */
function instrumentPython(sources, mutants, project) {
  const files = sources.flatMap(({ name, content }) => {
    const own = mutants.filter(({ file }) => file === name);
    return own.length === 0 ? [] : [{ name, content: withSwitches(content, own) }];
  });

  const switchModule = readFileSync(join(__dirname, "mutant_switch.py"), "utf8")
    .replace('"<settings>"', () => JSON.stringify(join(project, ACTIVE)))
    .replace('"<hits>"', () => JSON.stringify(join(project, HITS)));
  return files.length === 0 ? [] : [...files, { name: "programs/mutant_switch.py", content: switchModule }];
}

/** @type {(content: string, mutants: PythonMutant[]) => string} It only inserts text, so switches can nest. */
function withSwitches(content, mutants) {
  const lines = content.split("\n").map((line) => [...line, ""]);
  const innermostFirst = mutants.toSorted((a, b) => a.end.line - b.end.line || a.end.column - b.end.column);
  const insert = ({ line, column }, text) => (lines[line][column] = text + lines[line][column]);

  for (const { key, start, end, code } of innermostFirst.filter(({ isStatement }) => !isStatement)) {
    insert(start, `((${code}) if is_mutant("${key}") else (`);
    insert(end, "))");
  }

  for (const { key, start, code } of mutants.filter(({ isStatement }) => isStatement)) {
    const hasSwitch = lines[start.line][start.column].startsWith("if is_mutant(");
    insert(start, `if is_mutant("${key}"): ${code}\n${" ".repeat(start.column)}${hasSwitch ? "el" : "else: "}`);
  }

  const switched = lines.map((line) => line.join("")).join("\n");
  return switched.replace(PREAMBLE, (preamble) => preamble + SWITCH_IMPORT);
}

module.exports = { instrumentPython };
