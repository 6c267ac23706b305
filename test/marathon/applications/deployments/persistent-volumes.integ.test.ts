import { execFileSync } from "child_process";
import { existsSync, readFileSync } from "fs";
import { join } from "path";
import { Duration, MarathonGroup, RemovalPolicy, Size } from "../../../../lib";
import { pythonProgram } from "../../../../lib/bundler/program";
import { PASS_CONSENT } from "../../../../lib/remote/consent";
import { FAKE_CLOCK } from "../../../fakes/fake-clock";
import { FakeMarathon } from "../../../fakes/marathon/fake-marathon";
import { PYTHONS } from "../../../support/programs/pythons";
import { runEach } from "../../../support/programs/run-each";
import { removalsOf, runScript, scriptOf } from "../../../support/steps/run-step";
import { temporaryFolder } from "../../../support/tools";
import { ENDPOINT, marathonWithAccess, WITH_VOLUMES } from "../applications";
import { GroupOptions } from "../groups";

const volumes = [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }];
const DB = { id: "/shop/db", cmd: "run-db", container: { volumes } };
const WEB = { id: "/shop/web", cmd: "run-web" };

const folder = temporaryFolder();
let server: FakeMarathon;
let address: string;

beforeEach(async () => {
  server = new FakeMarathon("1.11.24", undefined, { features: [], role: "marathon" });
  address = `http://127.0.0.1:${await server.listen()}`;
});
afterEach(async () => {
  await server.close();
  expect(server.violations).toEqual([]);
});

const running = () => [...server.apps.keys(), ...server.pods.keys()].sort();

function shop(options: Partial<GroupOptions>) {
  const { stack, marathon } = marathonWithAccess(undefined, WITH_VOLUMES);
  new MarathonGroup(stack, "Shop", { marathon, id: "/shop", timeout: Duration.seconds(1), ...options });
  return stack;
}

const run = (script: string, words = "") => runScript(script, "python3", { [ENDPOINT]: address, '"$@"': words });
const deploy = (options: Partial<GroupOptions>, words?: string) =>
  run(scriptOf(shop(options), "Shop/Deployment/values/Resource"), words);

/** Runs a removal with the input that every release has stored. */
async function remove(kind: string, id: string, words: string[] = [], python = "python3") {
  const input = JSON.stringify({ endpoints: [address], seconds: 60, kind, id, force: false, ifLeft: "send DELETE" });
  return (await runEach(python, FAKE_CLOCK + pythonProgram("api.remove_application"), [{ input, words }]))[0];
}

function addPod(id: string): void {
  const container = { name: "db", resources: { cpus: 0.1, mem: 32 }, volumeMounts: [{ name: "data", mountPath: "data" }] };
  const body = { id, containers: [container], volumes: [{ name: "data", persistent: { size: 1 } }] };
  expect(server.reply({ method: "PUT", path: `/v2/pods${id}`, query: new URLSearchParams("force=false"), body })[0]).toBe(200);
}

describe("a removal", () => {
  beforeEach(async () => {
    await deploy({ applications: [DB, WEB] });
    addPod("/shop/inner/pod");
  });

  test.each(PYTHONS)("with %s changes nothing until each owner of a volume is named", async (python) => {
    expect(await remove("groups", "/shop", ["accept=/shop/db"], python)).toMatchObject({
      status: 1,
      stderr:
        "mesos-constructs: removing /shop/inner/pod would delete the data in persistent volumes, without a snapshot. " +
        "To keep the data, keep each ID in the code; to give it up, apply again with the environment variable " +
        "MESOS_CONSTRUCTS_ACCEPT_LOSS=/shop/db,/shop/inner/pod\n",
    });
    expect(running()).toHaveLength(3);

    const { stdout } = await remove("groups", "/shop", ["accept=/shop/db", "accept=/shop/inner/pod"], python);
    expect(stdout).toContain("warning: deleting the persistent volumes of /shop/db\n");
    expect(running()).toEqual([]);
  });

  test.each([
    ["apps", DB.id, "accept=/shop"],
    ["apps", DB.id, "own=pods:/shop/db"],
    ["apps", DB.id, "own=groups:/shop"],
    ["pods", "/shop/inner/pod", "accept=/shop/db"],
  ])("of %s %s fails despite %s", async (kind, id, word) => {
    expect(await remove(kind, id, [word])).toMatchObject({ status: 1, stderr: expect.stringContaining(`removing ${id} would`) });
    expect(running()).toHaveLength(3);
  });

  test("keeps what has moved, even with consent", async () => {
    const words = ["own=apps:/shop/db", "elsewhere=apps:/shop/web", "accept=/shop/db", "accept=/shop/inner/pod"];
    expect(await remove("groups", "/shop", words)).toMatchObject({ status: 0 });
    expect(running()).toEqual([DB.id, WEB.id]);
  });

  test.each([
    [undefined, [DB.id, "/shop/inner/pod"]],
    [RemovalPolicy.DESTROY, []],
  ])("in a destroy with the policy %s leaves %j", async (removalPolicy, left) => {
    const removals = removalsOf(shop({ applications: [DB, WEB], removalPolicy }), "Marathon/Told/Resource");
    expect(await run(removals["group /shop"])).toMatchObject({ status: 0 });
    expect(running()).toEqual(left);
  });
});

