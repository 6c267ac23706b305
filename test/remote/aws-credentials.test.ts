import { AwsProvider, AwsProviderConfig } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { Duration, MachineAccess, MachineAccessOptions, OperatingSystem } from "../../lib";
import { NullProvider } from "../../lib/core/null-provider";
import { RemoteStep } from "../../lib/remote/remote-step";
import { Synthesized } from "../support/cluster";

function addStep(stack: TerraformStack, id: string, options: MachineAccessOptions = {}): void {
  new RemoteStep(stack, id, {
    access: MachineAccess.systemsManager(options),
    target: { host: "10.0.0.1", operatingSystem: OperatingSystem.DEBIAN_12, instance: { id: "i-1", region: "eu-west-1" } },
    run: () => ({ text: "true" }),
    triggers: () => ({}),
  });
}

function stackWith(provider: AwsProviderConfig, options: MachineAccessOptions = {}): TerraformStack {
  const stack = new TerraformStack(Testing.app(), "test");
  addStep(stack, "Step", options);
  // Users can add the provider last, and others for different accounts.
  new AwsProvider(stack, "Other", { alias: "other", profile: "other" });
  new AwsProvider(stack, "Aws", provider);
  return stack;
}

interface Step {
  readonly provisioner: ReadonlyArray<{ readonly "local-exec": { readonly environment: Record<string, string> } }>;
}

function credentials(...args: Parameters<typeof stackWith>): string[] {
  const [step] = Object.values(Synthesized.of(stackWith(...args)).resources("null_resource")) as unknown as Step[];
  const { PROFILE, ROLE_ARN } = step.provisioner[0]["local-exec"].environment;
  return [PROFILE, ROLE_ARN];
}

const ROLE = "arn:aws:iam::123456789012:role/deploy";

test.each<[string, AwsProviderConfig, MachineAccessOptions, string[]]>([
  ["default credentials", { region: "eu-west-1" }, {}, ["", ""]],
  ["the provider's profile and role", { profile: "company", assumeRole: [{ roleArn: ROLE }] }, {}, ["company", ROLE]],
  ["its own profile without the provider's role", { assumeRole: [{ roleArn: ROLE }] }, { profile: "other" }, ["other", ""]],
  ["its own role with the provider's profile", { profile: "company" }, { roleArn: ROLE }, ["company", ROLE]],
  ["no role that needs an external ID", { assumeRole: [{ roleArn: ROLE, externalId: "1" }] }, {}, ["", ""]],
  ["no profile from a custom file", { profile: "company", sharedConfigFiles: ["/etc/aws"] }, {}, ["", ""]],
])("Systems Manager uses %s", (_, provider, options, expected) => {
  expect(credentials(provider, options)).toEqual(expected);
});

test.each<[string, AwsProviderConfig]>([
  ["access_key", { accessKey: "AKIA", secretKey: "secret" }],
  ["shared_config_files", { sharedConfigFiles: ["/etc/aws"] }],
  ["external_id", { assumeRole: [{ roleArn: ROLE, externalId: "1" }] }],
  ["several roles in assume_role", { assumeRole: [{ roleArn: ROLE }, { roleArn: ROLE }] }],
])("warns about a provider with %s, unless access has its own credentials", (setting, provider) => {
  const warnings = (options?: MachineAccessOptions) => {
    const stack = stackWith(provider, options);
    (stack.node.root as App).synth();
    return stack.node.metadata.map(({ data }) => String(data)).filter((text) => text.includes("AWS CLI"));
  };
  expect(warnings()).toEqual([
    `the AWS CLI cannot use ${setting} of the AWS provider, so Systems Manager could connect to a different account; ` +
      "set profile or roleArn in MachineAccess.systemsManager() [ack: different-aws-credentials]",
  ]);
  expect(warnings({ profile: "company" })).toEqual([]);
});

test("rejects a healthTimeout above the limit of Systems Manager", () => {
  expect(() => MachineAccess.systemsManager({ healthTimeout: Duration.hours(47) })).not.toThrow();
  expect(() => MachineAccess.systemsManager({ healthTimeout: Duration.hours(48) })).toThrow(
    'healthTimeout must be at most 47hrs, because Systems Manager stops commands after two days, got "2days"; ' +
      "use a shorter time, or MachineAccess.ssh()",
  );
});

test("rejects AWS credentials for SSH", () => {
  expect(() => MachineAccess.ssh({ profile: "company" })).toThrow(
    '[MachineAccess.ssh] profile has no effect with SSH, got "company"; remove it, or use MachineAccess.systemsManager()',
  );
});

test("finds providers inside constructs with one search for all steps", () => {
  const stack = new TerraformStack(Testing.app(), "test");
  new NullProvider(new Construct(stack, "Tools"), "null");
  const search = jest.spyOn(stack, "allProviders");
  ["A", "B", "C"].forEach((id) => addStep(stack, id));
  new AwsProvider(new Construct(stack, "Account"), "aws", { profile: "company" });
  const synthesized = Synthesized.of(stack);
  const steps = Object.values(synthesized.resources("null_resource")) as unknown as Step[];
  expect(steps.map((step) => step.provisioner[0]["local-exec"].environment.PROFILE)).toEqual(["company", "company", "company"]);
  expect(synthesized.json.provider.null).toHaveLength(1);
  // They do not depend on the number of steps.
  expect(search.mock.calls.length).toBeLessThanOrEqual(3);
});
