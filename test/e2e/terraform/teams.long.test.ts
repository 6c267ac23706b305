import { gunzipSync } from "node:zlib";
import { Testing } from "cdktf";
import { reviewOf, risksOf } from "../../../cli/commands/review/review";
import { MesosCluster, MesosTeam } from "../../../lib";
import { STREAM_OF_TASK } from "../../../lib/contracts/stack/task-logs";
import { DEPLOY_POLICY, permissionsOf } from "../../iam/deploy-policy";
import { ACCOUNT, Call, wrongDecisions } from "../../iam/evaluator";
import { newStack } from "../../support/cluster";
import { describeWithAws } from "../../support/embedded-aws";
import { savedDirectory } from "../../support/inputs/user-files";
import { read } from "../../support/manual";
import { clusterForRoles } from "../../support/stacks/task-roles";
import { AppliedExample, synthesized } from "./applied-example";

function platform(parameterPaths: string[], roles = ["api"]) {
  const { stack, marathon, addPool } = clusterForRoles({ tags: { owner: "platform" } }, { taskLogs: {} });
  addPool("Agents", { size: 1 });
  const team = new MesosTeam(stack, "Shop", { clusterName: "prod", marathon, secrets: { parameterPaths } });
  roles.forEach((name) => team.addTaskRole(name));
  return stack;
}

/** The emulator records no ARNs of documents and policies. */
function withTeamResource([action, resource, context]: Call): Call {
  const isPolicy = /^iam:(Create|Get|List|Delete|Tag)Policy/.test(action);
  return [
    action,
    isPolicy ? `arn:aws:iam::${ACCOUNT}:policy/mesos-teams/shop-1` : resource.replace(/:parameter(?!\/)/, ":document/"),
    context,
  ];
}

describeWithAws("a platform with a team", (aws) => {
  let terraform: AppliedExample["terraform"];
  const resourcesOf = async (wanted: string) => (await terraform.resources()).filter(({ type }) => type === wanted);

  async function storedShare() {
    const [{ values }] = await resourcesOf("aws_ssm_document");
    const script = JSON.parse(String(values.content)).mainSteps[0].inputs.runCommand.join("\n");
    return JSON.parse(script.split(/INPUT'?\n/)[1]).share;
  }

  beforeAll(async () => {
    ({ terraform } = await AppliedExample.start(
      { name: "teams", create: () => platform(["/a", "/b"]) },
      aws(),
      savedDirectory({}),
    ));
  });

  test("stores the share in its document, and then has an empty plan", async () => {
    expect(await storedShare()).toMatchObject({
      taskRoles: { api: { AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: expect.stringMatching(/^\/arn:.*:role\/mesos-tasks\//) } },
      dockerParameters: expect.arrayContaining([{ key: "log-opt", value: `tag=${STREAM_OF_TASK}` }]),
    });
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("lets the team review its first release", async () => {
    const stack = newStack();
    const cluster = MesosCluster.fromClusterAttributes(stack, "Cluster", { clusterName: "prod", teamName: "shop" });
    cluster.addApplication("Api", { image: "shop:1" });
    const review = reviewOf("shop", JSON.parse(await synthesized(stack, aws(), savedDirectory({})).plan()), undefined);
    expect([review.steps.map(({ text }) => text.join("")), risksOf(review)]).toEqual([
      ["Deploy the new application /shop/api."],
      [],
    ]);
  });

  test("gives the team's policy each new instance", async () => {
    const flags = (await resourcesOf("aws_instance"))
      .filter(({ name }) => !name.startsWith("Agents"))
      .map(({ name }) => `-replace=aws_instance.${name}`);
    const { resources } = reviewOf("platform", JSON.parse(await terraform.plan(...flags)), undefined);
    expect(resources.filter(({ address }) => address.includes("Shop"))).toMatchObject([
      { type: "aws_iam_policy", action: "update", isUnknown: false },
    ]);
  });

  test("leaves no version with a former share", async () => {
    const stack = platform(["/a"]);
    Testing.synth(stack);
    terraform.write(stack);
    await terraform.apply();
    const values = { latest_version: "1", content: expect.stringContaining(String.raw`[\"/a/\"]`) };
    expect(await resourcesOf("aws_ssm_document")).toMatchObject([{ values }]);
  });

  test("compresses a share that would not fit, and then has an empty plan", async () => {
    const stack = platform(["/a"], ["api", ...Array.from({ length: 15 }, (_, index) => `worker-${index}`)]);
    Testing.synth(stack);
    terraform.write(stack);
    await terraform.apply();

    const share = JSON.parse(String(gunzipSync(Buffer.from(await storedShare(), "base64"))));
    expect(Object.keys(share.taskRoles)).toHaveLength(16);
    expect(share.taskRoles.api.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI).toMatch(/^\/arn:/);
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("has made only calls that the manual's policies allow", async () => {
    const allowed = (await aws().takeCalls()).flatMap(permissionsOf).map(withTeamResource);
    expect(await wrongDecisions([DEPLOY_POLICY, JSON.parse(read("docs/deploy-teams-policy.json"))], { allowed })).toEqual([]);
  });
});
