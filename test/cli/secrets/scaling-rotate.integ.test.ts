import { TerraformStack } from "cdktf";
import { certificatesIn, isSignedBy } from "../../../cli/secrets/certificates";
import { outputOf } from "../../../cli/subprocess/subprocess";
import {
  ClusterSecurity,
  DefaultSetting,
  MachineAccess,
  MachineImage,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  ZooKeeperEnsemble,
} from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { FakeMachine } from "../../fakes/operations/fake-machine";
import { change } from "../../fakes/operations/fake-terraform";
import { generateSecrets } from "../../support/aws/generate-secrets";
import { newNetwork } from "../../support/cluster";
import { addWorkers } from "../deployed-stack";

jest.setTimeout(300_000);

const AUTHORITY = "/c/tls/authority";
const SHARED = "/c/tls/workers.mesos.example.internal/mesos-agent/certificate";

let cluster: FakeCluster;
const generated: Record<string, string> = {};

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

const daemons = () => [...cluster.machines, ...cluster.group.members];

async function deploy(props: Partial<MesosAgentPoolProps> = {}, withFixedAgent = false): Promise<void> {
  const stacks: TerraformStack[] = [];
  cluster.deploy((stack) => {
    const options = { size: 1, access: MachineAccess.ssh({ strictHostKeyChecking: false }), image: MachineImage.ami("ami-1") };
    const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...options });
    const security = ClusterSecurity.closed({ parameters: "/c" });
    const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, security });
    addWorkers(masters, props);
    if (withFixedAgent) {
      new MesosAgentPool(stack, "Agents", { masters, ...options });
    }
    stacks.push(stack);
  });
  await generateSecrets(stacks[0], generated);
  Object.entries(generated).forEach(([name, value]) => cluster.secrets.parameters.set(name, value));
  daemons().forEach((machine) => cluster.secrets.installSecrets(machine));
}

/** The machines that cannot verify the master, or that it cannot verify. */
function lockedOut(): string[] {
  const { secrets, machines } = cluster;
  const trusts = (client: FakeMachine, server: FakeMachine) =>
    isSignedBy(secrets.filesOf(server).certificate, secrets.filesOf(client).authority);
  return daemons()
    .filter((each) => !trusts(each, machines[0]) || !trusts(machines[0], each))
    .map(({ hostname }) => hostname);
}

async function rotate(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await cluster.run("rotate", "--yes", ...args);
  return `exit ${status}\n${stdout}${status === 1 ? stderr : ""}`;
}

test("refuses a pool without access before it changes anything", async () => {
  await deploy({ access: undefined, ignoreDefaults: [DefaultSetting.ACCESS] });
  expect(await rotate("--certificates")).toMatch(
    /^exit 1\n.* the running machines of mesos\/Workers\/\w+ cannot get new secrets without `access`; remove DefaultSetting.ACCESS/,
  );
  expect({ parameters: Object.fromEntries(cluster.secrets.parameters), events: cluster.events }).toEqual({
    parameters: generated,
    events: [],
  });
});

test("refuses a pool with undeployed changes", async () => {
  await deploy();
  cluster.terraform.pendingChanges = [change(cluster.group.addresses.template, ["update"])];
  expect(await rotate("--certificates")).toMatch(/^exit 1\n[^]*the stack has undeployed changes for workers/);
});

test("names the frameworks that lose their tasks before it starts", async () => {
  await deploy();
  cluster.withoutCheckpoints = ["batch"];
  expect((await cluster.run("rotate", "--certificates")).stdout).toMatch(/^TASKS END .* no checkpoints: batch\.$/m);
  expect(cluster.events).toEqual([]);
});

