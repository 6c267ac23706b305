import { App, Testing } from "cdktf";
import { Cluster } from "../../../cli/cluster/cluster";
import { checkSameStage, stageRecordsOf } from "../../../cli/cluster/stage-records";
import { stateOf } from "../../../cli/cluster/state";
import { changeOf, VoterChange } from "../../../cli/commands/reconfigure/changes";
import { manifestsOf } from "../../../cli/stacks/manifests";
import { Stack } from "../../../cli/stacks/stacks";
import { stagesTo } from "../../../cli/voters/steps";
import {
  ClusterSecurity,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../../lib";
import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { Stage, Stages, STAGES_CONTEXT } from "../../../lib/contracts/voters/stages";
import { newNetwork, newStack } from "../../support/cluster";
import { zooKeeperArchive } from "../../support/zookeeper/archive";

const PATH = "test/Nodes";

interface Program {
  readonly numbers: number[];
  readonly myIds?: number[];
  readonly hasMasters?: boolean;
  readonly leaving?: string[];
  readonly stages?: Stages;
  readonly version?: string;
}

function synthesized({ numbers, myIds, hasMasters = true, leaving, stages, version }: Program) {
  const stack = newStack("test", new App({ context: { [STAGES_CONTEXT]: stages } }));
  const members = numbers.map((number) => ({ hostname: `m${number}` }));
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), members, access: MachineAccess.systemsManager() });
  const packages = version === undefined ? undefined : zooKeeperArchive(version);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, myIds, leaving, packages, allowEvenSize: true });
  if (hasMasters) {
    new MesosAgentPool(stack, "Agents", {
      masters: new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() }),
      size: 1,
    });
  }
  const json: Stack["json"] = JSON.parse(Testing.synth(stack));
  const parameters = Object.entries(json.resource?.aws_ssm_parameter ?? {});
  return {
    stack,
    json,
    manifest: manifestsOf({ json } as Stack).filter(({ path }) => path === PATH)[0],
    /** After its deployment. */
    state: new Map(parameters.map(([name, attributes]) => [`aws_ssm_parameter.${name}`, attributes])),
  };
}

const change = (from: Program, to: Program) => changeOf(synthesized(to).manifest, "test", synthesized(from).state);

const STAGE: Stage = {
  machines: ["m1", "m2", "m3", "m4"],
  zooKeeper: { ids: { m1: 1, m2: 2, m3: 3, m4: 7 }, leaving: "m4", listed: ["m3", "m1"] },
  quorum: 3,
};
const STAGED: Program = {
  numbers: [1, 2, 3],
  stages: { groups: { [PATH]: STAGE }, record: { nodes: PATH, stage: STAGE, stacks: ["test"] } },
};

test("a stage replaces the machines, the votes, the quorum, and the clients' list", () => {
  const cluster = SynthesizedCluster.fromStack(synthesized(STAGED).stack);
  expect(cluster.machine("m1").file("/etc/zookeeper/conf/zoo.cfg").content).toMatch(/server.7=m4[^]*weight.7=0/);
  expect(cluster.machine("m4").file("/etc/mesos-master/quorum").content).toBe("3\n");
  expect(cluster.machine("agents-0001").file("/etc/mesos/zk").content.match(/\bm\d/g)).toEqual(["m3", "m1"]);
});

test("the records of a deployment yield its stage", () => {
  expect(change({ numbers: [1, 2, 3] }, { numbers: [1, 2, 3] })).toBeUndefined();
  expect(changeOf(synthesized({ numbers: [1, 2, 3] }).manifest, "test", new Map())).toBeUndefined();
  const machines = ["m3", "m1", "m2"];
  expect(change({ numbers: [3, 1, 2] }, { numbers: [3, 1, 4], myIds: [1, 2, 4] })).toMatchObject({
    now: { machines, zooKeeper: { ids: { m3: 1, m1: 2, m2: 3 }, listed: machines }, quorum: 2 },
    goal: { machines: ["m3", "m1", "m4"], quorum: 2 },
    begunIn: undefined,
  });
});

test("the clients' list keeps its deployed order", () => {
  const { state } = synthesized({ numbers: [1, 6, 3], myIds: [1, 4, 3] });
  state.set("null_resource.step", { triggers: { [DESCRIPTION_KEY]: "server.1=m1.a server.4=m6.a server.3=m3.a" } });
  const found = changeOf(synthesized({ numbers: [6, 3, 7], myIds: [4, 3, 7] }).manifest, "test", state);
  expect(found?.now.zooKeeper?.listed).toEqual(["m1", "m6", "m3"]);
});

