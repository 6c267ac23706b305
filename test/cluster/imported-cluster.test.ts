import { App, TerraformStack, TerraformVariable, Testing } from "cdktf";
import * as mesos from "../../lib";
import { newStack, Synthesized } from "../support/cluster";
import { newCluster, warningIds } from "./clusters";

const { MesosTeam } = mesos;
const NAMES = { clusterName: "prod", teamName: "shop" };
const WEB = { image: "web:1", port: 80, healthCheckPath: "/" };

function imported(stack = newStack("shop"), id = "Cluster") {
  return { stack, cluster: mesos.MesosCluster.fromClusterAttributes(stack, id, NAMES) };
}

describe("an imported cluster", () => {
  test("uses the team's IDs, creates nothing in AWS, and shows its addresses", () => {
    const { stack, cluster } = imported();
    const api = cluster.addApplication("Api", WEB);
    const web = cluster.addApplication("Web", { ...WEB, dependencies: [api], taskRoleName: "web" });
    const job = cluster.addJob("DailyReport", { image: "report:1", cmd: "report" });
    expect([web.applicationId, job.jobId]).toEqual(["/shop/web", "shop.daily-report"]);

    const synthesized = Synthesized.of(stack);
    const { json } = synthesized;
    expect(Object.keys(json.resource).sort()).toEqual(["null_resource", "terraform_data"]);
    expect(json.output.application_urls.sensitive).toBeUndefined();
    expect(JSON.stringify(json)).not.toMatch(/unknown\.invalid|192\.0\.2/);
    expect(JSON.stringify(json.data)).toContain("set jobs in addTeam()");
    expect(synthesized.resource("null_resource", "Cluster/Web/Deployment")).toMatchObject({
      triggers: { taskRole: "web", share: expect.stringContaining(".additions") },
      depends_on: [expect.stringContaining('["application /shop/web"]'), expect.stringContaining("Cluster_Api")],
    });
    expect(warningIds(stack)).toEqual([]);
    expect(mesos.SynthesizedCluster.fromStack(stack).compactText).toContain("web:1");
  });

  test.each<[object, string]>([
    [{ id: "/shop-x/web" }, "id must be a literal that starts with the team's prefix /shop/"],
    [{ image: undefined, port: undefined, cmd: "serve" }, "must run an image in the Docker engine"],
    [{ port: undefined, networks: [mesos.MarathonNetwork.host()] }, "in a bridge network"],
    [{ container: { volumes: [{ containerPath: "/host", hostPath: "/" }] } }, "container.volumes is not available to a team"],
    [{ routes: [{ tcpPort: 5432 }] }, "ask the platform to run this with its own addApplication()"],
    [
      { taskKillGracePeriod: mesos.Duration.hours(2) },
      "for a team, taskKillGracePeriod must be a whole number from 0 to 3600 seconds",
    ],
    [{ maxLaunchDelay: mesos.Duration.days(365) }, "maxLaunchDelay must be a whole number from 0 to 21427200"],
    [{ resourceLimits: { mem: mesos.Size.gibibytes(5) } }, "at most 8 times mem, which is 4096 MiB, got 5120"],
    [{ id: "/shop/a.b" }, "id must be a path below /shop/"],
    [{ resourceLimits: { unlimitedMem: true } }, "resourceLimits.unlimitedMem is not available to a team"],
    [{ force: true }, "force is not available"],
    [{ labels: { "Traefik.port": "22" } }, "use routes"],
    [{ secretEnv: { KEY: mesos.Secret.fromFile("/etc/key") } }, "use Secret.fromParameter()"],
    [{ timeout: mesos.Duration.hours(7) }, "at most 21600 seconds"],
    [{ mem: 512 }, "[shop/Cluster/Web] options.mem must be a Size"],
    [{ env: { TEXT: "x".repeat(100_000), MORE: "x".repeat(100_000), REST: "x".repeat(100_000) } }, "move large values"],
  ])("refuses an application (%#)", (options, error) => {
    const { stack, cluster } = imported();
    expect(() => {
      cluster.addApplication("Web", { ...WEB, ...options });
      Synthesized.of(stack);
    }).toThrow(error);
  });

  test("refuses foreign jobs, duplicates, and what only the platform can grant", () => {
    const { stack, cluster } = imported();
    const web = cluster.addApplication("Web", WEB);
    expect(() => cluster.addJob("Job", { id: "shopping.report", image: "a:1" })).toThrow("prefix shop.");
    expect(() => cluster.addApplication("Again", { ...WEB, id: "/shop/web" })).toThrow("already set by shop/Cluster/Web");
    expect(() => imported(stack, "Again")).toThrow("already imports");
    expect(() => web.taskRole).toThrow("addTaskRole()");
    expect(() => web.connections.allowToCidr("10.0.0.0/8", mesos.Port.tcp(5432), "database")).toThrow("ask the platform");
  });

  test("refuses dependencies between jobs, with which Metronome could start a job of another team", () => {
    const { stack, cluster } = imported();
    const first = cluster.addJob("First", { image: "a:1" });
    cluster.addJob("Second", { image: "a:1", dependencies: [first] });
    expect(() => Synthesized.of(stack)).toThrow(/dependencies is not available to a team.*in one job/);
  });

  test("accepts any variable, a default that a team cannot change, and a sticky cookie", () => {
    const { stack, cluster } = imported();
    cluster.addApplication("Web", {
      ...WEB,
      env: { PATH: "/app", "Logging:Level": "debug" },
      secretEnv: { LD_SDK_KEY: mesos.Secret.fromParameter("/shop/key") },
      tty: false,
      fetch: [],
      routes: [{}],
      labels: { "team:owner": "a", "traefik.http.services.shop_web_0.loadbalancer.sticky.cookie": "true" },
    });
    expect(warningIds(stack)).toEqual([]);
  });

  test("warns if a variable hides the task role", () => {
    const { stack, cluster } = imported();
    cluster.addJob("Job", { image: "a:1", taskRoleName: "web", env: { AWS_WEB_IDENTITY_TOKEN_FILE: "/token" } });
    expect(warningIds(stack)).toEqual(["shop/Cluster/Job team-ignores-role"]);
  });

  test("requires literal names and a provider", () => {
    const stack = new TerraformStack(Testing.app(), "shop");
    const clusterName = new TerraformVariable(stack, "name", {}).stringValue;
    expect(() => mesos.MesosCluster.fromClusterAttributes(stack, "Other", { ...NAMES, clusterName })).toThrow("clusterName");
    expect(() => Synthesized.of(imported(stack).stack)).toThrow("requires an AwsProvider");
  });
});

describe("other stacks of the platform's app", () => {
  const { stack, cluster } = newCluster();
  new MesosTeam(stack, "Shop", { clusterName: "prod", marathon: cluster.marathon, traefik: cluster.traefik });

  test("deploy a team's applications after the team", () => {
    expect(imported(newStack("shop", App.of(stack))).stack.dependsOn(stack)).toBe(true);
    expect(() => imported(stack, "Imported")).toThrow("move it to a separate stack");
  });

  test("get the cluster's defaults from inStack()", () => {
    const tools = newStack("tools", App.of(stack));
    cluster.inStack(tools).addApplication("Wiki", WEB);
    expect(() => cluster.inStack(tools).addJob("Job", { cmd: "true", taskRoleName: "web" })).toThrow("taskRoleName requires");

    const { triggers } = Synthesized.of(tools).resource("null_resource", "cluster prod/Wiki/Deployment/values/Resource");
    expect(triggers).toMatchObject({ id: "/wiki", instances: "2", mem: "512", constraints: expect.stringContaining("MAX_PER") });
  });
});
