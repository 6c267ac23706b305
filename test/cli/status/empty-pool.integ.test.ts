import { AgentScaling } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { addWorkers, withoutAgents } from "../deployed-stack";

const scaling = AgentScaling.between(0, 20, {
  schedules: [
    { cron: "0 7 * * *", minCapacity: 2 },
    { cron: "0 20 * * *", maxCapacity: 0 },
  ],
});

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy((stack) => void addWorkers(withoutAgents(stack), { scaling, image: undefined }));
});
beforeEach(() => {
  cluster.reset();
  cluster.findImage("ami-1");
  cluster.group.limits = { min: 0, max: 0 };
});
afterAll(() => cluster.stop());

test("status shows a healthy cluster without a warning about the pool", async () => {
  const { status, stdout } = await cluster.run("status");
  expect(stdout).toMatch(/^workers +0 running \(desired 0, min 0, max 0\) +- +mesos-agent \(0 of 0 active\)$/m);
  expect(stdout).toMatch(/^Agents +0 of 0 active$/m);
  expect(stdout).not.toContain(": workers:");
  expect(status).toBe(0);
});

test("status says how to wake the pool if an application lacks instances", async () => {
  cluster.unhealthyApplications = ["/web"];
  expect((await cluster.run("status")).stdout).toMatch(
    /^warning: workers: is empty, and waiting tasks do not wake it\n.* update-auto-scaling-group .* --desired-capacity 1 --max-size 20 /m,
  );
});

test("status fails if the pool does not wake", async () => {
  Object.assign(cluster.group, { limits: { min: 0, max: 20 }, desired: 5 }).failLaunch("There is no Spot capacity available.");
  expect(await cluster.run("status")).toMatchObject({
    status: 2,
    stdout: expect.stringContaining("failed: workers: launches fail"),
  });
});

test("replace gives the pool a new image without claiming to have replaced machines", async () => {
  expect((await cluster.run("replace", "--yes")).stdout).toBe("No machine needs to be replaced.\n");
  cluster.findImage("ami-2");
  expect((await cluster.run("replace", "--yes")).stdout).toMatch(
    /^1 +workers +image ami-1 -> ami-2 +empty, so only later launches change\nworkers was empty\. Its next machines get the new image\.\n$/m,
  );
  expect(cluster.group).toMatchObject({ image: "ami-2", members: [] });
});

test.each([
  ["reboot --all --yes", 0, "Rebooted node-1, node-2, node-3."],
  ["replace node-2 --yes", 0, "Replaced 1 machine."],
  ["restart mesos-agent --yes", 1, "mesos-agent runs on no machine, because the pool workers has none in service"],
])("%s exits with %d", async (line, expected, text) => {
  const { status, stdout, stderr } = await cluster.run(...line.split(" "));
  expect({ status, output: stdout + stderr }).toEqual({ status: expected, output: expect.stringContaining(text) });
});
