/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { cpSync, existsSync, readdirSync } from "fs";
import { join } from "path";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { failuresOf, request, requestsDuring } from "./client";
import { buildImages } from "./image-builds";
import { NewProject } from "./new-project";
import { copyFakeJenkins } from "./packages";
import { README_AGENTS as AGENTS, readmeStackWith } from "./readme-stack";

const SERVERS = ["shop", "api", "catalog"];
const REGISTRY = "localhost:5000";
const SECRETS = '{ TOKEN: Secret.fromParameter("/worker/token") }';

/** They replace the README's shop, whose image is on Docker Hub. */
const workloads = (tag: string) => `import { Secret } from "mesos-constructs";
cluster.addApplication("Shop", { image: "${REGISTRY}/express:${tag}", port: 3000, healthCheckPath: "/", routes: [{ internetFacing: true }] });
cluster.addApplication("Api", { image: "${REGISTRY}/gunicorn:${tag}", port: 8000, healthCheckPath: "/" });
cluster.addApplication("Catalog", { image: "${REGISTRY}/slow:${tag}", port: 8080, healthCheckPath: "/" });
cluster.addApplication("Worker", { image: "${REGISTRY}/worker:${tag}", secretEnv: ${tag === "1" ? "{}" : SECRETS} });
cluster.addJob("Latest", { image: "${REGISTRY}/worker", cmd: "grep release app.py" });
cluster.addJob("Failing", { image: "${REGISTRY}/worker:1", cmd: "exit 3" });`;

describeMachines("the README's stack, with real Mesos, Marathon, Metronome, and Docker", () => {
  jest.setTimeout(3_600_000);
  let project: NewProject;

  const declare = (code: string) => project.write("main.ts", readmeStackWith(code));
  const onAgents = (script: string) => Promise.all(AGENTS.map((agent) => project.onMachine(agent, script)));
  const urls = () => Promise.all(SERVERS.map((name) => project.urlOf(name)));
  const status = async () => (await project.attemptCommand("status", "--all-agents", "--plan-timeout=0")).output;

  async function expectRelease(text: string): Promise<void> {
    for (const url of await urls()) {
      await eventually(60, async () => expect((await request(url)).text).toBe(text));
    }
    expect(await project.command("logs", "/worker")).toContain(text);
  }

  /** These servers do not wait for Traefik after SIGTERM, so each of their instances may lose a second of requests. */
  async function deployWhileServing(situation: string) {
    const addresses = await urls();
    const deployment = project.attemptDeployment();
    const answers = await Promise.all(addresses.map((url) => requestsDuring(url, () => deployment)));

    const lost = answers.map((each) => failuresOf(each).length);
    SERVERS.forEach((name, index) =>
      printFigure(`${situation}: ${name} has lost ${lost[index]} of ${answers[index].length} requests`),
    );
    expect(Math.max(...lost)).toBeLessThanOrEqual(10);
    return deployment;
  }

  beforeAll(async () => {
    project = new NewProject();
    await project.create();
  });
  afterAll(() => project.remove());

  test("boots nine machines", async () => {
    declare("");
    copyFakeJenkins(project.packages);
    cpSync(String(process.env.DOCKER_DEBS), project.packages, { recursive: true });
    await project.boot();

    expect(Object.keys(await project.zones())).toHaveLength(9);
    const version = readdirSync(String(process.env.DOCKER_DEBS)).length > 0 ? /^29\./ : /^20\.10\./;
    expect(await project.onMachine(AGENTS[0], "sudo docker version -f '{{.Server.Version}}'")).toMatch(version);
  });

  test("runs ordinary images from a registry", async () => {
    const images = join(project.root, "images");
    if (!existsSync(join(images, "registry.py"))) {
      await buildImages(images);
    }
    for (const agent of AGENTS) {
      await project.local("run", "--", "sh", "-c", `tar -C "$0" -c images | ssh ubuntu@${agent} tar -x`, project.root);
    }
    await onAgents(
      "cd images && systemctl is-active registry || sudo systemd-run --unit=registry --same-dir python3 registry.py",
    );

    declare(workloads("1"));
    const { status: exitStatus, output } = await project.attemptDeployment();
    expect([exitStatus, output.slice(-600)]).toEqual([0, expect.stringContaining("https://shop.apps.example.com")]);
    await expectRelease("release 1");
  });

  test("serves through a good release of each image, and restarts no service for the first secret", async () => {
    const processes = () => project.onMachine("prod-master-1", "systemctl show -p MainPID marathon marathon-read-only metronome");
    const before = await processes();
    const secret = ["--name=/worker/token", "--type=SecureString", "--value=example", "--overwrite", "--region=eu-west-1"];
    await project.local("run", "--", "aws", "ssm", "put-parameter", ...secret);

    declare(workloads("2"));
    expect(await deployWhileServing("a good release")).toMatchObject({ status: 0 });
    await expectRelease("release 2");
    expect(await processes()).toBe(before);
  });

  test("rolls back a broken release of each image, and names its cause", async () => {
    declare(`${workloads("broken")}\ncluster.addApplication("Typo", { image: "${REGISTRY}/worker:3" });`);
    const { status: exitStatus, output } = await deployWhileServing("a broken release");

    expect(exitStatus).toBe(1);
    expect(output).not.toContain("UnhandledPromiseRejection");
    expect(output).toMatch(/\/shop: last failure .* exited with status 1\n/);
    expect(output).toContain("/api: GET / returns HTTP 404");
    expect(output).toMatch(/\/catalog: .* more than 512 MiB of memory/);
    expect(output).toMatch(/\/worker: last failure .* exited with status 1\n/);
    expect(output).toContain("/typo: the agent cannot pull the image");
    for (const name of [...SERVERS, "worker"]) {
      expect(output).toMatch(new RegExp(`rolled back /${name} .* which is healthy`));
    }

    await expectRelease("release 2");
    expect(await project.command("logs", "/worker", "--previous")).toContain("cannot reach the queue");
  });

  test("pulls latest again, although each agent has it", async () => {
    await onAgents(`echo 1 > images/latest && sudo docker pull ${REGISTRY}/worker && echo 2 > images/latest`);
    expect(await project.command("run", "latest")).toContain("release 2");
  });

  test("answers a container's request for the shop's public name", async () => {
    const fetch = "import urllib.request as web; print(web.urlopen('https://shop.apps.example.com').read())";
    expect(await project.command("run", "/worker", "--", "python3", "-c", fetch)).toContain("b'release ");
  });

  test("names a failing job, and an agent whose Docker is down", async () => {
    expect(await project.attemptCommand("run", "failing")).toMatchObject({ status: 3 });
    await project.onMachine(AGENTS[2], "sudo systemctl stop docker.socket docker");
    const output = await status().finally(() => project.onMachine(AGENTS[2], "sudo systemctl start docker"));

    expect(output).toContain("logs failing");
    expect(output).toMatch(new RegExp(`${AGENTS[2]}.*Docker|Docker.*${AGENTS[2]}`));
  });
});
