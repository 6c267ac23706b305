import { mkdirSync, mkdtempSync, rmSync, statfsSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { MesosAgentHealth, MesosMasterHealth } from "../../lib/machine/health-check";
import { FakeServer, PORT } from "../fakes/health/fake-server";
import { FakeMaster, startMaster } from "../fakes/health/masters";
import { PYTHONS } from "../support/programs/pythons";
import { health, HealthRun } from "../support/programs/run-health";

// Other suites run at the same time, so each uses its own addresses.
const HOSTS = ["127.78.1.1", "127.78.1.2", "127.78.1.3"];
const urls = HOSTS.map((host) => `http://${host}:${PORT}`);
const servers: FakeServer[] = [];
const requests: string[] = [];
const folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
  requests.splice(0);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const MASTER: MesosMasterHealth = {
  kind: "mesos-master",
  service: "mesos-master",
  url: urls[0],
  others: urls.slice(1),
  names: HOSTS,
  members: ["master-1", "master-2", "master-3"],
  quorum: 2,
};
const AGENT: MesosAgentHealth = {
  kind: "mesos-agent",
  service: "mesos-agent",
  url: `http://127.78.1.9:${PORT}`,
  hostname: "agent-0001.mesos.example.internal",
  masters: urls,
};
const ask = (command: string, run: HealthRun = {}, check: Partial<MesosMasterHealth> = {}) =>
  health(command, [{ ...MASTER, ...check }], "mesos-master", run);
const askAgent = (run: HealthRun = {}, check: Partial<MesosAgentHealth> = {}) =>
  health("wait", [{ ...AGENT, ...check }], "mesos-agent", run);

/** Starts masters. The second one leads. Undefined masters do not listen. */
async function masters(...given: Array<FakeMaster | undefined>): Promise<void> {
  for (const [index, master] of given.entries()) {
    if (master !== undefined) {
      servers.push(await startMaster(HOSTS[index], PORT, { leader: `${HOSTS[1]}:${PORT}`, ...master }, requests));
    }
  }
}

/** Starts a server that answers /health. */
async function agent(status = 200): Promise<void> {
  servers.push(
    await FakeServer.http((request, response) => response.writeHead(request.url === "/health" ? status : 404).end(), {
      host: "127.78.1.9",
      port: PORT,
    }),
  );
}

const is = "mesos-master on machine-1 is not healthy after 0 seconds: ";
const mustNot = "mesos-master on machine-1 must not be restarted now: ";
const agentIs = "mesos-agent on machine-1 is not healthy after 0 seconds: ";

describe.each(PYTHONS)("with %s, a master", (python) => {
  test("is healthy if its log is recovered and the leader confirms it", async () => {
    await masters({}, {}, {});
    expect(await ask("wait", { python })).toBe("");
    expect(requests).toEqual(["GET /metrics/snapshot", "GET /redirect", 'POST /api/v1 {"type":"GET_HEALTH"}']);
  });

  test("is unhealthy if nothing listens", async () => {
    expect(await ask("wait", { python }, { others: [] })).toBe(`${is}GET ${urls[0]}/metrics/snapshot: connection refused`);
  });

  test("can restart if the others have a quorum and a leader", async () => {
    await masters({}, {}, {});
    expect(await ask("can-restart", { python })).toBe("");
  });

  test("cannot restart if the others have no quorum", async () => {
    await masters({}, {}, { recovered: 0 });
    expect(await ask("can-restart", { python })).toBe(
      `${mustNot}of the other masters, only 127.78.1.2 has recovered ` +
        `(GET ${urls[2]}/metrics/snapshot: registrar/log/recovered is 0), but the quorum is 2`,
    );
  });

  test("gets credentials if it requires authentication", async () => {
    const credential = join(folder, "operator.json");
    writeFileSync(credential, JSON.stringify({ principal: "operator", secret: "sécret" }));
    const login = "operator:sécret";
    await masters({ login }, { login }, { login });
    expect(await ask("ready", { python }, { credential })).toBe("");
    expect(await ask("wait", { python })).toBe(`${is}GET ${urls[0]}/metrics/snapshot: 401 Unauthorized`);
    // A master that rejects the credentials is not down.
    expect(await ask("can-restart", { python, seconds: 4 })).toBe(`${mustNot}GET ${urls[0]}/metrics/snapshot: 401 Unauthorized`);
  });
});

describe("a master", () => {
  test.each<[string, FakeMaster, string]>([
    ["its log is not recovered", { recovered: 0 }, `GET ${urls[0]}/metrics/snapshot: registrar/log/recovered is 0`],
    ["nobody leads", { leader: undefined }, `GET ${urls[2]}/redirect: 503 Service Unavailable`],
    [
      "the leader is on a machine that nobody knows",
      { leader: "127.78.1.99:80" },
      `GET ${urls[2]}/redirect: 307 Temporary Redirect to 127.78.1.99, which is not a configured master`,
    ],
    ["the leader is gone", { leader: `${HOSTS[1]}:9` }, `POST http://${HOSTS[1]}:9/api/v1: connection refused`],
  ])("is unhealthy if %s", async (_, master, reason) => {
    await masters(master, master, master);
    expect(await ask("wait")).toBe(is + reason);
  });

  test("is unhealthy if the leader has no registry", async () => {
    await masters({}, { health: 503 }, {});
    expect(await ask("wait")).toBe(`${is}POST ${urls[1]}/api/v1: 503 Service Unavailable`);
    expect(await ask("can-restart")).toBe(`${mustNot}POST ${urls[1]}/api/v1: 503 Service Unavailable`);
  });

  test("can restart if it does not contribute to the cluster", async () => {
    await masters({ recovered: 0 }, {}, undefined);
    expect(await ask("can-restart", { seconds: 20 })).toBe("");
  });

  test("can always restart if it is the only one", async () => {
    await masters({ leader: `${HOSTS[0]}:${PORT}` });
    const alone = { others: [], names: HOSTS.slice(0, 1), quorum: 1 };
    expect(await ask("wait", {}, alone)).toBe("");
    expect(await ask("can-restart", {}, alone)).toBe("");
  });

  test.each([
    ["garbage", "\u0000\u0001\u0002", "expected HTTP, got ???"],
    ["an empty answer", "", "expected HTTP, got an empty answer"],
    ["no JSON", "HTTP/1.1 200 OK\r\n\r\n<html>", "200 OK, expected JSON, got <html>"],
    ["JSON that is no object", "HTTP/1.1 200 OK\r\n\r\n[1]", "200 OK, expected JSON, got [1]"],
    ["other metrics", 'HTTP/1.0 200 OK\r\nX: y\r\n\r\n{"x":1}', "registrar/log/recovered is null"],
  ])("is unhealthy if its answer is %s", async (_, answer, shown) => {
    servers.push(await FakeServer.tcp(() => answer, { host: HOSTS[0], port: PORT }));
    expect(await ask("wait", {}, { others: [] })).toBe(`${is}GET ${urls[0]}/metrics/snapshot: ${shown}`);
  });

  test("is unhealthy if the file with credentials is missing", async () => {
    await masters({}, {}, {});
    expect(await ask("wait", {}, { credential: "/nowhere.json" })).toBe(
      `${is}GET ${urls[0]}/metrics/snapshot: /nowhere.json: no such file or directory`,
    );
  });

  test("waits for agents", async () => {
    const slaves = [
      { hostname: "agent-0001.a", active: true },
      { hostname: "agent-0002.a", active: false },
      { hostname: "agent-0003.a", active: false },
      { hostname: "agent-0003.a", active: true },
    ];
    await masters({}, { slaves }, {});
    expect(await ask("agents", { agents: "agent-0001.a agent-0003.a" })).toBe("");
    expect(await ask("agents", { agents: "agent-0001.a agent-0002.a agent-0003.a agent-0004.a" })).toBe(
      "mesos-master on machine-1 is still missing agents after 0 seconds: 2 of 4 agents: " +
        `agent-0002.a is inactive on ${urls[1]}; agent-0004.a is not registered with ${urls[1]}`,
    );
  });

  test("is ready if all masters are recovered and one leads", async () => {
    await masters({}, {}, {});
    expect(await ask("ready")).toBe("");
    await Promise.all(servers.splice(2).map((server) => server.stop()));
    expect(await ask("ready")).toBe(
      `mesos-master on machine-1 is not healthy on every machine after 0 seconds: GET ${urls[2]}/metrics/snapshot: connection refused`,
    );
  });
});

describe.each(PYTHONS)("with %s, an agent", (python) => {
  const known = (active: boolean) => ({ slaves: [{ hostname: AGENT.hostname, active }] });

  test("is healthy if it is registered with the leading master", async () => {
    await agent();
    await masters(undefined, known(true), {});
    expect(await askAgent({ python, unit: { ExecMainStartTimestampMonotonic: "99000000000000" } })).toBe("");
  });

  test("is unhealthy if it is not registered with the leading master", async () => {
    await agent();
    await masters({}, known(false), {});
    expect(await askAgent({ python })).toBe(`${agentIs}${AGENT.hostname} is inactive on ${urls[1]}`);
  });

  test("is healthy while it is drained, because the update reactivates it later", async () => {
    await agent();
    await masters({}, { slaves: [{ hostname: AGENT.hostname, active: false, drain_info: { state: "DRAINED" } }] }, {});
    expect(await askAgent({ python })).toBe("");
    expect(await askAgent({ python, unit: { ExecMainStartTimestampMonotonic: "99000000000000" } })).toMatch(/was started only/);
  });

  test("is unhealthy if it does not answer", async () => {
    await masters({}, known(true), {});
    expect(await askAgent({ python })).toBe(`${agentIs}GET http://127.78.1.9:${PORT}/health: connection refused`);
    await agent(503);
    expect(await askAgent({ python })).toBe(`${agentIs}GET http://127.78.1.9:${PORT}/health: 503 Service Unavailable`);
  });

  test("cannot restart with tasks after its file system has grown", async () => {
    const detectedDisk = mkdtempSync(join(folder, "work-"));
    const canRestart = () => health("can-restart", [{ ...AGENT, detectedDisk }], "mesos-agent", { python });
    const register = (disk?: number) => writeFileSync(join(detectedDisk, "identity.json"), JSON.stringify({ disk }));
    const { blocks, bsize } = statfsSync(detectedDisk);
    const size = Math.floor((blocks * bsize) / 2 ** 20);
    const run = join(detectedDisk, "meta/slaves/latest/frameworks/f/executors/e/runs/latest");
    mkdirSync(run, { recursive: true });
    expect(await canRestart()).toBe("");
    for (const disk of [size, undefined]) {
      register(disk);
      expect(await canRestart()).toBe("");
    }
    register(1);
    expect(await canRestart()).toBe(
      `mesos-agent on machine-1 must not be restarted now: its file system changed from 1 MB to ${size} MB, so it would get a new ID and ` +
        "lose its tasks; run `npx --no-install mesos-constructs reboot agent-0001`, which drains it first",
    );
    writeFileSync(join(run, "executor.sentinel"), "");
    expect(await canRestart()).toBe("");
  });

  test("must have run for a while if the masters are unknown", async () => {
    await agent();
    await masters({ login: "a:b" }, { login: "a:b" }, { login: "a:b" });
    expect(await askAgent({ python })).toBe("");
    const started = () => ({ ExecMainStartTimestampMonotonic: String(Math.round(uptime() * 1e6)) });
    // On a busy computer, the program can start late.
    const young = /: its unit was started only \d seconds ago$/;
    expect(await askAgent({ python, unit: started() })).toMatch(young);
    expect(await askAgent({ python, unit: started() }, { masters: [] })).toMatch(young);
    expect(await askAgent({ python, unit: started(), seconds: 120, realTime: true })).toBe("");
  });
});

function uptime(): number {
  return Number(process.hrtime.bigint() / 1000n) / 1e6;
}

test("a machine is updated last only if its master leads, and its other voters work", async () => {
  await masters({}, { elected: 0 });
  const down = { ...MASTER, service: "other", url: urls[2] };
  const answers = [ask("goes-last"), ask("goes-last", {}, { url: urls[1] }), health("goes-last", [MASTER, down], "mesos-master")];
  expect(await Promise.all(answers)).toEqual(["yes\n", "no\n", "no\n"]);
});

test.each([
  { change: "only the quorum changes", before: [1, 2, 3], after: [1, 2, 3], answer: "yes" },
  { change: "three members get a fourth", before: [1, 2, 3], after: [1, 2, 3, 4], answer: "yes" },
  { change: "a member is removed", before: [1, 2, 3, 4], after: [1, 2, 3], answer: "no" },
  { change: "a member is exchanged", before: [1, 2, 3], after: [1, 2, 4, 5], answer: "no" },
  { change: "the new members need it for a quorum", before: [1], after: [1, 2, 3], answer: "no" },
])("whether a leading master is updated last if $change: $answer", async ({ before, after, answer }) => {
  await masters({});
  const [old, members] = [before, after].map((numbers) => numbers.map((number) => `master-${number}`));
  expect(await ask("goes-last", { before: [{ ...MASTER, members: old }] }, { quorum: 3, members })).toBe(`${answer}\n`);
});
