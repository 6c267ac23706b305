import { StageRecord, toleratedFailures } from "../../../lib/contracts/voters/stages";
import { Cluster, DeployedStack } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { outdatedIn } from "../../cluster/outdated";
import { describeChange } from "../../cluster/plan";
import { lacksCurrentStage, stageRecordsIn } from "../../cluster/stage-records";
import { deployCommand } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { notChecked, Problem, replacing, warning } from "../../health/problems";
import { cdkCommand } from "../../launcher";
import { shortList } from "../../terminal/formats";

/** The plan of more machines would take the processors from the health checks. */
const MAX_MACHINES_FOR_EARLY_PLAN = 50;

/** What a plan has shown. Without `changes`, they are unknown. */
interface Planned {
  readonly changes?: readonly string[];
  readonly problems: readonly Problem[];
  readonly outdated?: ReadonlyArray<readonly [ClusterMachine, string]>;
}

/** What the next plans of a cluster's stacks have. These plans take no lock, and read no resources. */
export class PendingChanges {
  private readonly stopper = new AbortController();
  private plans?: Promise<Planned[]>;

  /** @param seconds how long `read()` waits. With 0, no plan runs */
  public constructor(
    private readonly cluster: Cluster,
    private readonly seconds: number,
  ) {
    if (cluster.machines.length <= MAX_MACHINES_FOR_EARLY_PLAN) {
      this.plans = this.planAll();
    }
  }

  public async read(health: ClusterHealth): Promise<Pick<Planned, "changes" | "problems">> {
    // A longer timer would fire at once.
    const timer = setTimeout(() => this.stop(), Math.min(this.seconds * 1000, 2 ** 31 - 1));
    const plans = await (this.plans ??= this.planAll()).finally(() => clearTimeout(timer));
    const next = (machines: readonly ClusterMachine[]) =>
      machines[0].nodes.access === undefined
        ? replacing(health, machines)
        : this.cluster.command("replace", machines[0].nodes.stack);
    const pending = plans.flatMap(({ changes = [] }) => changes);
    // These plans do not refresh the state, so they lack the new instances that a deployment would create.
    const isFalselyEmpty = pending.length === 0 && this.cluster.machines.some((machine) => health.isTerminated(machine));
    const areUnknown = isFalselyEmpty || plans.some(({ changes }) => changes === undefined);
    return {
      changes: areUnknown ? undefined : pending,
      problems: [
        ...plans.flatMap(({ problems }) => problems),
        ...plans
          .flatMap(({ outdated = [] }) => outdated)
          .map(([machine, reason]) => warning(machine, `outdated: ${reason}`, next)),
      ],
    };
  }

  /** Kills the running plan, and starts no further one. */
  public stop(): void {
    this.stopper.abort();
  }

  private async planAll(): Promise<Planned[]> {
    const plans: Planned[] = [];
    for (const stack of this.cluster.stacks) {
      const isSkipped = this.seconds === 0 || stageProblemsOf(this.cluster, stack).length > 0;
      plans.push(
        isSkipped ? { problems: [] } : await this.plan(stack).catch((error) => ({ problems: [this.failureOf(stack, error)] })),
      );
    }
    return plans;
  }

  private async plan(stack: DeployedStack): Promise<Planned> {
    const { cluster } = this;
    const plan = await stack.terraform.preview(this.stopper.signal, { allowsUnfit: true });
    const replace = () => cluster.command("replace", stack);
    const problems: Problem[] = [];
    const outdated: Array<[ClusterMachine, string]> = [];
    for (const [subject, reason] of await outdatedIn(cluster, stack, plan)) {
      if (subject instanceof ClusterMachine) {
        outdated.push([subject, reason]);
      } else {
        problems.push(warning(subject.name, `outdated: ${reason}`, replace));
      }
    }
    const changes = cluster.pendingIn(plan, stack).map(describeChange);
    if (changes.length > 0) {
      const what = `${changes.length} pending ${changes.length === 1 ? "change" : "changes"}: ${shortList(changes.slice(0, 2))}${changes.length > 2 ? ", ..." : ""}`;
      problems.push(
        warning(`stack ${stack.name}`, what, plan.unfit === undefined ? () => deployCommand(cluster, stack) : replace),
      );
    } else {
      const unfinished = cluster.machines.filter(({ nodes, awaitsUpdateStep }) => nodes.stack === stack && awaitsUpdateStep);
      problems.push(...unfinished.map((machine) => warning(machine, "its replacement is not finished", replace)));
    }
    return { changes, problems, outdated };
  }

  private failureOf({ name }: DeployedStack, error: Error): Problem {
    const { cluster, seconds, stopper } = this;
    if (error !== stopper.signal.reason) {
      return notChecked(`stack ${name}`, error);
    }
    const what = `not checked for pending changes and outdated machines: its plan has not finished after ${seconds} seconds`;
    return warning(`stack ${name}`, what, () => cluster.command(`status --plan-timeout ${Math.max(1800, 2 * seconds)}`));
  }
}

/** The changes of voters that keep a stack from having a meaningful plan. */
export function stageProblemsOf(cluster: Cluster, stack: DeployedStack): Problem[] {
  const records = stageRecordsIn(stack.state);
  if (records.length === 0 && lacksCurrentStage(stack)) {
    const what = "it was synthesized for a step of a finished change of voters, so this report can be wrong";
    return [warning(stack.name, what, () => cdkCommand("synth"))];
  }
  return records.map((record) => warning(record.nodes, stageText(record), () => cluster.command("reconfigure")));
}

function stageText({ stage }: StageRecord): string {
  const { machines, zooKeeper, quorum } = stage;
  const details = [
    zooKeeper?.leaving && `${zooKeeper.leaving} is leaving`,
    quorum && `the masters' quorum is ${quorum}`,
    toleratedFailures(stage) === 0 && "no voter may fail",
  ];
  return `a change of voters is at the step with ${[machines.join(", "), ...details.filter(Boolean)].join("; ")}`;
}
