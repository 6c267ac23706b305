import { departedAmong, membersIn } from "../../cluster/auto-scaling";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { RESTORE_ACCESS } from "../../cluster/fixes";
import { runScript } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { CONNECTIONS, isSkipped } from "../../cluster/update-script";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { NoAnswer, readingOf, required } from "../../health/reading";
import { parseReport } from "../../health/reports";
import { mapConcurrently } from "../../subprocess/subprocess";
import { MachineComparison } from "./contracts";
import { DeployedMachine, DeployedMachines } from "./deployed-machines";
import { Difference, Findings, merged, notCompared } from "./findings";
import { comparingScript } from "./machine-script";

/** What `--repair` does on a machine. */
export interface MachineRepair {
  readonly machine: ClusterMachine;
  readonly deployed: DeployedMachine;
  readonly differences: readonly Difference[];
  readonly restarts: readonly string[];
  /** Why the restarts can kill all tasks of its agent, if they can. */
  readonly endsTasks?: string;
}

export type MachineFindings = Findings & { readonly repairs: readonly MachineRepair[] };

type Compared = Partial<Findings> & { readonly repair?: MachineRepair };

/** An agent that starts with different values of these flags gets a new ID, cannot recover its tasks, or rejects their executors. */
const AGENT_IDENTITY = new RegExp(
  `^/etc/mesos-(agent|slave)/(${[
    "attributes/.*|resources|default_role|domain|hostname|ip|(advertise_)?port|reconfiguration_policy",
    "work_dir|isolation|containerizers|authenticate_http_executors|jwt_secret_key",
  ].join("|")})$`,
);

/** Compares every machine. Those that start or leave in an Auto Scaling group do not count. */
export async function compareMachines(health: ClusterHealth): Promise<MachineFindings> {
  const { cluster } = health;
  const stacks = new Map(cluster.stacks.map((stack) => [stack, new DeployedMachines(stack)]));
  const members = cluster.pools.flatMap((pool) => {
    const group = health.groupOf(pool);
    return group instanceof NoAnswer ? [] : membersIn(group, "running", "standby");
  });
  const compare = async (machine: ClusterMachine) => {
    checkComparable(health, machine);
    return compareMachine(health, machine, (stacks.get(machine.nodes.stack) as DeployedMachines).of(machine));
  };
  const machines = [...cluster.machines, ...members];
  const readings = await mapConcurrently(machines, (machine) => readingOf(compare(machine)), CONNECTIONS);
  const departed = await departedAmong(machines.filter((_, index) => readings[index] instanceof NoAnswer));
  const compared = readings.map((reading, index): Compared => {
    const machine = machines[index];
    return reading instanceof NoAnswer ? (departed.has(machine) ? {} : notCompared(machine, reading.error)) : reading;
  });
  const groups = [...health.groups].flatMap(([pool, group]) =>
    group instanceof NoAnswer ? notCompared(pool.name, group.error) : [],
  );
  const removed = [...stacks]
    .filter(([stack]) => cluster.allNodes.some((nodes) => nodes.stack === stack && nodes.isChosen))
    .flatMap(([{ name }, deployed]) =>
      deployed
        .otherThan(cluster.machines)
        .map((id) => notCompared(id, new Failure(`the synthesized stack ${name} lacks this machine`, "deploy the stack"))),
    );
  return { ...merged([...compared, ...groups, ...removed]), repairs: compared.flatMap(({ repair }) => repair ?? []) };
}

function checkComparable(health: ClusterHealth, machine: ClusterMachine): void {
  const { access, path, stack } = machine.nodes;
  if (access === undefined) {
    throw new Failure(`${path} has no \`access\``, RESTORE_ACCESS);
  }
  if (health.isOff(machine) && health.powerOf(machine) !== "standby") {
    throw new Failure(`its instance is ${health.powerOf(machine)}`, `run ${health.cluster.command("status")}`);
  }
  if (machine instanceof PoolMember && required(health.groupOf(machine.pool)).outdated.includes(machine)) {
    throw new Failure("it has booted with an earlier configuration", `deploy the stack ${stack.name}`);
  }
}

async function ask(machine: ClusterMachine, deployed: DeployedMachine, shown: readonly string[]): Promise<MachineComparison> {
  const output = await runScript(machine, comparingScript(machine, deployed, shown), {
    seconds: 180,
    hasLongOutput: true,
    awaits: "the comparison of files and packages on",
  });
  return isSkipped(output) ? { differences: [], added: [] } : parseReport(output);
}

async function compareMachine({ cluster }: ClusterHealth, machine: ClusterMachine, deployed: DeployedMachine): Promise<Compared> {
  const first = await ask(machine, deployed, []);
  const { edited = [] } = first;
  const { differences: found, added } =
    edited.length === 0 || deployed.isSensitive ? first : await ask(machine, deployed, edited);
  const replace = `run ${cluster.command(`replace ${machine.hostname}`, machine.nodes.stack)}`;
  const renew = machine.nodes.kind === "hosts" ? "copy it from a different machine" : replace;
  const lacksContent = ({ kind, name }: Difference) =>
    kind === "download" || deployed.files.some(({ path, content }) => path === name && content === undefined);
  const repairable = found.filter((each) => !lacksContent(each));
  const restarts = [...new Set(repairable.flatMap((each) => each.restarts))];
  // The agent can have started before somebody added a flag.
  const restartsAgent = machine.checks.some(({ kind, service }) => kind === "mesos-agent" && restarts.includes(service));
  const identity = [...repairable.map(({ name }) => name), ...(restartsAgent ? added : [])].find((name) =>
    AGENT_IDENTITY.test(name),
  );
  const endsTasks = restarts.includes("docker")
    ? "the repair restarts Docker"
    : identity && `the agent restarts with a different ${identity}`;
  // Masters never drain the machines of an Auto Scaling group.
  const needsReplacement = machine instanceof PoolMember && endsTasks !== undefined;
  const differences: Difference[] = [
    ...found.map((each) => ({ ...each, manualFix: needsReplacement || lacksContent(each) ? renew : undefined })),
    ...added.map((name) => ({ kind: "file", name, changes: ["added"], manualFix: "delete it, and restart its service" })),
  ].map((each) => ({ ...each, machine }));
  const own = differences.filter(({ manualFix }) => manualFix === undefined);
  return {
    differences,
    repair: own.length === 0 ? undefined : { machine, deployed, differences: own, restarts, endsTasks },
  };
}
