const { execFileSync } = require("node:child_process");

/** Collects the results of each function. The functions take turns, so that other load on the computer affects them equally. */
function byTurns(rounds, runs) {
  const values = runs.map(() => []);
  for (let round = 0; round < rounds; round++) {
    for (const [index, run] of runs.entries()) {
      values[index].push(run());
    }
  }
  return values;
}

/** Runs a script in a new process, and parses its output as JSON. */
function inFreshProcess(script, ...args) {
  return JSON.parse(execFileSync(process.execPath, [script, ...args.map(String)], { encoding: "utf8" }));
}

/** The CPU time of a function in milliseconds. Other processes affect it less than wall-clock time. */
function milliseconds(run) {
  const start = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

/**
 * Runs a program. Returns its output, and its CPU time in milliseconds from start to exit, including all processes that it starts.
 *
 * @param {string[]} command
 * @param {import("node:child_process").ExecFileSyncOptions} options
 */
function timedProcess(command, options) {
  const output = execFileSync("sh", ["-ec", '"$@"; times', "sh", ...command], {
    ...options,
    encoding: "utf8",
    maxBuffer: 2 ** 30,
  });
  // The last line has the user time and the system time of the shell's children.
  const times = [
    ...output
      .trimEnd()
      .split("\n")
      .at(-1)
      .matchAll(/(\d+)m([\d.,]+)s/g),
  ];
  const seconds = times.reduce((sum, [, minutes, rest]) => sum + Number(minutes) * 60 + Number(rest.replace(",", ".")), 0);
  return { output, time: seconds * 1000 };
}

function median(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}

module.exports = { byTurns, inFreshProcess, median, milliseconds, timedProcess };
