import * as mesos from "../../../../lib";
import { newStack } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { DeployedStack } from "./deployed-stack";
import { Edit, program } from "./hardening-program";

// Each test continues with the state of the previous one.
describeWithAws("the steps of hardening", (aws) => {
  let stack: DeployedStack<Edit>;
  beforeAll(async () => {
    stack = new DeployedStack(aws(), (edit) => program(mesos, newStack(), edit));
    await stack.write({ step: "open" }).apply();
  }, 600_000);
  afterAll(() => stack.remove());

  test.each(["default", "AUTHENTICATE"] as const)(
    "an open cluster cannot jump to %s, and no consent is offered",
    async (step) => {
      const { text, consent } = await stack.refusal({ step });
      expect(text).toContain("[test/Masters] This plan would skip a step of hardening");
      expect(text).toContain("\n  security: ClusterSecurity.open()\n");
      expect(text).toContain("\n  security: ClusterSecurity.closed({ step: ClosingStep.ACCEPT })\n");
      expect(consent).toEqual([]);
    },
  );

  test("neither a new ID nor a consent allows the jump", async () => {
    const consent = ["test/Masters", "test/Renamed", "test/Masters/safe-defaults"];
    const { text } = await stack.refusal({ step: "hardened", id: "Renamed" }, consent);
    expect(text).toContain("[test/Renamed] This plan would skip a step of hardening");
  });

  test("a new cluster beside it is hardened from the start", async () => {
    await stack.changes({ step: "open", hasSecondCluster: true });
  });

  test("a step whose deployment has failed does not count", async () => {
    await stack.applyUntil({ step: "ACCEPT" }, /^null_resource\..*rollout/, "create");
    expect((await stack.refusal({ step: "AUTHENTICATE" })).text).toContain("the deployment of the step ACCEPT has not finished");
  });

  test("ACCEPT leads only to AUTHENTICATE, or back", async () => {
    await stack.write({ step: "ACCEPT" }).apply("-refresh=false");
    expect((await stack.refusal({ step: "hardened" })).text).toContain("because the deployed step is ACCEPT");
    await stack.changes({ step: "open" });
  });

  test("AUTHENTICATE leads to the default, from which a plan can go back", async () => {
    await stack.write({ step: "AUTHENTICATE" }).apply("-refresh=false");
    await stack.write({ step: "default" }).apply("-refresh=false");
    expect(await stack.changes({ step: "hardened" })).toEqual([]);
    await stack.changes({ step: "ACCEPT" });
  });

  test("a new name of the cluster does not swap its secrets", async () => {
    expect((await stack.refusal({ cluster: "other" })).text).toContain(
      "replace the CA of test/Masters (/mesos/prod/tls/authority)",
    );
  });
});
