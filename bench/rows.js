const { median } = require("./measure");

/**
 * A table row with the median, minimum, and maximum of two programs that took turns. Runs of the same round had about the same load, so the budget
 * applies to the median of the rounds' ratios.
 */
function comparison({ what, unit, values, against, budget }) {
  const ratio = median(values.map((value, round) => value / against[round]));
  return {
    cells: [what, spread(values, unit), spread(against, unit), ratio.toFixed(2), `at most ${budget}`],
    met: ratio <= budget,
    isTime: unit === "ms",
  };
}

function spread(values, unit) {
  const [middle, least, most] = [median(values), Math.min(...values), Math.max(...values)].map((value) => value.toFixed(0));
  return `${middle} ${unit} (${least} to ${most})`;
}

module.exports = { comparison, spread };
