import { execFile } from "child_process";
import { once } from "events";
import { writeFileSync } from "fs";
import { createServer } from "http";
import { join } from "path";
import { promisify } from "util";
import { MarathonService, TraefikDiscovery } from "../../../lib";
import { pythonProgram } from "../../../lib/bundler/program";
import { checkedReport } from "../../contracts/check";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";
import { temporaryFolder } from "../../support/tools";
import { deployed, MACHINES } from "../deployed-stack";
import { statusOf } from "../restore/lost-quorum";

describe("a new cluster with one Traefik", () => {
  let cluster: FakeCluster;

  const problems = async () =>
    (await statusOf(cluster)).problems.map(({ severity, subject, what }) => `${severity}: ${subject}: ${what}`);

  function ageVolumes(hours: number): void {
    const created = new Date(Date.now() - hours * 3600_000);
    const times = cluster.machines.flatMap(({ volumeIds }) => Object.values(volumeIds).map((id) => [id, created]));
    cluster.awsOutput = (args) => (args.join().includes("CreateTime") ? JSON.stringify(times) : undefined);
  }

  beforeAll(async () => {
    cluster = await FakeCluster.start();
    cluster.deploy((stack) => {
      deployed({ backup: {} })(stack);
      new TraefikDiscovery(stack, "Traefik", {
        marathon: stack.node.findChild("Marathon") as MarathonService,
        size: 1,
        ...MACHINES,
      });
    });
  });
  beforeEach(() => {
    cluster.reset();
    cluster.amendReport = () => ({});
    cluster.machines.forEach((machine, index) => (machine.zone = `eu-west-1${"abc"[index % 3]}`));
    ageVolumes(25);
  });
  afterAll(() => cluster.stop());

  test("gets no warning until its first backup is overdue", async () => {
    expect(await problems()).toEqual([]);
    ageVolumes(27);
    expect(await problems()).toEqual(["warning: node-1, node-2, node-3: no snapshot of the last 26 hours"]);
  });

  test("gets that warning if the age of its volumes is unknown", async () => {
    cluster.awsOutput = (args) => (args.join().includes("CreateTime") ? Promise.reject(new Error("denied")) : undefined);
    expect(await problems()).toEqual([expect.stringContaining("no snapshot")]);
  });

  test("fails for an active agent whose Docker is down", async () => {
    cluster.amendReport = (_, name) => ({ dockerProblem: name === "agents-0002" ? "its service is not running" : null });
    expect(await problems()).toEqual(["failed: agents-0002: Docker is down: its service is not running"]);
  });

  test("fails for a work volume that has only root's reserve left", async () => {
    cluster.machine("agents-0002").workDirPercent = 93;
    cluster.amendReport = (_, name) => (name === "agents-0002" ? { disks: [{ path: "/var/lib/mesos", percent: 99 }] } : {});
    expect(await problems()).toEqual(["failed: agents-0002: /var/lib/mesos is at least 95% full"]);
  });
});

describe.each(PYTHONS)("the check of Docker with %s", (python) => {
  const folder = temporaryFolder();

  test.each([
    { pid: 7, status: 200, problem: null },
    { pid: 7, status: 500, problem: "it answers with an error" },
    { pid: 7, status: undefined, problem: "it does not answer (timed out)" },
    { pid: 0, status: 200, problem: "its service is not running" },
  ])("reports $problem", async ({ pid, status, problem }) => {
    const socket = join(folder, "engine");
    const server = createServer((_, response) => status && response.writeHead(status).end());
    await once(server.listen(socket), "listening");
    writeFileSync(join(folder, "systemctl"), `#!/bin/sh\necho MainPID=${pid}\n`, { mode: 0o755 });
    const code = pythonProgram("cli.status.machine")
      .replace("/run/docker.sock", socket)
      .replace(/PING_SECONDS ?= ?\d+/, `PING_SECONDS=${status === undefined ? 0.1 : 60}`);
    expect(code).toContain(socket);

    const run = promisify(execFile)(pythonPath(python), ["-c", code], { env: { PATH: `${folder}:${process.env.PATH}` } });
    run.child.stdin?.end(JSON.stringify({ checks: [], services: ["docker"], record: join(folder, "none"), certificates: [] }));
    const { stdout } = await run.finally(() => server.close());
    expect(checkedReport("cli.status.machine", stdout).dockerProblem).toBe(problem);
  });
});
