/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { cpSync, existsSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { agentIdOf, checkSearches, containersOf, SEARCH_CREDENTIALS } from "../../../../scripts/acceptance-app/shop-reports";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { NeedsProject, SESSION_SECONDS } from "./needs-project";
import { NOISY_LINES, Parts } from "./needs-stack";
import { buildSdkImage } from "./sdk-image";

const FIRST_AGENT = "needs-agents-0001";
const LATER_AGENT = "needs-later-0001";

describeMachines("applications that say what they need, with real Mesos, Marathon, and Docker 29", () => {
  jest.setTimeout(3_600_000);
  let project: NeedsProject;

  /** It has the ID of a task of the first agent, also for a later run on a kept cluster. */
  const earlierTaskFile = () => join(project.root, "earlier-task");

  /** Only one agent takes tasks at any time. */
  async function activeAgent(): Promise<string> {
    const [shop] = await project.reports();
    return project.hostnameOf(agentIdOf(shop));
  }

  async function deploy(parts: Parts = {}): Promise<void> {
    project.declare({ hasShop: true, hasLaterPool: LATER_AGENT in (await project.zones()), ...parts });
    await project.deploy();
  }

  /** The same processes must work with new keys, once the emulated AWS refuses all keys from before the action. */
  async function expectRenewalAfter(action?: () => Promise<unknown>): Promise<void> {
    const before = await project.reports();
    await action?.();
    await setTimeout((SESSION_SECONDS + 5) * 1000);

    const after = await project.reports(15);
    expect(after).toMatchObject(before.map(({ task, caller }) => ({ task, caller })));
    after.forEach(({ keyDigest }, index) => expect(keyDigest).not.toBe(before[index].keyDigest));
  }

  beforeAll(async () => {
    project = new NeedsProject();
    await project.create();
  });
  afterAll(() => project.remove());

  test("boots three machines", async () => {
    const layout = join(project.packages, "ecr");
    if (!existsSync(join(layout, "index.json"))) {
      await buildSdkImage(layout);
    }
    cpSync(String(process.env.DOCKER_DEBS), project.packages, { recursive: true });
    project.declare({});
    await project.boot();

    expect(Object.keys(await project.zones())).toHaveLength(3);
    expect(await project.asRoot(FIRST_AGENT, "docker version -f '{{.Server.Version}}'")).toMatch(/^29\./);
  });

  test("pulls from ECR, gives each SDK its own role, and opens the database's port", async () => {
    await project.setConditions();
    await deploy();

    const [shop, billing] = await project.reports();
    expect(shop.caller).not.toBe(billing.caller);
  });

  test("keeps the database's port closed for other machines", async () => {
    const connect = "timeout 5 bash -c ': < /dev/tcp/needs-traefik-1.needs.mesos.internal/5432'; echo status $?";
    expect(await project.asRoot(FIRST_AGENT, connect)).toContain("status 0");
    expect(await project.asRoot("needs-master-1", connect)).toContain("status 124");
  });

  test("gives a third container no role, even if it copies the variable", async () => {
    checkSearches(await project.asRoot(await activeAgent(), SEARCH_CREDENTIALS));
  });

  test("gives a one-off command the role of its application", async () => {
    const [{ caller }] = await project.reports();
    const program = "import boto3; print(boto3.client('sts').get_caller_identity()['Arn'])";
    expect(await project.command("run", "/shop", "--", "python3", "-c", program)).toContain(caller);
  });

  test("renews expired credentials", () => expectRenewalAfter());

  test("keeps the roles after a restart of the agent's services", async () => {
    const agent = await activeAgent();
    await expectRenewalAfter(() => project.asRoot(agent, "systemctl restart mesos-agent task-credentials.service"));
  });

  // The second outage also brings back an application whose log group has stayed.
  test.each(["silence", "errors"])("starts and kills a task while CloudWatch is down, with %s", async (outage) => {
    const agent = await activeAgent();
    await project.setConditions({ logs: outage });
    try {
      await deploy({ hasNoisyTask: true });
      await eventually(60, async () => expect(await project.command("logs", "/noisy")).toContain(`line ${NOISY_LINES}`));
      const container = (await project.asRoot(agent, containersOf("noisy"))).trim();
      expect(await project.asRoot(agent, `docker inspect -f '{{.HostConfig.LogConfig.Type}}' ${container}`)).toContain("awslogs");

      await deploy();
      await eventually(60, async () => expect(await project.asRoot(agent, "timeout 20 docker ps -q")).not.toContain(container));
      await project.reports();
    } finally {
      await project.setConditions();
    }
  });

  test("has the roles again after a power failure of the agent", async () => {
    const [before] = await project.reports();
    const agent = await activeAgent();
    await project.local("power-off", agent);
    await project.local("power-on", agent);

    const [after] = await project.reports(600);
    expect(after.task).not.toBe(before.task);
    await project.healthyStatus();
  });

  test("works after a drain onto a pool that was added later", async () => {
    const before = await project.reports();
    if (!existsSync(earlierTaskFile())) {
      writeFileSync(earlierTaskFile(), before[0].task);
    }
    await deploy({ hasLaterPool: true });
    const untouched = await project.reports();
    await project.command("drain", FIRST_AGENT, "--yes");

    for (const report of await project.reports()) {
      expect(await project.hostnameOf(agentIdOf(report))).toBe(LATER_AGENT);
    }
    checkSearches(await project.asRoot(LATER_AGENT, SEARCH_CREDENTIALS));
    expect(untouched).toMatchObject(before.map(({ task }) => ({ task })));
  });

  test("has the earlier logs when their agent is gone", async () => {
    const [current] = await project.reports();
    const earlier = readFileSync(earlierTaskFile(), "utf8");
    expect(earlier).not.toBe(current.task);

    await project.local("power-off", FIRST_AGENT);
    try {
      for (const task of [earlier, current.task]) {
        await eventually(30, async () => expect(await project.keptOutput(task)).toContain(`started ${task}`));
      }
      const { output } = await project.attemptCommand("logs", "/shop", "--previous");
      expect(output).toContain("/mesos/needs/applications/shop");
    } finally {
      await project.local("power-on", FIRST_AGENT);
    }
  });
});
