import { rmSync, utimesSync, writeFileSync } from "fs";
import { join } from "path";
import { HttpHealth, PortHealth } from "../../lib/machine/health-check";
import { FakeServer, PORT } from "../fakes/health/fake-server";
import { PYTHONS } from "../support/programs/pythons";
import { health } from "../support/programs/run-health";
import { temporaryFolder } from "../support/tools";

// Other suites run at the same time, so each uses its own addresses.
const HOST = "127.78.2.1";
const servers: FakeServer[] = [];
afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

const API: HttpHealth = { kind: "http", service: "marathon", url: `http://${HOST}:${PORT}`, path: "/v2/leader" };
const ENTRY: PortHealth = { kind: "port", service: "traefik", host: HOST, port: PORT };

async function answer(status: number, host = HOST): Promise<void> {
  const server = await FakeServer.http((request, response) => response.writeHead(request.url === API.path ? status : 500).end(), {
    host,
    port: PORT,
  });
  servers.push(server);
}

describe.each(PYTHONS)("with %s, a service with an API", (python) => {
  test.each([200, 302, 401, 403])("is healthy if it answers %i", async (status) => {
    await answer(status);
    expect(await health("wait", [API], "marathon", { python })).toBe("");
  });

  test.each([
    [404, "Not Found"],
    [502, "Bad Gateway"],
    [503, "Service Unavailable"],
  ])("is unhealthy if it answers %i", async (status, reason) => {
    await answer(status);
    expect(await health("wait", [API], "marathon", { python })).toBe(
      `marathon on machine-1 is not healthy after 0 seconds: GET http://${HOST}:${PORT}/v2/leader: ${status} ${reason}`,
    );
  });

  test("is ready if all instances are healthy", async () => {
    const others = { ...API, others: [`http://127.78.2.2:${PORT}`] };
    await answer(200);
    expect(await health("ready", [others], "marathon", { python })).toBe(
      `marathon on machine-1 is not healthy on every machine after 0 seconds: GET http://127.78.2.2:${PORT}/v2/leader: connection refused`,
    );
    await answer(200, "127.78.2.2");
    expect(await health("ready", [others], "marathon", { python })).toBe("");
  });

  test("can always restart", async () => {
    expect(await health("can-restart", [API], "marathon", { python })).toBe("");
  });
});

describe.each(PYTHONS)("with %s, a service with a port", (python) => {
  test("is healthy if it listens", async () => {
    const is = `traefik on machine-1 is not healthy after 0 seconds: 127.78.2.1:${PORT}: `;
    expect(await health("wait", [ENTRY], "traefik", { python })).toBe(`${is}connection refused`);
    await answer(200);
    expect(await health("wait", [ENTRY], "traefik", { python })).toBe("");
  });
});

describe.each(PYTHONS)("with %s, any other service", (python) => {
  test.each(["wait", "ready"])("fails immediately if its program cannot run, and prints the reason: %s", async (command) => {
    const unit = { ActiveState: "activating", SubState: "auto-restart", ExecMainStatus: "127" };
    const log = "/usr/sbin/telegraf: error while loading shared libraries: libunwind.so.8";
    expect(await health(command, [], "telegraf", { python, unit, log, seconds: 900 })).toBe(
      `telegraf on machine-1 cannot start: ${log}`,
    );
  });

  test("is healthy after its unit was active for a while", async () => {
    expect(await health("wait", [], "telegraf", { python })).toBe("");
    expect(await health("wait", [], "telegraf", { python, unit: { ActiveState: "failed", SubState: "failed" } })).toBe(
      "telegraf on machine-1 is not healthy after 0 seconds: its unit is failed (failed)",
    );
    expect(await health("can-restart", [], "telegraf", { python })).toBe("");
  });
});

describe.each(PYTHONS)("with %s, a service that reports its health", (python) => {
  const report = join(temporaryFolder(), "health.json");
  const check = (command: "wait" | "ready") => health(command, [{ ...API, report }], "marathon", { python });

  test.each(["wait", "ready"] as const)("passes %s only if the report has no problems", async (command) => {
    await answer(200);
    writeFileSync(report, '{"problems": []}');
    expect(await check(command)).toBe("");
    writeFileSync(report, JSON.stringify({ problems: ["first", "second\x1b"] }));
    expect(await check(command)).toContain(": first; second?");
  });

  test("is unhealthy if the report is old, incomplete, or missing", async () => {
    await answer(200);
    writeFileSync(report, '{"problems": []}');
    utimesSync(report, 0, Date.now() / 1000 - 100);
    expect(await check("wait")).toMatch(/it has not reported its health for \d+ seconds/);
    writeFileSync(report, "{}");
    expect(await check("wait")).toContain(`it has not reported its health in ${report}`);
    rmSync(report);
    expect(await check("wait")).toContain(`it has not reported its health in ${report}`);
  });
});
