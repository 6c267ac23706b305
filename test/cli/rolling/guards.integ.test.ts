import { Cluster, DeployedStack, Nodes } from "../../../cli/cluster/cluster";
import { Change } from "../../../cli/cluster/plan";
import { replaceInstances } from "../../../cli/commands/replace/applying";
import { Entry, Replacements } from "../../../cli/commands/replace/replacements";
import { select } from "../../../cli/commands/replace/selection";
import { replaceAuthority } from "../../../cli/commands/rotate/new-authority";
import { ClusterHealth } from "../../../cli/health/cluster-health";
import { NoAnswer } from "../../../cli/health/reading";
import { MEMBER_STATES, MemberState } from "../../../cli/health/reports";
import { Obligations } from "../../../cli/operation/obligations";
import { Operation } from "../../../cli/operation/operation";
import { replacement } from "../../../cli/rolling/impact";
import { Batch } from "../../../cli/rolling/order";
import { refusalOf } from "../../../cli/rolling/refusals";
import { change, tainted } from "../../fakes/operations/fake-terraform";
import { libraryGlobals } from "../library-globals";

const SERVICES: Readonly<Record<string, string>> = { ZooKeeper: "zookeeper", Masters: "mesos-master" };

function newNodes(prefix: string, size: number, kind: string, fields = {}): Nodes {
  const machines: object[] = [];
  const nodes = { machines, services: [], batchSize: 2, access: {}, stack: { terraform: {}, state: new Map() }, ...fields };
  for (let number = 1; number <= size; number++) {
    const hostname = `${prefix}${number}`;
    machines.push({
      hostname,
      fqdn: `${hostname}.a`,
      address: `address of ${hostname}`,
      nodes,
      checks: [{ kind }],
      volumes: [],
      started: [],
    });
  }
  return nodes as unknown as Nodes;
}

/** A cluster in which the machines of the first nodes have these states in each quorum. */
function healthOf(all: readonly Nodes[], states: Record<string, readonly MemberState[]>, fields = {}): ClusterHealth {
  const [nodes] = all;
  const quorums = Object.entries(states).map(([name, own]) => ({
    name,
    nodes,
    service: SERVICES[name],
    needed: Math.floor(own.length / 2) + 1,
    members: new Map(nodes.machines.map((machine, index) => [machine, own[index]])),
    voting: nodes.machines.filter((_, index) => votes(own[index])),
    leader: nodes.machines[own.indexOf("leader")],
  }));
  return Object.assign(Object.create(ClusterHealth.prototype), {
    ...{ cluster: new Cluster(all, []), quorums, masters: [], marathons: [], reports: new Map(), instances: new Map() },
    powerOf: () => "running",
    ...fields,
  });
}

const votes = (state: MemberState) => state === "leader" || state === "follower";

const NO_ANSWER = new NoAnswer(new libraryGlobals.Error("x"));

function refusalToReplace(health: ClusterHealth, batch: Batch, volumes: readonly string[]): string | undefined {
  return refusalOf(health, batch, () => replacement(volumes))?.message;
}

describe("a step", () => {
  test.each([1, 3, 5])("keeps the quorum and the data of %d members in every state", (size) => {
    const nodes = newNodes("n", size, "zookeeper");
    const all = nodes.machines.reduce<MemberState[][]>(
      (lists) => lists.flatMap((list) => MEMBER_STATES.slice(1).map((state) => [...list, state])),
      [[]],
    );
    for (const states of all) {
      const allows = (...volumes: string[]) =>
        refusalToReplace(healthOf([nodes], { ZooKeeper: states }), nodes.machines.slice(0, 1), volumes) === undefined;
      const othersSuffice = states.slice(1).filter(votes).length > size / 2;
      expect({ states, keepingData: allows(), losingData: allows("zookeeper") }).toEqual({
        states,
        keepingData: othersSuffice || states[0] === "down",
        losingData: othersSuffice,
      });
    }
  });
});

