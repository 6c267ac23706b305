import { DockerEngine, Duration, MarathonApplication, MarathonConstraint, MarathonGroup } from "../../../../lib";
import { FakeMarathon } from "../../../fakes/marathon/fake-marathon";
import { Synthesized } from "../../../support/cluster";
import { PYTHONS, pythonNamed } from "../../../support/programs/pythons";
import { printed } from "../../../support/steps/descriptions";
import { removalsOf } from "../../../support/steps/run-step";
import { application } from "../applications";
import { deployGroup, group, GroupOptions, removeGroup, SHOP } from "../groups";

describe("a group in Marathon", () => {
  let marathon: FakeMarathon;
  let address: string;

  async function start(version = "1.11.24") {
    marathon = new FakeMarathon(version);
    address = `http://127.0.0.1:${await marathon.listen()}`;
  }

  afterEach(async () => {
    await marathon.close();
    expect(marathon.violations).toEqual([]);
  });

  test.each([...PYTHONS.map((python) => [python, "1.11.24"]), ["python3", "1.3.14"], ["python3", "1.4.13"]])(
    "is one deployment, and unchanged by a second run: %s, Marathon %s",
    async (command, version) => {
      await start(version);
      const python = pythonNamed(command) ?? command;
      const { status, stdout, stderr } = await deployGroup(address, SHOP, version, python);
      expect([status, stderr]).toEqual([0, ""]);
      expect(stdout.split("\n").slice(0, 6)).toEqual([
        "creating /shop/backend/db",
        "creating /shop/queue",
        "creating /shop/web",
        "creating the group /shop",
        "creating the group /shop/backend",
        "started deployment deployment-1",
      ]);
      expect([...marathon.apps.values()].map(({ deployment }) => deployment)).toEqual([undefined, undefined, undefined]);
      expect(await deployGroup(address, SHOP, version, python)).toMatchObject({
        stdout: expect.stringContaining(
          "/shop is up to date\n/shop is deployed and healthy\n/shop/backend/db runs on agent-0001:31000\n",
        ),
      });
      expect(marathon.writes).toEqual(["PUT /v2/groups/shop"]);
    },
  );

  test("updates and removes applications with one request", async () => {
    await start();
    await deployGroup(address);
    const [web] = SHOP.applications ?? [];
    const changed: GroupOptions = {
      ...SHOP,
      applications: [{ ...web, instances: 3, dependencies: undefined }],
      groups: [{ ...SHOP.groups?.[0], id: "/shop/backend", dependencies: ["/infra"] }],
    };
    const { stdout } = await deployGroup(address, changed);
    expect(stdout.split("\n").slice(0, 4)).toEqual([
      "removing /shop/queue",
      '/shop/web.dependencies: ["/shop/backend"] -> unset',
      "/shop/web.instances: 2 -> 3",
      '/shop/backend.dependencies: ["/infra", "/shop/queue"] -> ["/infra"]',
    ]);
    expect([...marathon.apps].map(([id, { version }]) => [id, version])).toEqual([
      ["/shop/web", 2],
      ["/shop/backend/db", 1],
    ]);
    expect(marathon.writes).toEqual(["PUT /v2/groups/shop", "PUT /v2/groups/shop"]);
  });

  test("loses applications that others added, but not those beside it", async () => {
    await start();
    await deployGroup(address);
    marathon.addDeployed({ id: "/shop/other", cmd: "other" });
    marathon.addDeployed({ id: "/shopping", cmd: "other" });
    expect(await deployGroup(address)).toMatchObject({ stdout: expect.stringMatching(/^removing \/shop\/other\n/) });
    expect([...marathon.apps.keys()].sort()).toEqual(["/shop/backend/db", "/shop/queue", "/shop/web", "/shopping"]);
  });

  test("reports the unhealthy application", async () => {
    await start();
    marathon.progress = ({ id }, polls) => ({ running: id === "/shop/queue" ? 0 : 2, healthy: 0, done: polls > 2 });
    const { status, stderr } = await deployGroup(address, {
      ...SHOP,
      groups: [{ id: "/shop/backend", applications: [{ id: "/shop/backend/db", cmd: "run-db", instances: 2 }] }],
      timeout: Duration.seconds(1),
    });
    expect([status, stderr]).toEqual([
      1,
      expect.stringContaining("timed out after 1 s: /shop/queue: 0 of 1 instances started, 0 healthy\n"),
    ]);
  });

  test("is removed with its applications", async () => {
    await start();
    await deployGroup(address);
    expect(await removeGroup(address)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/\nremoved \/shop\n$/),
    });
    expect([marathon.apps.size, marathon.groups.size]).toEqual([0, 0]);
    expect(await removeGroup(address)).toMatchObject({ status: 0, stdout: "/shop is already removed\n" });
  });
});

