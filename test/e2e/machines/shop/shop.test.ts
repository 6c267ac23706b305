/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { setTimeout } from "timers/promises";
import type { Status } from "../../../../cli/commands/status/status";
import { describeMachines } from "../../../support/machine";
import { ShopChecks } from "./shop-checks";
import { AGENT, BIG_AGENT, ShopProject } from "./shop-project";
import { KEY_PARAMETER, READ_PROCESSES, Release, TIMEOUT_SECONDS } from "./shop-stack";

const FIRST_KEY = "7be0c1f94a26d853";
const ROTATED_KEY = "e39a5d07c6b1f248";

const FIRST: Release = { tag: "1", banner: "open" };
const THIRD: Release = { tag: "3", banner: "sale", instances: 2 };
const MOVED: Release = { ...THIRD, tag: "4", pool: "agents" };
const MOVING: Release = { ...MOVED, formerPools: ["big"] };

/** Only one instance can create this table. It replaces an old one, so the rollback must start an instance on the old pool again. */
const STARTS_ONCE = `python -c 'import psycopg; psycopg.connect(autocommit=True).execute("CREATE TABLE once ()")' && exec sh serve.sh`;

describeMachines("an API with Alembic, a worker, and a job from one image, with real Mesos, Marathon, and Metronome", () => {
  jest.setTimeout(3_600_000);
  let project: ShopProject;
  let shop: ShopChecks;

  beforeAll(async () => {
    project = new ShopProject();
    shop = new ShopChecks(project);
    await project.create();
  });
  afterAll(() => project.remove());

  test("boots four machines, and no agent reaches the database", async () => {
    await project.boot();
    await project.createDatabase();
    await project.putSecret(KEY_PARAMETER, FIRST_KEY);
    // Until the move, only one agent is active at a time. So the tests know where each task runs.
    await project.command("drain", BIG_AGENT, "--yes");

    expect(Object.keys(await project.zones())).toHaveLength(4);
    expect(await project.reachesDatabase(AGENT)).toBe(false);
  });

  test("creates the tables before the first release of all three, with the API's role", async () => {
    const untilPrinted = project.watchOutput();
    await shop.deployWithSlowMigration(FIRST, async () => {
      await untilPrinted("migrating to release 1");
      expect(await shop.definitions()).toEqual({ applications: [], jobs: [] });
    });

    await shop.expectAllThree("1", FIRST_KEY);
    expect(await shop.runs()).toEqual([expect.objectContaining({ release: "1", role: await shop.answerTo("/role") })]);
    expect((await project.applications()).filter(({ lastTaskFailure }) => lastTaskFailure)).toEqual([]);
  });

  test("shows a task without Docker no secret of its neighbors below /proc", async () => {
    await shop.deploy({ ...FIRST, hasNeighbors: true });
    const hasKey = async (command: string) =>
      (
        await project.onMachine(
          AGENT,
          `${command} | tr '\\0' '\\n' | grep -ax -e SIGNING_KEY=${FIRST_KEY} -e 'OWN=own value' | sort -u`,
        )
      ).trim();

    // Outside of the task's namespace, its user finds the key.
    expect(await hasKey(`sudo runuser -u tasks -- sh -c 'cd /; ${READ_PROCESSES}'`)).toContain(FIRST_KEY);
    expect(await hasKey("sudo sh -c 'cat /var/lib/mesos/slaves/*/frameworks/*/executors/reader.*/runs/latest/found'")).toBe(
      "OWN=own value",
    );
    await shop.deploy(FIRST);
  });

  test("changes none of the three if the migration fails, and says so", async () => {
    const before = await shop.definitions();
    const { answers, result: output } = await shop.losingNoRequest("a failing migration", () =>
      shop.failToDeploy({ ...FIRST, tag: "broken" }),
    );

    expect(await shop.definitions()).toEqual(before);
    expect(answers).toEqual([expect.stringMatching(/^release 1 /)]);
    await shop.expectAllThree("1", FIRST_KEY);

    const result = output.slice(output.lastIndexOf("The deployment of store failed"));
    expect(result).toMatch(/releaseCommand exited with status 1 .*could not create unique index/);
    expect(result).toContain("Not released: application /api application /worker job report");
    expect(await project.command("logs", "/api")).toContain("could not create unique index");
  });

  test("lets a migration finish during a drain of its agent, and then releases all three", async () => {
    const before = await shop.runs();
    const untilPrinted = project.watchOutput();
    let drain: Promise<string> | undefined;

    await shop.deployWithSlowMigration({ ...FIRST, tag: "2" }, async () => {
      const task = await shop.migrationTask();
      await project.command("drain", "--undo", BIG_AGENT, "--yes");
      drain = project.command("drain", AGENT, "--yes");
      await Promise.race([drain, untilPrinted("waiting for jobs to finish")]);
      // A drain that does not wait kills a task within its grace period of ten seconds.
      await setTimeout(15_000);
      expect(await project.tasksOn(AGENT)).toContain(task);
    });
    await drain;

    await shop.expectAllThree("2", FIRST_KEY);
    expect(await shop.runs()).toHaveLength(before.length + 1);
    expect(await shop.revision()).toBe("add_note");
    expect(await project.tasksOn(AGENT)).toEqual([]);
  });

  test("brings all three back with the old tag, and runs no migration", async () => {
    const before = await shop.runs();
    const { result: output } = await shop.losingNoRequest("a rollback by hand", () => shop.deploy(FIRST));

    await shop.expectAllThree("1", FIRST_KEY);
    expect(await shop.runs()).toEqual(before);
    expect(await shop.revision()).toBe("add_note");
    expect(output).toContain("not running releaseCommand, because this is a rollback");
  });

  test("delivers a rotated secret to all three with one deployment, and keeps it out of the state", async () => {
    const banner = async () => (await project.applications()).find(({ id }) => id === "/banner")?.tasks.map(({ id }) => id);
    const before = await banner();
    await project.putSecret(KEY_PARAMETER, ROTATED_KEY);
    const { result: output } = await shop.losingNoRequest("a rotated secret", () => shop.deploy(FIRST));

    await shop.expectAllThree("1", ROTATED_KEY);
    expect(await banner()).toEqual(before);
    const state = project.state();
    expect(state).toContain(KEY_PARAMETER);
    expect([FIRST_KEY, ROTATED_KEY].filter((key) => `${state}${output}`.includes(key))).toEqual([]);
  });

  test("repeats a deployment that was killed during a slow migration, and starts no second copy", async () => {
    const [runs, definitions] = [await shop.runs(), await shop.definitions()];
    project.declare(THIRD);

    await shop.losingNoRequest("a killed deployment", async () => {
      const { repetition } = await project.holdingMigrations(async () => {
        const untilPrinted = project.watchOutput();
        // Terraform writes its state, with the unfinished step, when a different resource has finished.
        await project.killDeploymentAt(async () => {
          await shop.untilRuns(runs.length + 1);
          await untilPrinted("Cluster/Banner: Creation complete");
          await project.untilStateIsWritten();
        });
        const [task, timeoutHasPassed] = [await shop.migrationTask(), setTimeout(TIMEOUT_SECONDS * 1000)];

        const status: Status = JSON.parse((await project.attemptCommand("status", "--json")).stdout);
        expect(status.pendingChanges).toContainEqual(expect.stringMatching(/^replace \S+Api_ReleaseCommand/));

        const untilRepeated = project.watchOutput();
        const deployment = shop.deploy(THIRD);
        await Promise.race([
          deployment,
          Promise.all([untilRepeated("waiting for the releaseCommand of an earlier"), timeoutHasPassed]),
        ]);
        expect(await shop.migrationTask()).toBe(task);
        expect(await shop.definitions()).toEqual(definitions);
        return { repetition: deployment };
      });
      expect(await repetition).toContain("a new plan runs them again: Cluster/Api releaseCommand");
    });

    await shop.expectAllThree("3", ROTATED_KEY);
    expect(await shop.runs()).toHaveLength(runs.length + 1);
    expect(await shop.revision()).toBe("add_total");
  });

  test("refuses a move in one step", async () => {
    await project.command("drain", "--undo", AGENT, "--yes");

    expect(await shop.failToDeploy(MOVED)).toMatch(/Add \S+ to its formerPools/);
    expect(await project.reachesDatabase(BIG_AGENT)).toBe(true);
  });

  test("rolls back half a move without a failed query, and keeps the old pool's access", async () => {
    const apiTasks = async (agent: string) => (await project.tasksOn(agent)).filter((task) => task.startsWith("api."));
    const before = await apiTasks(BIG_AGENT);
    const broken = { ...MOVING, cmd: STARTS_ONCE };

    const { answers } = await shop.losingNoRequest("a move that is rolled back", async () => {
      expect(await shop.failToDeploy(broken)).toMatch(/rolled back \/api .* which is healthy/);
      const runs = await shop.runs();
      expect(await shop.failToDeploy({ ...broken, formerPools: undefined })).toContain("before their release has succeeded");
      expect(await shop.runs()).toEqual(runs);
    });

    // The old definition names no pool, so the rollback can start its instance on either agent.
    expect(answers.slice(0, 2)).toEqual([
      `release 3 on ${await project.addressOf(BIG_AGENT)}`,
      `release 4 on ${await project.addressOf(AGENT)}`,
    ]);
    expect(answers.slice(2).filter((answer) => !answer.startsWith("release 3 "))).toEqual([]);
    const after = [...(await apiTasks(BIG_AGENT)), ...(await apiTasks(AGENT))];
    expect(after).toHaveLength(2);
    expect(after).not.toEqual(before);
    expect(await project.reachesDatabase(BIG_AGENT)).toBe(true);
    expect((await shop.runs()).at(-1)).toMatchObject({ release: "4", address: await project.addressOf(AGENT) });
  });

  test("moves in two steps that each have a new tag, and then closes the old pool's access", async () => {
    const role = await shop.answerTo("/role");

    await shop.losingNoRequest("a move", async () => {
      // On busy cores, two instances can need more than the short timeout.
      await shop.deploy({ ...MOVING, hasDefaultTimeouts: true });
      expect((await project.tasksOn(BIG_AGENT)).filter((task) => !task.startsWith("banner."))).toEqual([]);
      expect(await project.reachesDatabase(BIG_AGENT)).toBe(true);

      await shop.deploy({ ...MOVED, tag: "5", hasDefaultTimeouts: true });
    });

    await shop.expectAllThree("5", ROTATED_KEY);
    expect(await project.reachesDatabase(BIG_AGENT)).toBe(false);
    expect(await shop.answerTo("/")).toBe(`release 5 on ${await project.addressOf(AGENT)}`);
    expect(await shop.answerTo("/role")).toBe(role);
  });
});
