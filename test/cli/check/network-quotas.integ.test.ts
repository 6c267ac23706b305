import { rmSync, writeFileSync } from "fs";
import { join } from "path";
import { Eip } from "@cdktf/provider-aws/lib/eip";
import { NatGateway } from "@cdktf/provider-aws/lib/nat-gateway";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack, TerraformVariable } from "cdktf";
import { NodeGroup } from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";
import { Project } from "../../support/projects/project";

const project = new Project();
afterAll(() => project.remove());

const ZONES = ["eu-west-1a", "eu-west-1b", "eu-west-1c"];
const addressesOf = (name: string) => ZONES.map((zone) => [`${name}.example.internal nat ${zone}`, "amazon", null]);
const foreign = (count: number) => Array.from({ length: count }, () => [null, "amazon", null]);

function cluster(stack: TerraformStack): void {
  new NodeGroup(stack, "Nodes", { network: newNetwork(stack, { domainName: `${stack.node.id}.example.internal` }), size: 1 });
}

/**
 * The findings about networks in an account with the default quotas.
 *
 * @param answers the rows or the error code of an operation
 */
async function check(stacks: Record<string, (stack: TerraformStack) => unknown>, answers: Record<string, unknown> = {}) {
  const cases = Object.entries(answers).map(([operation, answer]) =>
    typeof answer === "string"
      ? `*${operation}*) echo 'An error occurred (${answer})' >&2; exit 254 ;;`
      : `*${operation}*) echo '${JSON.stringify(answer)}' ;;`,
  );
  const others = `*describe-*) echo '[]' ;; *service-quotas*) echo '{"Quota": {"Value": 5}}' ;; *) echo '{"Account": "1"}' ;;`;
  writeFileSync(join(project.folder, "aws"), `#!/bin/sh\ncase "$*" in ${cases.join(" ")} ${others} esac\n`);
  const outdir = join(project.folder, "cdktf.out");
  rmSync(outdir, { recursive: true, force: true });
  const app = new App({ outdir });
  Object.entries(stacks).forEach(([name, fill]) => fill(newStack(name, app)));
  app.synth();
  return (await project.check()).filter((line) => /^[a-z ]+? quota /.test(line) && !line.includes("vCPUs"));
}

test("two networks with three zones exceed the Elastic IPs of a new account, and deployed addresses count once", async () => {
  const failure =
    "failed quota Elastic IPs in eu-west-1: the stacks need 6, and the quota is 5; use fewer Elastic IPs, or run " +
    "`aws service-quotas request-service-quota-increase --service-code ec2 --quota-code L-0263D0A3 --desired-value 6 --region eu-west-1`";
  expect(await check({ staging: cluster, production: cluster }, { "describe-addresses": addressesOf("staging") })).toEqual([
    "ok quota VPCs in eu-west-1: the stacks need 2, and the quota is 5",
    "ok quota internet gateways in eu-west-1: the stacks need 2, and the quota is 5",
    "ok quota NAT gateways in eu-west-1a: the stacks need 2, and the quota is 5",
    failure,
  ]);
});

test.each<[string, unknown[], RegExp]>([
  ["fills the quota", foreign(2), /^ok .*: the stacks need 3, others use 2, and the quota is 5$/],
  ["is not the first one", addressesOf("staging"), /^failed .*: the stacks need 3, others use 3, .* --desired-value 6 /],
  ["is deployed", [...addressesOf("mesos"), ...foreign(3)], /^ok .* others use 3, .*, but the stacks need no new ones$/],
  [
    "is beside addresses without a quota",
    [...foreign(2), [null, "amazon", "alb"], [null, "ipv4pool-ec2-1", null]],
    /^ok .* others use 2,/,
  ],
])("judges the addresses of a network that %s", async (_, addresses, expected) => {
  const lines = await check({ mesos: cluster }, { "describe-addresses": addresses });
  expect(lines.filter((line) => line.includes("Elastic IPs in"))).toEqual([expect.stringMatching(expected)]);
});

test("counts the account's own VPCs and internet gateways, and the NAT gateways of each zone", async () => {
  const owned = [...Array<unknown>(5).fill([null, "1"]), ["shared", "2"]];
  const gateways = ["available", "available", "available", "pending", "deleting", "deleted", "failed"];
  const answers = {
    "describe-vpcs": owned,
    "describe-internet-gateways": owned,
    "describe-nat-gateways": [...gateways.map((state) => [null, state, "subnet-b"]), [null, "available", "subnet-a"]],
    "describe-subnets": ["a", "b"].map((zone) => [null, `subnet-${zone}`, `eu-west-1${zone}`]),
  };
  expect((await check({ mesos: cluster }, answers)).slice(1)).toEqual([
    expect.stringMatching(/^failed quota VPCs in eu-west-1: .* others use 5, .* vpc --quota-code L-F678F1CE --desired-value 6 /),
    expect.stringMatching(/^failed quota internet gateways in eu-west-1: .* others use 5, .* vpc --quota-code L-A4707A72 /),
    expect.stringMatching(/^failed quota NAT gateways in eu-west-1b: .* others use 5, .* vpc --quota-code L-FE5A380F /),
  ]);
});

test("counts stacks without machines, each provider's region, and the user's own resources", async () => {
  const networks = (stack: TerraformStack) => {
    const provider = new AwsProvider(stack, "Virginia", { alias: "virginia", region: "us-east-1" });
    newNetwork(stack, { provider, availabilityZones: ["us-east-1a"] });
    new Eip(stack, "Two", { count: 2 });
    new Eip(stack, "Brought", { publicIpv4Pool: "ipv4pool-ec2-1" });
    new Eip(stack, "Some", { count: new TerraformVariable(stack, "number", {}).numberValue });
    new NatGateway(stack, "Gateway", { subnetId: "subnet-1" });
  };
  const lines = await check({ mesos: cluster, networks }, { "describe-addresses": foreign(1) });
  expect(lines.filter((line) => /Elastic IPs in|^not tried/.test(line))).toEqual([
    "ok quota Elastic IPs in us-east-1: the stacks need 1, others use 1, and the quota is 5",
    "not tried quota Elastic IPs of networks/Some: its number is known only after apply",
    "not tried quota NAT gateways of networks/Gateway: its number or zone is known only after apply",
    expect.stringMatching(
      /^warning .* eu-west-1: the stacks need 5, others use 1, .* without a literal tag Name can count twice/,
    ),
  ]);
});

test.each<[string, unknown, RegExp]>([
  [
    "describe-addresses",
    "UnauthorizedOperation",
    /^warning quota Elastic IPs in eu-west-1: not checked: .*; allow .* ec2:DescribeAddresses$/,
  ],
  ["describe-vpcs", null, /^warning quota VPCs in eu-west-1: not checked: aws ec2 describe-vpcs printed no list/],
  ["describe-subnets", "RequestLimitExceeded", /^warning quota NAT gateways in eu-west-1: not checked: .*RequestLimitExceeded/],
  ["L-A4707A72", "AccessDeniedException", /^warning quota internet gateways in eu-west-1: not checked: .*; allow servicequotas:/],
  ["get-caller-identity", "ExpiredToken", /^warning quota network of mesos: not checked: .*ExpiredToken/],
])("claims no success if %s answers with %s", async (operation, answer, expected) => {
  const lines = await check(
    { mesos: cluster },
    { [operation]: answer, "describe-nat-gateways": [[null, "available", "subnet-a"]] },
  );
  expect(lines.filter((line) => !line.startsWith("ok "))).toEqual([expect.stringMatching(expected)]);
});
