import * as fc from "fast-check";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { IS_LONG_RUN } from "../../support/long-run";
import { Ended } from "../projects/project";
import { sample } from "../sample";
import { failEachRead, FailingRead } from "./failing-reads";
import {
  machinesNamedIn,
  RESTARTING_EVENTS,
  runningMachines,
  TASK_MOVING_EVENTS,
  violationsAfterFailure,
  violationsAfterSuccess,
  violationsAt,
  VOTERS,
} from "./invariants";

const FAULTS = ["failure", "interruption", "boot"] as const;
const MAX_EVENTS_FOR_ALL_FAULTS = 16;
const SAMPLED_EVENTS = 12;

/** An agent whose instance is stopped until the fault `boot` starts it. In the scenarios with failing reads, it always runs. */
export const SPARE_AGENT = "agents-0002";

/** The circumstances of one scenario. The failure of a test prints them. */
const circumstances = fc.record({
  leaders: fc.tuple(fc.nat(2), fc.nat(2), fc.nat(2)),
  /** Whether a failed apply has destroyed its instances, and a failed restart has left its daemon down. */
  destroys: fc.boolean(),
});

type Circumstances = typeof circumstances extends fc.Arbitrary<infer Value> ? Value : never;

/** A command with one set of arguments, and the cluster that it needs. */
export interface CommandVariant {
  readonly args: readonly string[];
  /** Prepares the cluster. Returns a check of the end state, whose argument says whether the second run knew of the first one. */
  readonly prepare: () => (knowsFirstRun: boolean) => void;
  /** The host names of the agents that the command leaves drained. */
  readonly drained?: readonly string[];
  /** Whether `test/simulation` runs this variant, and so injects the faults at its changes. */
  readonly isInSimulation?: boolean;
}

/** One run of a command with a fault, and a second run if it fails. The cluster needs three voters, `SPARE_AGENT`, and a pool with `scaling`. */
class Scenario {
  private readonly violations: string[] = [];

  public constructor(
    private readonly cluster: FakeCluster,
    private readonly variant: CommandVariant,
    private readonly conditions: Circumstances,
  ) {}

  /** Runs the command with a fault at the event with this index. Returns the number of events in the first run. */
  public async withFaultAtEvent(fault?: (typeof FAULTS)[number], position = -1): Promise<number> {
    const { cluster } = this;
    const checkEnd = this.prepare("stopped");
    cluster.onPause = () => this.advanceBoots();
    cluster.onEvent = (event) => {
      this.violations.push(...violationsAt(cluster, event));
      if (cluster.events.length - 1 === position) {
        this.inject(event, fault);
      }
    };
    const first = await cluster.run(...this.variant.args);
    const { length: count } = cluster.events;
    if (first.status !== 0 && (fault === "boot" || fault === undefined)) {
      this.violations.push("the first run has failed");
    }
    await this.complete(first, checkEnd, `${fault} at event ${position}`);
    return count;
  }

  /** Services and applications need time to recover here, so a command that takes a missing answer for a good one continues too early. */
  public async withFailingRead(read: FailingRead): Promise<void> {
    const { cluster } = this;
    const checkEnd = this.prepare("running");
    const application = (cluster.applications["/web"] = { healthy: 10, wanted: 10 });
    cluster.onEvent = (event) => {
      this.violations.push(...violationsAt(cluster, event, read.silentSource));
      application.healthy -= Number(TASK_MOVING_EVENTS.test(event));
      const restarted = RESTARTING_EVENTS.test(event) ? machinesNamedIn(event, cluster.all) : [];
      for (const { checks, broken } of restarted.filter((machine) => !cluster.secrets.hadNothingToRestart.has(machine))) {
        checks.forEach(({ service }) => broken.add(service));
      }
    };
    const isSettled = () =>
      cluster.group.members.every(({ lifecycle }) => lifecycle === "InService") &&
      runningMachines(cluster).every(({ broken }) => broken.size === 0);
    cluster.onPause = () => {
      application.healthy = isSettled() ? application.wanted : application.healthy;
      cluster.all.forEach(({ broken }) => broken.clear());
      this.advanceBoots();
    };
    const first = await read.run(...this.variant.args);
    if (first.status !== 0 && read.position === Infinity) {
      this.violations.push("the first run has failed");
    }
    while (first.status !== 0 && application.healthy < application.wanted) {
      cluster.onPause();
    }
    await this.complete(first, checkEnd, "a failing read");
  }

  public async withoutConfirmation(): Promise<void> {
    this.prepare("running");
    const { status, stderr } = await this.cluster.run(...this.variant.args.filter((word) => word !== "--yes"));
    expect({ status, events: this.cluster.events }).toEqual({ status: 1, events: [] });
    expect(stderr).toMatch(/no terminal for a confirmation; add --yes\n$/);
  }

