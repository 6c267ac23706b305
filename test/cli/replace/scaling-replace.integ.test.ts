import { Duration, MachineAccess } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { change, tainted } from "../../fakes/operations/fake-terraform";
import { withWorkers } from "../deployed-stack";

/** Waits end after their second reading. */
const IMPATIENT = {
  access: MachineAccess.ssh({ strictHostKeyChecking: false, healthTimeout: Duration.seconds(1) }),
  maxGracePeriod: Duration.seconds(1),
};

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

const changes = () => cluster.events.filter((event) => !event.startsWith("stop "));

/** Returns the output of a run, or its error. */
async function replace(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await cluster.run("replace", "--yes", ...args);
  return status === 0 ? stdout : `error: ${stderr.trim().replace(/^[^]*mesos-constructs: /, "")}`;
}

describe("outdated machines", () => {
  test("get a newer image after the fixed machines, also without access", async () => {
    cluster.deploy(withWorkers({ image: undefined, access: undefined }));
    cluster.findImage("ami-2");
    cluster.machine("node-2").image = "ami-0";
    expect(await replace()).toBe(`Step  Machines  Reason
1     node-2    image ami-0 -> ami-1
2     workers   image ami-1 -> ami-2  a tenth at a time, new machines first
INTERRUPTION: Marathon may have no leader during an election. Outside a release, tasks keep running.
Marathon's leader exits whenever it loses its connection to ZooKeeper, and starts again by itself.
Replaced 1 machine.
Replaced the old machines of workers.
`);
    expect(changes()).toEqual(["replace node-2", "update", "renew the image of workers"]);
    expect(await replace()).toBe("No machine needs to be replaced.\n");
  });

  test("are replaced by the step alone after it has failed", async () => {
    cluster.deploy(withWorkers({ access: undefined }, { access: undefined }));
    cluster.group.members[0].version = 0;
    cluster.terraform.pendingChanges = [tainted(cluster.group.addresses.steps[0])];
    expect(await replace()).toMatch(/^1 +workers +1 with an old configuration/m);
    expect(changes()).toEqual(["refresh workers"]);
  });

  test("include those that a failed change of the instance types has left", async () => {
    cluster.deploy(withWorkers());
    cluster.group.members[0].type = "m4.large";
    expect(await replace()).toMatch(/^1 +workers +1 with an old configuration/m);
    expect(changes()).toEqual(["refresh workers"]);
  });

  test("make the command fail if they must wait for a deployment", async () => {
    cluster.deploy(withWorkers({ image: undefined }));
    cluster.findImage("ami-2");
    cluster.machine("node-2").image = "ami-0";
    cluster.terraform.pendingChanges = [change("aws_s3_bucket.data", ["update"])];
    expect(await replace()).toMatch(/^error: did not replace the machines of workers, because .*; deploy the stack/);
    expect(changes()).toEqual(["replace node-2"]);
  });

  test("get no other changes of the stack", async () => {
    cluster.deploy(withWorkers({ image: undefined }));
    cluster.findImage("ami-2");
    cluster.terraform.pendingChanges = [change(cluster.group.addresses.group, ["update"])];
    expect(await replace()).toMatch(/^error: the stack has undeployed changes for workers/);
    Object.assign(cluster.terraform, { pendingChanges: [], upstreamChanges: [change("aws_subnet.a", ["update"])] });
    expect(await replace()).toMatch(/^error: replacing workers would also update aws_subnet.a; deploy mesos first/);
    expect(changes()).toEqual([]);
  });
});

test("ends no machine of a group that has suspended its launches", async () => {
  cluster.deploy(withWorkers({ access: undefined }));
  const { group } = cluster;
  group.suspended.push("Launch", "ScheduledActions");
  group.members[0].version = 0;
  for (const names of [[], [group.members[1].hostname]]) {
    expect(await replace(...names)).toMatch(/^error: .* has suspended Launch; run aws .* --scaling-processes Launch --region/);
  }
  expect(changes()).toEqual([]);
});

