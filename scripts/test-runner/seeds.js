/** Chooses the seed of property tests and samples. The variable `SEED` passes it to jest. */
const { randomInt } = require("node:crypto");

/** With a fixed seed, the result of a change does not depend on luck. */
const FIXED_SEED = 2017;

/** fast-check reduces a larger seed to 32 bits, so two seeds would select the same values. */
const MAX_SEED = 2 ** 31 - 1;

/**
 * @param {string | undefined} chosen the value of `SEED`
 * @param {boolean} triesNew whether the default is a random seed
 * @returns {number}
 */
function seedOf(chosen, triesNew = false) {
  if (chosen === undefined || chosen === "") {
    return triesNew ? randomInt(MAX_SEED) : FIXED_SEED;
  }
  if (!/^-?\d+$/.test(chosen) || Math.abs(Number(chosen)) > MAX_SEED) {
    throw new Error(`SEED must be a whole number from -${MAX_SEED} to ${MAX_SEED}, got "${chosen}"; use a value such as SEED=7`);
  }
  return Number(chosen);
}

/** @type {(seed: number) => string[]} The summary's line about the seed. The fixed seed needs none. */
function howToRepeat(seed) {
  return seed === FIXED_SEED ? [] : [`The seed was ${seed}. To repeat a failure, run the same command with SEED=${seed}`];
}

module.exports = { howToRepeat, seedOf };
