import { execFile } from "child_process";
import { delimiter } from "path";
import { TerraformOutput } from "cdktf";
import { IMesosCluster, MachineAccess, MesosCluster, RemovalPolicy } from "../../../lib";
import { pythonProgram } from "../../../lib/bundler/program";
import { PublishedTeam, teamParameterName } from "../../../lib/contracts/teams/published";
import { inputOf, newCluster } from "../../cluster/clusters";
import { FAKE_CLOCK } from "../../fakes/fake-clock";
import { FakeProgram, installFake } from "../../fakes/fake-programs";
import { FakeMarathon } from "../../fakes/marathon/fake-marathon";
import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { newStack } from "../../support/cluster";
import { describeWithAws, putParameter } from "../../support/embedded-aws";
import { savedDirectory } from "../../support/inputs/user-files";
import { documentOf, filledScript, withProgram } from "../../support/stacks/team-machine";
import { Terraform } from "../../support/terraform/terraform";

const PUBLISHED: PublishedTeam = {
  format: 1,
  marathon: "eni-down eni-up",
  metronome: "eni-up",
  domain: "prod.apps.internal",
  scheme: "http",
  portSuffix: "",
  publicDomain: "",
  logGroup: "",
};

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

/** The script of the team's document, with these frameworks and a fake clock. */
function documentFor(endpoints: Record<"marathon" | "metronome", string>): string {
  const { stack, cluster } = newCluster();
  cluster.addTeam("Shop", { jobs: true });
  const { script, share } = documentOf(stack, "Cluster/Shop");

  const local = {
    ...share,
    marathon: { ...share.marathon, client: { endpoints: [endpoints.marathon] } },
    metronome: { ...share.metronome, client: { endpoints: [endpoints.metronome] } },
  };
  const program = FAKE_CLOCK + pythonProgram("team.release").replace(/^SIGN_OF_SETUP = .*/m, 'SIGN_OF_SETUP = "/"');
  return withProgram(script, program).replace(/^\{"share": .*/m, () => `{"share": ${JSON.stringify(local)},`);
}

/** An AWS CLI that runs the document on this computer. */
function awsCliWith(document: string): FakeProgram {
  const results: string[][] = [];
  const folder = savedDirectory({});
  const run = ({ request, step }: Record<string, string[]>) =>
    new Promise<string[]>((resolve) => {
      execFile("sh", ["-c", filledScript(document, folder, request[0], step[0])], (error, stdout, stderr) =>
        resolve([error === null ? "Success" : "Failed", stdout, "mesos-constructs-standard-error", stderr]),
      );
    });

  return async ({ args }) => {
    const option = (name: string) => args[args.indexOf(name) + 1];
    expect(option("--region")).toBe("eu-west-1");
    switch (args[1]) {
      case "get-parameter":
        return JSON.stringify(PUBLISHED);
      case "describe-network-interfaces":
        return option("--network-interface-ids") === "eni-up" ? "i-up" : "None";
      case "send-command":
        expect(option("--document-name")).toBe("mesos-constructs.prod.shop");
        return String(results.push(await run(JSON.parse(option("--parameters")))) - 1);
      default: {
        const result = results[Number(option("--command-id"))];
        return { Status: result[0], StandardOutputContent: result[1] }[option("--query")] ?? result.join("\n");
      }
    }
  };
}

describeWithAws("a team's stack, with its document and simulated frameworks", (aws) => {
  const [marathon, metronome] = [new FakeMarathon("1.11.24"), new FakeMetronome("0.6.70")];
  let terraform: Terraform;
  let stopAwsCli: () => void;

  const publish = (values: PublishedTeam) => putParameter(aws(), teamParameterName("prod", "shop"), JSON.stringify(values));

  function apply(declare?: (cluster: IMesosCluster) => unknown): Promise<string> {
    const stack = newStack("shop");
    const cluster = MesosCluster.fromClusterAttributes(stack, "Cluster", { clusterName: "prod", teamName: "shop" });
    declare?.(cluster);
    terraform.write(stack);
    return terraform.apply();
  }

  beforeAll(async () => {
    const folder = savedDirectory({});
    const endpoints = { marathon: `http://127.0.0.1:${await marathon.listen()}`, metronome: await metronome.listen() };
    stopAwsCli = await installFake(folder, "aws", awsCliWith(documentFor(endpoints)));
    await publish(PUBLISHED);

    terraform = new Terraform(folder, aws());
    terraform.variables = { PATH: [folder, process.env.PATH].join(delimiter) };
  });

  afterAll(async () => {
    stopAwsCli();
    await Promise.all([marathon.close(), metronome.close()]);
    expect([...marathon.violations, ...metronome.violations]).toEqual([]);
  });

  test("releases the same definitions as the platform's stack", async () => {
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

    await publish({ ...PUBLISHED, additions: "changed", allowed: { taskRoles: ["web"] } });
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
