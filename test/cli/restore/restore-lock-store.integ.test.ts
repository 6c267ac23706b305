import * as fc from "fast-check";
import { Cluster } from "../../../cli/cluster/cluster";
import { NoAnswer } from "../../../cli/health/reading";
import { Lock } from "../../../cli/operation/lock";
import { ParameterRecord } from "../../../cli/operation/parameter-record";
import { OperationRecord, StoredRecord } from "../../../cli/operation/record";
import { FakeParameters } from "../../fakes/operations/fake-parameters";

const NAME = "/mesos-constructs/restore/example.internal/mesos";

type Around = (args: readonly string[], call: () => unknown) => unknown;

let parameters: FakeParameters;
beforeEach(() => (parameters = new FakeParameters()));

/** @param around can delay, repeat, or fail each call to AWS */
function newStore(around: Around = (_, call) => call()): ParameterRecord {
  const json = async (args: readonly string[]) => around(args, () => parameters.answer(args));
  return new ParameterRecord({ json, output: (args: () => string[]) => json(args()) } as never, NAME);
}

const heldBy = (run: string): OperationRecord => ({ holder: { run, by: `${run}@laptop`, command: "restore", since: 1 } });

async function answerOf(reading: Promise<StoredRecord | NoAnswer>): Promise<StoredRecord> {
  const answer = await reading;
  expect(answer).not.toBeInstanceOf(NoAnswer);
  return answer as StoredRecord;
}

async function take(store: ParameterRecord, run: string): Promise<StoredRecord> {
  const { version } = await answerOf(store.read());
  return answerOf(store.write(version, heldBy(run)));
}

/** Leaves the expired lock of a killed run. */
function abandon(): void {
  const Value = JSON.stringify({ id: "old", ...heldBy("killed") });
  parameters.versions.set(NAME, [{ Value, Version: 1, LastModifiedDate: "2020-01-01T00:00:00Z" }]);
}

test("stores only the holder, renews it, and leaves nothing after a release", async () => {
  const store = newStore();
  const operation = { id: "1", request: "reboot" } as OperationRecord["operation"];
  const taken = await answerOf(store.write(-1, { ...heldBy("ada"), operation }));
  const renewed = await answerOf(store.write(taken.version));
  expect((await answerOf(newStore().read())).record).toEqual(heldBy("ada"));
  expect(JSON.stringify([...parameters.versions])).not.toContain("reboot");
  expect(await store.write(renewed.version, { operation })).toMatchObject({ isWritten: true });
  expect(parameters.versions.size).toBe(0);
});

test("a run that has lost the lock neither overwrites nor deletes that of its successor", async () => {
  const [ada, bob] = [newStore(), newStore()];
  const first = await take(ada, "ada");
  const second = await take(bob, "bob");
  expect(await ada.write(first.version, {})).toMatchObject({ isWritten: false, record: heldBy("bob") });
  expect(await bob.write(second.version)).toMatchObject({ isWritten: true });
});

test("a delayed write is void if the parameter was deleted, and has reached the same version again", async () => {
  let beforePut = async () => {};
  const ada = newStore(async (args, call) => {
    if (args[1] === "put-parameter") {
      await beforePut();
    }
    return call();
  });
  const { version } = await take(ada, "ada");
  beforePut = async () => {
    const bob = newStore();
    await bob.write((await take(bob, "bob")).version, {});
    expect(await take(newStore(), "eve")).toMatchObject({ version, isWritten: true });
  };
  expect(await ada.write(version)).toMatchObject({ isWritten: false, record: heldBy("eve") });
});

test("keeps the lock if the AWS CLI repeats a write, or if a read is outdated", async () => {
  let outdated: unknown;
  const store = newStore((args, call) => {
    if (args.includes("--overwrite")) {
      call();
    }
    return args.at(-1) === NAME ? (outdated ?? call()) : call();
  });
  const taken = await take(store, "ada");
  const first = parameters.answer(["ssm", "get-parameters", NAME]);
  const renewed = await answerOf(store.write(taken.version));
  outdated = { Parameters: [] };
  expect(await store.write(renewed.version)).toBeInstanceOf(NoAnswer);
  outdated = first;
  expect(await store.write(renewed.version)).toMatchObject({ isWritten: true, version: 5 });
});

test.each([
  ["a free lock", () => parameters.versions.clear()],
  ["an expired lock", abandon],
])("at most one of three runs takes %s, in any order of their calls and with lost answers", (_, prepare) => {
  const cluster = new Cluster([], []);
  const race = fc.property(fc.scheduler(), fc.iterator(fc.nat(4), { minLength: Infinity }), async (scheduler, dice) => {
    prepare();
    let isRacing = false;
    const around: Around = async (args, call) => {
      await (isRacing ? scheduler.schedule(Promise.resolve()) : undefined);
      const answer = call();
      if (args[1] === "put-parameter" && dice.next().value === 0) {
        throw new Error("Read timeout on endpoint");
      }
      return answer;
    };
    const locks = ["ada", "bob", "eve"].map((run) => ({ run, lock: new Lock(cluster, newStore(around), run, () => {}) }));
    await Promise.all(locks.map(({ lock }) => lock.inspect()));
    isRacing = true;
    const winners = new Set<string>();
    const attempts = locks.map(async ({ run, lock }) => {
      for (let attempt = 0; attempt < 3; attempt++) {
        if ((await lock.write(() => heldBy(run))) === undefined) {
          winners.add(run);
        }
      }
    });
    await scheduler.waitFor(Promise.allSettled(attempts));
    expect(winners.size).toBeLessThanOrEqual(1);
  });
  return fc.assert(race, { numRuns: 100 });
});
