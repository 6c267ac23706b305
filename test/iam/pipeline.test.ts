import { read } from "../support/manual";
import { DEPLOY_POLICY } from "./deploy-policy";
import { ACCOUNT, arn, Call, isAllowed, wrongDecisions } from "./evaluator";

const GUIDE = read("docs/pipelines.md");
const READS = ["Describe", "Get", "List"];

/** The policy of the role `mesos-review`, as the guide derives it. */
const REVIEW_POLICY = {
  ...DEPLOY_POLICY,
  Statement: DEPLOY_POLICY.Statement.map((statement) => {
    const row = GUIDE.split("\n").find((line) => line.startsWith(`| \`${statement.Sid}\``));
    const kept = statement.Action.filter((action) => READS.some((verb) => action.includes(`:${verb}`)));
    return { ...statement, Action: [...kept, ...(row?.match(/\w+:[\w*]+/g) ?? [])] };
  }).filter(({ Action }) => Action.length > 0),
};

const BUCKET = "arn:aws:s3:::mesos-files-1";

/** The evaluator needs a resource of the action's type. */
const RESOURCES: Readonly<Record<string, string>> = {
  iam: `arn:aws:iam::${ACCOUNT}:instance-profile/cluster`,
  dlm: arn("dlm", "policy/policy-1"),
};

/** The evaluator throws an error for an action that AWS does not have. */
async function isDeploymentCall(call: Call): Promise<boolean> {
  try {
    return await isAllowed([DEPLOY_POLICY], call);
  } catch (error) {
    if (!String(error).includes("invalid.action")) {
      throw error;
    }
    return false;
  }
}

test("the role for reviews has the reads that the policy for deployments grants through wildcards", async () => {
  const wildcards = DEPLOY_POLICY.Statement.flatMap(({ Action }) => Action).filter((action) => action.includes(":*"));
  expect(wildcards.filter((action) => action.endsWith(":*"))).toEqual(["s3:*"]);
  const allowed: Call[] = [
    ["s3:ListBucket", BUCKET],
    ["s3:GetBucketPolicy", BUCKET],
    ["s3:GetObject", `${BUCKET}/file`],
  ];
  for (const action of wildcards.flatMap((wildcard) => READS.map((verb) => wildcard.replace("*", verb)))) {
    const call: Call = [action, RESOURCES[action.split(":")[0]] ?? "*"];
    if (await isDeploymentCall(call)) {
      allowed.push(call);
    }
  }
  expect(allowed.map(([action]) => action)).toEqual(expect.arrayContaining(["iam:GetInstanceProfile", "dlm:GetLifecyclePolicy"]));
  const denied: Call[] = [
    ["s3:PutObject", `${BUCKET}/file`],
    ["s3:GetObject", "arn:aws:s3:::other/file"],
    ["iam:DeleteInstanceProfile", RESOURCES.iam],
    ["dlm:DeleteLifecyclePolicy", RESOURCES.dlm],
  ];
  expect(await wrongDecisions([REVIEW_POLICY], { allowed, denied })).toEqual([]);
});

test("the role for deployments trusts only the environment of the workflow's job", () => {
  const environment = /:sub": "repo:[^:]+:environment:(\w+)"/.exec(GUIDE)?.[1];
  expect(GUIDE).toContain(`environment: \${{ github.event_name != 'pull_request' && '${environment}' || '' }}`);
});

test("the workflow edits no comment, because all workflows of a repository comment as the same user", () => {
  expect(GUIDE).not.toContain("--edit-last");
});
