import { TerraformStack } from "cdktf";
import * as mesos from "../../lib";
import { printedCode, printedProperties } from "../e2e/terraform/record/upgrade/printed-code";
import { PROGRAMS } from "../e2e/terraform/record/upgrade/programs";
import { newStack, Synthesized } from "../support/cluster";
import { accepting } from "../support/steps/consent";
import { inputOf, newCluster } from "./clusters";

const { Duration, TaskMetadata } = mesos;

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
  expect(Object.keys(printedCode(text))).toHaveLength(6);
  expect(refusal(program("cluster", printedProperties(text)))).toBe("");
  expect(accepting(/LOSS=(.*)/.exec(text)?.[1].split(",") ?? [], () => refusal(program("cluster")))).toBe("");
});

test("the printed properties keep the ID of a renamed application", () => {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }) });
  PROGRAMS.cluster(mesos, stack, printedProperties(refusal(program("cluster"))));
  expect(inputOf(stack, "Cluster/Orders").definition.id).toBe("/orders");
});

test("a refusal names no workload with its first name, and only the pools whose hop limit changes", () => {
  const { stack, cluster } = newCluster({ trial: true });
  cluster.addApplication("Shop", { image: "shop", port: 80, healthChecks: [{ path: "/" }] });
  cluster.addJob("Report", { image: "report" });
  cluster.addAgentPool("OwnLimit", { taskMetadata: TaskMetadata.ALLOWED, httpPutResponseHopLimit: 2 });
  cluster.addAgentPool("Elastic", { taskMetadata: TaskMetadata.ALLOWED, scaling: mesos.AgentScaling.between(1, 2) });

  expect(printedCode(refusal(stack))).toEqual({ "Cluster/Elastic/Nodes": ["httpPutResponseHopLimit: 1"] });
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
  // User data grew until 0.6.0, so the guard of that version has this row.
  const guardOf = (stack: TerraformStack) =>
    Synthesized.of(stack).json.resource.terraform_data.mesos_constructs_record_old_defaults.lifecycle as
      { precondition: Array<{ error_message: string }> } | undefined;
  expect(printedCode(guardOf(create())?.precondition[0].error_message ?? "")).toEqual({
    "Cluster/Elastic/Nodes": [expect.stringContaining("acknowledge(")],
  });

  const confirmed = create();
  mesos.Warnings.of(confirmed).acknowledge("own-role-reads-configuration");
  expect(guardOf(confirmed)).toBeUndefined();
});

test("a hardened cluster can have a second Traefik", () => {
  const { stack, cluster } = newCluster({ trial: true });
  new mesos.TraefikDiscovery(stack, "Second", { marathon: cluster.marathon, domain: "second.internal" });
  const configurationOf = (name: string) =>
    mesos.SynthesizedCluster.fromStack(stack).machine(name).file("/etc/traefik/task-filter.json");
  expect(configurationOf("second-1").content).toContain("https://prod-master-1.prod.mesos.internal:8444");
});
