/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { cpSync, existsSync } from "fs";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { shellQuote } from "../../../../lib/machine/files/formats";
import { DIRECTORY } from "../../../../lib/monitoring/telegraf-role";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { Answer, failuresOf, recentTexts, request, requestsDuring } from "./client";
import { NewProject } from "./new-project";
import { copyFakeJenkins } from "./packages";
import { README_AGENTS, readmeStackWith } from "./readme-stack";
import { buildSdkImage } from "./sdk-image";

/** It answers 500 for 25 seconds, and for good if the agent has the file `sick`. It stops as the manual asks. */
const SERVER = `import http.server, os, signal, socket, threading, time
ready = time.time() + 25
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(500 if time.time() < ready or os.path.exists("/flags/sick") else 200)
        self.end_headers()
        self.wfile.write(socket.gethostname().encode())
signal.signal(signal.SIGTERM, lambda *_: threading.Timer(3, os._exit, [0]).start())
http.server.ThreadingHTTPServer((os.environ.get("LISTEN", "0.0.0.0"), 8000), Handler).serve_forever()`;

const SHOP = {
  image: "123456789012.dkr.ecr.eu-west-1.amazonaws.com/sdks:python",
  cmd: `exec python3 -c ${shellQuote(SERVER)}`,
  port: 8000,
  instances: 2,
  healthCheckPath: "/",
  routes: [{ internetFacing: true }],
  container: { volumes: [{ hostPath: "/tmp/flags", containerPath: "/flags", mode: "RO" }] },
};

interface Container {
  readonly id: string;
  readonly instance: string;
  readonly agent: string;
}