test("replaces an expired authority, and restarts all machines together although one fails", async () => {
  await deploy();
  const { secrets, machines, group } = cluster;
  Array.from({ length: 10 }, () => group.launch());
  const [certificate, key] = [generated[AUTHORITY], generated[`${AUTHORITY}-key`]];
  const expired = await outputOf("openssl", (file) => ["x509", "-in", file(certificate), "-signkey", file(key), "-days", "-1"]);
  secrets.parameters.set(AUTHORITY, expired);
  daemons().forEach((machine) => secrets.installSecrets(machine));
  const master = Object.assign(machines[0], {
    certificateExpires: new Date(0),
    certificatePath: "/etc/mesos/tls/mesos-master/authority.pem",
  });
  master.broken.add("mesos-master");
  cluster.onEvent = (event) => (event === "restart zk-1" ? Promise.reject(new Error("Connection closed")) : undefined);
  expect(await rotate("--authority")).toMatch(/^exit 1\nReplaces the expired CA[^]*zk-1: Connection closed/);
  expect(cluster.events.filter((event) => event !== "store")).toHaveLength(daemons().length);
  master.broken.clear();
  cluster.onEvent = () => undefined;
  expect(await rotate()).toMatch(/^exit 0\n[^]*The cluster trusts only the new CA.\n$/);
  expect(lockedOut()).toEqual([]);
});

test("brings a new certificate to machines in service and in standby, and skips those that leave", async () => {
  await deploy();
  const { group, secrets } = cluster;
  const [first, second, third] = group.members;
  [group.launch("Standby"), group.launch("Terminating:Wait")].forEach((member) => secrets.installSecrets(member));
  cluster.onEvent = (event) => {
    if (event === `restart ${second.hostname}`) {
      group.terminate(second);
      throw new Error("Connection closed");
    }
  };
  expect(await rotate("--certificates")).toMatch(/^exit 0\n[^]*^2 +ip-10-0-1-1 +mesos-agent$/m);
  const renewed = secrets.parameters.get(SHARED);
  expect(renewed).not.toBe(generated[SHARED]);
  expect(group.members.filter((member) => secrets.filesOf(member).certificate === renewed)).toEqual([
    first,
    third,
    group.members[2],
  ]);
});

test("renews the certificate of an empty pool for its next machines", async () => {
  await deploy();
  Object.assign(cluster.group, { members: [], desired: 0, limits: { min: 0, max: 0 } });
  expect(await rotate("--authority")).toMatch(/^exit 0\n[^]*The cluster trusts only the new CA.\n$/);
  cluster.secrets.installSecrets(cluster.group.launch());
  expect(cluster.secrets.parameters.get(SHARED)).not.toBe(generated[SHARED]);
  expect(lockedOut()).toEqual([]);
});

test("asks AWS only once about all machines that leave together", async () => {
  await deploy();
  const { group } = cluster;
  let listings = 0;
  group.onDescribe = () => void listings++;
  await rotate();
  const usual = listings;
  const leaving = Array.from({ length: 40 }, () => group.launch());
  listings = 0;
  cluster.onScript = (machine) => {
    if (!leaving.some((member) => member === machine)) {
      return undefined;
    }
    leaving.forEach((member) => (member.lifecycle = "Terminating:Wait"));
    return Promise.reject(new Error("Connection closed"));
  };
  expect(await rotate().finally(() => (cluster.onScript = undefined))).toMatch(/^exit 0/);
  expect(listings).toBe(usual + 1);
});

test("stops at a machine that fails and stays", async () => {
  await deploy();
  cluster.onEvent = (event) => (event.endsWith("1-2") ? Promise.reject(new Error("mesos-agent is not healthy")) : undefined);
  expect(await rotate("--certificates")).toContain("ip-10-0-1-2: mesos-agent is not healthy; correct this");
  expect(cluster.events).not.toContain("restart ip-10-0-1-3");
});

test("waits for the machines that were starting with the old authority, also for fixed ones that do not answer yet", async () => {
  await deploy({}, true);
  const { group, secrets } = cluster;
  const fixed = Object.assign(cluster.machine("agents-0001"), { power: "pending", isReachable: false });
  secrets.installSecrets(group.launch("Pending:Wait"));
  const locked: string[] = [];
  cluster.onEvent = () => void locked.push(...lockedOut());
  cluster.onPause = () => {
    group.advance();
    Object.assign(fixed, { isReachable: fixed.power === "running", power: "running" });
  };
  expect(await rotate("--authority")).toMatch(/^exit 0\n[^]*The cluster trusts only the new CA.\n$/);
  expect(locked).toEqual([]);
  const trusted = new Set(daemons().flatMap((machine) => certificatesIn(secrets.filesOf(machine).authority)));
  expect([...trusted]).toEqual(certificatesIn(String(secrets.parameters.get(AUTHORITY))));
  expect(trusted).not.toContain(certificatesIn(generated[AUTHORITY])[0]);
});

