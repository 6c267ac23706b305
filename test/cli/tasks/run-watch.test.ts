import { Readable } from "stream";
import timers from "timers/promises";
import { runInThisContext } from "vm";
import { JobRun } from "../../../cli/commands/run/job-run";
import { OneOff } from "../../../cli/commands/run/one-off";
import { statusOf } from "../../../cli/commands/run/result";
import { Run } from "../../../cli/commands/run/run";
import { watchToEnd } from "../../../cli/commands/run/watch";
import { Mesos } from "../../../cli/tasks/mesos";
import { Undo } from "../../../cli/tasks/relay-messages";
import { Service } from "../../../cli/tasks/service";
import { Task } from "../../../cli/tasks/task";

/** The library runs outside of jest's sandbox. */
const host: typeof globalThis = runInThisContext("globalThis");

afterEach(() => jest.restoreAllMocks());

/** By default, each pause takes a minute. `stateAt` returns `undefined` while Mesos lists no task, and throws while it has no leader. */
function watch(
  stateAt: (minute: number) => string | undefined,
  canRead: (minute: number) => boolean = () => true,
  next = (minute: number) => minute + 1,
  overrides: Partial<Run> = {},
): Promise<number> {
  let minute = 0;
  jest.spyOn(timers, "setTimeout").mockImplementation(async () => void (minute = next(minute)));
  jest.spyOn(host.Date, "now").mockImplementation(() => 1e12 + minute * 60_000);
  jest.spyOn(host.process.stderr, "write").mockReturnValue(true);
  const id = { value: "web.instance-00000000-0000-1000-0000-000000000000._app.1" };
  const mesos = {
    listAgents: async () => [],
    agentOf: async () => ({}),
    askAgent: async () => ({ status: canRead(minute) ? 200 : 500, body: Readable.from(['{"offset":0,"data":""}']) }),
    tasks: async () =>
      [stateAt(minute) ?? []].flat().map((state) => new Task({ task_id: id, framework_id: id, agent_id: id, state })),
  };
  const run = {
    service: { name: "Marathon", relay: async () => ({}) },
    name: "/run",
    start: async () => "",
    shown: (tasks: readonly Task[]) => tasks,
    result: async ([task]: readonly Task[]) => task && statusOf("/run", [task]),
    stop: async () => undefined,
    ...overrides,
  };
  return watchToEnd(run as unknown as Run, mesos as unknown as Mesos);
}

test("a run goes on while the masters have no leader", async () => {
  const stateAt = (minute: number) => {
    if (minute > 0 && minute < 30) {
      throw new Error("no leader");
    }
    return minute < 32 ? "TASK_RUNNING" : "TASK_FINISHED";
  };
  expect(await watch(stateAt)).toBe(0);
});

test("tells a task that never started from one that has vanished", async () => {
  await expect(watch(() => undefined)).rejects.toThrow("has had no task for 10 minutes");
  await expect(watch((minute) => (minute === 0 ? "TASK_RUNNING" : undefined))).rejects.toThrow("its result is unknown");
});

test("reads the last output again, and fails without it", async () => {
  const finished = () => "TASK_FINISHED";
  expect(await watch(finished, (minute) => minute > 2)).toBe(0);
  await expect(watch(finished, () => false)).rejects.toThrow("/run has succeeded, but its output is incomplete");
});

test.each(["TASK_UNREACHABLE", "TASK_LOST", "TASK_UNKNOWN", "TASK_GONE_BY_OPERATOR", "TASK_GONE", "TASK_OF_THE_FUTURE"])(
  "the result of a task with %s is unknown",
  async (state) => {
    await expect(watch(() => state)).rejects.toMatchObject({
      status: 125,
      message: expect.stringContaining("result is unknown"),
    });
  },
);

test.each(["TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_DROPPED"])("a task with %s has failed", async (state) => {
  expect(await watch(() => state)).toBe(1);
});

test("the time in which the computer sleeps does not count as waiting", async () => {
  const overnight = (minute: number) => (minute === 1 ? 600 : minute + 1);
  expect(await watch((minute) => (minute < 603 ? "TASK_UNREACHABLE" : "TASK_FINISHED"), undefined, overnight)).toBe(0);
  await expect(watch(() => undefined, undefined, overnight)).rejects.toThrow("can have had one while the command was offline");
});

test("a lost connection uses up no attempts at the last output, and ends the command only after a day", async () => {
  const offlineUntil = (end: number) => (minute: number) => {
    if (minute > 0 && minute < end) {
      throw new Error("no connection");
    }
    return "TASK_FINISHED";
  };
  expect(await watch(offlineUntil(600), (minute) => minute >= 600)).toBe(0);
  await expect(watch(offlineUntil(Infinity), () => false)).rejects.toThrow(
    "have not answered for 24 hours, so its result is unknown",
  );
});

describe("a run without a task", () => {
  const noLeader = () => Promise.reject(new Error("no leader"));
  const idle = (overrides: Partial<Run>) => watch(() => undefined, undefined, undefined, overrides);

  test("is a plain failure if it is removed at once", async () => {
    await expect(idle({})).rejects.not.toHaveProperty("status");
    await expect(idle({ result: async () => 1 })).rejects.toThrow(/^\/run has failed without a task/);
  });

  test("has an unknown result if it cannot be removed", async () => {
    await expect(idle({ stop: noLeader })).rejects.toMatchObject({
      status: 125,
      message: expect.stringContaining("can still run"),
    });
  });

  test("has an unknown result if its framework returns during the removal", async () => {
    await expect(idle({ stop: jest.fn().mockImplementationOnce(noLeader) })).rejects.toMatchObject({ status: 125 });
  });

  test("has an unknown result if a task starts just before the removal", async () => {
    const stop = jest.fn();
    const stateAt = () => (stop.mock.calls.length > 0 ? "TASK_KILLED" : undefined);
    await expect(watch(stateAt, undefined, undefined, { stop })).rejects.toMatchObject({ status: 125 });
  });

  test("has an unknown result if it has failed while the computer slept", async () => {
    const result = jest.fn().mockResolvedValueOnce(undefined).mockResolvedValue(1);
    await expect(
      watch(
        () => undefined,
        undefined,
        () => 600,
        { result },
      ),
    ).rejects.toMatchObject({ status: 125 });
  });

  test("is a plain failure if its framework has rejected it, even without a removal", async () => {
    await expect(idle({ start: () => Promise.reject(new host.Error("rejected")), stop: noLeader })).rejects.toThrow(/^rejected$/);
  });
});

test("the result is unknown if a framework accepts a run with an unreadable answer", async () => {
  const service = {
    name: "the framework",
    send: async () => ({ status: 201, body: Readable.from([Buffer.from("<html>")]) }),
  } as unknown as Service;
  for (const run of [new JobRun(service, "nightly"), new OneOff(service, { id: "/web" }, ["true"])]) {
    await expect(run.start({} as Undo)).rejects.toMatchObject({ status: 125 });
  }
});

test.each([
  [122, 122],
  [123, 1],
  [124, 124],
])("a task that fails with %d gives the status %d", (own, status) => {
  const [id, state] = [{ value: "web" }, "TASK_FAILED"];
  const statuses = [{ state, message: `Command exited with status ${own}` }];
  expect(statusOf("/run", [new Task({ task_id: id, framework_id: id, agent_id: id, state, statuses })])).toBe(status);
});
