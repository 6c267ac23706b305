/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { failuresOf, request, requestsDuring } from "../init/client";
import { BIG_AGENT, OLD_AGENT, ShopProject } from "./shop-project";
import { Release } from "./shop-stack";

const FIRST: Release = { tag: "1", instances: 1, pool: "agents" };
const SCALED: Release = { tag: "3", instances: 2, pool: "agents" };
const MOVED: Release = { ...SCALED, pool: "big" };
const MOVING: Release = { ...MOVED, formerPools: ["agents"] };

/** Only one instance can insert this row. It replaces an old one, so the rollback must start an instance on the old pool again. */
const STARTS_ONCE = `python manage.py shell -c 'Order.objects.create(pk=-1)' && exec sh serve.sh`;

describeMachines("a Django shop, with real Mesos, Marathon, Docker 29, and PostgreSQL", () => {
  jest.setTimeout(3_600_000);
  let project: ShopProject;

  const answerTo = async (path: string) => (await request(new URL(path, await project.urlOf("shop")).href)).text;
  const answerOf = async (tag: string, agent: string) => `release ${tag} on ${await project.addressOf(agent)}`;
  const runs = () => project.query("SELECT address, role FROM orders_run ORDER BY id");
  const columns = () =>
    project.query("SELECT column_name FROM information_schema.columns WHERE table_name = 'orders_order' ORDER BY 1");

  /** Each request opens a connection, and inserts a row. Returns the different answers. */
  async function losingNoRequest(situation: string, action: () => Promise<unknown>): Promise<string[]> {
    const answers = await requestsDuring(await project.urlOf("shop"), action);
    printFigure(`${situation}: ${failuresOf(answers).length} of ${answers.length} requests have failed`);

    expect(failuresOf(answers)).toEqual([]);
    return [...new Set(answers.map(({ text }) => text))];
  }

  async function deploy(release: Release): Promise<string> {
    project.declare(release);
    const { status, output } = await project.attemptDeployment();
    expect([status, output.slice(-4000)]).toEqual([0, expect.anything()]);
    return output;
  }

  /** Returns the output, without the frame and the line breaks of Terraform's errors. */
  async function failToDeploy(release: Release): Promise<string> {
    project.declare(release);
    const { status, output } = await project.attemptDeployment();
    expect(status).toBe(1);
    return output.replace(/[\s│]+/g, " ");
  }

  beforeAll(async () => {
    project = new ShopProject();
    await project.create();
  });
  afterAll(() => project.remove());

  test("boots four machines, and no agent reaches the database", async () => {
    await project.boot();
    await project.createDatabase();

    expect(Object.keys(await project.zones())).toHaveLength(4);
    expect(await project.reachesDatabase(OLD_AGENT)).toBe(false);
  });

  test("creates the tables before the first release, with the shop's pool and role", async () => {
    expect(await deploy(FIRST)).toMatch(/releaseCommand has succeeded[^]*\/shop is deployed and healthy/);

    expect(await columns()).toEqual(["created", "id"]);
    await eventually(30, async () => expect(await answerTo("/")).toBe(await answerOf("1", OLD_AGENT)));
    expect(await runs()).toEqual([`${await project.addressOf(OLD_AGENT)}|${await answerTo("/role")}`]);
    expect(await project.tasksOn(OLD_AGENT)).toEqual([expect.stringMatching(/^shop\./)]);
    expect(await project.reachesDatabase(BIG_AGENT)).toBe(false);
  });

  test("adds a column, and loses no request", async () => {
    const before = await runs();
    const answers = await losingNoRequest("a new column", async () =>
      expect(await deploy({ ...FIRST, tag: "2" })).toContain("Applying orders.0002_order_note... OK"),
    );

    expect(answers).toEqual([await answerOf("1", OLD_AGENT), await answerOf("2", OLD_AGENT)]);
    expect(await columns()).toEqual(["created", "id", "note"]);
    expect(await runs()).toHaveLength(before.length + 1);
  });

  test("changes no instance if the migration fails, and shows its output and its status", async () => {
    const before = await project.tasksOn(OLD_AGENT);
    const answers = await losingNoRequest("a failing migration", async () =>
      expect(await failToDeploy({ ...FIRST, tag: "broken" })).toMatch(
        /\/shop has not changed: releaseCommand exited with status 1 .*IntegrityError: could not create unique index/,
      ),
    );

    expect(answers).toEqual([await answerOf("2", OLD_AGENT)]);
    expect(await project.tasksOn(OLD_AGENT)).toEqual(before);
  });

  test("repeats a deployment that was killed during a slow migration, and starts no second copy", async () => {
    const starts = () => project.query("SELECT last_value FROM slow_starts WHERE is_called");
    await project.query("CREATE SEQUENCE slow_starts; CREATE TABLE slow_may_end ()");
    project.declare({ ...FIRST, tag: "3" });

    const answers = await losingNoRequest("a killed deployment", async () => {
      await project.killDeploymentAt(() => eventually(300, async () => expect(await starts()).toEqual(["1"])));
      const tasks = await project.tasksOn(OLD_AGENT);
      expect(tasks).toEqual([expect.stringMatching(/^run-shop-/), expect.stringMatching(/^shop\./)]);

      const repetition = deploy({ ...FIRST, tag: "3" });
      await Promise.race([repetition, project.untilPrinted("waiting for the releaseCommand of an earlier deployment")]);
      expect(await project.tasksOn(OLD_AGENT)).toEqual(tasks);
      await project.query("INSERT INTO slow_may_end DEFAULT VALUES");
      await repetition;
    });

    expect(answers).toEqual([await answerOf("2", OLD_AGENT), await answerOf("3", OLD_AGENT)]);
    expect(await starts()).toEqual(["1"]);
    expect(await project.tasksOn(OLD_AGENT)).toEqual([expect.stringMatching(/^shop\./)]);
  });

  test("runs no migration for a change of only instances", async () => {
    const before = await runs();
    expect(await deploy(SCALED)).not.toContain("running releaseCommand");

    expect(await project.tasksOn(OLD_AGENT)).toHaveLength(2);
    expect(await runs()).toEqual(before);
  });

  test("refuses a move in one step", async () => {
    expect(await failToDeploy(MOVED)).toMatch(/in two steps: 1\. Add \S+ to its formerPools/);
    expect(await project.reachesDatabase(OLD_AGENT)).toBe(true);
  });

  test("rolls back half a move without a failed query, and keeps the old pool's access", async () => {
    const [before, tasks] = [await runs(), await project.tasksOn(OLD_AGENT)];
    const broken = { ...MOVING, cmd: STARTS_ONCE };
    const answers = await losingNoRequest("a move that is rolled back", async () => {
      expect(await failToDeploy(broken)).toMatch(/rolled back \/shop .* which is healthy/);
      const refusal = await failToDeploy({ ...broken, formerPools: undefined });
      expect(refusal).toContain("before their release has succeeded");
      expect(refusal).not.toContain("running releaseCommand");
    });

    expect(answers).toEqual([await answerOf("3", OLD_AGENT), await answerOf("3", BIG_AGENT)]);
    expect(await project.tasksOn(BIG_AGENT)).toEqual([]);
    expect(await project.tasksOn(OLD_AGENT)).toHaveLength(2);
    expect(await project.tasksOn(OLD_AGENT)).not.toEqual(tasks);
    expect(await runs()).toEqual([...before, `${await project.addressOf(BIG_AGENT)}|${await answerTo("/role")}`]);
  });

  test("moves in two steps without a failed query, and then closes the old pool's access", async () => {
    const role = await answerTo("/role");
    await losingNoRequest("a move", async () => {
      await deploy(MOVING);
      const tasks = await project.tasksOn(BIG_AGENT);
      expect(tasks).toHaveLength(2);
      expect(await project.tasksOn(OLD_AGENT)).toEqual([]);
      expect(await project.reachesDatabase(OLD_AGENT)).toBe(true);

      expect(await deploy(MOVED)).not.toContain("running releaseCommand");
      expect(await project.tasksOn(BIG_AGENT)).toEqual(tasks);
      expect(await project.reachesDatabase(OLD_AGENT)).toBe(false);
    });

    expect(await answerTo("/")).toBe(await answerOf("3", BIG_AGENT));
    expect(await answerTo("/role")).toBe(role);
  });
});
