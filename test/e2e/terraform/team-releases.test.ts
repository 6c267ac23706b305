import { TerraformOutput } from "cdktf";
import { IMesosCluster, MachineAccess, MesosCluster, RemovalPolicy } from "../../../lib";
import { inputOf, newCluster } from "../../cluster/clusters";
import { newStack } from "../../support/cluster";
import { describeWithAws } from "../../support/embedded-aws";
import { currentDocument, PUBLISHED, TeamPlatform } from "./team-platform";

const TEXT = "\"a\" 'b' \\ ${HOME} %{c} {{ssm:/d}}\né";

function addWorkloads(cluster: IMesosCluster, cmd = "serve") {
  const server = { image: "shop:1", port: 80, healthCheckPath: "/" };
  const api = cluster.addApplication("Api", { ...server, id: "/shop/api", routes: [{ path: "/v1" }] });
  cluster.addApplication("Web", { ...server, id: "/shop/web", cmd, env: { TEXT }, dependencies: [api] });
  cluster.addApplication("Worker", { id: "/shop/worker", image: "worker", removalPolicy: RemovalPolicy.RETAIN });
  cluster.addJob("Report", { id: "shop.report", image: "shop:1", cmd: `curl ${api.url}`, schedule: { cron: "0 3 * * *" } });
  new TerraformOutput(cluster, "url", { value: api.url });
}

/** What the machine adds to a definition of the platform. */
function ofTeam({ env = {}, container, ...rest }: { env?: object; container: { docker: object } }) {
  const parameters = [
    { key: "cap-drop", value: "NET_RAW" },
    { key: "pids-limit", value: "2048" },
    { key: "variable-prefix", value: "team_" },
  ];
  return {
    ...rest,
    env: Object.fromEntries(Object.entries(env).map(([name, value]) => [`team_${name}`, value])),
    container: { ...container, docker: { ...container.docker, parameters } },
  };
}

describeWithAws("a team's stack, with its document and simulated frameworks", (aws) => {
  const platform = new TeamPlatform(aws);
  const { marathon, metronome } = platform;

  function apply(declare?: (cluster: IMesosCluster) => unknown): Promise<string> {
    const stack = newStack("shop");
    const cluster = MesosCluster.fromClusterAttributes(stack, "Cluster", { clusterName: "prod", teamName: "shop" });
    declare?.(cluster);
    platform.terraform.write(stack);
    return platform.terraform.apply();
  }

  beforeAll(async () => {
    await platform.start();
    platform.useDocument(currentDocument());
  });

  afterAll(() => platform.stop());

  test("refuses the plan if the platform publishes no version, and says nothing else", async () => {
    await platform.publish({ ...PUBLISHED, version: undefined, additions: undefined, allowed: undefined });
    const error = await apply(addWorkloads).catch(String);
    expect(error).toMatch(/platform\s+has\s+version\s+0\.5\.0[^]*Ask\s+the\s+platform\s+to\s+upgrade/);
    expect([error.match(/^Error: (?!terraform apply).*/gm), marathon.requests]).toEqual([
      ["Error: Resource postcondition failed"],
      [],
    ]);
  });

  test("releases the same definitions as the platform's stack", async () => {
    await platform.publish(PUBLISHED);
    const output = await apply(addWorkloads);
    expect(output).toContain("/shop/web is deployed and healthy");
    expect(output).toContain('"http://shop-web.prod.apps.internal"');
    expect(JSON.stringify(metronome.jobs.get("shop.report"))).toContain("curl http://shop-api.prod.apps.internal/v1");

    const { stack, cluster } = newCluster({ machineDefaults: { access: MachineAccess.ssh({ strictHostKeyChecking: false }) } });
    cluster.addAgentPool("Dedicated", { dedicated: true });
    addWorkloads(cluster);
    for (const name of ["Api", "Web", "Worker"]) {
      const { definition } = inputOf(stack, `Cluster/${name}`);
      expect(marathon.requests.find(({ body }) => body?.id === definition.id)?.body).toEqual(ofTeam(definition));
    }
  });

  test("rolls back a broken release, and sends no other definition", async () => {
    const { progress } = marathon;
    marathon.progress = (app, polls) => progress(app, app.cmd === "broken" ? 0 : polls);
    marathon.requests.length = 0;

    await expect(apply((cluster) => addWorkloads(cluster, "broken"))).rejects.toThrow(/rolled\s+back/);
    expect(marathon.apps.get("/shop/web")?.definition.cmd).toBe("serve");
    expect(marathon.requests.filter(({ path }) => path.includes("worker"))).toEqual([]);
  });

  test("refuses the plan of a public route that the cluster cannot serve", async () => {
    const options = { image: "shop:1", port: 80, routes: [{ internetFacing: true }] };
    await expect(apply((cluster) => cluster.addApplication("Public", options))).rejects.toThrow("has no public routes");
  });

  test("asks for each definition again after the share has changed, and otherwise for none", async () => {
    await apply(addWorkloads);
    expect(await apply(addWorkloads)).toContain("0 added, 0 changed, 0 destroyed");

    await platform.publish({ ...PUBLISHED, additions: "changed", allowed: { taskRoles: ["web"] } });
    expect((await apply(addWorkloads)).match(/\S+ is up to date/g)).toHaveLength(4);
  });

  test("refuses the plan of a renamed application outside the share, and removes nothing", async () => {
    const renamed = (cluster: IMesosCluster) => cluster.addApplication("Store", { image: "shop:1", taskRoleName: "wbe" });
    await expect(apply(renamed)).rejects.toThrow(/taskRoleName\s+must\s+be\s+in\s+the\s+share/);
    expect([...marathon.apps.keys()].sort()).toEqual(["/shop/api", "/shop/web", "/shop/worker"]);
  });

  test("removes the last definitions, unless they are retained", async () => {
    await apply();
    expect([...marathon.apps.keys(), ...metronome.jobs.keys()]).toEqual(["/shop/worker"]);
  });
});
