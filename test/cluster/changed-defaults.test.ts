import { TerraformStack } from "cdktf";
import * as mesos from "../../lib";
import { printedCode, printedProperties } from "../e2e/terraform/record/upgrade/printed-code";
import { PROGRAMS } from "../e2e/terraform/record/upgrade/programs";
import { newStack, Synthesized } from "../support/cluster";
import { accepting } from "../support/steps/consent";
import { inputOf, newCluster } from "./clusters";

const { Duration, Size, TaskMetadata } = mesos;

/** What the plan of a stack from 0.4.0 would print. test/e2e/terraform/record/upgrade has the real plans. */
function refusal(stack: TerraformStack): string {
  const { lifecycle } = Synthesized.of(stack).json.resource.terraform_data.mesos_constructs_record_upgrade;
  return (lifecycle as { postcondition?: Array<{ error_message: string }> }).postcondition?.[0].error_message ?? "";
}

function program(name: keyof typeof PROGRAMS, added = {}): TerraformStack {
  const stack = newStack();
  PROGRAMS[name](mesos, stack, added);
  return stack;
}

test("the printed properties and the printed consent each end the refusal", () => {
  const text = refusal(program("cluster"));
  expect(Object.keys(printedCode(text))).toHaveLength(8);
  expect(refusal(program("cluster", printedProperties(text)))).toBe("");
  expect(accepting(/LOSS=(.*)/.exec(text)?.[1].split(",") ?? [], () => refusal(program("cluster")))).toBe("");
});

test("the printed properties give the definitions of 0.4.0", () => {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }) });
  PROGRAMS.cluster(mesos, stack, printedProperties(refusal(program("cluster"))));
  const { definition: mailer } = inputOf(stack, "Cluster/Mailer");
  expect(mailer).toMatchObject({ instances: 1, healthChecks: [{ intervalSeconds: 60 }] });
  expect(mailer.healthChecks[0].timeoutSeconds ?? 20).toBe(20);
  const { definition: orders } = inputOf(stack, "Cluster/Orders");
  expect(orders).toMatchObject({ id: "/orders", container: { docker: { forcePullImage: false } } });
  expect(orders.env ?? {}).toEqual({});
});

test("a refusal names only the applications, jobs, and pools whose meaning has changed", () => {
  const { stack, cluster } = newCluster({ trial: true, agents: { imageProviders: [mesos.ImageProvider.DOCKER] } });
  const volumes = [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }];
  const applications: Record<string, mesos.ClusterApplicationOptions> = {
    ShortForm: { cmd: "serve", healthCheckPath: "/" },
    OwnValues: { cmd: "serve", instances: 2, healthChecks: [{ path: "/", interval: Duration.seconds(30) }] },
    OwnVariables: { image: "shop:1", port: 80, env: { HOST: "::", PORT: "80" } },
    OwnPull: { image: "worker", forcePullImage: true },
    Database: { image: "postgres", port: 5432, routes: [], container: { volumes } },
    Loop: { cmd: "while true; do date; sleep 5; done", routes: [] },
    SlowStart: { cmd: "sleep 5 && exec serve", routes: [] },
    LongLife: { cmd: "date; sleep 600", routes: [] },
    ShortWatch: { cmd: "date; sleep 30", routes: [], timeout: Duration.seconds(40) },
    SlowExit: { cmd: "serve; sleep 5", healthCheckPath: "/" },
    Accepted: { image: "shop:1", port: 80, overrideHostAndPort: true },
    Official: { image: "nginx:1.27", port: 80 },
    Configured: { image: "nginx:1.27", port: 80, cmd: "exec /templates/start" },
    Derived: { image: "nginx-shop:1", port: 80 },
    Limited: { cmd: "timeout 50 work", routes: [] },
    Brief: { cmd: "date; sleep 1", routes: [] },
    LongForm: { container: { docker: { image: "worker:latest" } } },
    TcpCheck: { cmd: "serve", routes: [], healthChecks: [{ protocol: mesos.MarathonHealthCheckProtocol.MESOS_TCP }] },
  };
  Object.entries(applications).forEach(([id, options]) => cluster.addApplication(id, options));
  cluster.addJob("Pinned", { image: "report:1" });
  cluster.addJob("Ucr", { ucr: { image: "report" } });
  cluster.addAgentPool("OwnLimit", { taskMetadata: TaskMetadata.ALLOWED, httpPutResponseHopLimit: 2 });
  cluster.addAgentPool("Elastic", { taskMetadata: TaskMetadata.ALLOWED, scaling: mesos.AgentScaling.between(1, 2) });

  expect(printedCode(refusal(stack))).toEqual({
    "Cluster/Configured": ["overrideHostAndPort: false"],
    "Cluster/Derived": ["overrideHostAndPort: false"],
    "Cluster/Limited": ["timeout: Duration.seconds(75)"],
    "Cluster/Brief": ['cmd: "while true; do ...; done" // around its command'],
    "Cluster/LongForm": ["forcePullImage: false // in container.docker"],
    "Cluster/TcpCheck": ["interval: Duration.seconds(60) // in each HTTP or TCP check without an interval"],
    "Cluster/Ucr": ["forcePull: false // in ucr"],
    "Cluster/Elastic/Nodes": ["httpPutResponseHopLimit: 1"],
  });
});

test.each<[mesos.BackupProps, Record<string, string[]>]>([
  [{ retention: Duration.days(30) }, {}],
  [
    { retention: Duration.days(1), includeAgents: false },
    {
      Cluster: ["includeAgents: true // in machineDefaults.backup"],
      "Cluster/Nodes": ["retention: Duration.days(7) // in backup"],
    },
  ],
])("a cluster's own backup below the defaults %j stops only if it would lose snapshots", (backup, expected) => {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", { backup });
  newCluster({ trial: true, machineDefaults: { backup: { interval: Duration.hours(6) } } }, stack);
  expect(printedCode(refusal(stack))).toEqual(expected);
});

test("an autoscaling pool with the user's role stops if it boots from S3, until the user confirms the permission", () => {
  const create = () => {
    const { stack, cluster } = newCluster({ trial: true });
    const options = { scaling: mesos.AgentScaling.between(1, 2), instanceProfileName: "own" };
    cluster.addAgentPool("Elastic", options);
    return stack;
  };
  expect(printedCode(refusal(create()))).toEqual({ "Cluster/Elastic/Nodes": [expect.stringContaining("acknowledge(")] });

  const confirmed = create();
  mesos.Warnings.of(confirmed).acknowledge("own-role-reads-configuration");
  expect(refusal(confirmed)).toBe("");
});

test("a hardened cluster can have a second Traefik", () => {
  const { stack, cluster } = newCluster({ trial: true });
  new mesos.TraefikDiscovery(stack, "Second", { marathon: cluster.marathon, domain: "second.internal" });
  const configurationOf = (name: string) =>
    mesos.SynthesizedCluster.fromStack(stack).machine(name).file("/etc/traefik/task-filter.json");
  expect(configurationOf("second-1").content).toContain("https://prod-master-1.prod.mesos.internal:8444");
});
