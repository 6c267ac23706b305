import { once } from "events";
import { rmSync } from "fs";
import { connect } from "net";
import { join } from "path";
import { text } from "stream/consumers";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { PYTHONS } from "../../support/programs/pythons";
import { logIn } from "../../support/services/browse";
import { managedPlatform } from "./task-stacks";

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(managedPlatform);
});
beforeEach(() => tasks.reset());
afterAll(() => tasks.stop());

test.each(PYTHONS)(
  "Run Command sees neither the secrets nor the output of a task, and other clients get nothing from the relay (%s)",
  async (python) => {
    tasks.reset(python);
    const { cluster, services } = tasks;
    const { runProgram } = cluster;
    let stranger = "no connection";
    cluster.runProgram = async (script) => {
      const output = String(await runProgram?.(script));
      const socket = connect(Number(/\d+/.exec(output)), "127.0.0.1");
      await once(socket, "connect");
      // Run Command stores the digest, so it must not be the key.
      stranger = await text(socket.end(String(/ (\w{64}) /.exec(script)?.[1])));
      return output;
    };
    services.applications.set("/web", { id: "/web", env: { PASSWORD: "hunter22" } });
    const { status, stdout } = await tasks.run("run", "/web", "--", "sh", "-c", 'yes "$PASSWORD" | head -n 20000');
    cluster.runProgram = runProgram;
    expect([status, stdout === "hunter22\n".repeat(20_000), stranger]).toEqual([0, true, ""]);
    expect([tasks.storedTexts.length, tasks.storedTexts.join().includes("hunter22")]).toEqual([2, false]);
    expect(tasks.sessions.map(({ text }) => text)).toEqual([
      `aws eu-west-1 ${cluster.machine("node-1").instanceId} AWS-StartSSHSession`,
    ]);
  },
);

test("opens shells on a machine of a pool, and in its task", async () => {
  tasks.install("docker", '#!/bin/sh\necho "$3"\n');
  const task = tasks.services
    .addTask("/web", "S2")
    .update("TASK_RUNNING", { container_status: { container_id: { value: "c-1" } } });
  task.fields = { container: { type: "DOCKER" } };
  expect((await tasks.run("shell", "/web")).stdout).toContain("\nmesos-c-1\n");
  const started = tasks.start("shell", "ip-10-0-1-2");
  started.child.stdin.write("trap '' INT; echo ready\n");
  await started.waitForOutput("ready\n");
  const ended = started.signal();
  started.child.stdin.end("echo still here\n");
  expect(await ended).toMatchObject({ status: 0, stdout: expect.stringContaining("still here") });
  const target = `aws eu-west-1 ${tasks.cluster.group.members[1].instanceId}`;
  expect(tasks.sessions.slice(1).map(({ text }) => text)).toEqual([`${target} AWS-StartInteractiveCommand`, target]);
});

test.each([
  ["jenkins", "8090"],
  ["traefik", "8088"],
])("opens the UI of %s with the service's own cookies", async (name, port) => {
  tasks.services.intercept = ({ kind, headers }) => [200, `${kind} ${headers.cookie}`, { "Set-Cookie": "session=2" }];
  const started = tasks.start("ui", name);
  await started.waitForOutput("until Ctrl-C");
  const address = started.stdout.trim();
  const page = await (await logIn(address))("/", { cookie: `session=1; mesos-constructs=${address.replace(/.*\//, "")}` });
  expect([page.body, page.headers["set-cookie"]]).toEqual([`${port} session=1`, ["session=2"]]);
});

test("names the missing plugin before it starts anything", async () => {
  rmSync(join(tasks.folder, "session-manager-plugin"));
  const { status, stderr } = await tasks.run("logs", "/web");
  expect([status, tasks.storedTexts]).toEqual([1, []]);
  expect(stderr).toContain("session-manager-plugin is not in the PATH; install the Session Manager plugin");
});