describe("a group in a stack", () => {
  test("shows the definition of each application in the plan", () => {
    const { stack } = group();
    const { triggers } = Synthesized.of(stack).resource("null_resource", "Group/Deployment/values/Resource") as {
      triggers: Record<string, string>;
    };
    expect(Object.keys(printed(triggers)).sort()).toEqual(["/shop/backend/db", "/shop/queue", "/shop/web", "dependencies"]);
    expect(triggers.dependencies).toBe('{"/shop/backend":["/shop/queue","/infra"]}');
    expect(Object.keys(removalsOf(stack, "Marathon/Told/Resource"))).toEqual(["group /shop"]);
  });

  test("deploys after its dependencies", () => {
    const { stack, marathon, group: shop } = group();
    const infra = MarathonGroup.fromMarathonGroupAttributes(stack, "Infra", { groupId: "/infra" });
    const applications = [{ id: "/site/web", cmd: "run-web" }];
    new MarathonGroup(stack, "Site", { marathon, id: "/site", applications, dependencies: [shop, infra] });
    const { triggers, depends_on: after } = Synthesized.of(stack).resource("null_resource", "Site/Deployment/values/Resource");
    expect(triggers).toMatchObject({ dependencies: '{"/site":["/shop","/infra"]}' });
    expect(after).toContainEqual(expect.stringMatching(/^null_resource\.Group_Deployment_values_/));
  });

  test.each<[Partial<GroupOptions>, string]>([
    [{ id: "shop" }, "the ID of a group must be an absolute path"],
    [{ id: "/" }, "the ID of a group must be an absolute path"],
    [
      { applications: [{ id: "/web", cmd: "run-web" }] },
      'the IDs in the group /shop must be unique, and one name below the group, got "/web"',
    ],
    [{ applications: [{ id: "/shop/a/web", cmd: "run-web" }] }, 'got "/shop/a/web"'],
    [{ applications: [SHOP, SHOP].map(({ id }) => ({ id: `${id}/a`, cmd: "run-it" })) }, 'got "/shop/a"'],
    [{ applications: [{ id: "/shop/backend", cmd: "run-it" }] }, 'got "/shop/backend"'],
    [{ groups: [{ id: "/other" }] }, 'got "/other"'],
    [{ applications: [], groups: [{ id: "/shop/a" }] }, 'a group must have at least one application, got "/shop"'],
    [{ applications: [{ id: "/shop/a", cmd: "run-it", dependencies: ["b"] }] }, 'the ID of a dependency must be .* got "b"'],
    [{ applications: [{ id: "/shop/a", cmd: "run-it", tty: true }] }, "tty of the application /shop/a requires Marathon >=1.5.0"],
  ])("rejects %j", (options, message) => {
    const version = JSON.stringify(options).includes("tty") ? "1.4.13" : undefined;
    expect(() => group({ ...SHOP, ...options }, version)).toThrow(new RegExp(message));
  });

  test("rejects applications and groups that it would remove, in any order", () => {
    const inner = { id: "/shop/web", cmd: "run-web" };
    const first = group();
    expect(() => new MarathonApplication(first.stack, "App", { marathon: first.marathon, ...inner })).toThrow(
      "[test/App] the ID /shop/web must not be in the group /shop of test/Group, which would remove it",
    );
    expect(
      () => new MarathonApplication(first.stack, "Beside", { marathon: first.marathon, ...inner, id: "/shopping" }),
    ).not.toThrow();
    const applications = [{ id: "/shop/a/b", cmd: "run-it" }];
    expect(() => new MarathonGroup(first.stack, "Inner", { marathon: first.marathon, id: "/shop/a", applications })).toThrow(
      /\/shop\/a must not be in the group \/shop/,
    );
    const second = application(inner);
    expect(() => new MarathonGroup(second.stack, "Group", { marathon: second.marathon, ...SHOP })).toThrow(
      "[test/App] the ID /shop/web must not be in the group /shop of test/Group, which would remove it",
    );
  });

  test("checks the agent pools for each application", () => {
    const rack = MarathonConstraint.unique("rack");
    const made = group({
      id: "/shop",
      applications: [{ id: "/shop/web", container: { docker: { image: "nginx" } } }],
      groups: [{ id: "/shop/a", applications: [{ id: "/shop/a/b", cmd: "run-it", constraints: [rack] }] }],
    });
    made.pool("Pool", {});
    expect(() => Synthesized.of(made.stack)).toThrow(/\/shop\/web requires an agent pool[^]*\/shop\/a\/b must use attributes/);
    made.pool("Docker", { docker: DockerEngine.distribution(), attributes: { rack: "1" } });
    expect(() => Synthesized.of(made.stack)).not.toThrow();
  });
});

test("a new order of a group's applications runs no step again", () => {
  const triggersWith = (...ids: string[]) => {
    const { stack } = group({ id: "/shop", applications: ids.map((id) => ({ id, cmd: "true" })) });
    return Synthesized.of(stack).resource("null_resource", "Group/Deployment/values/Resource").triggers;
  };
  expect(triggersWith("/shop/a", "/shop/b")).toEqual(triggersWith("/shop/b", "/shop/a"));
});
