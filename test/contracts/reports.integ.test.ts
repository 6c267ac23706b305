// The reports that no other test without machines gets from the real programs.
import { execFile } from "child_process";
import { once } from "events";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { tmpdir } from "os";
import { join } from "path";
import { promisify } from "util";
import { pythonProgram } from "../../lib/bundler/program";
import { FakeAgent } from "../fakes/mesos/fake-agent";
import { FakeMesos } from "../fakes/mesos/fake-mesos";
import { pythonPath } from "../support/programs/pythons";
import { checked, checkedReport, ProgramName } from "./check";

const server = createServer((_, response) => response.end('{"leader": "node-1:9000"}'));
let folder: string;
let port: number;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "contracts-"));
  writeFileSync(join(folder, "systemctl"), '#!/bin/sh\n[ "$1" != is-enabled ] || exec echo masked\nexit 3\n', { mode: 0o755 });
  await once(server.listen(0, "127.0.0.1"), "listening");
  ({ port } = server.address() as AddressInfo);
});

afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

/** Runs a program with its files in the folder, and checks both sides. */
async function run<Name extends ProgramName>(name: Name, input: object, ...args: string[]) {
  const program = pythonProgram(name).replace(/"\/(run|var\/lib|etc)\//g, `"${folder}/`);
  const running = promisify(execFile)(pythonPath(), ["-c", program, ...args], { env: { PATH: `${folder}:/usr/bin:/bin` } });
  running.child.stdin?.end(JSON.stringify(checked(name, "input", input)));
  return checkedReport(name, (await running).stdout);
}

test("the test of connections", async () => {
  expect(await run("cli.move.network", { ports: [port] }, "open")).toEqual({ listening: [port] });
  const targets = [{ name: "127.0.0.1", address: "127.0.0.2", port }];
  expect(await run("cli.move.network", { targets, seconds: 60 }, "connect")).toEqual({
    problems: ["resolves 127.0.0.1 to 127.0.0.1 instead of 127.0.0.2"],
  });
});

test("the record of a move", async () => {
  expect(await run("cli.move.progress", { next: { serial: 0 } })).toEqual({ serial: 0 });
});

test("the survey of an old host", async () => {
  const [record, path] = [join(folder, "health.json"), join(folder, "password")];
  const checks = [{ kind: "process", service: "docker" }];
  writeFileSync(record, JSON.stringify({ checks }));
  writeFileSync(path, "a");
  const report = await run("cli.move.survey", { record, secrets: [{ parameter: "/password", path }] });
  expect(report).toMatchObject({ checks, secrets: { "/password": "YQ==" } });
});

test("the state of a voter", async () => {
  const check = {
    kind: "zookeeper",
    service: "zookeeper",
    host: "127.0.0.1",
    port,
    others: [],
    members: [],
    quorum: 1,
    words: [],
  };
  expect(await run("cli.move.voter", { check }, "state")).toMatchObject({ state: "down" });
});

test("the leader of Metronome", async () => {
  const input = { endpoints: [`http://127.0.0.1:${port}`], seconds: 60 };
  expect(await run("cli.restart.metronome_leader", input)).toEqual({ leader: "node-1" });
});

test("the comparison of reservations", async () => {
  const reservation = { labels: { labels: [{ key: "mesos-constructs", value: "stack" }] } };
  const reserved = (role: string, name: string, value: number) => ({
    name,
    type: "SCALAR",
    scalar: { value },
    role,
    reservation,
  });
  const disk = { persistence: { id: "data" }, volume: { container_path: "data", mode: "RW" } };
  const agent = new FakeAgent([{ ...reserved("db", "disk", 2048), disk }, reserved("web", "cpus", 1)] as FakeAgent["resources"]);
  const mesos = await FakeMesos.start(agent);
  const common = {
    kind: "reservation",
    what: "reservation",
    acls: [],
    seconds: 60,
    label: "stack",
    destroys: false,
    resizes: true,
  };
  const empty = { ...common, agent: "127.0.0.1", resources: [], volumes: [] };
  const definitions = [
    { ...empty, role: "db", volumes: [{ id: "data", containerPath: "data", size: 1024 }] },
    { ...empty, role: "web" },
    { ...empty, role: "web", agent: "gone" },
  ];
  const masters = { hosts: ["127.0.0.1"], port: mesos.port, scheme: "http" };
  const input = { masters, seconds: 60, rules: {}, definitions, unfinished: [] };
  expect(await run("cli.drift.masters", input).finally(() => mesos.stop())).toEqual({
    changes: { 0: ["volume data 2048 -> 1024, regardless of its contents"], 1: ["cpus 1: reserved -> released"] },
    effects: { 0: "shrinks-volume" },
    errors: { 2: "no agent gone is registered" },
    unmanaged: [],
    unlisted: null,
  });
});
