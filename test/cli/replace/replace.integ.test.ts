import { TerraformResource } from "cdktf";
import { Duration, MachineAccess, MachineImage } from "../../../lib";
import { needsNewInstances } from "../../../lib/contracts/stack/unfit-instances";
import { terraformAddress } from "../../../lib/terraform/dependencies";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { change, tainted } from "../../fakes/operations/fake-terraform";
import { newHosts } from "../../support/stacks/hosts";
import { deployed, DeployedProps } from "../deployed-stack";

const NEW_IMAGE = { image: MachineImage.ami("ami-2") };
/** Waits end after their second reading. */
const IMPATIENT = { access: MachineAccess.ssh({ strictHostKeyChecking: false, healthTimeout: Duration.seconds(1) }) };

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

let hasDefaults = false;

/** Most tests share one synthesis. */
function deploy(props?: DeployedProps): void {
  void (props === undefined && hasDefaults ? cluster.reset() : cluster.deploy(deployed(props)));
  hasDefaults = props === undefined;
}

/** The events without the handovers, which have their own tests. */
const changes = () => cluster.events.filter((event) => !event.startsWith("stop "));
const withAgents = (names: string) => [`drain ${names}`, `replace ${names}`, `undrain ${names}`];

/** Returns the output of a successful run. */
async function replace(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await cluster.run("replace", "--yes", ...args);
  expect(status === 0 ? "" : stderr).toBe("");
  return stdout;
}

/** Returns the error of a run that fails. */
async function failure(...args: string[]): Promise<string> {
  const { status, stderr } = await cluster.run("replace", "--yes", ...args);
  expect(status).toBe(1);
  return stderr.trim().replace(/^[^]*mesos-constructs: /, "");
}

/** Returns the error of a run that changes nothing. */
async function refusal(...args: string[]): Promise<string> {
  const error = await failure(...args);
  expect(cluster.events).toEqual([]);
  return error;
}

test("says that an agent loses its local disks", async () => {
  deploy({ agents: { instanceStore: true, instanceType: "m6id.large" } });
  expect(await replace("agents-0001")).toContain("drained first; loses its local disks");
});

test("replaces the machines for which plans refuse an update, with their new configuration", async () => {
  let policy = "";
  cluster.deploy((stack) => {
    deployed(NEW_IMAGE)(stack);
    policy = terraformAddress(
      new TerraformResource(stack.node.findChild("Node"), "own", { terraformResourceType: "aws_iam_role_policy" }),
    );
  });
  hasDefaults = false;
  const { terraform } = cluster;
  const unfit = ["node-1", "node-2"].map((name) => cluster.machine(name));
  const refusals = () =>
    unfit
      .filter(({ image }) => image === "ami-1")
      .map(({ fqdn }) => `[mesos/Node] ${needsNewInstances("instanceType", fqdn, "of Arm")}`);
  terraform.pendingChanges = cluster.machines.map(({ step }) => change(step, ["update"], { file: "a" }, { file: "b" }));

  terraform.refusals = () => [...refusals(), "This plan would lose data"];
  expect(await refusal()).toContain("This plan would lose data");

  terraform.refusals = refusals;
  terraform.upstreamChanges = [change("aws_iam_role_policy.other", ["update"])];
  expect(await refusal()).toContain("would also update aws_iam_role_policy.other");

  terraform.upstreamChanges = [change(policy, ["update"])];
  expect(await replace("node-2")).toContain("More machines need new instances before you can deploy mesos.");
  expect(await replace()).toContain("has steps for the new machines");
  expect(changes().filter((event) => event !== "update")).toEqual(["replace node-2", "replace node-1"]);
});

