import { withoutMachines } from "../../../../scripts/embedded-aws/embedded-aws";
import { describeWithAws } from "../../../support/embedded-aws";
import { EXAMPLES } from "../../../support/scenarios/examples";
import { openTofuFor } from "./opentofu-folder";

describeWithAws("OpenTofu", (aws) => {
  test("applies the small cluster", async () => {
    const tofu = await openTofuFor(EXAMPLES["small-cluster"](), (base) => withoutMachines(aws().environment(base)));
    await tofu("apply", "-auto-approve", "-parallelism=50");

    expect(aws().machines("eu-west-1")).toHaveLength(3);
    expect(await tofu("plan", "-parallelism=50")).toContain("No changes.");
  });
});
