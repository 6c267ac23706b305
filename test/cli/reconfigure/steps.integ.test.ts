import * as fc from "fast-check";
import { planText } from "../../../cli/commands/reconfigure/plan";
import { electionsOfResize } from "../../../cli/voters/election-counts";
import { nextStage, onlyIn, stagesTo, withoutRemoval } from "../../../cli/voters/steps";
import { Stage } from "../../../lib/contracts/voters/stages";
import { canSplit, Quorum } from "../../support/steps/quorums";

const KINDS = ["ZooKeeper", "masters", "both"] as const;
type Kind = (typeof KINDS)[number];

function stageOf(kind: Kind, numbers: readonly number[]): Stage {
  const machines = numbers.map((number) => `m${number}`);
  const zooKeeper = { ids: Object.fromEntries(numbers.map((number) => [`m${number}`, number])), listed: machines };
  return {
    machines,
    ...(kind === "masters" ? {} : { zooKeeper }),
    ...(kind === "ZooKeeper" ? {} : { quorum: Math.floor(numbers.length / 2) + 1 }),
  };
}

function ensembleQuorum({ machines, zooKeeper }: Stage): Quorum {
  const among = machines.filter((name) => name !== zooKeeper?.leaving);
  return { among, size: Math.floor(among.length / 2) + 1 };
}

/**
 * Checks every moment of a deployment, also one that fails half way. Each machine then has either stage's settings, new machines can
 * already run, and deleted ones can still run or be gone.
 */
function expectSafe(now: Stage, next: Stage): void {
  const all = [...new Set([...now.machines, ...next.machines])];
  const staying = now.machines.filter((name) => next.machines.includes(name));
  const stages = [now, next];
  // Masters count every master that registers in ZooKeeper.
  const ofMasters = stages.flatMap(({ quorum }) => (quorum === undefined ? [] : { among: all, size: quorum }));
  const ofEnsemble = now.zooKeeper === undefined ? [] : stages.map(ensembleQuorum);
  for (const quorums of [ofMasters, ofEnsemble]) {
    expect(quorums.filter((a) => quorums.some((b) => canSplit(a, b)))).toEqual([]);
  }
  // New machines have started before the first restart.
  const runningIn = ({ among }: Quorum) => among.filter((name) => next.machines.includes(name)).length;
  expect(ofEnsemble.filter((quorum) => runningIn(quorum) - 1 < quorum.size)).toEqual([]);
  expect(ofMasters.filter(({ size }) => staying.length < size)).toEqual([]);
  for (const { zooKeeper } of stages) {
    // One listed member can be restarting.
    expect(zooKeeper?.listed.filter((name) => staying.includes(name)).length ?? 2).toBeGreaterThanOrEqual(2);
  }
}

const NUMBERS = fc.uniqueArray(fc.integer({ min: 1, max: 9 }), { minLength: 3, maxLength: 9 });
const RUNS = { numRuns: 300 };

test("the model finds the jumps that lose data", () => {
  expect(() => expectSafe(stageOf("ZooKeeper", [1, 2, 3]), stageOf("ZooKeeper", [1, 2, 3, 4, 5]))).toThrow();
  expect(() => expectSafe(stageOf("masters", [1, 2, 3]), stageOf("masters", [1, 2, 3, 4]))).toThrow();
  expect(() => expectSafe(stageOf("ZooKeeper", [1, 2, 3, 4]), stageOf("ZooKeeper", [1, 2, 3]))).toThrow();
  expect(() => expectSafe(stageOf("ZooKeeper", [1, 2, 3]), stageOf("ZooKeeper", [1, 2, 3, 4]))).not.toThrow();
});

test("no step allows two disjoint quorums or loses the majority, also if the goal changes after each interruption", async () => {
  const runs = fc.array(fc.record({ goal: NUMBERS, steps: fc.nat(12), leader: fc.integer({ min: 1, max: 9 }) }), {
    maxLength: 4,
  });
  await fc.assert(
    fc.property(fc.constantFrom(...KINDS), NUMBERS, runs, NUMBERS, (kind, first, interrupted, last) => {
      let now = stageOf(kind, first);
      for (const { goal, steps, leader } of [...interrupted, { goal: last, steps: 30, leader: 1 }]) {
        for (const next of stagesTo(stageOf(kind, goal), now, [`m${leader}`]).slice(0, steps)) {
          expectSafe(now, next);
          // The next run reads the stage from its record.
          now = JSON.parse(JSON.stringify(next));
        }
      }
      expect(now).toEqual(stageOf(kind, last));
      expect(nextStage(stageOf(kind, last), now)).toBeUndefined();
    }),
    RUNS,
  );
});