describe("order", () => {
  test("replaces voters one at a time with the leaders last, and then drained agents in batches", async () => {
    deploy({ ...NEW_IMAGE, agents: { batchSize: 3 } });
    cluster.leaders = { "mesos-master": "node-1", zookeeper: "node-2" };
    expect(await replace()).toBe(`Step  Machines                  Reason
1     node-3                    image ami-1 -> ami-2
2     node-2                    image ami-1 -> ami-2  hands over the lead of ZooKeeper first
3     node-1                    image ami-1 -> ami-2  hands over the lead of Masters, Marathon first
4     agents-0001..agents-0003  image ami-1 -> ami-2  drained first
5     agents-0004               image ami-1 -> ami-2  drained first
INTERRUPTION: ZooKeeper, the masters, and Marathon will have no leader during an election. Outside a release, tasks keep running.
Marathon's leader exits whenever it loses its connection to ZooKeeper or the leading master, and starts again by itself.
Replaced 7 machines.
`);
    expect(changes()).toEqual([
      ...["replace node-3", "replace node-2", "replace node-1"],
      ...withAgents("agents-0001 agents-0002 agents-0003"),
      ...withAgents("agents-0004"),
      "update",
    ]);
    expect(await replace()).toBe("No machine needs to be replaced.\n");
  });

  test("follows a leader that changes", async () => {
    deploy();
    cluster.onEvent = (event) =>
      void (event === "replace node-2" && (cluster.leaders = { "mesos-master": "node-3", zookeeper: "node-3" }));
    await replace("node-1..node-3");
    expect(changes()).toEqual(["replace node-2", "replace node-1", "replace node-3", "update"]);
  });

  test("starts with a member that is down, even the first master", async () => {
    deploy();
    cluster.leaders = { "mesos-master": "node-3", zookeeper: "node-3" };
    cluster.machine("node-1").power = "stopped";
    await replace("node-2", "node-1");
    expect(changes()).toEqual(["replace node-1", "replace node-2", "update"]);
  });

  test("replaces members that are down although there is no quorum", async () => {
    deploy();
    cluster.machines.filter(({ manifest }) => manifest.kind === "group").forEach((machine) => (machine.power = "stopped"));
    await replace("node-1..node-3");
    expect(changes()).toEqual(["replace node-1", "replace node-2", "replace node-3", "update"]);
  });

  test("drains agents while the first master is down, and leaves the update steps for later", async () => {
    deploy();
    cluster.machine("node-1").power = "stopped";
    expect(await replace("agents-0002")).toContain("Repair node-1 before you deploy it.");
    expect(changes()).toEqual(withAgents("agents-0002"));
  });
});

