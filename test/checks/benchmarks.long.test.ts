import { built } from "../support/package/build";
import { expectToPass } from "./run-check";

test("every benchmark runs one round, whose times are not judged", () => {
  built("build/index.js");
  expectToPass("node bench/bench.js --once");
});
