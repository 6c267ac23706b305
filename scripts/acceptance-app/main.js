/** Starts `scripts/acceptance` from any folder. */
require("tsx/cjs");
void require("./command").main(process.argv);