describe("a plan", () => {
  const [FRESH, OLD, ELSEWHERE] = ["fresh", "old", "elsewhere"].map((name) => `null_resource.${name}`);
  const stack = { repeatedSteps: [FRESH, OLD, ELSEWHERE] } as unknown as DeployedStack;
  const machines = [
    { nodes: { stack }, awaitsUpdateStep: true, steps: [FRESH] },
    { nodes: { stack }, awaitsUpdateStep: false, steps: [OLD] },
    { nodes: { stack: {} }, awaitsUpdateStep: true, steps: [ELSEWHERE] },
  ];
  const cluster = new Cluster([{ machines } as never], []);
  const before = { triggers: { instance: "i-00000001", digest: "a" } };
  const repeated = (address: string, after: object | null, unknown?: object): Change => {
    const plain = change(address, ["delete", "create"], before, after);
    return { ...plain, change: { ...plain.change, after_unknown: unknown as never } };
  };
  const NEW_INSTANCE = { triggers: { instance: "i-00000002", digest: "a" } };

  test.each<[string, Change, boolean]>([
    ["a listed step for a new instance", repeated(`${OLD}["a"]`, NEW_INSTANCE), false],
    [
      "a listed step for an unknown instance",
      repeated(OLD, { triggers: { digest: "a" } }, { triggers: { instance: true } }),
      false,
    ],
    ["the user's step for a new instance", repeated("terraform_data.own", NEW_INSTANCE), true],
    ["a step with a new configuration", repeated(OLD, { triggers: { instance: "i-00000002", digest: "b" } }), true],
    ["a step that loses its triggers", repeated(OLD, { triggers: null }), true],
    ["a removed step", repeated(OLD, null), true],
    ["a new step", { ...repeated(OLD, {}), change: { actions: ["create"], before: null, after: {} } }, true],
    ["a failed step of a new machine", tainted(FRESH), false],
    ["a failed step of an old machine", tainted(OLD), true],
    ["a failed step with the address of a different stack's new machine", tainted(ELSEWHERE), true],
  ])("decides whether only a deployment applies %s", (_, each, isPending) => {
    expect(cluster.pendingIn({ changes: [each], state: new Map() }, stack)).toEqual(isPending ? [each] : []);
  });
});

describe("the selection", () => {
  afterEach(() => jest.restoreAllMocks());

  interface Situation {
    readonly entry?: Partial<Entry>;
    readonly awaitsUpdateStep?: boolean;
    readonly isBroken?: boolean;
    readonly power?: string;
    readonly isStray?: boolean;
    readonly hasAccess?: boolean;
  }

  /** What `replace` does with a machine that has the instance i-2. By default, an unfinished run has replaced i-1. */
  async function outcome(args: string, situation: Situation): Promise<string> {
    const { entry, awaitsUpdateStep = true, isBroken, power = "running", isStray, hasAccess = true } = situation;
    const terraform = { directory: "/nonexistent", withPlan: async () => ({ changes: [], state: new Map() }) };
    const stack = { repeatedSteps: [], terraform, readState: async () => undefined };
    const fields = { stack, isChosen: true, access: hasAccess ? {} : undefined, newInstance: async () => ({}) };
    const nodes = newNodes("n", 1, "other", fields);
    const volumes = ["a", "b"].map((name) => ({ name, id: `vol-${name}` }));
    const machine = Object.assign(nodes.machines[0], { instanceId: "i-2", awaitsUpdateStep, volumes, steps: [] });
    const reports = new Map(isBroken === true ? [[machine, NO_ANSWER]] : []);
    const instances = new Map(isStray === true ? [[machine, { id: "i-3", state: "running" }]] : []);
    const health = healthOf([nodes], {}, { reports, instances, powerOf: () => power });
    const recorded = { nodes: "", instanceId: "i-1", volumes: { a: "vol-a", b: "vol-b" }, ...entry };
    jest
      .spyOn(Replacements.prototype, "entryOf")
      .mockReturnValue("entry" in situation && entry === undefined ? undefined : recorded);
    jest.spyOn(ClusterHealth, "of").mockResolvedValue(health);
    jest.spyOn(libraryGlobals.process.stderr, "write").mockReturnValue(true);
    const [name, ...named] = args.split(" ");
    const operation = { obligations: new Obligations() } as Operation;
    operation.obligations.beginStep([machine]);
    const { reasons, resumed, abandoned, notes } = await select(health.cluster, operation, name === "" ? [] : [name], named);
    const found = { replaces: reasons.has(machine), resumes: resumed.length, repairs: abandoned.length, skips: notes.length };
    return (
      Object.entries(found)
        .flatMap(([word, applies]) => (applies ? word : []))
        .join() || "leaves"
    );
  }

  test.each<[string, string, Situation]>([
    ["resumes", "n1", {}],
    ["resumes", "n1", { isBroken: true }],
    ["resumes", "n1", { entry: { stage: "failed" } }],
    ["resumes", "", { entry: { stage: "updating" }, awaitsUpdateStep: false }],
    ["replaces", "n1", { entry: { stage: "updating" }, awaitsUpdateStep: false }],
    ["replaces", "n1 a", { entry: { stage: "updating", volumes: { a: "vol-old" } }, awaitsUpdateStep: false }],
    ["resumes", "n1 a", { entry: { volumes: { a: "vol-old", b: "vol-b" } } }],
    ["resumes", "", { entry: undefined }],
    ["replaces", "n1", { awaitsUpdateStep: false }],
    ["replaces", "n1", { entry: undefined }],
    ["replaces", "n1", { entry: { instanceId: "i-2" } }],
    ["replaces", "n1", { entry: { stage: "failed" }, isBroken: true }],
    ["replaces", "n1", { power: "stopped" }],
    ["replaces", "n1 a", { entry: { volumes: { a: "vol-a", b: "vol-old" } } }],
    ["replaces", "", { entry: undefined, power: "terminated" }],
    ["repairs", "", { entry: { instanceId: "i-2" }, awaitsUpdateStep: false }],
    ["skips", "", { entry: undefined, awaitsUpdateStep: false, power: "terminated", hasAccess: false }],
    ["leaves", "", { entry: { instanceId: "i-2" }, awaitsUpdateStep: false, power: "stopped" }],
    ["leaves", "", { awaitsUpdateStep: false }],
  ])("%s the machine for the name and volumes %j, with %j", async (expected, args, situation) => {
    expect(await outcome(args, situation)).toBe(expected);
  });

  test("refuses a machine with an instance that Terraform has lost", () =>
    expect(outcome("n1", { entry: undefined, isStray: true })).rejects.toThrow("not in Terraform's state"));
});

