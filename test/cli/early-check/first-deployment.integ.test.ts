import { readFileSync } from "fs";
import { join } from "path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformResource, TerraformStack, TerraformVariable } from "cdktf";
import { AwsCli } from "../../../cli/aws/aws-cli";
import { mayCreateSecret } from "../../../cli/commands/check/early/created";
import { deploymentOf } from "../../../cli/commands/check/early/deployment";
import { manifestsOf } from "../../../cli/stacks/manifests";
import { NodeGroup, NodePool, Secret, ZooKeeperEnsemble } from "../../../lib";
import { KNOWN_AFTER_APPLY } from "../../../lib/contracts/software/software-list";
import { missingForVendors } from "../../fakes/vendors/repositories";
import { newNetwork, newStack } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { asCommandsRead } from "../../support/reference/examples";
import { EXAMPLES } from "../../support/scenarios/examples";
import { newHosts } from "../../support/stacks/hosts";
import { addMachine, addScalingMachines } from "../software/vendor-stack";
import { aws, error, revoke, machine, mesos, pathWith, project, secretFile, setUpVendors, step } from "./step";

const MACHINE = "nodes-1.mesos.example.internal";

describeUnless(missingForVendors(), "the early check with a revoked key", () => {
  setUpVendors();

  beforeEach(() => {
    revoke();
    machine(mesos());
  });

  test.each([
    ["describe-instances", MACHINE, "instance"],
    ["describe-volumes", `${MACHINE} zookeeper`, "volume"],
  ])("leaves a deployed cluster alone that %s shows", async (call, name, what) => {
    aws(`*${call}*) echo '["other", "${name}"]'`);
    expect(await step()).toBe(`continues\nmesos-constructs: mesos needs no early check, because the ${what} ${name} exists\n`);
  });

  test("leaves an empty pool with scaling alone", async () => {
    const [{ scaling }] = manifestsOf(asCommandsRead(project.synthesize((stack) => addScalingMachines(stack, mesos()))));
    expect(await step()).toMatch(/^stops/);
    aws(`*describe-auto-scaling-groups*) echo '["${scaling?.name.replaceAll(KNOWN_AFTER_APPLY, "x")}"]'`);
    expect(await step()).toMatch(/^continues\n.* because the Auto Scaling group .* exists/);
  });

  test("does not take the machines of a different cluster for its own", async () => {
    aws(`*describe-instances*stopped*) echo '["nodes-1.other.internal", "my-${MACHINE}"]'`);
    expect(await step()).toMatch(/^stops/);
  });

  const withProvider = (settings: object) => () =>
    project.synthesize((stack) => {
      Object.assign(stack.node.findChild("aws"), settings);
      addMachine(stack, mesos());
    });

  test.each<[string, () => unknown, RegExp]>([
    ["the AWS CLI is missing", async () => ({ PATH: pathWith("node", "curl", "gpg") }), /aws is not in the PATH/],
    ["it may not list instances", () => aws(error("describe-instances", "UnauthorizedOperation")), /UnauthorizedOperation/],
    ["the credentials have expired", () => aws(error("get-caller-identity", "ExpiredToken")), /ExpiredToken/],
    ["the provider has its own keys", withProvider({ accessKey: "AKIA", secretKey: "x" }), /cannot use access_key/],
    ["the provider has its own endpoints", withProvider({ endpoints: [{ ec2: "http://127.0.0.1:1" }] }), /endpoints/],
    [
      "the region is an expression",
      async () => (withProvider({ region: "${local.a}" })(), { AWS_REGION: "eu-west-1" }),
      /region/,
    ],
    [
      "the user renames the instances",
      () =>
        project.synthesize((stack) => {
          const instance = addMachine(stack, mesos()).node.findChild("nodes-1").node.defaultChild;
          (instance as TerraformResource).addOverride("tags.Name", "own");
        }),
      /different tag Name/,
    ],
    [
      "the stack has existing hosts",
      () =>
        project.synthesize((stack) => {
          addMachine(stack, mesos());
          new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: newHosts(stack, [1, 2, 3]) });
        }),
      /existing hosts/,
    ],
  ])("only reports the fault if %s", async (_, prepare, reason) => {
    const result = prepare();
    const text = await step({}, result instanceof Promise ? await result : {});
    expect(text).toMatch(/^continues\n[^]*is revoked[^]*The deployment continues, because it may not be the first one: /);
    expect(text.split("first one: ")[1]).toMatch(reason);
  });

  test("uses the provider's region, profile, and role, also from variables", async () => {
    const role = "arn:aws:iam::123456789012:role/deploy";
    const app = new App({ outdir: join(project.folder, "cdktf.out") });
    const stack = new TerraformStack(app, "mesos");
    const region = new TerraformVariable(stack, "region", {}).stringValue;
    new AwsProvider(stack, "aws", { region, profile: "own", assumeRole: [{ roleArn: role }] });
    addMachine(stack, mesos());
    app.synth();
    aws("*assume-role*) echo key secret token");
    expect(await step({ values: [["${var.region}", "eu-north-1"]] }, { AWS_REGION: "us-east-1" })).toMatch(/^stops/);
    const [first, ...others] = readFileSync(join(project.folder, "calls"), "utf8").trim().split("\n");
    expect(first).toMatch(`sts assume-role --region eu-north-1 --profile own --output text --role-arn ${role}`);
    expect(others.filter((call) => !/--region eu-north-1 --output/.test(call))).toEqual([]);
  });

  test("takes the region from the profile if the provider has none", async () => {
    withProvider({ region: undefined })();
    aws("configure*) echo eu-north-1", `*describe-instances*eu-north-1*) echo '["${MACHINE}"]'`);
    expect(await step()).toMatch(/^continues\n.* exists/);
  });

  test("stops a network whose machines are in a later stack, unless the machines or its gateway exist", async () => {
    const app = new App({ outdir: join(project.folder, "cdktf.out") });
    const network = newNetwork(newStack("network", app));
    const nodes = new NodeGroup(newStack("mesos", app), "Nodes", { network, size: 1 });
    const fragment = { ...mesos(), ...secretFile(Secret.fromParameter("/created/in/between")) };
    nodes._machines.add({ role: { name: "Role", configure: () => fragment } });
    app.synth();
    const input = { stack: "network", laterStacks: ["mesos"] };
    expect(await step(input)).toMatch(/^stops\n[^]*network found 1 fault:\n +- key /);
    expect(await step({ stack: "network" })).toMatch(/^continues\n.* because it has no machines/);
    aws(`*describe-instances*) echo '["${MACHINE}"]'`);
    expect(await step(input)).toMatch(/^continues\n.* exists/);
    const [{ tags }] = Object.values(asCommandsRead(TerraformStack.of(network)).json.resource?.aws_nat_gateway ?? {});
    aws(`*describe-nat-gateways*) echo '["${(tags as { Name: string }).Name}"]'`);
    expect(await step(input)).toMatch(/^continues\n.* the NAT gateway .* exists/);
  });
});

describe("nothing of the library keeps the check from stopping", () => {
  const withPools = () => {
    const stack = newStack();
    new NodePool(stack, "Pool", { network: newNetwork(stack), size: 30 });
    return stack;
  };

  const { "book-cluster-b": _onHosts, ...onAws } = EXAMPLES;

  test.each(Object.entries({ ...onAws, withPools }))("%s", async (_, create) => {
    const stack = asCommandsRead(create());
    const emptyAccount = { json: async () => [] } as unknown as AwsCli;
    expect(await deploymentOf([{ stack, aws: emptyAccount }])).toEqual({ kind: "first" });
    expect(mayCreateSecret(stack, "/team/token")).toBe(false);
  });
});
