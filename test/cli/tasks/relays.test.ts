import { runInThisContext } from "vm";
import { Nodes } from "../../../cli/cluster/cluster";
import { ClusterMachine } from "../../../cli/cluster/cluster-machine";
import { Relay } from "../../../cli/tasks/relay";
import { Relays } from "../../../cli/tasks/relays";
import { MachineManifest } from "../../../lib/contracts/manifests/operations";

/** The library runs outside of jest's sandbox. */
const host: typeof globalThis = runInThisContext("globalThis");

afterEach(() => jest.restoreAllMocks());

const stateWith = (id: string) => new Map([["aws_instance.master", { id }]]);

/**
 * Asks for a relay once a second, and returns the seconds of the attempts. Each connection ends at once.
 *
 * @param runningAt the ID of the instance that answers. The command has started with `i-old`
 */
async function attempts(seconds: number, runningAt: (second: number) => string, readState: () => string): Promise<number[]> {
  let second = 0;
  const times: number[] = [];
  const stack = { name: "mesos", state: stateWith("i-old"), readState: async () => void (stack.state = stateWith(readState())) };
  const nodes = { kind: "group", stack } as unknown as Nodes;
  const master = new ClusterMachine(nodes, "master-1", {} as MachineManifest, "aws_instance.master");
  jest.spyOn(host.Date, "now").mockImplementation(() => 1e12 + second * 1000);
  jest.spyOn(Relay, "open").mockImplementation(async (machine) => {
    times.push(second);
    if (machine.instanceId !== runningAt(second)) {
      throw new Error("it is not connected");
    }
    return { machine, failure: new Error("the connection ended"), close: jest.fn() } as unknown as Relay;
  });
  await Relays.during(async (relays) => {
    for (; second < seconds; second++) {
      await relays.on([master]).catch(({ message }) => expect(message).toContain("master-1: it is not connected"));
    }
  });
  return times;
}

test("backs off to 30 seconds, and starts again after a connection", async () => {
  const runningAt = (second: number) => (second === 92 ? "i-old" : "none");
  expect(await attempts(100, runningAt, () => "i-old")).toEqual([0, 1, 2, 4, 8, 16, 32, 62, 92, 93, 94, 95, 97]);
});

test("finds a replaced instance in the state after two failures", async () => {
  const readState = jest.fn(() => "i-new");
  expect(await attempts(6, () => "i-new", readState)).toEqual([0, 1, 2, 3, 4, 5]);
  expect(readState).toHaveBeenCalledTimes(1);
});

test("reports an unreadable state once, and tries the known instance", async () => {
  const write = jest.spyOn(host.process.stderr, "write").mockReturnValue(true);
  const readState = () => {
    throw new Error("access denied");
  };
  expect(await attempts(6, (second) => (second < 4 ? "none" : "i-old"), readState)).toEqual([0, 1, 2, 4, 5]);
  expect(write.mock.calls.map(([text]) => text)).toEqual(["cannot read the state of mesos: access denied\n"]);
});