test("the masters' update steps keep their deployed order", () => {
  const order = ["m1", "m4", "m3", "m5", "m2"];
  const steps = order.map((name, index) => {
    const dependencies = order.slice(0, index).map((earlier) => `null_resource.${earlier}`);
    const attributes = { triggers: { "/etc/mesos-master/hostname": `${name}.example.internal` } };
    return { mode: "managed", type: "null_resource", name, instances: [{ attributes, dependencies }] };
  });
  const { state } = synthesized({ numbers: [1, 2, 3, 4, 5] });
  const { manifest } = synthesized({ numbers: [1, 4, 3], myIds: [1, 4, 3] });
  const found = changeOf(manifest, "test", new Map([...state, ...stateOf({ resources: steps.reverse() })]));
  expect(found?.now.machines).toEqual(order);
});

test("an unfinished change continues at its stage, even if the program has the recorded voters", () => {
  expect(change(STAGED, { numbers: [1, 2, 3] })).toMatchObject({ now: STAGE, begunIn: ["test"] });
});

test("other commands stop no machine with a stack of a different stage", () => {
  const [staged, plain] = [synthesized(STAGED), synthesized({ numbers: [1, 2, 3] })];
  const check = (resources: Stack["json"]["resource"]) => () =>
    checkSameStage({ stacks: [{ state: staged.state, resources }], command: String } as unknown as Cluster);
  expect(stageRecordsOf(staged.json.resource).size).toBe(1);
  expect(check(staged.json.resource)).not.toThrow();
  expect(check(plain.json.resource)).toThrow("change of voters in test/Nodes; run reconfigure first");
});

test("other commands stop no machine with a program whose voters are more than one apply away", () => {
  const { state } = synthesized({ numbers: [1, 2, 3] });
  const check = (program: Program) => () =>
    checkSameStage({ stacks: [{ state, resources: synthesized(program).json.resource }], command: String } as unknown as Cluster);
  expect(check({ numbers: [1, 2, 3, 4], hasMasters: false })).not.toThrow();
  expect(check({ numbers: [1, 2, 3, 4, 5], hasMasters: false })).toThrow("has different voters than the cluster");
  expect(check({ numbers: [4, 5, 6] })).toThrow("has different voters than the cluster");
});

test.each<[Program, Program, string]>([
  [{ numbers: [1] }, { numbers: [1, 2, 3] }, "the masters cannot go from 1 to 3 without downtime"],
  [
    { numbers: [1, 2, 3], hasMasters: false },
    { numbers: [1], hasMasters: false },
    "ZooKeeper cannot go from 3 to 1 members without downtime",
  ],
  [{ numbers: [1, 2, 3] }, { numbers: [3, 4, 1], myIds: [3, 4, 1] }, "list them as m1, m3, m4"],
  [{ numbers: [1, 2, 3] }, { numbers: [1, 3, 6] }, "set `myIds: [1, 3, 4]`"],
  [{ numbers: [1, 2, 3, 4, 5] }, { numbers: [1, 3, 5] }, "set `myIds: [1, 3, 5]`"],
  [{ numbers: [1, 2, 3, 4, 5] }, { numbers: [6, 7, 8, 9, 10] }, "at most 9 together, got 10"],
  [{ numbers: [1, 2, 3], hasMasters: false }, { numbers: [1, 2, 3, 4, 5] }, "cannot be added or removed while the voters change"],
  [{ numbers: [1, 2, 3, 4, 5] }, { numbers: [1, 2, 3, 4, 5], leaving: ["m5"] }, "leaving is only for steps by hand"],
  [{ numbers: [1, 2, 3, 4, 5], leaving: ["m5"] }, { numbers: [1, 2, 3] }, "ZooKeeper and the masters have different voters"],
])("refuses a change without safe steps: %#", (from, to, message) => {
  expect(() => change(from, to)).toThrow(message);
});

test("adds no member to a ZooKeeper that would stop its writes, but lets it shrink", () => {
  const [three, five] = [{ numbers: [1, 2, 3] }, { numbers: [1, 2, 3, 4, 5] }];
  expect(() => change(three, { ...five, version: "3.5.8" })).toThrow("upgrade the ensemble's `packages` to 3.5.9 or later");
  expect(() => change(three, { ...five, version: "3.6.1" })).toThrow("to 3.6.2 or later");
  expect(change(three, { ...five, version: "3.5.9" })).toBeDefined();
  expect(change(five, { ...three, version: "3.5.8" })).toBeDefined();
});

test("a revert can bring back a member from the middle", () => {
  const found = change({ numbers: [1, 3, 6], myIds: [1, 3, 4] }, { numbers: [1, 2, 3] }) as VoterChange;
  expect(stagesTo(found.goal, found.now).map(({ machines }) => machines.join())).toContain("m1,m2,m3,m6");
});
