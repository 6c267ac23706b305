import { once } from "events";
import { createServer } from "http";
import { AddressInfo } from "net";
import { OperatingSystem } from "../../../lib";
import { pythonProgram } from "../../../lib/bundler/program";
import { scriptFor } from "../../../lib/contracts/programs/program-call";
import { checkedReport } from "../../contracts/check";
import { PYTHONS } from "../../support/programs/pythons";
import { runLocally } from "../../support/steps/setting-scripts";

const agent = (id: string, hostname: string, fields = {}) => ({
  id,
  hostname,
  pid: `slave(1)@127.0.0.1:${port()}`,
  active: true,
  ...fields,
});
const task = (application: string, number: number, agentId: string) => ({
  id: `${application}.instance-0000000${number}-0000-1000-8000-000000000000._app.1`,
  name: application,
  state: "TASK_RUNNING",
  slave_id: agentId,
});
const DISK = { resources: { disk: 1000 }, unreserved_resources: { disk: 900 } };
const disks = [{ name: "cpus" }, { name: "disk" }, { name: "disk", disk: { persistence: { id: "db#data" } } }];

const documents = (): Record<string, object> => ({
  "/metrics/snapshot": { "slave/registered": 1, "slave/tasks_running": 2 },
  "/slaves": {
    slaves: [
      agent("1", "old-1", {
        ...DISK,
        reserved_resources: { database: { disk: 100 } },
        reserved_resources_full: { database: disks },
      }),
      agent("4", "hiding", { ...DISK, reserved_resources: {}, reserved_resources_full: {} }),
      agent("2", "localhost", { used_resources: { cpus: 1 } }),
      agent("earlier", "localhost", { active: false }),
      agent("3", "new-1"),
    ],
  },
  "/frameworks": {
    frameworks: [
      {
        id: "f-1",
        name: "marathon",
        active: true,
        pid: "scheduler-1@10.0.0.1:15101",
        tasks: [task("alone", 1, "2"), task("spread", 2, "2"), task("spread", 3, "3"), task("moved", 4, "3")],
      },
      { id: "f-2", name: "batch", active: true, connected: false, hostname: "batch.example" },
    ],
  },
});

/** The leading master, and the agent `localhost`. */
const master = createServer(({ url = "" }, response) =>
  url === "/redirect"
    ? response.writeHead(307, { location: `//127.0.0.1:${port()}` }).end()
    : response.end(JSON.stringify(documents()[url])),
);
const port = (): number => (master.address() as AddressInfo).port;

beforeAll(() => once(master.listen(0, "127.0.0.1"), "listening"));
afterAll(() => master.close());

function ask(python: string, agents: string[]) {
  const input = { masters: { scheme: "http" }, agents };
  const script = scriptFor({ program: pythonProgram("cli.move.workload"), input: () => input }, OperatingSystem.DEBIAN_12);
  return runLocally(script, port(), { python });
}

test.each(PYTHONS)("%s fails if the ACLs hide a reservation of disk, which can be a volume", async (python) => {
  expect(await ask(python, ["old-1", "hiding"])).toEqual({
    status: 1,
    lines: [expect.stringMatching(/whether hiding .* viewRoles/)],
  });
});

test.each(PYTHONS)("%s reports the old agents' volumes and tasks, and where the schedulers run", async (python) => {
  const { lines } = await ask(python, ["old-1", "localhost", "absent"]);
  expect(checkedReport("cli.move.workload", lines.join("\n"))).toEqual({
    agents: { "old-1": { volumes: ["db#data"], hasTasks: false }, localhost: { volumes: [], hasTasks: true } },
    onOneAgent: ["/alone of marathon"],
    frameworks: [
      { id: "f-1", name: "marathon", host: "10.0.0.1", isConnected: true },
      { id: "f-2", name: "batch", host: "batch.example", isConnected: false },
    ],
  });
});