test("a revert drops a removal that has not happened, and is safe with the settings of both earlier stages", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...KINDS), NUMBERS, NUMBERS, (kind, first, last) => {
      const start = stageOf(kind, first);
      const stages = [start, ...stagesTo(stageOf(kind, last), start)];
      for (const [index, recorded] of stages.slice(1).entries()) {
        const before = stages[index];
        const kept = withoutRemoval(start, recorded, before.machines);
        expect(onlyIn(kept ?? recorded, recorded).sort()).toEqual(onlyIn(before, recorded).sort());
        if (kept !== undefined) {
          expectSafe(before, kept);
          expectSafe(recorded, kept);
          expect(stagesTo(start, kept).at(-1) ?? kept).toEqual(start);
        }
      }
    }),
    RUNS,
  );
});

test("no step reverses the order of two machines, wherever the goal has its new ones", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...KINDS), NUMBERS, NUMBERS, (kind, first, last) => {
      const [start, goal] = [first, last].map((numbers) => stageOf(kind, [...numbers].sort()));
      const stages = [start, ...stagesTo(goal, start)];
      const common = (stage: Stage, other: Stage) => stage.machines.filter((name) => other.machines.includes(name));
      stages.slice(1).forEach((next, index) => expect(common(next, stages[index])).toEqual(common(stages[index], next)));
    }),
    RUNS,
  );
});

test("new members come before old ones leave, leaders leave last, and clients get one new list", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...KINDS), NUMBERS, NUMBERS, (kind, first, last) => {
      const [start, goal] = [stageOf(kind, first), stageOf(kind, last)];
      const stages = [start, ...stagesTo(goal, start, [start.machines[0]])];
      const removals = stages.slice(1).flatMap((next, index) => onlyIn(stages[index], next).map((name) => ({ name, next })));
      expect(removals.flatMap(({ next }) => onlyIn(goal, next))).toEqual([]);
      const early = removals.filter(({ next }) => next !== removals.at(-1)?.next);
      expect(early.map(({ name }) => name)).not.toContain(start.machines[0]);
      expect(new Set(stages.map(({ zooKeeper }) => String(zooKeeper?.listed))).size).toBeLessThanOrEqual(2);
    }),
    RUNS,
  );
});

test("the plan names each step, and the spare voters after it", () => {
  const [now, goal] = [stageOf("both", [1, 2, 3, 4, 5]), stageOf("both", [1, 2, 3])];
  expect(planText({ path: "mesos/Nodes", stack: "mesos", now, goal, records: new Map() }, stagesTo(goal, now, ["m5"]))).toBe(
    `mesos/Nodes: from m1, m2, m3, m4, m5 to m1, m2, m3
Step  Spare voters  Action
1     1             take the vote in ZooKeeper from m4, restart ZooKeeper's clients with their new list
2     1             delete m4, take the vote in ZooKeeper from m5
3     0             delete m5
4     1             set the masters' quorum to 2
Without a spare voter, the restart of a master pauses new tasks. Running tasks continue.`,
  );
});

test.each([
  ["a larger group", "both", [1, 2, 3, 4, 5], {}, { ZooKeeper: 7, Masters: 2 }],
  ["a renamed voter", "both", [2, 3, 4], {}, { ZooKeeper: 10, Masters: 4 }],
  ["a renamed voter beside agents", "both", [2, 3, 4], { hasAgents: true }, { ZooKeeper: 10, Masters: 10 }],
  ["more masters", "masters", [1, 2, 3, 4, 5], {}, { ZooKeeper: 0, Masters: 1 }],
  [
    "a larger ensemble with masters elsewhere",
    "ZooKeeper",
    [1, 2, 3, 4, 5],
    { otherMastersElections: 1 },
    { ZooKeeper: 7, Masters: 1 },
  ],
] as const)("the plan counts the elections for %s", (_, kind, numbers, layout, counts) => {
  const now = stageOf(kind, [1, 2, 3]);
  const stages = stagesTo(stageOf(kind, [...numbers]), now);
  const steps = stages.map((next, index) => [stages[index - 1] ?? now, next] as const);
  expect(electionsOfResize(steps, layout)).toEqual(counts);
});
