import { join } from "path";
import { buildSync } from "esbuild";
import { Task } from "../../examples/framework/scheduler/store";
import {
  FrameworkProgram,
  MachineAccess,
  MachineCertificates,
  MachineImage,
  MesosAgentPool,
  MesosFramework,
  MesosMasters,
  MesosPackages,
  MesosTls,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../lib";
import { newAuthority } from "../support/certificate";
import { newNetwork, newStack } from "../support/cluster";
import { eventually } from "../support/eventually";
import { Bench, buildPackagesLayer, describeMachines, Machine, vendorRepository, VendorRepository } from "../support/machine";
import { INTERNET } from "../support/machine/internet";
import { run } from "../support/machine/process";
import { SchedulerMaster } from "../support/mesos/scheduler-master";
import { TaskAgent } from "../support/mesos/task-agent";
import { plannedVpc } from "../support/plan/planned-vpc";
import { temporaryFolder } from "../support/tools";
import { addSchedulerApi, agentOn } from "./framework-masters";
import { HealthOfMachines } from "./health";
import { mirror } from "./mirror";

const SERVICE = "framework-batch";
const credential = (principal: string) => ({ principal, secret: Secret.unsafePlainText(`${principal} "$%\\\u00fc`) });

/** The stack sets no ACL, and passes the framework's credential only to `MesosFramework`. */
function newCluster(vendor: VendorRepository, program: string) {
  const stack = newStack();
  const network = newNetwork(stack);
  const machines = { operatingSystem: OperatingSystem.DEBIAN_12, image: MachineImage.ami("ami-1") };
  const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
  const nodes = new NodeGroup(stack, "Nodes", { network, ...machines, size: 3, hostnamePrefix: "node" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
  const { certificate, privateKey } = newAuthority();
  const authority = { certificate: Secret.unsafePlainText(certificate), privateKey: Secret.unsafePlainText(privateKey) };
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    tls: MesosTls.mutual(MachineCertificates.fromAuthority(authority)),
    authentication: { agents: credential("agents"), operator: credential("operator"), credentials: [credential("stranger")] },
    taskUser: "tasks",
  });
  new MesosAgentPool(stack, "Agents", { masters, packages, ...machines });
  new MesosFramework(stack, "Batch", {
    masters,
    ...machines,
    size: 1,
    access: MachineAccess.ssh(),
    program: FrameworkProgram.fromFile(program),
    command: ["node", "scheduler.js"],
    packages: ["nodejs"],
    role: "batch",
    authentication: credential("batch"),
    port: 8000,
    healthCheckPath: "/health",
    operatorCidrs: [`${INTERNET.operator}/32`],
    dataVolume: {},
  });
  return stack;
}

describeMachines("the example scheduler on a cluster with authentication, ACLs, and mutual TLS", () => {
  const program = join(temporaryFolder(), "scheduler.js");
  const masters = new Map<string, SchedulerMaster>();
  let bench: Bench;
  let health: HealthOfMachines;
  let machine: Machine;
  let worker: Machine;
  let agent: TaskAgent;
  let frameworkId: string;
  let task: Task;
  let pid: string;

  beforeAll(async () => {
    const entryPoints = [join(__dirname, "../../examples/framework/scheduler/main.ts")];
    buildSync({ entryPoints, bundle: true, minify: true, platform: "node", target: "node18", outfile: program });
    const vendor = await vendorRepository();
    const stack = newCluster(vendor, program);
    health = new HealthOfMachines(stack);
    bench = await Bench.start(plannedVpc(stack), { vendor, image: await buildPackagesLayer() });
    await bench.powerOn();
    await Promise.all(bench.machines.map((each) => each.settled()));
    machine = bench.machine("batch-1");
    worker = bench.machine("agents-0001");
    agent = agentOn(worker);
    for (const name of ["node-1", "node-2", "node-3"]) {
      const add = () => eventually(60, () => addSchedulerApi(bench, bench.machine(name), machine, agent));
      masters.set(name, await bench.keepingLogs("scheduler API", add));
    }
  });
  afterAll(async () => {
    masters.forEach((master) => master.stop());
    await bench?.stop();
  });

  const observe = (name: string, look: () => Promise<void>) => test(name, () => bench.keepingLogs(name, look));
  const journal = () => machine.run(`journalctl --no-pager -o cat -u ${SERVICE}`);
  const taskProcess = async () => (await worker.try("pgrep -u tasks -x sleep")).output;

  /** Sends a request from the operator's network. */
  async function ask(method: string, path: string) {
    const curl = ["curl", "-sS", "--noproxy", "*", "-X", method, `http://${machine.privateIp}:8000${path}`];
    return JSON.parse((await run(["nsenter", `--net=${bench.namespaces.internet}`, ...curl], { timeoutSeconds: 30 })).output);
  }

  const subscription = () =>
    eventually(120, async () => {
      const { message } = await ask("GET", "/health");
      expect(message).toMatch(/^subscribed/);
      const [, leader, id] = /https:\/\/(node-\d).* as (.*)/.exec(message) ?? [];
      return { leader, id };
    });

  const shows = (state: string) =>
    eventually(60, async () => expect(await ask("GET", "/")).toMatchObject([{ id: task.id, cmd: task.cmd, state }]));

  /** After the outage, the same framework reconciles the task, whose process is still the same. */
  async function survives(outage: () => Promise<unknown>): Promise<void> {
    masters.forEach(({ calls }) => calls.splice(0));
    await outage();
    await eventually(240, async () => {
      const { leader, id } = await subscription();
      const calls = masters.get(leader)?.calls ?? [];
      expect(id).toBe(frameworkId);
      expect(calls.slice(calls.findIndex(({ type }) => type === "SUBSCRIBE")).slice(0, 2)).toMatchObject([
        { type: "SUBSCRIBE" },
        { reconcile: { tasks: [{ task_id: { value: task.id } }] } },
      ]);
    });
    await shows("TASK_RUNNING");
    expect(await taskProcess()).toBe(pid);
  }

  observe("registers with its principal and role, and passes the health check", async () => {
    expect((await machine.cloudInit()).errors).toEqual([]);
    const { leader, id } = await subscription();
    frameworkId = id;
    expect(masters.get(leader)?.frameworks.get(id)?.info).toMatchObject({ principal: "batch", role: "batch", user: "tasks" });
    expect(await health.ask(machine, "ready", SERVICE, 60)).toBe("");
  });

  observe("runs a task", async () => {
    task = await ask("POST", "/?cmd=sleep+3600");
    await shows("TASK_RUNNING");
    await eventually(60, async () => expect((pid = await taskProcess())).toMatch(/^\d+\n$/));
  });

  observe("keeps the task when systemd restarts it after a crash", () =>
    survives(() => machine.run(`systemctl kill --signal=KILL ${SERVICE}`)),
  );

  observe("keeps the task when its machine is replaced", () => survives(() => machine.replace().then(() => machine.settled())));

  observe("keeps the task when the leading master loses power", async () => {
    const { leader } = await subscription();
    await survives(async () => {
      await bench.machine(leader).cutPower();
      masters.get(leader)?.stop();
    });
    expect((await subscription()).leader).not.toBe(leader);
    expect(await journal()).toContain("no heartbeat for 10 seconds");
  });

  observe("kills the task", async () => {
    await ask("DELETE", `/?id=${task.id}`);
    await shows("TASK_KILLED");
    expect(await taskProcess()).toBe("");
    await eventually(60, async () => expect(agent.tasks).toEqual([]));
  });

  observe("is refused with a different principal, and names the ACL", async () => {
    await machine.run(`set -e
        printf %s 'stranger "$%\\\u00fc' > /run/stranger-secret
        printf '%s\\n' MESOS_FRAMEWORK_PRINCIPAL=stranger MESOS_FRAMEWORK_SECRET_FILE=/run/stranger-secret > /run/stranger
        mkdir -p /run/systemd/system/${SERVICE}.service.d
        printf '%s\\n' '[Service]' EnvironmentFile=/run/stranger > /run/systemd/system/${SERVICE}.service.d/stranger.conf
        systemctl daemon-reload
        systemctl restart ${SERVICE}`);
    const refusal = /Not authorized .* ACL register_frameworks must allow principal "stranger" to use role "batch"/;
    await eventually(120, async () => expect(await journal()).toMatch(refusal));
    expect(await health.ask(machine, "ready", SERVICE, 0)).toContain("503");
  });

  observe("is refused with a wrong secret", async () => {
    await machine.run("printf wrong > /run/stranger-secret");
    await eventually(120, async () => expect(await journal()).toContain("HTTP 401"));
  });
});
