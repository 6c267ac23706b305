import { readFileSync } from "fs";
import { runInThisContext } from "vm";
import { TerraformStack } from "cdktf";
import { Attributes, triggersOf } from "../../../cli/cluster/state";
import {
  MarathonApplication,
  MarathonGroup,
  MarathonService,
  MesosMasters,
  MesosQuota,
  MesosReservation,
  MesosResources,
  MesosRoleWeight,
  MetronomeJob,
  MetronomeService,
  Secret,
} from "../../../lib";
import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { COMMAND } from "../../../lib/core/command";
import { DriftingCluster, settingsState } from "../../fakes/operations/drifting-cluster";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { STATE_METADATA } from "../../fakes/operations/fake-terraform";
import { PYTHONS } from "../../support/programs/pythons";
import { withWorkers } from "../deployed-stack";

jest.setTimeout(120_000);

const SHOP = [
  { id: "/shop/db", cmd: "store", autoscaled: true },
  { id: "/shop/api", cmd: "answer", dependencies: ["/shop/db"] },
];

function fill(stack: TerraformStack, instances = 2): void {
  withWorkers({}, { marathon: { readyForSecrets: true } })(stack);
  const [masters, marathon] = ["Masters", "Marathon"].map((id) => stack.node.findChild(id)) as [MesosMasters, MarathonService];
  const metronome = new MetronomeService(stack, "Metronome", { masters });
  const secretEnv = { PASSWORD: Secret.unsafePlainText("first-value") };
  new MarathonApplication(stack, "Web", { marathon, id: "/web", cmd: "12", instances, env: { MODE: "a" }, secretEnv });
  new MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications: SHOP });
  new MetronomeJob(stack, "Report", { metronome, id: "report", cmd: "true", schedule: { id: "nightly", cron: "0 3 * * *" } });
  new MesosQuota(stack, "Quota", { masters, role: "dev", limits: { cpus: 4 } });
  new MesosRoleWeight(stack, "Weight", { masters, role: "dev", weight: 2 });
  new MesosReservation(stack, "Reserved", {
    masters,
    agent: "agents-0001",
    role: "db",
    resources: MesosResources.parse("cpus:1"),
  });
}

let cluster: FakeCluster;
let world: DriftingCluster;
let state: ReturnType<typeof settingsState>;
/** What the services have after a deployment. */
let healthy: { apps: object[]; job: object; resources: object[]; quotas: object[] };

const run = (...args: string[]) => cluster.run("drift", ...args);
const linesOf = async (...args: string[]) => (await run(...args)).stdout.split("\n").filter((line) => /^[ ~+?]/.test(line));
const writes = () => [...world.marathon.writes, ...world.metronome.writes, ...world.mesos.changes];
const edit = (id: string, fields: object) =>
  world.marathon.addDeployed({ ...world.marathon.apps.get(id)?.definition, id, ...fields });
const editFile = (hostname: string, name: string, ...restarts: string[]) =>
  world.drift.set(hostname, { differences: [{ kind: "file", name, changes: ['"a" -> "b"'], restarts }] });

function markWeb(history: object): void {
  const [web, attributes] = [...state].find(([, { triggers }]) => (triggers as { id?: string })?.id === "/web") ?? ["", {}];
  cluster.terraform.state.set(web, {
    ...attributes,
    [STATE_METADATA]: { ...(attributes[STATE_METADATA] as object), ...history },
  });
}

async function start(): Promise<void> {
  world = await new DriftingCluster(cluster).start(state);
}

beforeAll(async () => {
  cluster = await FakeCluster.start();
  state = settingsState(cluster.deploy(fill), cluster);
  await start();
  // As after the restore of an empty cluster.
  const { status, stdout, stderr } = await run("--repair", "--yes");
  expect(status === 0 ? stdout : stdout + stderr).toMatch(/The cluster is as it was deployed/);
  const { marathon, metronome, mesos } = world;
  const apps = [...marathon.apps.values()].map(({ definition }) => definition);
  healthy = { apps, job: metronome.jobs.get("report") as object, resources: mesos.agent.resources, quotas: mesos.quotas };
  await world.stop();
});
beforeEach(async () => {
  await start();
  const { apps, job, resources, quotas } = JSON.parse(JSON.stringify(healthy));
  apps.forEach((app: never) => world.marathon.addDeployed(app));
  world.marathon.groups.set("/shop", []);
  world.metronome.jobs.set("report", job);
  Object.assign(world.mesos, { quotas }).agent.resources = resources;
  world.mesos.weights.dev = 2;
});
afterEach(() => world.stop());
afterAll(() => cluster.stop());

