import { recordDescription } from "../../lib/contracts/stack/record-name";
import { cleanUp } from "../../scripts/acceptance-app/clean-up/clean-up";
import { RUN_TAG } from "../../scripts/acceptance-app/platform/settings";
import { resourceLines } from "../../scripts/acceptance-app/report";
import { fakeContext, OWN_TAGS, RUN } from "./fake-context";

async function leftAfterCleanUp(aws: Record<string, unknown>): Promise<string> {
  const { account, shell } = fakeContext({ aws });
  return resourceLines(await cleanUp(account, shell, 0));
}

test("deletes only the run's resources, even if AWS ignores its filters", async () => {
  const deleted = new Set<string>();
  const remove = (input: object) => deleted.add(Object.values(input)[0]);
  const own = [`/mesos/${RUN}/key`, `/mesos-constructs/Z1/${RUN}-Masters/members`, `/mesos-constructs/restore/a.b/${RUN}`];
  const foreign = [`/mesos/${RUN}0/key`, `/notes/${RUN}`, "/mesos-constructs/Z1/production-Masters/members"];
  const records = [RUN, "production"].map((stack, index) => ({
    Name: `/mesos-constructs/stacks/${index}/default-0`,
    Description: recordDescription(stack),
  }));
  const otherRun = [{ Key: RUN_TAG, Value: "run-9999999999" }];
  await leftAfterCleanUp({
    "ec2 describe-volumes": {
      Volumes: [{ VolumeId: "own", Tags: OWN_TAGS }, { VolumeId: "other", Tags: otherRun }, { VolumeId: "plain" }],
    },
    "ssm describe-parameters": { Parameters: [...[...own, ...foreign].map((Name) => ({ Name })), ...records] },
    "ec2 delete-volume": remove,
    "ssm delete-parameter": remove,
  });
  expect([...deleted]).toEqual(["own", ...own, records[0].Name]);
});

test("deletes only the run's load balancers, target groups, and dashboards", async () => {
  const deleted = new Set<string>();
  const remove = (input: object) => deleted.add(String(Object.values(input)[0]));
  const strangers = Array.from({ length: 25 }, (_, index) => `other-${index}`);
  await leftAfterCleanUp({
    "elbv2 describe-load-balancers": { LoadBalancers: [...strangers, "own-lb"].map((LoadBalancerArn) => ({ LoadBalancerArn })) },
    "elbv2 describe-target-groups": { TargetGroups: ["other", "own-group"].map((TargetGroupArn) => ({ TargetGroupArn })) },
    "elbv2 describe-tags": ({ ResourceArns }: { ResourceArns: string[] }) => ({
      TagDescriptions: ResourceArns.slice(0, 20).map((ResourceArn) => ({
        ResourceArn,
        Tags: /^own/.test(ResourceArn) ? OWN_TAGS : [],
      })),
    }),
    "cloudwatch list-dashboards": { DashboardEntries: [`${RUN}-a`, `${RUN}0-a`].map((DashboardName) => ({ DashboardName })) },
    "elbv2 delete-load-balancer": remove,
    "elbv2 delete-target-group": remove,
    "cloudwatch delete-dashboards": remove,
  });
  expect([...deleted]).toEqual(["own-lb", "own-group", `${RUN}-a`]);
});

test("deletes only the run's repository and log groups", async () => {
  const deleted = new Set<string>();
  const remove = (input: object) => deleted.add(Object.values(input)[0]);
  const names = [RUN, `${RUN}0`, "prod"];
  await leftAfterCleanUp({
    "ecr describe-repositories": { repositories: names.map((repositoryName) => ({ repositoryName })) },
    "logs describe-log-groups": { logGroups: names.map((name) => ({ logGroupName: `/mesos/${name}/applications/shop` })) },
    "ecr delete-repository": remove,
    "logs delete-log-group": remove,
  });
  expect([...deleted]).toEqual([RUN, `/mesos/${RUN}/applications/shop`]);
});

test("lists what it could not delete, and what it could not list", async () => {
  const left = await leftAfterCleanUp({
    "ec2 describe-volumes": { Volumes: [{ VolumeId: "own", Tags: OWN_TAGS }] },
    "ec2 describe-vpcs": {},
  });
  expect(left).toContain("- volume own: aws ec2 delete-volume exited with 254: AccessDenied");
  expect(left).toContain("- snapshot (unknown): aws ec2 describe-snapshots exited with 254: AccessDenied");
  expect(left).toContain("- VPC (unknown): the answer of aws ec2 describe-vpcs lacks Vpcs");
});

test("tags the snapshots of its backup policy before it deletes the policy", async () => {
  const calls: object[] = [];
  const takenBy = (policy: string) => ({ SnapshotId: `of ${policy}`, Tags: { "aws:dlm:lifecycle-policy-id": policy } });
  await leftAfterCleanUp({
    "dlm get-lifecycle-policies": { Policies: [{ PolicyId: "own", Tags: OWN_TAGS }, { PolicyId: "other" }] },
    "ec2 describe-snapshots": { Snapshots: [takenBy("own"), takenBy("other")] },
    "ec2 create-tags": (input: object) => calls.push(input),
    "dlm delete-lifecycle-policy": (input: object) => calls.push(input),
  });
  expect(calls).toEqual([{ Resources: ["of own"], Tags: OWN_TAGS }, { PolicyId: "own" }]);
});
