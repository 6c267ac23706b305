import { join } from "node:path";
import * as mesos from "../../../../lib";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { newStack } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { DeployedStack } from "./deployed-stack";
import { Edit, program } from "./hardening-program";
import { synthesizedBy } from "./released-library";

/** 0.6.0, whose records have no entry for the step. */
const RELEASE = "36d78a36";

const SKIPS = "This plan would skip a step of hardening";
const ROW = "test/Masters would harden its running cluster at once";

function useStack(aws: () => EmbeddedAws) {
  let stack: DeployedStack<Edit>;
  beforeAll(() => {
    stack = new DeployedStack(aws(), (edit) => program(mesos, newStack(), edit));
  });
  afterAll(() => stack.remove());

  return async (edit: Partial<Edit>) => {
    const code = `require(${JSON.stringify(join(__dirname, "hardening-program.ts"))}).program(mesos, stack, ${JSON.stringify(edit)})`;
    await stack.writeJson(synthesizedBy(RELEASE, code)).apply("-refresh=false");
    return stack;
  };
}

describeWithAws("a cluster from 0.6.0", (aws) => {
  const deploy = useStack(aws);

  test("that is open stops until its program says so, and cannot jump", async () => {
    const stack = await deploy({});
    const { text, consent } = await stack.refusal({});
    expect(text).toContain(ROW);
    expect((await stack.refusal({ id: "Renamed" }, [...consent, "test/Renamed/safe-defaults"])).text).toContain(SKIPS);
    await stack.changes({ step: "open" });
    await stack.changes({ step: "ACCEPT" });
  });

  test("continues from ACCEPT", async () => {
    const stack = await deploy({ step: "ACCEPT" });
    expect((await stack.refusal({ step: "hardened" })).text).toContain("because the deployed step is ACCEPT");
    await stack.changes({ step: "AUTHENTICATE" });
  });

  test("continues from AUTHENTICATE", async () => {
    await (await deploy({ step: "AUTHENTICATE" })).changes({ step: "hardened" });
  });

  test("that is hardened can drop `security`", async () => {
    await (await deploy({ step: "hardened" })).changes({ step: "default" });
  });
});

describeWithAws("a cluster from 0.6.0 with its own TLS and its own password for ZooKeeper", (aws) => {
  const deploy = useStack(aws);

  test("is open", async () => {
    const stack = await deploy({ hasOwnTls: true });
    const { text } = await stack.refusal({ step: "hardened" }, ["test/Masters/shared-secrets"]);
    expect(text).toContain(`${SKIPS}, and cut off agents and frameworks, because the deployed cluster is open`);
  });
});