test.each(PYTHONS)("finds each kind of change with %s, changes nothing, and repairs all of them", async (python) => {
  world.python = python;
  edit("/web", { instances: 5 });
  world.marathon.apps.delete("/shop/db");
  world.metronome.jobs.delete("report");
  world.mesos.quotas = [{ role: "dev", limits: { cpus: { value: 9 } } }];
  world.mesos.weights.dev = 7;
  world.mesos.agent.resources = [{ name: "cpus", type: "SCALAR", scalar: { value: 8 }, role: "*" }];
  ["agents-0001", "agents-0002", "agents-0003"].forEach((name) => editFile(name, "/etc/flag"));
  const found = await run();
  expect([found.status, ...found.stdout.split("\n").sort()]).toEqual([
    2,
    ...[
      "Differences (running -> deployed):",
      '~ file /etc/flag on agents-0001..agents-0003: "a" -> "b"',
      "~ quota of role dev: limit cpus 9 -> 4",
      "~ weight of role dev: 7 -> 2",
      "~ reservation for role db at agents-0001.mesos.example.internal: cpus 1: unreserved -> reserved",
      "~ application /web: instances: 5 -> 2",
      "+ application /shop/db: missing",
      "+ job report: missing",
      "",
      `To restore the deployed state, run ${COMMAND} drift --repair`,
      "",
    ].sort(),
  ]);
  expect([...writes(), ...cluster.events]).toEqual([]);
  expect(await run("--repair", "--yes")).toMatchObject({ status: 0 });
  expect(world.marathon.apps.get("/web")?.definition).toMatchObject({
    cmd: "12",
    instances: 2,
    env: { PASSWORD: "first-value" },
  });
  expect([...world.marathon.violations, ...world.metronome.violations]).toEqual([]);
});

test("is silent about a cluster as it was deployed, whatever the code or an autoscaler has changed since", async () => {
  cluster.project.synthesize((stack) => fill(stack, 9));
  edit("/shop/db", { instances: 7 });
  expect(await run()).toEqual({ status: 0, stdout: "", stderr: "" });
  // One program for each service, which asks a fixed number of questions.
  expect(world.storedTexts.filter((text) => text.includes('"definitions":'))).toHaveLength(3);
  expect(world.marathon.requests.map(({ path }) => path).sort()).toEqual(["/v2/apps", "/v2/groups", "/v2/pods"]);
});

test("shows no secret, and lets none reach Systems Manager", async () => {
  const env = { MODE: "hunter2-mode", PASSWORD: "hunter2-rotated", EXTRA: "hunter2-extra" };
  edit("/web", {
    env,
    cmd: "mysql -phunter2 34 db://me:hunter2-url@db 1234567890 a",
    labels: { API_TOKEN: "4321", note: "hunter2" },
    fetch: [{ uri: "https://hooks.example/hunter2" }],
  });
  Object.assign(world.metronome.jobs.get("report")?.definition.run ?? {}, { cmd: "true hunter2" });
  const { stdout, stderr } = await run("--repair", "--yes");
  expect(stdout).toContain("~ application /web: env.PASSWORD: changed");
  expect(stdout).toContain('~ application /web: cmd: "(hidden) 34 (hidden)" -> "12"');
  expect(stdout).toContain('~ job report: run.cmd: "true (hidden)" -> "true"');
  expect(stdout).not.toContain("4321");
  expect([stdout, stderr, ...world.storedTexts].filter((text) => text.includes("hunter2"))).toEqual([]);
  edit("/web", { cmd: "edited" });
  markWeb({ sensitive_attributes: [[{ type: "get_attr", value: "triggers" }]] });
  expect(await linesOf()).toEqual(["~ application /web: cmd: (secret) -> (secret)"]);
});

test("lists what is in no stack apart, and a repair keeps it", async () => {
  edit("/shop/extra", { cmd: "theirs" });
  edit("/shop/api", { cpus: 3 });
  world.marathon.groups.set("/shop", ["/web"]);
  world.metronome.jobs.set("theirs", { definition: { id: "theirs", run: { cmd: "true" } }, schedules: [] });
  Object.assign(world.metronome.jobs.get("report")?.schedules[0] ?? {}, { id: "hourly" });
  world.mesos.weights.other = 3;
  world.drift.set("node-1", { added: ["/etc/mesos-master/extra"] });
  const { status, stdout } = await run("--repair", "--yes", "--json");
  const { differences, unmanaged } = JSON.parse(stdout);
  expect([status, writes(), cluster.events]).toEqual([2, ["PUT /v2/apps/shop/api"], []]);
  expect(differences).toEqual([
    { kind: "file", name: "/etc/mesos-master/extra", machine: "node-1", changes: ["added"], manualFix: expect.any(String) },
    { kind: "group", name: "/shop", changes: ['/shop.dependencies: ["/web"] -> unset'], manualFix: expect.any(String) },
    { kind: "job", name: "report", changes: ["schedule nightly is missing"], manualFix: expect.any(String) },
  ]);
  expect(unmanaged).toEqual([
    { kind: "weight", name: "of role other" },
    { kind: "application", name: "/shop/extra" },
    { kind: "job", name: "theirs" },
    { kind: "schedule", name: "hourly of report" },
  ]);
});

