import { describeWithTerraform } from "../../../support/embedded-aws";
import { describeMachines } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { Operator } from "../operator";
import { Platform, startPlatform } from "./platform";
import { Scenario, Session } from "./session";
import { platformStack } from "./stack";

/** Eight machines reboot one after the other, and three of them start several JVMs. */
const TEST_TIMEOUT = 3_600_000;

/** Boots a platform, and runs each scenario on it as a test. The keys are the names of the tests. */
export function describeScenarios(scenarios: Readonly<Record<string, Scenario>>, stackOf = platformStack): void {
  describeWithTerraform("with Terraform", () =>
    describeMachines("a closed platform with requests", () => describePlatform(scenarios, stackOf)),
  );
}

function describePlatform(scenarios: Readonly<Record<string, Scenario>>, stackOf: typeof platformStack): void {
  const folder = temporaryFolder();
  let platform: Platform;
  let operator: Operator;

  beforeAll(async () => {
    platform = await startPlatform(folder, stackOf);
    operator = new Operator(platform.running);
    await platform.running.bench.keepingLogs("first update", () => platform.running.deploy({ rack: "a" }));
  }, TEST_TIMEOUT);
  afterAll(async () => {
    operator?.remove();
    await platform?.running.stop();
    await platform?.secrets.stop();
    jest.restoreAllMocks();
  });

  test.each(Object.entries(scenarios))(
    "%s",
    (name, scenario) =>
      platform.running.bench.keepingLogs(name, () => operator.work((run) => scenario(new Session(platform, run)))),
    TEST_TIMEOUT,
  );
}
