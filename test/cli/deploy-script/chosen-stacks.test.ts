import { writeFileSync } from "fs";
import { join } from "path";
import { chosenStacks, hasSecrets } from "../../../cli/deploy-script/chosen-stacks";
import { parseOptions } from "../../../cli/deploy-script/options";
import { enterProject } from "./project";

function chosenStacksWithSecrets(args: readonly string[]): string[] {
  const options = parseOptions(args);
  return chosenStacks(options).filter((name) => hasSecrets(options, name));
}

test("chooses the only stack without its name", () => {
  enterProject("prod");
  expect(chosenStacksWithSecrets(["--auto-approve"])).toEqual(["prod"]);
});

test("chooses a stack in which only the machines of one provider have secrets", () => {
  const locals = {
    open: { mesosConstructsNodes: { path: "prod/Open" } },
    closed: { mesosConstructsNodes: { path: "prod/Closed", alias: "ohio" } },
    secrets: { nodes: "prod/Closed", mesosConstructsSecrets: { "/password": { kind: "password" } } },
  };
  writeFileSync(join(enterProject("prod"), "cdktf.out/prod/cdk.tf.json"), JSON.stringify({ locals }));
  expect(chosenStacksWithSecrets([])).toEqual(["prod"]);
});

describe("with several stacks", () => {
  beforeEach(() => enterProject("staging", "prod", "apps", "prod-2", "is-true", "true-copy", "is-false", "false-copy"));

  test.each([
    ["prod staging", ["staging", "prod"]],
    ["prod*", ["prod", "prod-2"]],
    ["apps", []],
    ["--auto-approve prod-2", ["prod-2"]],
    ["prod --auto-approve true --refresh-only false", ["prod"]],
    ["--auto-approve is-true true-copy is-false false-copy", ["is-true", "true-copy", "is-false", "false-copy"]],
  ])("`deploy %s` needs the secrets of %j", (args, stacks) => {
    expect(chosenStacksWithSecrets(args.split(" "))).toEqual(stacks);
  });

  test.each([
    "-a ./app",
    "--output cdktf.out",
    "--outputs-file staging",
    "--parallelism 2",
    "--terraform-parallelism 2",
    "--var a=1 b=2",
    "--var-file staging common",
    "--log-level debug",
    "--log-file-directory logs",
    "--context-json {}",
    "--experimental-provider-schema-cache-path cache",
  ])("takes no value in `%s` for a stack", (option) => {
    expect(chosenStacksWithSecrets(["prod", ...option.split(" ")])).toEqual(["prod"]);
  });
});

test.each([
  [[], "has several stacks: staging, prod; name one, as in: npm run deploy -- staging"],
  [["prod", "stagign"], "has no stack stagign; use one of staging, prod"],
])("refuses the arguments %j", (args, problem) => {
  enterProject("staging", "prod");
  expect(() => chosenStacksWithSecrets(args)).toThrow(`nothing was deployed, because the app ${problem}`);
});
