import { execFile } from "child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { promisify } from "util";
import { gzipSync } from "zlib";
import { ClusterSecurity, MachineAccess, MesosAgentPool, MesosMasters, MesosRoleWeight, ZooKeeperEnsemble } from "../../lib";
import { RUN_COMMAND } from "../../lib/contracts/programs/run-command";
import { FAKE_CONCURRENT_SYSTEMS_MANAGER } from "../fakes/fake-systems-manager";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { eventually } from "../support/eventually";

const MASTERS = ["i-1", "i-2", "i-3"];

/** Like an application that waits for its health. */
const WAITS = 'mktemp "$ROOT/started.XXXXXX" > /dev/null; while [ -e "$ROOT/../unhealthy" ]; do sleep 1; done; echo deployed';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "workers-"));
  // On this clock, no probe times out.
  const programs = {
    aws: FAKE_CONCURRENT_SYSTEMS_MANAGER,
    date: "#!/bin/sh\necho 0\n",
    sleep: "#!/bin/sh\nexec /bin/sleep 0.5\n",
  };
  Object.entries(programs).forEach(([name, text]) => writeFileSync(join(folder, name), text, { mode: 0o755 }));
  writeFileSync(join(folder, "unhealthy"), "");
  for (const master of MASTERS) {
    mkdirSync(join(folder, master, "mesos-constructs"), { recursive: true });
    writeFileSync(join(folder, master, "mesos-constructs/health.json"), "");
  }
});
afterEach(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

async function step(instances: readonly string[], script: string, more: object = {}): Promise<string> {
  const env = {
    ...more,
    ...{ PATH: `${folder}:${process.env.PATH}`, TMPDIR: folder, REGION: "eu-west-1", PROFILE: "", ROLE_ARN: "", IF_FAILED: "" },
    ...{ INSTANCE: instances.join(" "), SCRIPT: gzipSync(script).toString("base64"), SECONDS_TO_RUN: "3600" },
  };
  return (await promisify(execFile)("sh", ["-c", RUN_COMMAND], { env })).stdout;
}

const started = () => MASTERS.map((id) => readdirSync(join(folder, id)).filter((name) => name.startsWith("started.")).length);
const placesOf = (id: string) => join(folder, id, "mesos-constructs-steps");
const age = (id: string) => readdirSync(placesOf(id)).forEach((name) => utimesSync(join(placesOf(id), name), 0, 0));

test("Terraform's ten steps start at once, and leave each master a worker for `status`", async () => {
  const steps = Promise.all(Array.from({ length: 10 }, () => step(MASTERS, WAITS).catch(String)));
  await eventually(120, async () => expect(started()).toEqual([4, 4, 2]));
  expect(await step(["i-1"], "echo healthy")).toBe("healthy\n");
  // A step keeps its place for as long as it runs.
  age("i-1");
  expect(await step(MASTERS, 'basename "$ROOT"')).toBe("i-3\n");
  rmSync(join(folder, "unhealthy"));
  expect(await steps).toEqual(Array(10).fill("deployed\n"));
  expect(MASTERS.flatMap((id) => readdirSync(placesOf(id)))).toEqual([]);
});

test("a step with records on its master waits for that master", async () => {
  mkdirSync(placesOf("i-1"));
  ["a", "b", "c", "d"].forEach((name) => writeFileSync(join(placesOf("i-1"), name), ""));
  const output = step(MASTERS, 'basename "$ROOT"', { STICKY: "yes" });
  await eventually(120, async () =>
    expect(readdirSync(join(folder, "i-1")).filter((name) => name.endsWith(".Status")).length).toBeGreaterThan(1),
  );
  age("i-1");
  expect(await output).toMatch(/waits\ni-1\n$/);
});

test("drains, settings, and their removals are such steps", () => {
  const stack = newStack();
  const access = MachineAccess.systemsManager();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), access });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, access, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { masters, access });
  new MesosRoleWeight(stack, "Weight", { masters, role: "a", weight: 2 });
  const synthesized = Synthesized.of(stack);
  const steps = ["null_resource", "terraform_data"].flatMap((type) => Object.entries(synthesized.resources(type)));
  const names = steps.filter(([, each]) => JSON.stringify(each).includes('"STICKY":"yes"')).map(([name]) => name);
  expect(names.map((name) => /removal|size|drain|active|Weight|settings/.exec(name)?.[0]).sort()).toEqual([
    "Weight",
    "active",
    "drain",
    "removal",
    "settings",
    "size",
  ]);
});

test("a step waits while all places are taken, and gets that of a step that was killed", async () => {
  for (const id of MASTERS) {
    mkdirSync(placesOf(id));
    ["a", "b", "c", "d"].forEach((name) => writeFileSync(join(placesOf(id), name), ""));
  }
  const output = step(MASTERS, "echo deployed");
  const probes = () => readdirSync(join(folder, "i-1")).filter((name) => name.endsWith(".Status"));
  await eventually(120, async () => expect(probes().length).toBeGreaterThan(1));
  age("i-2");
  expect(await output).toMatch(/^(mesos-constructs: the machines are busy with other steps, so this one waits\n)+deployed\n$/);
});