describe("the deployment of a group", () => {
  test.each([
    [RemovalPolicy.RETAIN, "", 1, [DB.id, WEB.id]],
    [undefined, "accept=/shop/db", 0, [WEB.id]],
    [RemovalPolicy.DESTROY, "", 0, [WEB.id]],
  ])(
    "that drops a database with the policy %s and the consent '%s' exits with %d",
    async (removalPolicy, words, status, left) => {
      await deploy({ applications: [DB, WEB] });
      expect(await deploy({ applications: [WEB], removalPolicy }, words)).toMatchObject({ status });
      expect(running()).toEqual(left);
    },
  );

  test("needs consent for a pod only if it removes the pod's group", async () => {
    ["/shop/pod", "/shop/inner/pod"].forEach(addPod);
    expect((await deploy({ applications: [WEB] })).stderr).toMatch(/ACCEPT_LOSS=\/shop\/inner\/pod\n$/);

    await deploy({ applications: [WEB] }, "accept=/shop/inner/pod");
    expect(running()).toEqual(["/shop/pod", WEB.id]);
  });

  test.each([
    [
      "keeps a new database",
      [WEB],
      "",
      "no rollback, because it would delete the persistent volumes of /shop/db",
      [DB.id, WEB.id],
    ],
    ["deletes a new database with consent", [WEB], "accept=/shop/db", "rolled back", [WEB.id]],
    ["needs no consent for an older database", [DB, WEB], "", "rolled back", [DB.id, WEB.id]],
  ])("with rollback %s", async (_, applications, words, message, left) => {
    await deploy({ applications });
    const { progress } = server;
    server.progress = (app, polls) => progress(app, app.cmd === "broken" ? 0 : polls);

    const { stderr } = await deploy({ applications: [DB, { ...WEB, cmd: "broken" }], rollback: true }, words);
    expect(stderr).toContain(message);
    expect(running()).toEqual(left);
  });
});

test.each([
  ["destroy -auto-approve", true],
  ["apply -destroy", true],
  ["apply destroy", false],
])("terraform %s counts as a destroy: %s", (command, expected) => {
  const env = { PATH: process.env.PATH, CONSENT_FILE: join(folder, "destroy"), PASS_CONSENT };
  execFileSync("/bin/sh", ["-c", 'sh -c "$PASS_CONSENT"; true', "terraform", ...command.split(" ")], { env });
  expect(existsSync(env.CONSENT_FILE)).toBe(expected);
});

test("a step gets only plain names, and no consent of an earlier apply", () => {
  const file = join(folder, "consent");
  const pass = (names: string) =>
    execFileSync("/bin/sh", ["-c", PASS_CONSENT], {
      env: { PATH: process.env.PATH, CONSENT_FILE: file, MESOS_CONSTRUCTS_ACCEPT_LOSS: names },
    });

  pass("/shop/db, * a;b,/pod");
  expect(readFileSync(file, "utf8")).toBe("accept=/shop/db accept=/pod ");

  pass("");
  expect(existsSync(file)).toBe(false);
});
