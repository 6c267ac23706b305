import { runInNewContext } from "node:vm";
import * as mesos from "../../../lib";
import { newStack, Synthesized } from "../../support/cluster";
import { describeWithAws } from "../../support/embedded-aws";
import { scriptIn } from "../../support/stacks/team-machine";
import { synthesizedBy } from "./record/released-library";
import { currentDocument, PUBLISHED, TeamPlatform } from "./team-platform";

const COMMITS = { "0.5.0": "813a043d", "0.6.0": "36d78a36" };

const IMPORT =
  'const cluster = mesos.MesosCluster.fromClusterAttributes(stack, "Cluster", { clusterName: "prod", teamName: "shop" });';
const JOB = 'cluster.addJob("Report", { image: "shop:1", cmd: "report", schedule: { cron: "0 3 * * *" } });';
const WORKER = 'cluster.addApplication("Worker", { image: "worker:1" });';
const web = (cmd: string) => `cluster.addApplication("Web", { image: "shop:1", port: 80, healthCheckPath: "/", cmd: "${cmd}" });`;

/** That document unpacks its own program, which must take this computer for a machine that is set up. */
function releasedDocument(): string {
  const code =
    'new mesos.MesosCluster(stack, "Cluster", { name: "prod", trial: true, metronome: {} }).addTeam("Shop", { jobs: true })';
  const { resource } = synthesizedBy(COMMITS["0.6.0"], code) as { resource: Record<string, Record<string, { content: string }>> };
  const [{ content }] = Object.values(resource.aws_ssm_document);
  const setUp = `sed -i 's|^SIGN_OF_SETUP = .*|SIGN_OF_SETUP = "/"|' "$work/program"`;
  return scriptIn(content).replace(/^.*"\$work\/program" \|\| exit 1$/m, (unpack) => `${unpack}\n${setUp}`);
}

describeWithAws("a team that 0.6.0 has deployed", (aws) => {
  const platform = new TeamPlatform(aws);
  const { marathon, metronome } = platform;
  const deployed = () => [...marathon.apps.keys(), ...metronome.jobs.keys()].sort();
  const commandOfWeb = () => marathon.apps.get("/shop/web")?.definition.cmd;

  function applyWith(version: keyof typeof COMMITS, ...workloads: string[]): Promise<string> {
    platform.terraform.writeJson(synthesizedBy(COMMITS[version], [IMPORT, ...workloads].join("\n")));
    return platform.terraform.apply();
  }

  function applyUpgraded(...workloads: string[]): Promise<string> {
    const stack = newStack("test");
    runInNewContext([IMPORT, ...workloads].join("\n"), { mesos, stack });
    platform.terraform.writeJson(Synthesized.of(stack).json);
    return platform.terraform.apply();
  }

  beforeAll(async () => {
    await platform.start();
    platform.useDocument(releasedDocument());
    await platform.publish({ ...PUBLISHED, version: "0.6.0" });
    await applyWith("0.6.0", web("first"), WORKER, JOB);
  });

  afterAll(() => platform.stop());

  test("releases without its own upgrade after that of the platform", async () => {
    expect([deployed(), commandOfWeb()]).toEqual([["/shop/web", "/shop/worker", "shop.report"], "first"]);
    platform.useDocument(currentDocument());
    await platform.publish(PUBLISHED);

    await applyWith("0.6.0", web("second"), WORKER, JOB);
    expect(commandOfWeb()).toBe("second");
  });

  test("releases with its upgrade, and removes definitions with the requests that 0.6.0 has stored", async () => {
    expect(await applyUpgraded(web("third"))).toContain("/shop/web is deployed and healthy");
    expect([deployed(), commandOfWeb()]).toEqual([["/shop/web"], "third"]);
  });

  test("removes its last application", async () => {
    await applyUpgraded();
    expect(deployed()).toEqual([]);
  });

  test("is asked to upgrade if it returns to 0.5.0", async () => {
    await expect(applyWith("0.5.0", WORKER)).rejects.toThrow(/has\s+version\s+0\.5\.0[^]*upgrade\s+it/);
    expect(deployed()).toEqual([]);
  });
});
