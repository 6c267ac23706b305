import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describeWithAws } from "../../../../support/embedded-aws";
import { DeployedStack } from "../deployed-stack";
import { printedCode, printedProperties } from "./printed-code";
import { Added } from "./programs";
import { OPEN, upgradedStack } from "./upgraded-stack";

/** Deploys a stack without the version, and without the marks that only later versions set. */
async function deployAsOldVersion(stack: DeployedStack<Added>, keptMark?: "setup" | "barrier") {
  const text = readFileSync(join(stack.write(OPEN).directory, "cdk.tf.json"), "utf8");
  const json = JSON.parse(text, (key, value) => {
    const mark = key === "has_version" ? "setup" : value === "has_version" ? "barrier" : undefined;
    return /_record_(version|old_defaults)$/.test(key) || (mark !== undefined && mark !== keptMark) ? undefined : value;
  });
  await stack.writeJson(json).apply();
}

// safe-defaults.long.test.ts deploys with the released versions themselves.
describeWithAws("a stack that leans on a default that 0.7.0 changed", (aws) => {
  test.each(["hosts", "adoptedHosts"] as const)("deploys at once if the program %s is new", async (name) => {
    const stack = upgradedStack(aws(), name);
    await stack.write(OPEN).apply();
    expect(await stack.changes(OPEN)).toEqual([]);
    stack.remove();
  });

  test.each([
    ["hosts", "barrier"],
    ["adoptedHosts", "setup"],
  ] as const)("stops once if the program %s is deployed", async (name, keptMark) => {
    const stack = upgradedStack(aws(), name);
    await deployAsOldVersion(stack, keptMark);

    const { text, consent } = await stack.refusal(OPEN);
    expect(printedCode(text).Traefik).toEqual(['binary: { version: "1.7.33" }']);
    await stack.changes(OPEN, consent);
    await stack.write({ ...printedProperties(text), ...OPEN }).apply();
    await stack.changes(OPEN);
    stack.remove();
  });

  test("in AWS, continues a first deployment that has failed", async () => {
    const stack = upgradedStack(aws(), "composed");
    await stack.applyUntil(OPEN, /^aws_instance\./, "create");
    await stack.changes(OPEN);
    stack.remove();
  });

  test("in AWS, stops if it is deployed", async () => {
    const stack = upgradedStack(aws(), "composed");
    await deployAsOldVersion(stack, "barrier");
    const { text } = await stack.refusal(OPEN);
    expect(printedCode(text)).toEqual({ Agents: ["zoneAware: false"] });
    stack.remove();
  });
});
