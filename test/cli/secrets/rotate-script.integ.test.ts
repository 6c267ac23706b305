import { spawnSync } from "child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "fs";
import { userInfo } from "os";
import { dirname, join } from "path";
import { ClusterSecurity, DefaultSetting, MachineAccess, MesosMasters, Secret, ZooKeeperEnsemble } from "../../../lib";
import { leavingDropIn } from "../../../lib/contracts/manifests/scaling-group";
import { SECRETS_FILE, SECRETS_SCRIPT } from "../../../lib/machine/secrets/secret-files";
import { checkedReport } from "../../contracts/check";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork } from "../../support/cluster";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";
import { addWorkers } from "../deployed-stack";

let cluster: FakeCluster;
let root: string;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  root = join(cluster.project.folder, "machine");
});
afterAll(() => cluster.stop());

const read = (path: string) => readFileSync(root + path, "utf8");
const moved = (text: string) => text.replace(/(?<![\w/.$)}-])\/(etc|proc|run|var\/lib|usr\/local\/sbin)\b/g, `${root}$&`);

function put(path: string, text: string): void {
  mkdirSync(dirname(root + path), { recursive: true });
  writeFileSync(root + path, text, { mode: 0o755 });
}

/** A machine of a group in a folder, as its first boot leaves it. Returns the path of the agent's credential. */
function boot(python: string, access?: MachineAccess): string {
  let path = "";
  cluster.deploy((stack) => {
    const machines = access === undefined ? { ignoreDefaults: [DefaultSetting.ACCESS] } : { access };
    const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...machines });
    const authentication = { http: false, agents: { principal: "agent", secret: Secret.fromParameter("/agents") } };
    const workers = addWorkers(
      new MesosMasters(stack, "Masters", { zooKeeper, authentication, ...machines, security: ClusterSecurity.open() }),
    );
    [{ path }] = workers.nodes._machines.builders[0].config.secretFiles;
  });
  cluster.group.members.splice(1);
  rmSync(root, { recursive: true, force: true });
  put(path, "old");
  put("/run/calls", "");
  put("/proc/uptime", "100 100");
  put(
    SECRETS_FILE,
    JSON.stringify([{ path: root + path, mode: "0400", owner: userInfo().username, content: [{ secret: "/agents" }] }]),
  );
  put(SECRETS_SCRIPT, `#!/bin/sh\nprintf new > "$(sed 's/.*"path": "\\([^"]*\\)".*/\\1/' "$1")"\n`);
  put("/bin/logger", "#!/bin/sh\n");
  put("/bin/systemctl", `#!/bin/sh\necho "$*" >> ${root}/run/calls\n`);
  put(
    "/bin/python",
    `#!/bin/sh\ncase $1 in */health.py) echo "$2 $3 $(cat)" >> ${root}/run/calls ;; *) exec ${pythonPath(python)} "$@" ;; esac\n`,
  );
  cluster.runScript = (script) => {
    const input = moved(script).replace("PYTHON=/usr/bin/python3", `PYTHON=${root}/bin/python`);
    const { status, stdout, stderr } = spawnSync("sh", {
      input,
      encoding: "utf8",
      env: { PATH: `${root}/bin:${process.env.PATH}` },
    });
    if (/^report /m.test(stdout)) {
      checkedReport("cli.rotate.changed_secrets", stdout);
    }
    return status === 0 ? Promise.resolve(stdout) : Promise.reject(new Error(stderr));
  };
  return path;
}

test.each(PYTHONS)("with %s, rotate restarts the agent of a machine that no update has reached", async (python) => {
  const path = boot(python);
  expect(await cluster.run("rotate", "--yes")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("Updated 1 machine."),
  });
  expect({ content: read(path), mode: statSync(root + path).mode & 0o777 }).toEqual({ content: "new", mode: 0o400 });
  expect(read("/run/calls").match(/^(restart|stop|wait) .*/gm)).toEqual([
    "stop mesos-cgroups.service",
    "stop mesos-log-limit.service",
    "stop mesos-output-limit.service",
    "restart mesos-agent.service",
    expect.stringMatching(/^wait mesos-agent .*"ip-10-0-1-1\.eu-west-1\.compute\.internal".*"http:\/\/10\.0\.1\.1:5051"/),
  ]);
});

test("restart only restarts the service, and leaves no restart pending", async () => {
  boot(PYTHONS[0], MachineAccess.ssh({ strictHostKeyChecking: false }));
  expect(await cluster.run("restart", "mesos-agent", "--yes")).toMatchObject({ status: 0 });
  expect(read("/run/calls").match(/^(restart|stop|wait) \S+/gm)).toEqual(["restart mesos-agent.service", "wait mesos-agent"]);
  expect(readdirSync(`${root}/var/lib/mesos-constructs/restart`)).toEqual([]);
});

test("restart does not start a service that the last update has masked", async () => {
  boot(PYTHONS[0], MachineAccess.ssh({ strictHostKeyChecking: false }));
  put("/bin/systemctl", `#!/bin/sh\necho "$*" >> ${root}/run/calls; [ "$1" != is-enabled ] || echo masked\n`);
  const { status, stderr } = await cluster.run("restart", "mesos-agent", "--yes");
  expect({ status, stderr }).toEqual({
    status: 1,
    stderr: expect.stringContaining("its last update did not start this service"),
  });
  expect(read("/run/calls")).not.toMatch(/unmask|restart/);
});

test("rotate leaves a machine alone that has got a spot notice", async () => {
  const path = boot(PYTHONS[0]);
  put(leavingDropIn("mesos-agent"), "");
  expect((await cluster.run("rotate", "--yes")).status).toBe(0);
  expect({ content: read(path), calls: read("/run/calls") }).toEqual({ content: "old", calls: "" });
});

test("rotate writes no secret that has changed since its comparison", async () => {
  const path = boot(PYTHONS[0]);
  put(path, "new");
  put("/var/lib/mesos-constructs/restart/mesos-agent", "");
  const { runScript } = cluster;
  cluster.runScript = (script) => {
    if (/^restart_marked$/m.test(script)) {
      put(SECRETS_SCRIPT, read(SECRETS_SCRIPT).replace("printf new", "printf newer"));
    }
    return runScript?.(script) as Promise<string>;
  };
  expect(await cluster.run("rotate", "--yes")).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`${path} has changed since the plan`),
  });
  expect({ content: read(path), hasRestarted: read("/run/calls").includes("restart") }).toEqual({
    content: "new",
    hasRestarted: false,
  });
});

test("rotate keeps a secret if the machine's script has written no new value", async () => {
  const path = boot(PYTHONS[0]);
  put(SECRETS_SCRIPT, "#!/bin/sh\n");
  expect({ status: (await cluster.run("rotate", "--yes")).status, content: read(path) }).toEqual({ status: 1, content: "old" });
});