  private prepare(powerOfSpare: string): (knowsFirstRun: boolean) => void {
    const { cluster, conditions, variant } = this;
    cluster.reset();
    const servers = cluster.machines.filter(({ manifest }) => manifest.kind === "group");
    [...VOTERS, "marathon"].forEach((service, index) => (cluster.leaders[service] = servers[conditions.leaders[index]].hostname));
    cluster.machine(SPARE_AGENT).power = powerOfSpare;
    cluster.findImage("ami-1");
    const checkEnd = variant.prepare();
    cluster.events = [];
    const passwords = [...cluster.secrets.parameters].filter(([name]) => !/\/(tls\/.*|certificate|private-key)$/.test(name));
    return (knowsFirstRun) => {
      expect(passwords.filter(([name, value]) => cluster.secrets.parameters.get(name) !== value)).toEqual([]);
      checkEnd(knowsFirstRun);
    };
  }

  private advanceBoots(): void {
    const { group, secrets } = this.cluster;
    const spare = this.cluster.machine(SPARE_AGENT);
    spare.power = spare.power.replace("pending", "running");
    const before = new Set(group.members);
    group.advance();
    group.members.filter((member) => !before.has(member)).forEach((member) => secrets.installSecrets(member));
  }

  private inject(event: string, fault?: (typeof FAULTS)[number]): void {
    const { cluster } = this;
    const { secrets, group } = cluster;
    if (fault === "boot") {
      const spare = cluster.machine(SPARE_AGENT);
      const fixed = spare.power === "stopped" ? [Object.assign(spare, { power: "pending" })] : [];
      [...fixed, group.launch("Pending:Wait")].forEach((machine) => secrets.installSecrets(machine));
    } else if (fault === "interruption") {
      cluster.interrupt();
    } else {
      for (const machine of this.conditions.destroys ? machinesNamedIn(event, cluster.machines) : []) {
        if (event.startsWith("replace")) {
          Object.assign(machine, { instanceId: undefined, power: "terminated" });
        } else if (event === `restart ${machine.hostname}`) {
          secrets.failRestart(machine);
        }
      }
      throw new Error("injected");
    }
  }

  /** Runs the command again unless it has reported success, and checks the end state. */
  private async complete(first: Ended, checkEnd: (knowsFirstRun: boolean) => void, fault: string): Promise<void> {
    const { cluster, variant, conditions, violations } = this;
    // After its update steps have failed or finished, the command takes the same names as a new request, and says so.
    const knowsFirstRun = first.status === 0 || !first.stderr.includes("naming a machine replaces it again");
    let last = first;
    if (first.status !== 0) {
      violations.push(...violationsAfterFailure(cluster, first.stderr, variant.drained));
      last = await cluster.run(...variant.args);
    }
    try {
      expect([...violations, ...violationsAfterSuccess(cluster, variant.drained ?? []), last.status]).toEqual([0]);
      checkEnd(knowsFirstRun);
    } catch (error) {
      const lines = [
        `${fault} with ${JSON.stringify(conditions)}`,
        cluster.events.join("; "),
        first.stderr,
        last.stdout + last.stderr,
      ];
      throw new Error([...lines, (error as Error).message].join("\n"), { cause: error });
    }
  }
}

/** A command with few events gets each fault at each event. A longer one repeats itself, and gets one fault at each sampled event. */
export async function survivesFaultsAtEvents(cluster: FakeCluster, variant: CommandVariant): Promise<void> {
  const [[usual, offset]] = sample(fc.tuple(circumstances, fc.nat(2)), 1);
  const count = await new Scenario(cluster, variant, usual).withFaultAtEvent();
  expect(count).toBeGreaterThan(0);
  const positions = Array.from({ length: count }, (_, position) => position);
  const size = IS_LONG_RUN ? count : Math.min(count, SAMPLED_EVENTS);
  const [chosen] = sample(fc.noBias(fc.subarray(positions, { minLength: size, maxLength: size })), 1);
  const scenarios = chosen.flatMap((position, index) =>
    (count <= MAX_EVENTS_FOR_ALL_FAULTS ? FAULTS : [FAULTS[(index + offset) % FAULTS.length]]).map((fault) => ({
      fault,
      position,
    })),
  );
  for (const [index, conditions] of sample(circumstances, scenarios.length).entries()) {
    await new Scenario(cluster, variant, conditions).withFaultAtEvent(scenarios[index].fault, scenarios[index].position);
  }
}

/** All scenarios have the same leaders, because these decide the order of the reads. */
export function survivesFailingReads(cluster: FakeCluster, variant: CommandVariant): Promise<void> {
  const [conditions] = sample(circumstances, 1);
  return failEachRead(
    cluster,
    (read) => new Scenario(cluster, variant, conditions).withFailingRead(read),
    variant.isInSimulation,
  );
}

export function needsConfirmation(cluster: FakeCluster, variant: CommandVariant): Promise<void> {
  return new Scenario(cluster, variant, { leaders: [0, 0, 0], destroys: false }).withoutConfirmation();
}