describe("a named machine", () => {
  test("ends through its group, and the next one only after its replacement is in service", async () => {
    cluster.deploy(withWorkers({ access: undefined }));
    const { group } = cluster;
    const [first, second] = group.members;
    cluster.onEvent = () => {
      expect(group.members.filter(({ lifecycle }) => lifecycle === "InService")).toHaveLength(2);
      const next = group.launch("Pending:Wait");
      let answers = cluster.events.length;
      group.onDescribe = () => void (++answers > 2 && (next.lifecycle = "InService"));
    };
    expect(await replace(first.fqdn, String(second.instanceId), second.hostname)).toMatch(/Replaced 2 machines.\n$/);
    expect(changes()).toEqual(["terminate ip-10-0-1-1", "terminate ip-10-0-1-2"]);
  });

  test("fails with the reason if no replacement starts, and is not terminated twice", async () => {
    cluster.deploy(withWorkers(IMPATIENT));
    cluster.onEvent = () => cluster.group.failLaunch("Max spot instance count exceeded.");
    expect(await replace("ip-10-0-1-1")).toContain(
      "workers: 2 of 3 machines are in service, and the last launch failed: Max spot instance count exceeded",
    );
    cluster.group.launch();
    expect(await replace("ip-10-0-1-1")).toMatch(/Replaced 1 machine.\n$/);
    expect(changes()).toEqual(["terminate ip-10-0-1-1"]);
  });

  test("is skipped if it has left since an interruption, and the next one waits for its replacement", async () => {
    cluster.deploy(withWorkers());
    const { group } = cluster;
    const [first, second] = group.members;
    group.terminate(first);
    const next = group.launch("Pending:Wait");
    let answers = 0;
    group.onDescribe = () => void (++answers > 3 && (next.lifecycle = "InService"));
    cluster.onEvent = () => {
      expect(next.lifecycle).toBe("InService");
      group.launch();
    };
    expect(await replace(first.hostname, second.hostname)).toMatch(
      /^Skipping ip-10-0-1-1: .* misspelled.\n.*\nReplaced 1 machine.$/m,
    );
    expect(changes()).toEqual(["terminate ip-10-0-1-2"]);
  });

  test("must exist, has no volumes, and needs masters", async () => {
    cluster.deploy(withWorkers());
    expect(await replace("i-0abc")).toMatch(/^error: no autoscaling pool has a machine i-0abc/);
    expect(await replace("ip-10-0-1-1", "--volume", "mesos-agent")).toMatch(/^error: ip-10-0-1-1 has no data volumes/);
    ["node-1", "node-2"].forEach((name) => cluster.machine(name).broken.add("mesos-master"));
    expect(await replace("ip-10-0-1-1")).toMatch(/^error: new machines of workers could not register/);
    expect(changes()).toEqual([]);
  });
});

describe("masters", () => {
  test("are replaced while the group changes and its launches fail", async () => {
    cluster.deploy(withWorkers());
    const { group } = cluster;
    cluster.onEvent = () => {
      group.terminate(group.members[0]);
      group.launch("Pending:Wait");
      group.failLaunch("No capacity.");
    };
    await replace("node-2", "node-3");
    expect(changes()).toEqual(["replace node-2", "replace node-3", "update"]);
  });

  test("wait for the group's agents", async () => {
    cluster.deploy(withWorkers({}, { access: IMPATIENT.access }));
    cluster.onEvent = () => void cluster.group.members[1].broken.add("mesos-agent");
    expect(await replace("node-2", "node-3")).toContain("for ip-10-0-1-2: the agent is not registered");
    expect(changes()).toEqual(["replace node-2"]);
  });

  test("do not repeat the pool's failed step", async () => {
    cluster.deploy(withWorkers());
    cluster.terraform.pendingChanges = [tainted(cluster.group.addresses.steps[0])];
    expect(await replace("node-2")).toContain("has steps for the new machines, beside your other changes");
    expect(changes()).toEqual(["replace node-2"]);
  });
});
