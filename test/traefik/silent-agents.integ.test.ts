import { ChildProcessWithoutNullStreams, spawn } from "child_process";
import { once } from "events";
import { createServer, Socket } from "net";
import { eventually } from "../support/eventually";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { ALIVE, task, V1, web } from "./releases";
import { get, LoopbackCluster } from "./running-traefik";
import { fragment, traefik } from "./traefik";

jest.setTimeout(90_000);

/** Ports that drop packets, like a lost agent: Linux does so while the queue of a server is full. A line of input empties the first queue. */
const SILENT_SERVER = `import socket, sys
servers = [socket.create_server((sys.argv[1], 0), backlog=0) for _ in range(int(sys.argv[2]))]
clients = [socket.create_connection(server.getsockname()) for server in servers]
print(" ".join(str(server.getsockname()[1]) for server in servers), flush=True)
sys.stdin.readline()
while True:
    servers[0].accept()
`;

async function portsOf({ stdout }: ChildProcessWithoutNullStreams): Promise<number[]> {
  return String(await once(stdout, "data"))
    .split(" ")
    .map(Number);
}

describe.each(PYTHONS)("the filter with an agent that does not answer, with %s", (python) => {
  const cluster = new LoopbackCluster();
  afterAll(() => cluster.stop());

  test("avoids its tasks although Marathon hangs, keeps an application's last tasks, and notices its return", async () => {
    const silent = spawn(pythonPath(), ["-c", SILENT_SERVER, "127.0.0.2", "1"]);
    const crowded = spawn(pythonPath(), ["-c", SILENT_SERVER, "127.0.0.1", "12"]);
    const seen: Socket[] = [];
    const working = createServer((socket) => seen.push(socket.on("error", () => undefined))).listen(0, "127.0.0.1");
    await once(working, "listening");
    try {
      const lost = { ...task("lost", V1, [ALIVE], (await portsOf(silent))[0]), host: "127.0.0.2" };
      const good = task("good", V1, [ALIVE], (working.address() as { port: number }).port);
      const closed = { ...task("closed", V1, [ALIVE]), host: "127.0.0.3" };
      // The ports of a different application drop packets on the agent of a working instance.
      const busy = (await portsOf(crowded)).map((port) => task(`busy-${port}`, V1, [ALIVE], port));
      const apps = [
        web(V1, [good, closed, lost]),
        { ...web(V1, [{ ...lost, id: "alone" }]), id: "/single" },
        { ...web(V1, busy), id: "/worker" },
      ];
      let answers = 1;
      const marathon = await cluster.listen((_, response) => answers-- > 0 && response.end(JSON.stringify({ apps })));
      const endpoints = [`http://127.0.0.1:${marathon}`];
      await cluster.installRole(fragment(traefik("1.7.34", {}, { endpoints })), python);
      const read = (authorization = "login") =>
        get(cluster.filterPort, "localhost", "/v2/apps?embed=apps.tasks", { headers: { authorization } });
      const shown = async () => (await read()).body.match(/good|closed|lost|alone/g);

      expect(await shown()).toEqual(["good", "closed", "lost", "alone"]);
      expect(await shown()).toEqual(["good", "closed", "alone"]);
      expect(cluster.log).toContain("agents that do not answer: 127.0.0.2\n");
      const withOtherLogin = jest.fn();
      read("other").then(withOtherLogin, () => undefined);

      silent.stdin.write("\n");
      await eventually(30, async () => expect(await shown()).toEqual(["good", "closed", "lost", "alone"]));
      expect(withOtherLogin).not.toHaveBeenCalled();
      // A busy computer can delay the reset until the kernel has completed a handshake.
      expect(seen.length).toBeLessThan(2);
    } finally {
      silent.kill();
      crowded.kill();
      working.close();
    }
  });
});