describe("a new authority", () => {
  async function stepsOf(progress: object, withOldCertificate: readonly string[] = []): Promise<string> {
    const steps: string[] = [];
    const step = (name: string) => async () => void steps.push(name);
    const actions = Object.fromEntries(["begin", "move", "dropOld", "finish"].map((name) => [name, step(name)]));
    const reports = new Map([[{}, { files: [], withOldAuthority: [], withOldCertificate }]]);
    const stored = { isChanging: true, trustsBoth: true, old: [], ...actions, ...progress };
    const fleet = { inspect: async () => reports as never, update: step("update"), confirmLock: async () => undefined };
    await replaceAuthority(stored as never, fleet, () => undefined);
    return steps.join(" ");
  }

  test("keeps the old one while an executor has one of its certificates", async () => {
    expect(await stepsOf({}, ["web"])).toBe("update move update");
  });

  test("signs before the first restart if the old one has expired", async () => {
    expect(await stepsOf({ hasExpired: true })).toBe("move update dropOld update finish");
  });

  test("continues with the last step once the old one is gone", async () => {
    expect(await stepsOf({ trustsBoth: false })).toBe("dropOld update finish");
  });
});

test.each([
  ["zookeeper", "snap-1", "the new volume zookeeper of n1 must be empty"],
  ["zookeeper", "", "applied"],
  ["jenkins", "snap-1", "applied"],
])("a voter whose new volume %s has the snapshot %j: %s", async (name, snapshot, result) => {
  const plan = { changes: [change(name, ["delete", "create"], {}, { snapshot_id: snapshot })] };
  const terraform = { withPlan: (_: unknown, action: (saved: object) => unknown) => action(plan) };
  const nodes = newNodes("n", 1, "zookeeper", { stack: { terraform } });
  Object.assign(nodes.machines[0], { volumes: ["jenkins", "zookeeper"].map((each) => ({ name: each, volume: each })) });
  const health = healthOf([nodes], { ZooKeeper: ["down"] });
  const apply = () => Promise.reject(new Error("applied"));
  await expect(replaceInstances(health, nodes.machines, { volumes: [name], withUndeployedChanges: [] }, apply)).rejects.toThrow(
    result,
  );
});