describeMachines("the README's stack with a server that starts slowly, and real Mesos, Marathon, and Docker 29", () => {
  jest.setTimeout(3_600_000);
  let project: NewProject;

  function declare(changes: object = {}): void {
    const code = `import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
new EcrRepository(stack, "Images", { name: "sdks" });
cluster.addApplication("Shop", ${JSON.stringify({ ...SHOP, ...changes })});`;
    project.write("main.ts", readmeStackWith(code));
  }

  const onAgents = (script: string) => Promise.all(README_AGENTS.map((agent) => project.onMachine(agent, script)));
  const status = async () => (await project.attemptCommand("status", "--plan-timeout=0")).output;
  const metric = () => project.onMachine("prod-master-1", `sudo mesos-workload-health ${DIRECTORY}/marathon-health.json`);

  /** A container answers with its ID. */
  async function containers(): Promise<Container[]> {
    const lists = await onAgents(`sudo docker ps --format '{{.ID}} {{.Label "MESOS_TASK_ID"}}'`);
    const all = lists.flatMap((list, index) =>
      [...list.matchAll(/^(\w+) (shop\.[^.]+)/gm)].map(([, id, instance]) => ({ id, instance, agent: README_AGENTS[index] })),
    );
    return all.sort((a, b) => a.instance.localeCompare(b.instance));
  }

  const kill = ({ agent, id }: Container) => project.onMachine(agent, `sudo docker kill ${id} || true`);

  async function untilAllServe(answers: readonly Answer[], count: number): Promise<void> {
    await eventually(240, async () => {
      const ids = (await containers()).map(({ id }) => id);
      expect(ids).toHaveLength(count);
      expect(recentTexts(answers).sort()).toEqual(ids.sort());
    });
  }

  /** Returns the failures, none of which is the answer of a starting server. */
  async function failuresDuring(situation: string, action: (answers: readonly Answer[]) => Promise<unknown>): Promise<string[]> {
    const answers = await requestsDuring(await project.urlOf("shop"), action);
    const failures = failuresOf(answers);
    printFigure(`${situation}: ${failures.length} of ${answers.length} requests failed`);

    expect(failures.filter((failure) => failure.includes(" 500 "))).toEqual([]);
    return failures;
  }

  beforeAll(async () => {
    project = new NewProject();
    await project.create();
  });
  afterAll(() => project.remove());

  test("boots nine machines, and serves from two instances", async () => {
    const layout = join(project.packages, "ecr");
    if (!existsSync(join(layout, "index.json"))) {
      await buildSdkImage(layout);
    }
    copyFakeJenkins(project.packages);
    cpSync(String(process.env.DOCKER_DEBS), project.packages, { recursive: true });
    declare();
    await project.boot();

    expect(Object.keys(await project.zones())).toHaveLength(9);
    expect(await failuresDuring("no change", (answers) => untilAllServe(answers, 2))).toEqual([]);
  });

  test("sends no request to the successor of a killed container until it is healthy", async () => {
    const [victim] = await containers();
    const failures = await failuresDuring("a kill", async (answers) => {
      await kill(victim);
      await untilAllServe(answers, 2);
    });

    // Traefik needs a moment to learn of the kill itself.
    expect(failures.length).toBeLessThanOrEqual(10);
  });

  test("reports two instances that stay unhealthy, in status and in the alarm's metric", async () => {
    expect(await metric()).toContain("failing=0i");
    await onAgents("sudo mkdir -p /tmp/flags && sudo touch /tmp/flags/sick");
    try {
      await Promise.all((await containers()).map(kill));
      await eventually(120, async () => expect(await containers()).toHaveLength(2));
      await setTimeout(40_000);

      expect(await status()).toMatch(/\/shop.*0 of 2 instances are healthy/);
      expect(await metric()).toContain("failing=1i");
      expect((await request(await project.urlOf("shop"))).text).toMatch(/^503 /);
    } finally {
      await onAgents("sudo rm /tmp/flags/sick");
    }
    await eventually(60, async () => expect(await metric()).toContain("failing=0i"));
    await failuresDuring("the recovery", (answers) => untilAllServe(answers, 2));
  });

  test("shows the last lines of a release that crashes, and keeps the old containers", async () => {
    const before = await containers();
    declare({ cmd: "echo cannot reach the database >&2; exit 1" });
    const deployment = project.attemptDeployment();
    expect(await failuresDuring("a release that crashes", () => deployment)).toEqual([]);

    const { status: exitStatus, output } = await deployment;
    expect(exitStatus).toBe(1);
    expect(output).toMatch(/\| cannot reach the database[^]*rolled back \/shop .* which is healthy/);
    // The rollback briefly starts one more, which takes three seconds to stop.
    await eventually(30, async () => expect(await containers()).toEqual(before));
    expect(await status()).toMatch(/\/shop +2 of 2/);
  });

  test("fails a release that listens only on 127.0.0.1", async () => {
    declare({ env: { LISTEN: "127.0.0.1" } });
    const { status: exitStatus, output } = await project.attemptDeployment();

    expect(exitStatus).toBe(1);
    expect(output).toMatch(/listens only on 127\.0\.0\.1[^]*rolled back \/shop .* which is healthy/);
    await failuresDuring("after its rollback", (answers) => untilAllServe(answers, 2));
  });

  test("loses no request in reboot --all", async () => {
    declare();
    await project.deploy();
    const before = await containers();

    expect(await failuresDuring("reboot --all", () => project.command("reboot", "--all", "--yes"))).toEqual([]);
    expect((await containers()).filter(({ id }) => before.some((each) => each.id === id))).toEqual([]);
  });

  // The third instance changes the constraint for zones, so it starts a release. The fourth one only scales.
  test.each([3, 4])("scales to %d instances while the old ones crash", async (instances) => {
    const earlier = (await containers()).map(({ instance }) => instance);
    declare({ instances });
    let hasEnded = false;
    const deployment = project.attemptDeployment().finally(() => (hasEnded = true));

    for (let round = 0; !hasEnded; round++) {
      await Promise.race([setTimeout(20_000), deployment]);
      const victims = (await containers()).filter(({ instance }) => instance === earlier[round % earlier.length]);
      await Promise.all(victims.map(kill));
    }

    expect(await deployment).toMatchObject({ status: 0, output: expect.stringContaining("/shop is deployed") });
    await failuresDuring("after scaling", (answers) => untilAllServe(answers, instances));
  });
});
