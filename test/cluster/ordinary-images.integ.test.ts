import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { join } from "path";
import { ClusterApplicationOptions, Duration, MachineAccess } from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { pythonPath } from "../support/programs/pythons";
import { runEach } from "../support/programs/run-each";
import { freePorts } from "../traefik/running-traefik";
import { inputOf, newCluster } from "./clusters";

const server = (listen: string) => `exec node -e 'http.createServer((_, response) => response.end()).listen(${listen})'`;

const IMAGES = {
  "reads-port:1": server("process.env.PORT || 3000"),
  "reads-host:1": server("3000, process.env.HOST"),
  "local-only:1": server(`3000, "127.0.0.1"`),
  "worker:good": "exec sleep 600",
  "worker:crashes": "sleep 5; exit 3",
  "worker:exits": "sleep 5",
};

const WEB = { port: 3000, healthCheckPath: "/", instances: 1 };

describeUnless(process.getuid?.() === 0 ? [] : ["root"], "an image that knows nothing of Marathon's variables", () => {
  jest.setTimeout(180_000);
  let marathon: ChildProcess;
  let url: string;

  beforeAll(async () => {
    const port = await freePorts(1);
    url = `http://127.0.0.1:${port}`;
    marathon = spawn(pythonPath(), ["-B", join(__dirname, "../fakes/daemons/simulated-marathon/without_mesos.py")], {
      env: { PATH: process.env.PATH, MARATHON_HTTP_PORT: String(port), images: JSON.stringify(IMAGES) },
      stdio: ["pipe", "ignore", "ignore"],
    });
    await eventually(60, () => fetch(`${url}/ping`));
  });

  afterAll(async () => {
    marathon.stdin?.end();
    await once(marathon, "exit");
  });

  async function release(name: string, options: ClusterApplicationOptions) {
    const { stack, cluster } = newCluster({
      trial: true,
      machineDefaults: { access: MachineAccess.ssh({ strictHostKeyChecking: false }) },
    });
    cluster.addApplication(name, { timeout: Duration.seconds(24), ...options });

    const input = { ...inputOf(stack, `Cluster/${name}`), endpoints: [url], certificate: undefined, credentials: undefined };
    const [result] = await runEach("python3", pythonProgram("api.deploy"), [{ input: JSON.stringify(input) }]);
    return result;
  }

  test.concurrent.each<[string, ClusterApplicationOptions]>([
    ["Port", { image: "reads-port:1" }],
    ["Host", { image: "reads-host:1" }],
    ["Command", { image: "any:1", cmd: `${server("process.argv[1]")} $PORT0` }],
  ])("listens on its port (%s)", async (name, options) => {
    expect(await release(name, { ...WEB, ...options })).toMatchObject({ status: 0, stderr: "" });
  });

  test.concurrent("fails its release if it listens only on 127.0.0.1", async () => {
    const cause = expect.stringContaining("listens only on 127.0.0.1");
    expect(await release("Local", { ...WEB, image: "local-only:1" })).toMatchObject({ status: 1, stderr: cause });
  });

  test.concurrent.each([
    ["crashes", "TASK_FAILED Container exited with status 3"],
    ["exits", "they probably exited with status 0"],
  ])("is rolled back if it is a worker that %s", async (fault, cause) => {
    expect(await release(fault, { image: "worker:good" })).toMatchObject({ status: 0 });

    const { status, stdout, stderr } = await release(fault, { image: `worker:${fault}` });
    expect([status, stdout]).toEqual([1, expect.not.stringContaining("deployed and healthy")]);
    expect(stderr).toContain(cause);
    expect(stderr).toMatch(/rolled back .* which is healthy/);
    expect(await (await fetch(`${url}/v2/apps/${fault}`)).json()).toMatchObject({
      app: { container: { docker: { image: "worker:good" } }, tasksRunning: 1 },
    });
  });
});
