import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { AwsProvider, AwsProviderConfig } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import { accountsOf, awsOf, checkedLocation } from "../../../cli/aws/account";
import { readStacks, StackOptions } from "../../../cli/stacks/stacks";
import { NodeGroup } from "../../../lib";
import { newNetwork } from "../../support/cluster";

const output = mkdtempSync(join(tmpdir(), "account-"));
afterAll(() => rmSync(output, { recursive: true }));

const [ONE, OTHER] = ["111111111111", "222222222222"];
const VARIABLE = "${var.value}";

/** Synthesizes machines for each provider. Returns a function that reads the stack as the commands do. */
function synthesize(configs: AwsProviderConfig[], isPassed = true) {
  // Validation refuses machines that use none of the providers, but commands also read older stacks.
  const app = new App({ outdir: output, skipValidation: !isPassed });
  const stack = new TerraformStack(app, "mesos");
  configs.forEach((config, index) => {
    const provider = new AwsProvider(stack, `aws${index}`, { region: "eu-west-1", ...config });
    const availabilityZones = [config.region === "us-east-1" ? "us-east-1a" : "eu-west-1a"];
    const network = newNetwork(stack, { availabilityZones, provider: isPassed ? provider : undefined }, `Network${index}`);
    new NodeGroup(stack, `Nodes${index}`, { network, size: 1 });
  });
  app.synth();
  return (options: Partial<StackOptions> = {}) => readStacks({ output, ...options }, []);
}

test.each<[AwsProviderConfig, string]>([
  [{ profile: "base", assumeRole: [{ roleArn: VARIABLE }] }, "the role of its AWS provider is not a literal value"],
  [{ profile: VARIABLE }, "the profile of its AWS provider is not a literal value"],
  [{ accessKey: "AKIA" }, "the AWS CLI cannot use access_key of its AWS provider"],
  [{ profile: VARIABLE, allowedAccountIds: [ONE, OTHER] }, "the profile of its AWS provider is not a literal value"],
  [{ alias: "prod", profile: "prod" }, "every AWS provider has an alias, and the machines use none of them"],
])("asks for the account of the provider %j", (config, reason) => {
  const read = synthesize([config], false);
  expect(() => accountsOf(read()[0])).toThrow(`the account of mesos is unclear, because ${reason}; pass its ID with --account`);
  expect(accountsOf(read({ account: ONE })[0])).toEqual([ONE]);
});

test.each<[AwsProviderConfig, string[] | undefined]>([
  [{ alias: "prod", profile: "prod" }, undefined],
  [{ assumeRole: [{ roleArn: `arn:aws:iam::${ONE}:role/${VARIABLE}` }] }, [ONE]],
  [{ assumeRoleWithWebIdentity: [{ roleArn: `arn:aws:iam::${ONE}:role/ci` }] }, [ONE]],
  [{ assumeRole: [{ roleArn: VARIABLE }], allowedAccountIds: [ONE] }, [ONE]],
])("needs no option for the provider %j", (config, accounts) => {
  expect(accountsOf(synthesize([config])()[0])).toEqual(accounts);
});

test("rejects an account that contradicts the provider", () => {
  const [stack] = synthesize([{ allowedAccountIds: [ONE] }])({ account: OTHER });
  expect(() => accountsOf(stack)).toThrow(`mesos deploys to ${ONE}, got --account ${OTHER}`);
});

test("--provider selects the machines of one provider", () => {
  const read = synthesize([{}, { alias: "virginia", region: "us-east-1" }]);
  const regions = (provider?: string) => read({ provider }).map((stack) => awsOf(stack).region);
  expect([undefined, "aws", "aws.virginia"].map(regions)).toEqual([["eu-west-1", "us-east-1"], ["eu-west-1"], ["us-east-1"]]);
  expect(() => regions("virginia")).toThrow("no machines use the provider virginia; use one of aws, aws.virginia");
});

test("asks for one provider if AWS_REGION would apply to several", async () => {
  const read = synthesize([{ region: VARIABLE }, { alias: "second", region: "${var.other}" }]);
  await expect(checkedLocation(read()[0])).rejects.toThrow("choose one with --provider");
  expect(read({ provider: "aws.second" })[0].hasAmbiguousRegion).toBe(false);
});
