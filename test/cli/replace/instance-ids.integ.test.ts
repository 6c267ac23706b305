import { Command } from "commander";
import { createProgram } from "../../../cli/program";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { withWorkers } from "../deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(withWorkers());
});
beforeEach(() => cluster.reset());
afterAll(() => cluster.stop());

const idOf = (hostname: string) => String(cluster.all.find((machine) => machine.hostname === hostname)?.instanceId);

/** Runs a command line, in which `@name` stands for the instance ID of a machine. Returns its output, errors, and changes. */
async function run(line: string): Promise<string> {
  const words = line.replace(/@([\w-]*\d)/g, (_, hostname) => idOf(hostname)).split(" ");
  const { status, stdout, stderr } = await cluster.run(...words);
  return `exit ${status}\n${stdout}${stderr}${cluster.events.join("\n")}`;
}

test.each([
  ["drain @agents-0002 --yes", /^exit 0[^]*^drain agents-0002$/m],
  ["reboot @node-2 --yes", /^exit 0[^]*Rebooted node-2\./],
  ["reboot @agents-0001..@agents-0003 --yes", /^exit 0[^]*Rebooted agents-0001\.\.agents-0003\./],
  ["restart zookeeper @node-3 --yes", /^exit 0[^]*Restarted zookeeper on node-3\./],
  ["restart mesos-agent @ip-10-0-1-2 --yes", /^exit 0[^]*Restarted mesos-agent on ip-10-0-1-2\./],
  ["replace @node-2 --yes", /^exit 0[^]*^replace node-2$/m],
  ["replace @agents-0004 --volume mesos-agent --yes", /^exit 0[^]*^replace agents-0004 with a volume$/m],
  ["reboot i-0fff --yes", /^exit 1\n.*no deployed machine has the instance i-0fff, which may have been replaced already/],
])("%s", async (line, expected) => {
  expect(await run(line)).toMatch(expected);
});

test("--accept-loss skips the machine with this instance", async () => {
  cluster.machine("agents-0001").power = "stopped";
  expect(await run("reboot agents-0001 agents-0002 --accept-loss @agents-0001 --yes")).toMatch(
    /^exit 0[^]*Skipping agents-0001, whose loss you have accepted/,
  );
});

test("restore --survivor understands the instance ID like the host name", async () => {
  const byName = await run("restore --lost-quorum --survivor node-1");
  expect(byName).not.toContain("--survivor must be");
  expect(await run("restore --lost-quorum --survivor @node-1")).toBe(byName);
});

test("restore --member understands the instance ID like the host name", async () => {
  const Tags = [{ Key: "Name", Value: "node-2.mesos.example.internal zookeeper" }];
  const Snapshots = [{ SnapshotId: "snap-2", VolumeId: "vol-2", StartTime: "2026-03-01T06:00:00Z", VolumeSize: 1, Tags }];
  cluster.awsOutput = ([, command]) => (command === "describe-snapshots" ? JSON.stringify({ Snapshots }) : undefined);
  const byName = await run("restore --member node-2");
  expect(byName).toContain("gets only the data of node-2");
  expect(await run("restore --member @node-2")).toBe(byName);
});

test("replace continues with an instance that its earlier runs have terminated, and never replaces the next one", async () => {
  const line = `replace ${idOf("node-2")} --yes`;
  const replacements = () => cluster.events.filter((event) => event === "replace node-2").length;
  cluster.onEvent = (event) => {
    if (event === "replace node-2" && replacements() <= 2) {
      cluster.machine("node-2").broken.add("zookeeper");
    }
  };
  // The first two instances never become healthy.
  for (const status of [1, 1, 0]) {
    expect(await run(line)).toMatch(`exit ${status}\n`);
  }
  expect(await run(line)).toMatch(/^exit 1\n.*no other machine has such a name or instance ID/);
  expect(replacements()).toBe(3);
});

// shell.integ.test.ts and logs.integ.test.ts have the cases that need sessions. For `local`, the emulator finds the machines.
test("the help of everything that takes a machine mentions instance IDs", () => {
  const textsOf = (command: Command): string[][] => [
    ...command.registeredArguments.map((each) => [`${command.name()} ${each.name()}`, each.description || command.description()]),
    ...command.options.map(({ flags, description }) => [`${command.name()} ${flags}`, description]),
    ...command.commands.flatMap(textsOf),
  ];
  const found = textsOf(createProgram()).filter(([usage]) => /machine|accept-loss|^shell name/.test(usage));
  expect(found.length).toBeGreaterThan(12);
  expect(found.filter(([, description]) => !description.includes("instance ID"))).toEqual([]);
});