test("does not call clean what it could not check", async () => {
  markWeb({ status: "tainted" });
  edit("/web", { instances: 5 });
  cluster.terraform.state.set(cluster.machine("agents-0001").step, { triggers: { instance: "i-earlier" } });
  cluster.machine("agents-0002").isReachable = false;
  cluster.machine("agents-0003").power = "stopped";
  cluster.group.members[0].version = 0;
  cluster.machines.forEach(({ broken }) => broken.add("metronome"));
  world.mesos.cannedResponses["GET /slaves"] = Array(2).fill([403, ""]);
  const { status, stdout } = await run("--repair", "--yes");
  expect([status, writes(), ...stdout.trim().split("\n")]).toEqual([
    1,
    [],
    "Not checked:",
    "? agents-0001: its last update has not finished, or used an older version of the library; deploy the stack mesos",
    "? agents-0002: Connection timed out",
    `? agents-0003: its instance is stopped; run ${COMMAND} status`,
    "? ip-10-0-1-1: it has booted with an earlier configuration; deploy the stack mesos",
    expect.stringMatching(/^\? reservation for role db .* denied access/),
    expect.stringMatching(/^\? what else is in mesos-master: .* denied access/),
    `? everything in metronome of mesos/Node: it is healthy on no machine; run ${COMMAND} status`,
    "? application /web: its last deployment or removal has not finished, or used an older version of the library; deploy the stack mesos",
  ]);
});

test("lists a pool once more, however many of its machines it cannot compare", async () => {
  const { group } = cluster;
  Array.from({ length: 30 }, () => (group.launch().version = 0));
  let listings = 0;
  group.onDescribe = () => void (++listings === 2 && group.members.pop());
  const { unchecked } = JSON.parse((await run("--json")).stdout);
  expect([listings, unchecked.length]).toEqual([2, 29]);
});

test("parses each description once", async () => {
  editFile("agents-0001", "/etc/flag");
  const json: typeof JSON = runInThisContext("JSON");
  const parse = jest.spyOn(json, "parse");
  await run("--repair", "--yes");
  const texts = parse.mock.calls.map(([text]) => text);
  parse.mockRestore();
  const steps = [...cluster.terraform.state.values()]
    .map((step) => triggersOf(step as Attributes)[DESCRIPTION_KEY])
    .filter(Boolean);
  expect(texts.filter((text) => steps.includes(text))).toHaveLength(steps.length);
});

test("fails at a damaged description, and names it", async () => {
  const [address, step] = [...state].find(([, { triggers }]) => (triggers as { id?: string })?.id === "/web") ?? ["", {}];
  const description = JSON.parse((step.triggers as Record<string, string>)[DESCRIPTION_KEY]);
  cluster.terraform.state.set(address, { triggers: { [DESCRIPTION_KEY]: JSON.stringify({ ...description, input: {} }) } });
  expect(await run()).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("cannot read the description of the application /web in the state of mesos"),
  });
});

test("gets the rules of the frameworks without loading cdktf", () => {
  expect(readFileSync(cluster.project.program, "utf8").includes("node_modules/cdktf")).toBe(false);
});