test("stops before the new certificates if a deployment adds an agent", async () => {
  await deploy({}, true);
  const added = new FakeMachine("mesos", cluster.machine("agents-0001").manifest, "agents-0002", 0, 99);
  cluster.onEvent = () => void (cluster.otherAgents = [added]);
  expect(await rotate("--authority")).toMatch(/^exit 1\n[^]*in step 1 of 3[^]*agents-0002\S* joined the cluster during this run/);
  expect(cluster.secrets.parameters.get(SHARED)).toBe(generated[SHARED]);
});

test("keeps the pool's certificate while one machine has executors of the old authority", async () => {
  await deploy();
  cluster.secrets.executors.set(cluster.group.members[1], ["web.1"]);
  expect(await rotate("--authority")).toMatch(/^exit 2\n[^]*\n {2}ip-10-0-1-2: web.1\n/);
  expect(cluster.secrets.parameters.get(SHARED)).toBe(generated[SHARED]);
});

test("refuses a new authority beside the agents of a different group, but not for those of ended machines", async () => {
  await deploy();
  const stranger = cluster.group.launch();
  cluster.group.members.pop();
  cluster.otherAgents.push(stranger);
  expect(await rotate("--authority")).toContain("would lock out ip-10-0-1-4.eu-west-1.compute.internal");
  stranger.agent = "inactive";
  expect((await cluster.run("rotate", "--authority")).stdout).toContain("Replaces the CA");
});

test("drains fixed agents around their restart if a framework uses no checkpoints", async () => {
  await deploy({}, true);
  cluster.withoutCheckpoints = ["batch"];
  expect(await rotate("--certificates")).toMatch(/^exit 0/);
  expect(cluster.events.filter((event) => /drain|agents-0001/.test(event))).toEqual([
    ...["drain", "restart", "undrain"].map((event) => `${event} agents-0001`),
  ]);
});

test("leaves an agent alone that an operator has drained", async () => {
  await deploy({}, true);
  cluster.machine("agents-0001").agent = "drained";
  expect(await rotate("--certificates")).toMatch(/^exit 0/);
  expect(cluster.machine("agents-0001").agent).toBe("drained");
});

describe("the guarded step", () => {
  const ofAgent = () => cluster.events.filter((event) => event.endsWith("agents-0001"));

  beforeEach(() => deploy({}, true));

  test.each([1, 2, 3, 4])("drains although answer %d of the masters is lost", async (lost) => {
    let questions = 0;
    cluster.withoutCheckpoints = ["batch"];
    cluster.losesAnswer = (of) => of === "masters" && ++questions === lost;
    expect(await rotate("--certificates")).toMatch(/^exit 0/);
    expect(ofAgent()).toEqual(["drain", "restart", "undrain"].map((event) => `${event} agents-0001`));
  });

  test("restarts no agent while the masters do not answer", async () => {
    let questions = 0;
    cluster.losesAnswer = (of) => of === "masters" && ++questions > 1;
    expect(await rotate("--certificates")).toMatch(/^exit 1\n[^]*the masters do not answer: Connection timed out/);
    expect(cluster.events.filter((event) => event !== "store")).toEqual(["restart zk-1"]);
  });

  test("refuses before the question if the masters do not answer", async () => {
    cluster.machine("zk-1").broken.add("mesos-master");
    cluster.secrets.parameters.set(SHARED, `${generated[SHARED]}\n`);
    expect((await cluster.run("rotate")).stderr).toMatch(
      /cannot protect the tasks on ip-10-0-1-1, because the masters do not answer/,
    );
  });

  test("does not reactivate an agent that an operator has drained", async () => {
    cluster.withoutCheckpoints = ["batch"];
    cluster.machine("agents-0001").agent = "drained";
    expect(await rotate("--certificates")).toMatch(/^exit 0/);
    expect(ofAgent()).toEqual(["restart agents-0001"]);
  });
});
