import { once } from "events";
import { AddressInfo, connect, createServer } from "net";
import { setTimeout } from "timers/promises";
import { SynthesizedCluster } from "../../lib";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { missingForTraefik, realTraefik } from "../support/services/real-traefik";
import { Application, definitionAt, published } from "./published";
import { freePorts, get, LoopbackCluster } from "./running-traefik";

jest.setTimeout(180_000);

describeUnless(missingForTraefik(), "a TCP route of the real Traefik 2.11", () => {
  const cluster = new LoopbackCluster();
  /** Like MySQL, these tasks speak first. Then they repeat what they get. */
  const tasks = ["first", "second"].map((name) =>
    createServer(
      (socket) =>
        void socket
          .on("error", () => undefined)
          .pipe(socket)
          .write(name),
    ).unref(),
  );
  let [http, tcp] = [0, 0];

  function runOn(task?: (typeof tasks)[number]): void {
    const ports = task && [1, (task.address() as AddressInfo).port];
    cluster.applications[0] = { ...cluster.applications[0], ports };
    cluster.announce();
  }

  /** Opens a connection, and waits for its greeting. */
  function greetedBy(name: string) {
    return eventually(60, async () => {
      const socket = connect(tcp, "127.0.0.1");
      const [greeting] = await once(socket, "data", { signal: AbortSignal.timeout(2000) });
      expect(String(greeting)).toBe(name);
      return socket.unref();
    });
  }

  beforeAll(async () => {
    realTraefik();
    http = await freePorts(3);
    tcp = http + 2;
    const applications: Application[] = [
      { id: "/shop/db", portDefinitions: [{ name: "admin" }, { name: "sql" }], routes: [{ tcpPort: tcp, port: "sql" }] },
      { id: "/web" },
    ];
    const { stack } = published(applications, { httpPort: http, apiPort: http + 1, tcpPorts: [tcp] });
    await Promise.all(tasks.map((task) => once(task.listen(0, "127.0.0.1"), "listening")));
    cluster.applications = [definitionAt(stack, 0), { ...definitionAt(stack, 1), ports: [await cluster.task("web")] }];
    runOn(tasks[0]);
    const { files } = SynthesizedCluster.fromStack(stack).machine("traefik-1");
    const contents = Object.fromEntries(files.map(({ path, content }) => [path, content]));
    await cluster.install(contents, { "master-1.mesos.example.internal:8444": `127.0.0.1:${await cluster.marathon()}` });
    cluster.start(contents["/usr/local/lib/systemd/system/traefik.service"]);
  });
  afterAll(async () => {
    await cluster.stop();
    tasks.forEach((task) => task.close());
  });

  test("follows the task, and gives it no HTTP route", async () => {
    await greetedBy("first");
    expect((await get(http, "shop-db.marathon")).status).toBe(404);
    runOn(tasks[1]);
    await greetedBy("second");
  });

  test("does not lead to other applications while it has no task", async () => {
    runOn();
    await eventually(60, () => expect(get(tcp, "web.marathon")).rejects.toMatchObject({ code: "ECONNRESET" }));
    expect((await get(http, "web.marathon")).body).toBe("web");
  });

  test("keeps an idle connection for longer than Traefik's default of a minute", async () => {
    runOn(tasks[0]);
    const socket = await greetedBy("first");
    await setTimeout(63_000);
    socket.write("still there");
    expect(String(await once(socket, "data", { signal: AbortSignal.timeout(20_000) }))).toBe("still there");
  });
});
