import { describeWithTerraform } from "../../../support/embedded-aws";
import { EXAMPLES } from "../../../support/scenarios/examples";
import { openTofuFor } from "./opentofu-folder";

describeWithTerraform("OpenTofu", () => {
  test("validates all services", async () => {
    const tofu = await openTofuFor(EXAMPLES.platform());
    expect(await tofu("validate")).toContain("Success!");
  });
});
