import { provider21 } from "../../scripts/setup/provider-21";
import { expectToPass, TSC } from "./run-check";

describe("with version 21 of the AWS provider's bindings", () => {
  test("the library and the examples have correct types", () => {
    provider21();
    expectToPass(`${TSC} -p tsconfig.provider-21.json`);
  });

  // A process can load only one version.
  test("the tests that depend on the version pass", () => {
    expectToPass("jest --ci --runInBand test/golden.test.ts test/nodes/attached-interface.test.ts", { AWS_PROVIDER: "21" });
  });
});
