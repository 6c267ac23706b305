/** What a command line of `scripts/test` runs, and what it leaves out. */
const { FILES, filesOf, isIn, LEVELS, unavailableFiles } = require("../../test/levels");

/** The command that runs a level and those below it. */
const COMMANDS = { quick: "scripts/test", ci: "scripts/test --ci", full: "scripts/test --all" };

/**
 * @typedef {import("../../test/levels").Level} Level
 * @typedef {{ level: Level, files: string[] }} Stage
 */

/**
 * @param {Level | undefined} highest the last level to run. By default, it is the lowest one in which each suite has run files
 * @param {string[]} names suites, also as paths such as `test/golden.test.ts`, or none for all
 * @returns {{ stages: Stage[], omissions: string[] }}
 */
function select(highest, names) {
  const suites = names.map((name) => name.replace(/^(\.\/)?test\/|\.test\.ts$|\/$/g, ""));
  const unknown = suites.find((suite) => !FILES.some((file) => isIn(file, suite)));
  if (unknown !== undefined) {
    throw new Error(
      `There is no suite ${unknown}; name a folder or a file below test, such as zookeeper or e2e/machines/security/closed`,
    );
  }

  const isChosen = (file) => suites.length === 0 || suites.some((suite) => isIn(file, suite));
  const all = LEVELS.map((level) => ({ level, files: filesOf(level).filter(isChosen) })).filter(({ files }) => files.length > 0);
  const lowestOf = (suite) => LEVELS.findIndex((level) => filesOf(level).some((file) => isIn(file, suite)));
  const last = highest === undefined ? Math.max(0, ...suites.map(lowestOf)) : LEVELS.indexOf(highest);
  const included = all.filter(({ level }) => LEVELS.indexOf(level) <= last);

  const omissions = [
    ...(suites.length === 0 ? [] : [`Left out: all other suites. To run them: ${COMMANDS[highest ?? "quick"]}`]),
    ...all
      .slice(included.length)
      .map(
        ({ level, files }) =>
          `Left out: level ${level}, with ${listOf(files)}. To run it: ${[COMMANDS[level], ...suites].join(" ")}`,
      ),
    ...(highest === "full" && process.env.LONG_RUN !== "1"
      ? ["Left out: the other cases of the tests that take a sample. To run them, set LONG_RUN=1"]
      : []),
    ...unavailableFiles()
      .filter(({ file }) => isChosen(file))
      .map(({ file, fix }) => `Left out: ${file}. To run it, ${fix}; see docs/development/tests.md`),
  ];
  return { stages: included, omissions };
}

/** @type {(files: string[]) => string} A few files by name, and more as a count for each folder. */
function listOf(files) {
  const folders = files.map((file) => (files.length > 8 ? /^(e2e\/)?[^/]+/.exec(file)[0] : file));
  const count = (folder) => folders.filter((each) => each === folder).length;
  return [...new Set(folders)].map((folder) => (count(folder) > 1 ? `${folder} (${count(folder)} files)` : folder)).join(", ");
}

module.exports = { select };
