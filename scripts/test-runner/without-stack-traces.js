/** Each token and construct records a stack trace. That takes a third of a test's time, and no test reads the traces. */
const { join } = require("node:path");

for (const file of ["cdktf/lib/tokens/private/stack-trace", "constructs/lib/private/stack-trace"]) {
  require(join(__dirname, "../../node_modules", file)).captureStackTrace = () => [];
}
