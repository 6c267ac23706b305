/** Loads modules, and then the package. Prints the totals after each of the two: milliseconds of CPU, and growth of the process in MiB. */
const { milliseconds } = require("./measure");

const [library, ...needed] = process.argv.slice(2);
const before = process.memoryUsage.rss();
let ms = 0;
const totals = [needed, [library]].map((names) => {
  ms += milliseconds(() => names.forEach((name) => require(name)));
  return { ms, MiB: process.resourceUsage().maxRSS / 1024 - before / 1024 ** 2 };
});
console.log(JSON.stringify(totals));
