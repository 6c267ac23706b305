import { readFileSync } from "node:fs";
import { join } from "node:path";
import { SYSTEM_TAG } from "../../../../../lib/nodes/aws/machine-spec";
import { describeWithAws } from "../../../../support/embedded-aws";
import { DeployedStack } from "../deployed-stack";
import { printedCode, printedProperties } from "./printed-code";
import { Added } from "./programs";
import { OPEN, upgradedStack } from "./upgraded-stack";

// upgrade.long.test.ts deploys with the released versions themselves.
describeWithAws("a stack that leans on a default that 0.5.0 changed", (aws) => {
  let stack: DeployedStack<Added>;
  beforeAll(() => {
    stack = upgradedStack(aws(), "composed");
  });
  afterAll(() => stack.remove());

  /** Deploys the stack without what later versions have added. It keeps its version, so that only the defaults of 0.5.0 stop it. */
  async function deployAs(version: "0.4.0" | "0.5.0") {
    const text = readFileSync(join(stack.write(OPEN).directory, "cdk.tf.json"), "utf8");
    const json = JSON.parse(text, (key, value) => (key === SYSTEM_TAG || value === "guarded" ? undefined : value));
    const later = version === "0.4.0" ? /_record_(upgrade|old_defaults|platform)/ : /_record_(upgrade|old_defaults)/;
    const blocks = Object.entries(json.resource.terraform_data);
    json.resource.terraform_data = Object.fromEntries(blocks.filter(([name]) => !later.test(name)));
    await stack.writeJson(json).apply("-refresh=false");
  }

  test("passes its first plan", async () => {
    await stack.changes(OPEN);
  });

  test("stops after 0.4.0, and passes with the printed properties or the consent", async () => {
    await deployAs("0.4.0");
    const { text, consent } = await stack.refusal(OPEN);
    expect(printedCode(text)).toEqual({
      Nodes: ["retention: Duration.days(7) // in backup"],
      "Agents/Nodes": ["httpPutResponseHopLimit: 1"],
    });
    await stack.changes({ ...printedProperties(text), ...OPEN });
    await stack.changes(OPEN, consent);
    const unprotected = { Masters: { ...OPEN.Masters, deletionProtection: false } } as unknown as Added;
    await stack.write(unprotected).run("plan", "-destroy", "-refresh=false");
  });

  test("passes after 0.5.0, although its instances are older", async () => {
    await deployAs("0.5.0");
    await stack.changes(OPEN);
  });

  test("stops only once", async () => {
    await deployAs("0.4.0");
    await stack.write(OPEN, ["test/Nodes/new-defaults", "test/Agents/Nodes/new-defaults"]).apply("-refresh=false");
    expect(await stack.changes(OPEN)).toEqual([]);
  });
});
