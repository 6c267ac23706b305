import { execFileSync } from "child_process";
import { join } from "path";
import { IamRolePolicy } from "@cdktf/provider-aws/lib/iam-role-policy";
import { TerraformStack, TerraformVariable } from "cdktf";
import {
  ExistingHosts,
  MachineAccess,
  MesosAgentPool,
  NodeGroup,
  NodePool,
  NodeRole,
  OperatingSystem,
  PolicyEffect,
} from "../../../lib";
import { pythonWithMoto } from "../../../scripts/embedded-aws/python";
import { withMasters } from "../../mesos/clusters";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";
import { evaluate } from "../../support/terraform/evaluate";

const READ = { actions: ["ssm:GetParameter"], resources: ["arn:aws:ssm:eu-west-1:123456789012:parameter/web/*"] };
const CLOUDWATCH = "arn:aws:iam::aws:policy/CloudWatchAgentServerPolicy";

function group(props: object = {}): { stack: TerraformStack; nodes: NodeGroup } {
  const stack = newStack();
  return { stack, nodes: new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, ...props }) };
}

function python(code: string, input: unknown): unknown {
  const env = { ...process.env, PYTHONPATH: join(__dirname, "../../fakes/secrets"), PYTHONDONTWRITEBYTECODE: "1" };
  return JSON.parse(execFileSync(pythonWithMoto(), ["-c", code], { env, input: JSON.stringify(input), encoding: "utf8" }));
}

/** What IAM decides for each request, with all policies of the stack. */
function decisions(stack: TerraformStack, requests: string[][]): unknown {
  const synthesized = Synthesized.of(stack);
  const inline = Object.values(synthesized.resources("aws_iam_role_policy")).map(({ policy }) => JSON.parse(String(policy)));
  const managed = Object.values(synthesized.resources("aws_iam_role_policy_attachment")).map(({ policy_arn }) => policy_arn);
  const code = `
import json, sys, instances, policy
inline, managed, requests = json.load(sys.stdin)
policies = inline + [instances.MANAGED[arn.split("/")[-1]]["Document"] for arn in managed]
print(json.dumps([policy.allowed(policies, *request) for request in requests]))`;
  return python(code, [inline, managed, requests]);
}

const parameter = (name: string) => ["ssm:GetParameter", `arn:aws:ssm:eu-west-1:123456789012:parameter/${name}`];

test("allows the actions of AWS's policy for Systems Manager, except reading parameters", () => {
  const code = `
import json, instances
print(json.dumps([a for s in instances.MANAGED["AmazonSSMManagedInstanceCore"]["Document"]["Statement"] for a in s["Action"]]))`;
  const actions = (python(code, null) as string[]).filter((action) => !action.startsWith("ssm:GetParameter"));
  const { stack, nodes } = group();
  void nodes.role;
  const synthesized = Synthesized.of(stack);
  expect(JSON.stringify(synthesized.json)).not.toContain("aws_iam_role_policy_attachment");
  const { policy } = synthesized.resource("aws_iam_role_policy", "Nodes/secrets");
  expect(JSON.parse(String(policy)).Statement).toEqual([{ Effect: "Allow", Action: actions.sort(), Resource: "*" }]);
});

test("applies statements, managed policies, and the user's own resources, and allows no other parameters", () => {
  const { stack, nodes } = group();
  nodes.addToRolePolicy(READ);
  nodes.role.addManagedPolicy("cloudwatch", CLOUDWATCH);
  const Statement = [{ Effect: "Allow", Action: "ssm:GetParameter", Resource: parameter("own")[1] }];
  new IamRolePolicy(stack, "Own", { role: nodes.role.roleName, policy: JSON.stringify({ Statement }) });
  const names = ["web/password", "AmazonCloudWatch-linux", "own", "database/password"];
  expect(decisions(stack, names.map(parameter))).toEqual([true, true, true, false]);
});

test("a role that the user does not ask for denies parameters that other tools allow", () => {
  const { stack } = group();
  const Statement = [{ Effect: "Allow", Action: "ssm:GetParameter", Resource: "*" }];
  new IamRolePolicy(stack, "Tool", { role: "any", policy: JSON.stringify({ Statement }) });
  expect(decisions(stack, [parameter("database/password")])).toEqual([false]);
});

