import { ALL_PASSED, runUnitTests, unitTestsIn } from "../support/programs/unit-tests";

test.each(unitTestsIn(__dirname))("%s passes", (file) => {
  expect(runUnitTests(__dirname, file)).toMatch(ALL_PASSED);
});
