/** The answers of AWS here follow its API reference, and none was recorded. */
import { dashboard, docker } from "../../scripts/acceptance-app/checks/features";
import { loadBalancer } from "../../scripts/acceptance-app/checks/load-balancer";
import { upgrade } from "../../scripts/acceptance-app/checks/operations";
import { fakeContext, OWN_TAGS, RUN } from "./fake-context";

test("load-balancer needs healthy targets, and an answer from an address other than Traefik's", async () => {
  const run = (states: string[], answer: string) => {
    const aws = {
      "elbv2 describe-target-groups": { TargetGroups: [{ TargetGroupArn: "own" }] },
      "elbv2 describe-tags": { TagDescriptions: [{ ResourceArn: "own", Tags: OWN_TAGS }] },
      "elbv2 describe-target-health": { TargetHealthDescriptions: states.map((State) => ({ TargetHealth: { State } })) },
    };
    const machines = { named: async () => [{ address: "10.20.0.5" }], run: async () => answer };
    return loadBalancer.run(fakeContext({ aws, machines }));
  };
  await expect(run(["healthy", "healthy"], "200 10.20.0.9")).resolves.toContain("leads through it");
  await expect(run(["healthy"], "200 10.20.0.9")).rejects.toThrow("healthy");
  await expect(run(["healthy", "unhealthy"], "200 10.20.0.9")).rejects.toThrow("healthy");
  await expect(run(["healthy", "healthy"], "200 10.20.0.5")).rejects.toThrow("through the load balancer");
  await expect(run(["healthy", "healthy"], "502 10.20.0.9")).rejects.toThrow("through the load balancer");
});

test("dashboard fails if it is missing, or if CloudWatch objects to a widget", async () => {
  const run = (DashboardName: string, DashboardValidationMessages: object[]) => {
    const aws = {
      "cloudwatch list-dashboards": { DashboardEntries: [{ DashboardName }] },
      "cloudwatch get-dashboard": { DashboardBody: '{"widgets": [{}, {}]}' },
      "cloudwatch put-dashboard": { DashboardValidationMessages },
    };
    return dashboard.run(fakeContext({ aws }));
  };
  await expect(run(`${RUN}-Metrics`, [])).resolves.toContain("all 2 widgets");
  await expect(run(`${RUN}-Metrics`, [{ Message: "wrong" }])).rejects.toThrow("objections");
  await expect(run("production", [])).rejects.toThrow("no dashboard");
});

test("docker needs the local disk and a raised limit", async () => {
  const run = (model: string, limit: string) =>
    docker.run(
      fakeContext({ machines: { run: async (_: string, script: string) => (script.startsWith("lsblk") ? model : limit) } }),
    );
  await expect(run("Amazon EC2 NVMe Instance Storage", "524288")).resolves.toContain("524288 files");
  await expect(run("Amazon Elastic Block Store", "524288")).rejects.toThrow("not on a local disk");
  await expect(run("Amazon EC2 NVMe Instance Storage", "1024")).rejects.toThrow("too few files");
  await expect(run("Amazon EC2 NVMe Instance Storage", "")).rejects.toThrow("too few files");
});

test("upgrade fails if apt is broken afterwards", async () => {
  const run = (apt: string) => upgrade.run(fakeContext({ project: { run: async () => "" }, machines: { run: async () => apt } }));
  await expect(run("")).resolves.toContain("apt still works");
  await expect(run("E: Conflicting values set for option Signed-By")).rejects.toThrow("apt is broken on master-1");
});