test("creates the user's policies before the machines", () => {
  const stack = newStack();
  const pool = new NodePool(stack, "Nodes", { network: newNetwork(stack), size: 2 });
  pool.addToRolePolicy(READ);
  pool.role.addManagedPolicy("cloudwatch", CLOUDWATCH);
  const { depends_on: waits } = Synthesized.of(stack).resource("aws_iam_instance_profile", "Nodes/instance-profile");
  expect(String(waits)).toMatch(/Nodes_statements_.*Nodes_policy_cloudwatch_/);
});

test("finds the role of a component's dedicated machines", () => {
  const { stack, masters } = withMasters();
  NodeRole.of(new MesosAgentPool(stack, "Agents", { masters }).nodes).addToPolicy(READ);
  expect(Synthesized.of(stack).resource("aws_iam_role_policy", "Agents/Nodes/statements").role).toMatch(/Agents_Nodes_role_/);
});

test("keeps policy variables, and escapes the values of references", () => {
  const { stack, nodes } = group();
  const team = new TerraformVariable(stack, "team", { type: "string" }).stringValue;
  const resources = [`arn:aws:s3:::home/\${aws:userid}/${team}`];
  nodes.addToRolePolicy({ effect: PolicyEffect.DENY, actions: ["s3:*"], resources, conditions: { StringLike: { a: "%{b}" } } });
  const { policy } = Synthesized.of(stack).resource("aws_iam_role_policy", "Nodes/statements");
  expect(JSON.parse(evaluate(policy, { team: 'a"b' })).Statement).toEqual([
    {
      Effect: "Deny",
      Action: ["s3:*"],
      Resource: ['arn:aws:s3:::home/${aws:userid}/a"b'],
      Condition: { StringLike: { a: "%{b}" } },
    },
  ]);
});

test.each([
  [{ actions: [] }, /actions of a statement must not be empty/],
  [{ actions: ["GetObject"] }, /actions\[0\] must be a service and an action/],
  [{ resources: ["reports"] }, /resources\[0\] must be an ARN or \*/],
  [{ effect: "allow" }, /effect must be a PolicyEffect/],
])("rejects a statement with %j", (change, message) => {
  expect(() => group().nodes.addToRolePolicy({ ...READ, ...(change as object) })).toThrow(message);
});

test("counts statements toward IAM's limit for inline policies", () => {
  const { stack, nodes } = group();
  Array.from({ length: 100 }).forEach(() => nodes.addToRolePolicy(READ));
  expect(() => Synthesized.of(stack)).toThrow(/at most 10240 characters.*addManagedPolicy\(\)/);
});

test("warns about policies that expose all parameters, and about IAM's quota", () => {
  const { stack, nodes } = group();
  nodes.role.addManagedPolicy("core", "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore");
  Array.from({ length: 10 }, (_, i) => nodes.role.addManagedPolicy(`p${i}`, `arn:aws:iam::123456789012:policy/p${i}`));
  Synthesized.of(stack);
  expect(warnings(stack).join("\n")).toMatch(/core lets the machines read every parameter[^]*at most 10 managed policies/);
});

test("rejects a policy that is attached twice", () => {
  const { role } = group().nodes;
  role.addManagedPolicy("a", CLOUDWATCH);
  expect(() => role.addManagedPolicy("b", CLOUDWATCH)).toThrow(/ARNs of managed policies must be unique/);
});

test("explains why machines have no role", () => {
  expect(() => group({ instanceProfileName: "corp" }).nodes.addToRolePolicy(READ)).toThrow(
    /not available with instanceProfileName/,
  );
  const hosts = new ExistingHosts(newStack(), "Hosts", {
    operatingSystem: OperatingSystem.DEBIAN_12,
    domainName: "example.internal",
    hosts: [{ hostname: "a", address: "10.0.0.1" }],
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  });
  expect(() => NodeRole.of(hosts)).toThrow(/not available for existing hosts/);
});
