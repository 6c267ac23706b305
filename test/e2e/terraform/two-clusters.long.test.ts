import { mkdirSync, mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { TerraformStack, Testing } from "cdktf";
import * as example from "../../../examples/two-clusters/stack";
import { withoutMachines } from "../../../scripts/embedded-aws/embedded-aws";
import { deniedCalls } from "../../iam/deploy-policy";
import { installAwsCli } from "../../support/aws/aws-cli";
import { Synthesized, warnings } from "../../support/cluster";
import { callEc2, describeWithAws } from "../../support/embedded-aws";
import { twoClusters } from "../../support/stacks/shared-subnets";
import { Terraform } from "../../support/terraform/terraform";
import { output } from "../../support/tools";
import { destroyUnprotected } from "./unprotected-destroy";

type Name = "staging" | "production";

interface RecordSet {
  readonly Name: string;
  readonly Type: string;
  readonly SetIdentifier?: string;
  readonly ResourceRecords: ReadonlyArray<{ readonly Value: string }>;
}

/** Three subnets of the size /23. The stack's larger subnets would only add records, and time. */
const BLOCKS_OF_24 = 6;

/** Three masters, and two machines of Traefik. */
const FIXED_MACHINES = 5;

const jsonOf = (stack: TerraformStack) => JSON.stringify(Synthesized.of(stack).json);

/** Each cluster comes from its own app, as if synthesis could not see the other one. */
const clusterJson = (name: Name) => jsonOf(twoClusters(Testing.app())[name]).replaceAll(".0/20", ".0/23");

test("the clusters of the example read no state, and have no warnings", () => {
  const { staging, production } = example.twoClusters(Testing.app());
  for (const stack of [staging, production]) {
    stack.prepareStack();
    expect(Object.keys(Synthesized.of(stack).json.data)).not.toContain("terraform_remote_state");
    expect(warnings(stack)).toEqual([]);
  }
});

// Each test continues with the clusters of the previous one.
describeWithAws("two clusters in the same subnets", (aws) => {
  const folder = mkdtempSync(join(tmpdir(), "two-clusters-"));
  let stacks: Record<Name | "zone", Terraform>;

  const route53 = (...args: string[]) =>
    JSON.parse(output(join(folder, "aws"), ["route53", ...args], { env: aws().environment() }));
  const zones = (): Array<{ Id: string; Name: string }> => route53("list-hosted-zones").HostedZones;

  beforeAll(async () => {
    installAwsCli(folder);
    const named = (ResourceType: string, name: string) => ({
      "TagSpecification.1.ResourceType": ResourceType,
      "TagSpecification.1.Tag.1.Key": "Name",
      "TagSpecification.1.Tag.1.Value": name,
    });
    const vpc = await callEc2(aws(), "CreateVpc", { CidrBlock: "172.20.0.0/16", ...named("vpc", "corp") });
    const VpcId = /<vpcId>([^<]*)/.exec(vpc)?.[1] ?? "";
    for (const [index, letter] of ["a", "b", "c"].entries()) {
      const subnet = { VpcId, CidrBlock: `172.20.${16 * index}.0/23`, AvailabilityZone: `eu-west-1${letter}` };
      await callEc2(aws(), "CreateSubnet", { ...subnet, ...named("subnet", `corp-private-${letter}`) });
    }
    const terraformIn = (name: string) => {
      mkdirSync(join(folder, name));
      return new Terraform(join(folder, name), { environment: (base) => withoutMachines(aws().environment(base)) });
    };
    stacks = { zone: terraformIn("zone"), staging: terraformIn("staging"), production: terraformIn("production") };
    stacks.zone.write(twoClusters(Testing.app()).reverseZone);
    await stacks.zone.apply();
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  /** Counts the PTR records by their kind and owner. It also checks the rules of Route 53 that the emulator does not enforce. */
  function reverseRecords(): Record<string, number> {
    const all = zones();
    expect(new Set(all.map(({ Name }) => Name)).size).toBe(all.length);
    const [{ Id }] = all.filter(({ Name }) => Name.includes("in-addr.arpa"));
    const sets: RecordSet[] = route53("list-resource-record-sets", "--hosted-zone-id", Id).ResourceRecordSets;
    const records = sets.filter(({ Type }) => Type === "PTR");
    const counts: Record<string, number> = {};
    for (const record of records) {
      const { Name, SetIdentifier, ResourceRecords } = record;
      const [{ Value }] = ResourceRecords;
      const isDistinct = (other: RecordSet) => ![undefined, other.SetIdentifier].includes(SetIdentifier);
      expect(records.filter((other) => other !== record && other.Name === Name && !isDistinct(other))).toEqual([]);
      const kind = /^\d/.test(Name)
        ? `machine of ${Value.split(".")[1]}`
        : `${Value} of ${SetIdentifier?.split(".")[0] ?? "all"}`;
      counts[kind] = (counts[kind] ?? 0) + 1;
    }
    return counts;
  }

  const recordsOf = (name: Name) => ({
    [`machine of ${name}`]: FIXED_MACHINES,
    [`agent.auto-scaling.example.internal of ${name}`]: BLOCKS_OF_24,
  });

  async function expectOnly(name: Name): Promise<void> {
    expect(reverseRecords()).toEqual(recordsOf(name));
    expect(await stacks[name].plannedChanges()).toEqual([]);
  }

  test("production starts alone, with the simple records of a network without sharedPtrDomain", async () => {
    const omitted = ["set_identifier", "weighted_routing_policy"];
    stacks.production.writeJson(
      JSON.parse(clusterJson("production"), (key, value) => (omitted.includes(key) ? undefined : value)),
    );
    await stacks.production.apply();
    expect(reverseRecords()).toEqual({
      "machine of production": FIXED_MACHINES,
      "agent.auto-scaling.example.internal of all": BLOCKS_OF_24,
    });
  });

  test("production changes only its wildcard records, in place, when it starts to share them", async () => {
    stacks.production.writeJson(JSON.parse(clusterJson("production")));
    const changes = await stacks.production.changes();
    expect(changes.map(({ address, change }) => `${change.actions} ${address.replace(/_[0-9A-F]{8}.*/, "")}`)).toEqual(
      Array(BLOCKS_OF_24).fill("update aws_route53_record.Network_SharedPtr"),
    );
    await stacks.production.run("apply", "plan");
    expect(reverseRecords()).toEqual(recordsOf("production"));
  });

  test("staging cannot be planned with a different sharedPtrDomain", async () => {
    const json = clusterJson("staging").replaceAll("agent.auto-scaling.example.internal", "agent.auto-scaling.other.internal");
    stacks.staging.writeJson(JSON.parse(json));
    const { status, errors } = await stacks.staging.try("plan");
    expect({ status, errors: errors.replace(/\s+/g, " ") }).toEqual({
      status: 1,
      errors: expect.stringMatching(/\[staging\/Network\] sharedPtrDomain must match .*; use example\.internal/),
    });
  });

  test("staging joins production", async () => {
    stacks.staging.writeJson(JSON.parse(clusterJson("staging")));
    await stacks.staging.apply();
    expect(reverseRecords()).toEqual({ ...recordsOf("production"), ...recordsOf("staging") });
  });

  test("staging stays complete when production, which came first, is destroyed", async () => {
    await destroyUnprotected(stacks.production);
    await expectOnly("staging");
  });

  test("production joins staging, and stays complete when staging is destroyed", async () => {
    await stacks.production.apply();
    expect(reverseRecords()).toEqual({ ...recordsOf("production"), ...recordsOf("staging") });
    await destroyUnprotected(stacks.staging);
    await expectOnly("production");
  });

  test("have made only calls that the manual's policy allows", async () => {
    expect(await deniedCalls(aws())).toEqual([]);
  });
});
