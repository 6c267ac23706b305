/**
 * Compares the library's times and sizes with their budgets, and fails if one is exceeded:
 *   npm run bench                  all benchmarks but the slow ones
 *   npm run bench -- <name> ...    the named benchmarks
 *   npm run bench -- --once        one round of every benchmark, which shows that they work; it judges sizes but no times
 */
const BENCHMARKS = ["import", "synth", "stack", "pool", "user-data", "status"];

/** These take minutes. `boot` and `update` need root. */
const BY_NAME = ["applications", "boot", "daily", "events", "plans", "update"];

/** `--once` includes these only if `MESOS_DEBS` names real packages. */
const WITH_REAL_MESOS = ["handover"];

/** `--once` omits these, because booted suites already run their releases. */
const IN_SUITES = ["release", "team-release"];

const once = process.argv.includes("--once");
const names = process.argv.slice(2).filter((argument) => argument !== "--once");
const known = [...BENCHMARKS, ...BY_NAME, ...WITH_REAL_MESOS];
const available = known.filter((name) => process.env.MESOS_DEBS || !WITH_REAL_MESOS.includes(name));
const chosen = names.length > 0 ? names : once ? available : BENCHMARKS;
const unknown = chosen.filter((name) => ![...known, ...IN_SUITES].includes(name));
if (unknown.length > 0) {
  console.error(`no benchmark is called ${unknown.join(", ")}; there are ${[...known, ...IN_SUITES].join(", ")}`);
  process.exit(2);
}
void measure();

async function measure() {
  for (const name of chosen) {
    const { title, missing = () => [], run } = require(`./${name}`);
    console.log(`\n${title}\n(again: npm run bench -- ${name})\n`);
    const lacks = missing();
    if (lacks.length > 0) {
      console.log(`  cannot be measured here: ${lacks.join("; ")}`);
      process.exitCode = 1;
      continue;
    }
    let missed = report(await run(once));
    if (missed.length > 0 && missed.every(({ isTime }) => isTime)) {
      console.log("\n  Other programs can distort a time, so it fails only if it misses its budget again.\n");
      const names = missed.map(({ cells }) => cells[0]);
      missed = report((await run(once)).filter(({ cells }) => names.includes(cells[0])));
    }
    if (missed.length > 0) {
      process.exitCode = 1;
    }
  }
}

/** Prints the rows, and returns those that miss their budget. */
function report(rows) {
  const isJudged = ({ isTime }) => !(once && isTime);
  const verdict = (row) => (!isJudged(row) ? "not judged" : row.met ? "met" : "NOT MET");
  print([["", "measured", "against", "ratio", "budget", ""], ...rows.map((row) => [...row.cells, verdict(row)])]);
  return rows.filter((row) => isJudged(row) && !row.met);
}

function print(table) {
  const widths = table[0].map((_, column) => Math.max(...table.map((row) => row[column].length)));
  for (const row of table) {
    console.log(`  ${row.map((cell, column) => cell.padEnd(widths[column])).join("  ")}`.trimEnd());
  }
}
