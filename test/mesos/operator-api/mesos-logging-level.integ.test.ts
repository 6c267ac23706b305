import { once } from "events";
import { createServer } from "net";
import { Duration, MesosAgentPool, MesosLoggingLevel } from "../../../lib";
import { FakeMesos } from "../../fakes/mesos/fake-mesos";
import { savedFile } from "../../support/inputs/user-files";
import { PYTHONS } from "../../support/programs/pythons";
import { partsOf, runLocally, settingScripts } from "../../support/steps/setting-scripts";
import { mastersWithAccess } from "./masters-with-access";

function script(props: object = {}, ofAgents = false) {
  const { stack, masters, agents } = mastersWithAccess({ size: 3 });
  new MesosLoggingLevel(stack, "Logging", {
    masters,
    level: 2,
    duration: Duration.minutes(15),
    ...(ofAgents ? { agents } : {}),
    ...props,
  });
  return settingScripts(stack);
}

let mesos: FakeMesos;

beforeEach(async () => {
  mesos = await FakeMesos.start();
});
afterEach(() => mesos.stop());

const run = (python: string, hosts: string[], more: object = {}) =>
  runLocally(script().values.Logging, mesos.port, { python, input: { hosts, port: mesos.port }, ...more });

test.each(PYTHONS)("sets the level of every daemon, and prints the old one (%s)", async (python) => {
  expect(await run(python, ["127.0.0.1", "localhost"])).toEqual({
    status: 0,
    lines: [
      `verbosity of http://127.0.0.1:${mesos.port}/logging/toggle: 0 -> 2 for 15mins`,
      `verbosity of http://localhost:${mesos.port}/logging/toggle: 2 -> 2 for 15mins`,
    ],
  });
  expect(mesos.changes).toEqual(["POST /logging/toggle?level=2&duration=15mins", "POST /logging/toggle?level=2&duration=15mins"]);
});

test.each(PYTHONS)("logs in to agents of a hardened cluster with their own credential (%s)", async (python) => {
  const credentials = { principal: "terraform", secret: "t", agents: { principal: "agents-http", secret: "a" } };
  const masters = { operator: savedFile("operator.json", JSON.stringify(credentials)) };
  mesos.login = "agents-http:a";
  const [agent, master] = [await run(python, ["localhost"], { masters }), await run(python, ["127.0.0.1"], { masters })];
  expect([agent.status, master.status]).toEqual([0, 1]);
});

test("names the failed daemons after it has set all others", async () => {
  mesos.cannedResponses["POST /logging/toggle"] = [[400, "'2' < original level."]];
  const { status, lines } = await run("python3", ["127.0.0.2", "127.0.0.1", "localhost"]);
  expect(status).toBe(1);
  expect(lines).toEqual([
    expect.stringMatching(/localhost.*0 -> 2 for 15mins$/),
    expect.stringMatching(
      /^2 of 3 daemons kept their logging level; apply again to retry all daemons: http:\/\/127\.0\.0\.1:\d+\/logging\/toggle returned 400: '2' < original level\.; GET http:\/\/127\.0\.0\.2.*$/,
    ),
  ]);
});

test("ends in time if some daemons never answer", async () => {
  const silent = ["127.0.0.2", "127.0.0.3", "127.0.0.4"];
  const servers = await Promise.all(
    silent.map(async (host) => {
      const server = createServer().listen(mesos.port, host);
      await once(server, "listening");
      return server;
    }),
  );
  try {
    const started = Date.now();
    const hosts = [...silent, "127.0.0.1"];
    const { status, lines } = await run("python3", hosts, { input: { hosts, port: mesos.port, seconds: 12 }, realTime: true });
    // Without a shared limit, each of the three would take 10 seconds three times.
    expect(Date.now() - started).toBeLessThan(60_000);
    expect([status, lines]).toEqual([
      1,
      [
        expect.stringMatching(/127\.0\.0\.1.*0 -> 2 for 15mins$/),
        expect.stringMatching(/^3 of 4 daemons kept their logging level; .*127\.0\.0\.2.*; .*127\.0\.0\.3.*; .*127\.0\.0\.4/),
      ],
    ]);
  } finally {
    servers.forEach((server) => server.close());
  }
});

test("selects masters or all agents of a pool, without a removal", () => {
  const { values, triggers, removals } = script();
  expect(partsOf(values.Logging).input).toMatchObject({
    port: 5050,
    hosts: [1, 2, 3].map((n) => `masters-${n}.mesos.example.internal`),
  });
  expect(triggers.Logging).toMatchObject({ level: "2", duration: "15mins" });
  expect(removals).toEqual({});
  const ofAgents = script({}, true);
  const hosts = [1, 2, 3].map((n) => `agents-000${n}.mesos.example.internal`);
  expect(partsOf(ofAgents.values.Logging).input).toMatchObject({ port: 5051, hosts });
  expect(ofAgents.triggers.Logging).toMatchObject({ machines: hosts.join(" ") });
});

describe("rejects", () => {
  test.each<[string, object, RegExp]>([
    ["level 0", { level: 0 }, /^\[test\/Logging\] level must be a whole number from 1 to 3, got 0;/],
    ["level 4", { level: 4 }, /level must be a whole number from 1 to 3/],
    ["a duration of 0", { duration: Duration.seconds(0) }, /duration must be longer than 0, got 0secs/],
  ])("%s", (_, props, message) => {
    expect(() => script(props)).toThrow(message);
  });

  test("imported agents", () => {
    const { stack, masters } = mastersWithAccess();
    const agents = MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Others", { securityGroupId: "sg-1" });
    expect(() => new MesosLoggingLevel(stack, "Logging", { masters, agents, level: 1, duration: Duration.minutes(1) })).toThrow(
      /cannot configure the imported pool test\/Others, because its machines are unknown/,
    );
  });
});
