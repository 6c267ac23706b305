import { parameterNames, secretsOf } from "../../cli/secrets/generated";
import { MesosCluster, NodeRole } from "../../lib";
import { DEFAULT_KEY } from "../../lib/contracts/secrets/default-key";
import { newStack, Synthesized } from "../support/cluster";
import { DEPLOY_POLICY } from "./deploy-policy";
import { arn, Call, isAllowed, KEY, managedPolicy, rolesOf, wrongDecisions } from "./evaluator";

const stack = newStack();
new MesosCluster(stack, "Cluster", { name: "prod" }).addJenkins("Jenkins");
const { json } = Synthesized.of(stack);
const NAMES = parameterNames(secretsOf(json));

const throughSsm = { "kms:ViaService": "ssm.eu-west-1.amazonaws.com" };
const decrypt = (alias: string, context: object = throughSsm): Call => [
  "kms:Decrypt",
  KEY,
  { ...context, "kms:ResourceAliases": [alias] },
];

/** The parameters whose values a role gets. AWS's own key asks for no permission. */
async function readable(policies: readonly object[], key: "AWS's" | "the library's"): Promise<string[]> {
  const decrypts = key === "AWS's" || (await isAllowed(policies, decrypt(DEFAULT_KEY)));
  const names: string[] = [];
  for (const name of decrypts ? NAMES : []) {
    if (await isAllowed(policies, ["ssm:GetParameter", arn("ssm", `parameter${name}`)])) {
      names.push(name);
    }
  }
  return names;
}

test("a role with only AWS's policy for Systems Manager reads no secret", async () => {
  const policies = [managedPolicy("AmazonSSMManagedInstanceCore")];
  expect(await readable(policies, "AWS's")).toContain("/mesos/prod/tls/authority-key");
  expect(await readable(policies, "the library's")).toEqual([]);
});

// iam/machines shows that these are exactly the secrets in the machines' files.
test.each(["Cluster/Nodes", "Cluster/Agents/Nodes", "Cluster/Jenkins/Nodes"])(
  "%s reads its secrets before and after their move",
  async (role) => {
    const policies = rolesOf(stack).get(role) ?? [];
    const own = await readable(policies, "the library's");
    const listed = secretsOf(json, ({ nodes }) => nodes === `test/${role}`);

    expect(own).toEqual(await readable(policies, "AWS's"));
    expect(own).toEqual(expect.arrayContaining([...listed.keys()]));
    expect(listed.size).toBeGreaterThan(0);
    expect(own).not.toContain("/mesos/prod/tls/authority-key");
    expect(await wrongDecisions(policies, { denied: [decrypt("alias/other"), decrypt(DEFAULT_KEY, {})] })).toEqual([]);
  },
);

test("a role that the user extends decrypts only its own secrets, even with AWS's policy for Systems Manager", async () => {
  const own = newStack();
  NodeRole.of(new MesosCluster(own, "Cluster", { name: "prod" }).agents.nodes);
  // The evaluator knows no keys of an encryption context, so a different text key stands in.
  const ofRole = JSON.stringify(rolesOf(own).get("Cluster/Agents/Nodes")).replace(
    "kms:EncryptionContext:PARAMETER_ARN",
    "kms:RequestAlias",
  );
  const policies = [...JSON.parse(ofRole), managedPolicy("AmazonSSMManagedInstanceCore")];
  const listed = [...secretsOf(Synthesized.of(own).json, ({ nodes }) => nodes === "test/Cluster/Agents/Nodes").keys()];
  const reading = (name: string) => decrypt(DEFAULT_KEY, { ...throughSsm, "kms:RequestAlias": arn("ssm", `parameter${name}`) });
  const denied = ["/mesos/prod/tls/authority-key", listed[0].replace("/prod/", "/staging/")].map(reading);

  expect(await wrongDecisions(policies, { allowed: listed.map(reading), denied })).toEqual([]);
});

test("the manual's policy for deployments can create the key, and move secrets to it", async () => {
  const allowed: Call[] = [
    ["kms:DescribeKey", KEY],
    ["kms:CreateKey", "*"],
    ["kms:CreateAlias", KEY],
    ["kms:CreateAlias", arn("kms", DEFAULT_KEY)],
    ["kms:Encrypt", KEY, throughSsm],
    ["kms:Decrypt", KEY, throughSsm],
    ["iam:ListRoles", "*"],
    ["ssm:DeleteParameters", arn("ssm", "parameter/mesos/prod/principals/admin.moving")],
  ];
  expect(await wrongDecisions([DEPLOY_POLICY], { allowed, denied: [["kms:Decrypt", KEY]] })).toEqual([]);
});
