/**
 * cdktf keeps every token, and with it every stack. Each garbage collection would traverse the stacks of all earlier test files.
 * A module of `lib` or `cli` must not cache a token that it creates during a test, because the next file could not resolve it.
 */

/** @returns {() => void} a function that drops the tokens that were created after this call */
function checkpointTokens() {
  const tokens = require("cdktf/lib/tokens/private/token-map").TokenMap.instance();
  const [strings, numbers] = [[...tokens.stringTokenMap], [...tokens.numberTokenMap]];
  return () => {
    tokens.stringTokenMap = new Map(strings);
    tokens.numberTokenMap = new Map(numbers);
  };
}

module.exports = { checkpointTokens };