describe("refusals", () => {
  test("needs a confirmation", async () => {
    deploy();
    const { status, stdout, stderr } = await cluster.run("replace", "node-2");
    expect({ status, events: cluster.events }).toEqual({ status: 1, events: [] });
    expect(stdout).toMatch(/^1 +node-2 +named$/m);
    expect(stderr).toContain("nothing was changed, because there is no terminal for a confirmation; add --yes");
  });

  test("keeps the quorum, also if the machine itself cannot be reached", async () => {
    deploy();
    cluster.machine("node-1").broken.add("zookeeper");
    cluster.machine("node-2").isReachable = false;
    expect(await refusal("node-2")).toBe(
      "replacing node-2 would cost the quorum of ZooKeeper, which needs 2 of 3 members; first repair node-1, for example with npx --no-install mesos-constructs replace node-1",
    );
  });

  test("names a repair that works if two machines each have a vote that the other's quorum needs", async () => {
    deploy();
    cluster.machine("node-1").broken.add("zookeeper");
    cluster.machine("node-2").broken.add("mesos-master");
    expect(await refusal("node-1")).toMatch(/first repair mesos-master on node-2, .* restart mesos-master node-2 \(see docs/);
    expect(await refusal("node-2")).toMatch(/first repair zookeeper on node-1, .* restart zookeeper node-1 \(see docs/);
    cluster.onEvent = (event) => void (/^restart.*node-2/.test(event) && cluster.machine("node-2").broken.clear());
    expect(await cluster.run("restart", "mesos-master", "node-2", "--yes")).toMatchObject({ status: 0 });
    expect(await cluster.run("replace", "node-1", "--yes")).toMatchObject({ status: 0 });
  });

  test("notices a member that fails during the plan", async () => {
    deploy();
    cluster.terraform.beforeCommand = ({ args }) =>
      void (args.some((arg) => arg.startsWith("-target")) && cluster.machine("node-3").broken.add("mesos-master"));
    expect(await refusal("node-2")).toContain("would cost the quorum of Masters");
  });

  test("blames the connection if no machine answers", async () => {
    deploy();
    cluster.machines.forEach((machine) => (machine.isReachable = false));
    expect(await refusal("node-2")).toMatch(
      /^cannot reach any machine, such as node-\d: Connection timed out; make this work: ssh/,
    );
  });

  test("replaces no agent that it cannot drain", async () => {
    deploy();
    ["node-1", "node-2"].forEach((name) => cluster.machine(name).broken.add("mesos-master"));
    expect(await refusal("agents-0001")).toContain("cannot drain agents-0001, because the masters do not answer");
  });

  test("does not stop a single member", async () => {
    deploy({ nodes: 1 });
    expect(await refusal("node-1")).toMatch(
      /needs 1 of 1 members; add members, or accept an outage with terraform .* apply -replace=/,
    );
  });

  test("applies no change that the instance depends on, and drains nothing before it knows", async () => {
    deploy();
    cluster.terraform.upstreamChanges = [change("aws_network_interface.other", ["delete", "create"])];
    expect(await refusal("agents-0001")).toBe(
      "replacing agents-0001 would also replace aws_network_interface.other; deploy mesos first, or undo these changes",
    );
  });

  test("leaves other changes pending", async () => {
    deploy();
    cluster.terraform.pendingChanges = [change("aws_s3_bucket.data", ["delete"], {}, null)];
    expect(await replace("node-2")).toContain("has steps for the new machines, beside your other changes");
    expect(changes()).toEqual(["replace node-2"]);
  });

  test("repeats the step of a failed deployment only on a new machine", async () => {
    deploy();
    const machine = cluster.machine("node-1");
    cluster.terraform.upstreamChanges = [tainted(machine.step)];
    expect(await refusal("agents-0001")).toMatch(/^replacing agents-0001 would also replace null_resource/);
    Object.assign(cluster.terraform, { upstreamChanges: [], pendingChanges: [tainted(machine.step)] });
    expect(await refusal("node-1")).toContain("the stack has undeployed changes for node-1");
    expect(await replace("node-2")).toContain("beside your other changes");
    machine.broken.add("marathon");
    await replace("node-1");
    expect(changes()).toEqual(["replace node-2", "replace node-1", "update"]);
  });

  test("boots only a broken machine with an undeployed configuration", async () => {
    deploy();
    const machine = cluster.machine("node-2");
    cluster.terraform.pendingChanges = [
      change(machine.step, ["delete", "create"], { triggers: { file: "a" } }, { triggers: { file: "b" } }),
    ];
    expect(await refusal("node-2")).toContain("the stack has undeployed changes for node-2");
    machine.power = "stopped";
    expect(await replace("node-2")).toContain("node-2 will boot with changes of the stack that were not deployed yet.");
  });

  test.each([
    [["node-9"], "no deployed machine is named node-9; use one of node-1, node-2, node-3, agents-0001..agents-0004"],
    [["node-3..agents-0001"], "a range must ascend within one group or pool"],
    [["agents-0001"], "mesos/Agents/Nodes has no `access`"],
    [["--volume", "zookeeper"], "--volume needs exactly one machine, got 0"],
    [["node-1", "--volume", "data"], "node-1 has no volume data; use zookeeper or mesos-master"],
  ])("rejects %j", async (args, error) => {
    deploy({ agents: { access: undefined } });
    expect(await refusal(...args)).toContain(error);
  });

  test("rejects an existing host", async () => {
    cluster.deploy((stack) => newHosts(stack, [1]));
    hasDefaults = false;
    expect(await refusal(cluster.machines[0].hostname)).toContain("is an existing host, which Terraform cannot replace");
  });
});

describe("volumes", () => {
  test("replaces a volume in the same apply as its instance, and keeps the other volume", async () => {
    deploy();
    const { volumeIds } = cluster.machine("node-1");
    const before = { ...volumeIds };
    expect(await replace("node-1", "--volume", "zookeeper")).toContain("node-1 copies its data from the other members.");
    expect(changes()).toEqual(["replace node-1 with a volume", "update"]);
    expect(Object.keys(before).filter((name) => before[name] !== volumeIds[name])).toEqual(["zookeeper"]);
  });

  test("needs a quorum of the other members, even if the machine is down", async () => {
    deploy();
    ["node-1", "node-2"].forEach((name) => (cluster.machine(name).power = "stopped"));
    expect(await refusal("node-1", "--volume", "mesos-master")).toContain(
      "the other members have no quorum to copy its data from",
    );
  });

  test("does not give one member an old snapshot", async () => {
    deploy();
    cluster.terraform.newVolume = { snapshot_id: "snap-1" };
    expect(await refusal("node-1", "--volume", "zookeeper")).toContain(
      "must be empty, because a single member with old data can undo writes",
    );
  });
});

describe("health", () => {
  test("stops at a new machine that is not healthy, also in the next run", async () => {
    deploy({ ...NEW_IMAGE, ...IMPATIENT });
    cluster.onEvent = (event) => void (event === "replace node-2" && cluster.machine("node-2").broken.add("marathon"));
    expect(await failure()).toMatch(
      /^stopped after waiting 1 seconds for node-2: marathon is not healthy: .*journalctl -u marathon/,
    );
    expect(await failure()).toContain("for node-2: marathon is not healthy");
    expect(changes()).toEqual(["replace node-2"]);
  });

  test("drains an agent that registers after the last reading, and replaces a dead one", async () => {
    deploy();
    const [late] = ["agents-0001", "agents-0002"].map((name) => cluster.machine(name).broken.add("mesos-agent"));
    cluster.terraform.beforeCommand = ({ args }) => void (args.some((arg) => arg.startsWith("-target")) && late.clear());
    await replace("agents-0001", "agents-0002");
    expect(changes()).toEqual([...withAgents("agents-0001"), "drain nothing", ...withAgents("agents-0002").slice(1), "update"]);
  });

  test("notices an unhealthy application beyond the 200 that status lists", async () => {
    deploy(IMPATIENT);
    cluster.unhealthyApplications = Array.from({ length: 200 }, (_, index) => `/old-${index}`);
    cluster.onEvent = (event) => void (event === "replace node-2" && cluster.unhealthyApplications.push("/web"));
    expect(await failure("node-2")).toContain("for application /web: 1 of 2 instances are healthy");
  });

  test("stops at an application that a step made unhealthy, but not at one that was unhealthy before", async () => {
    deploy(IMPATIENT);
    cluster.unhealthyApplications = ["/old"];
    cluster.onEvent = (event) => void (event === "drain agents-0002" && cluster.unhealthyApplications.push("/web"));
    expect(await failure("agents-0001..agents-0003")).toContain("for application /web: 1 of 2 instances are healthy");
    expect(changes()).toEqual([...withAgents("agents-0001"), ...withAgents("agents-0002")]);
  });

  test("verifies a new machine with the host keys on its console, and prints them", async () => {
    deploy({ access: MachineAccess.ssh({ strictHostKeyChecking: false, hostKeys: { "node-2": "ssh-ed25519 AAAAold" } }) });
    expect(await replace("node-2")).toContain('into `hostKeys`, and deploy mesos:\n  "node-2": "ssh-ed25519 AAAAnew",');
    expect(cluster.sshConfigurations.get("node-2")).toMatch(/^\* ssh-ed25519 AAAAnew\n[^]*^StrictHostKeyChecking yes/m);
    expect(changes()).toEqual(["replace node-2"]);
  });
});

describe("after an interruption", () => {
  test("creates an instance that Terraform has only destroyed", async () => {
    deploy();
    Object.assign(cluster.machine("node-1"), { instanceId: undefined, power: "terminated" });
    expect(await replace()).toMatch(/^1 +node-1 +has no instance$/m);
    expect(changes()).toEqual(["replace node-1", "update"]);
  });

  test("names an instance that Terraform has lost", async () => {
    deploy();
    Object.assign(cluster.machine("node-1"), { instanceId: undefined, instanceIdInEc2: "i-lost" });
    expect(await refusal("node-1")).toContain("run aws ec2 terminate-instances --instance-ids i-lost");
  });

  test("waits for the lock of the state, and says how to remove a stale one", async () => {
    deploy();
    cluster.terraform.beforeCommand = ({ args }) => {
      if (args[0] === "plan" && !args.some((arg) => arg.startsWith("-lock-timeout"))) {
        throw new Error("Error: Error acquiring the state lock\n\nLock Info:\n  ID:        1234\n  Who:       ci@runner");
      }
    };
    const { status, stderr } = await cluster.run("replace");
    expect(status).toBe(0);
    expect(stderr).toContain(
      "for ci@runner to unlock the state. If that Terraform no longer runs: terraform -chdir=cdktf.out/stacks/mesos force-unlock 1234",
    );
  });
});