describe("a repair", () => {
  test("needs a confirmation, and a state that is still current", async () => {
    editFile("node-1", "/etc/flag", "mesos-master");
    expect(await run("--repair")).toMatchObject({ status: 1, stderr: expect.stringContaining("add --yes") });
    let pulls = 0;
    cluster.terraform.beforeCommand = () => void cluster.terraform.state.set("null_resource.new", { id: pulls++ });
    expect(await run("--repair", "--yes")).toMatchObject({ status: 1, stderr: expect.stringContaining("has changed since") });
    expect(cluster.events).toEqual([]);
  });

  test("refuses before the question if a step would cost the quorum, and shows the differences", async () => {
    editFile("node-1", "/etc/flag", "zookeeper");
    cluster.machine("node-2").broken.add("zookeeper");
    expect(await run("--repair")).toMatchObject({
      stdout: expect.stringContaining("~ file /etc/flag on node-1"),
      stderr: expect.stringContaining("restarting zookeeper on node-1 would cost the quorum"),
    });
  });

  test("takes the leader last, agents after masters, and drains only where tasks would end", async () => {
    ["node-1", "node-2"].forEach((name) => editFile(name, "/etc/flag", "mesos-master"));
    editFile("agents-0001", "/etc/mesos-slave/attributes/rack", "mesos-agent");
    editFile("agents-0002", "/etc/flag", "mesos-agent");
    editFile("agents-0003", "/etc/docker/daemon.json", "docker");
    Object.assign(cluster.machine("agents-0003"), { agent: "drained", isDrainedByOperator: true });
    editFile("ip-10-0-1-1", "/etc/flag", "mesos-agent");
    editFile("ip-10-0-1-2", "/etc/docker/daemon.json", "docker");
    expect(await linesOf("--repair", "--yes")).toContain(`    --repair leaves this alone; run ${COMMAND} replace ip-10-0-1-2`);
    expect(cluster.events).toEqual([
      ...["repair node-2", "repair node-1", "drain nothing", "repair agents-0003", "undrain nothing"],
      ...["drain agents-0001", "repair agents-0001", "undrain agents-0001"],
      ...["repair agents-0002", "repair ip-10-0-1-1"],
    ]);
  });

  test("drains an agent that restarts with an added attribute, and announces a restart without a drain", async () => {
    editFile("agents-0001", "/etc/flag", "mesos-agent");
    world.drift.set("agents-0001", { ...world.drift.get("agents-0001"), added: ["/etc/mesos-agent/attributes/rack"] });
    editFile("agents-0002", "/etc/docker/daemon.json", "docker");
    cluster.machine("agents-0002").agent = "inactive";
    expect((await linesOf("--repair")).slice(-2)).toEqual([
      "  1. restore agents-0002; restart docker; this can kill tasks on agents-0002 without a drain",
      "  2. drain agents-0001; restore agents-0001; restart mesos-agent",
    ]);
  });

  test("keeps a confirmed drain if an answer of the masters is lost", async () => {
    editFile("agents-0001", "/etc/docker/daemon.json", "docker");
    let questions = 0;
    cluster.losesAnswer = (of) => of === "masters" && ++questions === 2;
    expect(await linesOf("--repair", "--yes")).toContain("  1. drain agents-0001; restore agents-0001; restart docker");
    expect(cluster.events).toEqual(["drain", "repair", "undrain"].map((event) => `${event} agents-0001`));
  });

  test("waits for as many healthy instances as before", async () => {
    ["ip-10-0-1-1", "ip-10-0-1-2"].forEach((name) => editFile(name, "/etc/flag", "mesos-agent"));
    cluster.applications["/web"] = { healthy: 29, wanted: 30 };
    cluster.onEvent = () => void (cluster.applications["/web"].healthy -= 10);
    expect(await run("--repair", "--yes")).toMatchObject({ status: 1, stderr: expect.stringContaining("19 of 30 instances") });
    expect(cluster.events).toEqual(["repair ip-10-0-1-1"]);
  });

  test("shrinks no volume that somebody has grown", async () => {
    const [address, step] = [...state].find(([, { triggers }]) => "resources" in Object(triggers)) ?? ["", {}];
    const description = JSON.parse((step.triggers as Record<string, string>)[DESCRIPTION_KEY]);
    const deploy = (size: number) => {
      description.input.volumes = [{ id: "db", containerPath: "data", size }];
      cluster.terraform.state.set(address, { ...step, triggers: { [DESCRIPTION_KEY]: JSON.stringify(description) } });
    };
    world.mesos.agent.resources.push({ name: "disk", type: "SCALAR", scalar: { value: 100 }, role: "*" });
    deploy(20);
    expect(await run("--repair", "--yes")).toMatchObject({ status: 0 });
    const before = writes();
    deploy(10);
    const { status, stdout } = await run("--repair", "--yes");
    expect([status, writes(), stdout]).toEqual([2, before, expect.stringContaining("put that size into your code")]);
  });

  test("stops at a machine that does not become healthy", async () => {
    ["node-2", "node-3"].forEach((name) => editFile(name, "/etc/flag", "mesos-master"));
    edit("/web", { instances: 5 });
    cluster.onEvent = () => void cluster.machine("node-2").broken.add("mesos-master");
    expect(await run("--repair", "--yes")).toMatchObject({ status: 1, stderr: expect.stringContaining("stopped after waiting") });
    expect([...cluster.events, ...writes()]).toEqual(["repair node-2"]);
  });

  test("restores what an application depends on first", async () => {
    SHOP.forEach(({ id }) => edit(id, { cmd: "edited" }));
    await run("--repair", "--yes");
    expect(writes()).toEqual(["PUT /v2/apps/shop/db", "PUT /v2/apps/shop/api"]);
  });
});
