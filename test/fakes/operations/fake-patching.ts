// What the scripts of `drain`, `restart`, and `reboot` do to the machines of a `FakeCluster`.
import type { OperatorDrain, PendingRestarts, RunProgress } from "../../../cli/health/reports";
import type { FakeCluster } from "./fake-cluster";
import type { FakeMachine } from "./fake-machine";

/** The updates of a machine, and the files that the commands keep on it. Tests change its fields. */
export class FakePatches {
  /** Why the machine needs a reboot, if it does. */
  public reboot: string | null = null;
  /** The services that run replaced code. */
  public services: string[] = [];
  /** The number of packages with updates. */
  public updates = 0;
  /** The stack's packages that have updates. */
  public heldPackages: string[] = [];
  /** The repositories whose keys have expired. */
  public expiredRepositories: string[] = [];
  public isUpdated = true;
  /** The progress of the unfinished reboots and restarts. */
  public runs: Record<string, RunProgress> = {};
  /** On a master, who has drained each agent, by the agent's domain name. */
  public drains: Record<string, OperatorDrain> = {};
  /** The number of connections that fail during a reboot. */
  public failingConnections = 1;
  private remainingFailures = 0;

  /** Throws an error while the machine reboots. */
  public connect(): void {
    if (this.remainingFailures-- > 0) {
      throw new Error("Connection refused");
    }
  }

  public finishReboot(): void {
    Object.assign(this, { reboot: null, services: [], remainingFailures: this.failingConnections });
    this.runs.reboot = { ...this.runs.reboot, stage: "done" };
  }
}

export function pendingRestarts(machine: FakeMachine): PendingRestarts {
  const { reboot, services, runs, isUpdated } = machine.patches;
  return { reboot, services, runs, isUpdated };
}

/** Fakes `drain.py` or `undrain.py`. With `held`, the request is an operator's, whose drain lasts until the operator ends it. */
export async function changeAgents(
  cluster: FakeCluster,
  command: "drain" | "undrain",
  { agents: names, held = false }: { agents: string; held?: boolean },
): Promise<string> {
  const agents = cluster.all
    .filter(({ fqdn }) => names.split(" ").includes(fqdn))
    .filter((each) => each.runs("mesos-agent") && each.agent !== "inactive" && (held || !each.isDrainedByOperator));
  const isDrain = command === "drain";
  agents.forEach((agent) =>
    Object.assign(agent, { agent: isDrain ? "drained" : "active", isDrainedByOperator: held && isDrain }),
  );
  await cluster.recordEvent(`${command} ${agents.map(({ hostname }) => hostname).join(" ") || "nothing"}`);
  if (isDrain && held && agents.length < names.split(" ").length) {
    throw new Error("the masters have lost an agent before its drain");
  }
  return "";
}

/** Fakes `record_operator.py`. Without `by`, it deletes the agents' records. */
export function recordOperator(cluster: FakeCluster, { patches }: FakeMachine, input: { agents: string; by?: string }): string {
  for (const { fqdn, isDrainedByOperator } of cluster.all.filter((each) => input.agents.split(" ").includes(each.fqdn))) {
    if (input.by === undefined) {
      Reflect.deleteProperty(patches.drains, fqdn);
    } else {
      patches.drains[fqdn] = {
        by: input.by,
        time: Date.now() / 1000,
        ...(isDrainedByOperator ? patches.drains[fqdn] : {}),
        isConfirmed: isDrainedByOperator,
      };
    }
  }
  return "";
}

/** Fakes a script of `restart` or `reboot`. Returns `undefined` for the scripts of other commands. */
export function runPatchScript(cluster: FakeCluster, machine: FakeMachine, script: string): Promise<string> | undefined {
  const [, finishedRun] = /^rm -f '?\/var\/lib\/mesos-constructs\/unfinished\/([\w-]+)'?$/m.exec(script) ?? [];
  if (finishedRun !== undefined) {
    Reflect.deleteProperty(machine.patches.runs, finishedRun);
    return Promise.resolve("");
  }
  if (script.includes("echo canceled")) {
    const isPending = machine.patches.runs.reboot?.stage === "begun";
    if (isPending) {
      delete machine.patches.runs.reboot;
    }
    return Promise.resolve(isPending ? "canceled\n" : "");
  }
  if (/^\[ -e \/run\/mesos-constructs-reboot \]/m.test(script)) {
    return reboot(cluster, machine);
  }
  return /^MODE=restart$/m.test(script) ? runCommands(cluster, machine, script) : undefined;
}

async function reboot(cluster: FakeCluster, machine: FakeMachine): Promise<string> {
  if (machine.patches.runs.reboot?.stage !== "begun") {
    return "rebooted\n";
  }
  machine.description.checks.forEach(({ service }) => cluster.handOverLeadership(machine, service));
  await cluster.recordEvent(`reboot ${machine.hostname}`).finally(() => {
    machine.patches.finishReboot();
    machine.stopped.clear();
  });
  return "";
}

async function runCommands(cluster: FakeCluster, machine: FakeMachine, script: string): Promise<string> {
  const { patches, hostname } = machine;
  const [, request, startedRun] = /^echo (\w+) .* > '?\/var\/lib\/mesos-constructs\/unfinished\/([\w-]+)'?$/m.exec(script) ?? [];
  const [, service] = /^restart '?([\w-]+)'?$/m.exec(script) ?? [];
  const requireHealth = (services: readonly string[]) => {
    cluster.onPause();
    const broken = services.find((each) => machine.broken.has(each) || machine.stopped.has(each));
    if (broken !== undefined) {
      throw new Error(`stopped while waiting until ${broken} is healthy`);
    }
  };
  if (startedRun !== undefined) {
    patches.runs[startedRun] = { request, stage: "begun" };
  }
  if (service !== undefined) {
    cluster.handOverLeadership(machine, service);
    machine.stopped.delete(service);
    patches.services = patches.services.filter((each) => each !== service);
    await cluster.recordEvent(`restart ${service} on ${hostname}`);
    requireHealth([service]);
    patches.runs[startedRun] = { request, stage: "done" };
  }
  if (/^install_updates$/m.test(script)) {
    patches.updates = 0;
    await cluster.recordEvent(`upgrade ${hostname}`);
  }
  if (/^wait_until_all_healthy$/m.test(script)) {
    requireHealth(machine.description.started);
  }
  return /^print_updates$/m.test(script)
    ? `${patches.expiredRepositories.map((name) => `expired ${name}\n`).join("")}updates ${patches.updates} held ${[...patches.heldPackages, "end"].join(" ")}\n`
    : "";
}
