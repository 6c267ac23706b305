const { median } = require("./measure");

/**
 * A table row with the median, minimum, and maximum of two programs that took turns. Runs of the same round had about the same load, so the budget
 * applies to the median of the rounds' ratios.
 */
function comparison({ what, unit, values, against, budget, target }) {
  const ratio = median(values.map((value, round) => value / against[round]));
  return {
    cells: [what, spread(values, unit), spread(against, unit), ratio.toFixed(2), budgetText(budget, target)],
    met: ratio <= budget,
    isTime: unit === "ms",
  };
}

/** @param {{ what: string, unit: string, value: number, budget: number, target?: number }} size */
function limit({ what, unit, value, budget, target }) {
  return { cells: [what, `${value.toFixed(0)} ${unit}`, "", "", budgetText(budget, target)], met: value <= budget };
}

/** @type {(budget: number, target?: number) => string} benchmarks.md has the reason for each target that is not yet the budget. */
function budgetText(budget, target) {
  return target === undefined ? `at most ${budget}` : `at most ${budget} (target: ${target})`;
}

function spread(values, unit) {
  const [middle, least, most] = [median(values), Math.min(...values), Math.max(...values)].map((value) => value.toFixed(0));
  return `${middle} ${unit} (${least} to ${most})`;
}

module.exports = { comparison, limit, spread };
