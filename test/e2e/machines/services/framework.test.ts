import { join } from "path";
import { buildSync } from "esbuild";
import { Task } from "../../../../examples/framework/scheduler/store";
import {
  ClusterSecurity,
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
} from "../../../../lib";
import { newNetwork } from "../../../support/cluster";
import { eventually } from "../../../support/eventually";
import { newAuthority } from "../../../support/keys/certificate";
import {
  Bench,
  buildPackagesLayer,
  describeMachines,
  Machine,
  vendorRepository,
  VendorRepository,
} from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { run } from "../../../support/machine/process";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { temporaryFolder } from "../../../support/tools";
import { benchStack } from "../bench-stack";
import { HealthOfMachines } from "../health";
import { mirror } from "../software/mirror";

const SERVICE = "framework-batch";
const password = (principal: string) => `${principal} "$%\\\u00fc`;
const credential = (principal: string) => ({ principal, secret: Secret.unsafePlainText(password(principal)) });

/** The stack sets no ACL, and passes the framework's credential only to `MesosFramework`. */
function newCluster(vendor: VendorRepository, program: string) {
  const stack = benchStack();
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
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, packages, ...machines });
  new MesosFramework(stack, "Batch", {
    masters,
    ...machines,
    size: 1,
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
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
  let bench: Bench;
  let health: HealthOfMachines;
  let machine: Machine;
  let worker: Machine;
  let frameworkId: string;
  let task: Task;
  let pid: string;

  beforeAll(async () => {
    const entryPoints = [join(__dirname, "../../../../examples/framework/scheduler/main.ts")];
    buildSync({ entryPoints, bundle: true, minify: true, platform: "node", target: "node18", outfile: program });
    const vendor = await vendorRepository();
    const stack = newCluster(vendor, program);
    health = new HealthOfMachines(stack);
    bench = await Bench.start(plannedVpc(stack), { vendor, image: await buildPackagesLayer() });
    await bench.powerOn();
    await Promise.all(bench.machines.map((each) => each.settled()));
    machine = bench.machine("batch-1");
    worker = bench.machine("agents-0001");
  });
  afterAll(() => bench?.stop());

  const observe = (name: string, look: () => Promise<void>) => test(name, () => bench.keepingLogs(name, look));
  const journal = () => machine.run(`journalctl --no-pager -o cat -u ${SERVICE}`);
  const taskProcess = async () => (await worker.try("pgrep -u tasks -x sleep")).output;

  /** Sends a request from the operator's network. */
  async function ask(method: string, path: string) {
    const curl = ["curl", "-sS", "--noproxy", "*", "-X", method, `http://${machine.privateIp}:8000${path}`];
    return JSON.parse((await run(["nsenter", `--net=${bench.namespaces.internet}`, ...curl], { timeoutSeconds: 30 })).output);
  }

  /** Asks a master as the operator. */
  async function askMaster(name: string, path: string) {
    const master = bench.machine(name);
    const tls = "--cacert authority.pem --cert certificate.pem --key key.pem";
    const curl = `curl -sSf --max-time 30 ${tls} --user 'operator:${password("operator")}' https://${master.privateIp}:5050${path}`;
    return JSON.parse(await master.run(`cd /etc/mesos/tls/mesos-master && ${curl}`));
  }
  const registration = async (leader: string) =>
    (await askMaster(leader, "/frameworks")).frameworks.find(({ id }: { id: string }) => id === frameworkId);
  const reconciliations = async (leader: string): Promise<number> =>
    (await askMaster(leader, "/metrics/snapshot"))["master/messages_reconcile_tasks"];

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
    const { leader: previous } = await subscription();
    const before = await reconciliations(previous);
    await outage();
    await eventually(240, async () => {
      const { leader, id } = await subscription();
      expect(id).toBe(frameworkId);
      // One call names the task, and one asks for all tasks.
      expect(await reconciliations(leader)).toBeGreaterThanOrEqual((leader === previous ? before : 0) + 2);
      expect(await registration(leader)).toMatchObject({ active: true, tasks: [{ id: task.id, state: "TASK_RUNNING" }] });
    });
    await shows("TASK_RUNNING");
    expect(await taskProcess()).toBe(pid);
  }

  observe("registers with its principal and role, and passes the health check", async () => {
    expect((await machine.cloudInit()).errors).toEqual([]);
    const { leader, id } = await subscription();
    frameworkId = id;
    expect(await registration(leader)).toMatchObject({ principal: "batch", role: "batch", user: "tasks" });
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
    await survives(() => bench.machine(leader).cutPower());
    expect((await subscription()).leader).not.toBe(leader);
    // With Mesos' heartbeats, the periodic reconciliation can notice the silence first.
    expect(await journal()).toMatch(/no (heartbeat|response) for \d+ seconds/);
  });

  observe("kills the task", async () => {
    await ask("DELETE", `/?id=${task.id}`);
    await shows("TASK_KILLED");
    expect(await taskProcess()).toBe("");
    const { leader } = await subscription();
    // The master lists the task until the scheduler acknowledges its end.
    await eventually(60, async () => expect((await registration(leader)).tasks).toEqual([]));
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
