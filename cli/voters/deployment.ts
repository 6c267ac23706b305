import { ClusterMachine } from "../cluster/cluster-machine";
import { Change, Plan } from "../cluster/plan";
import { Terraform } from "../cluster/terraform";
import { Failure } from "../failure";
import { Operation } from "../operation/operation";
import { haveSameResources } from "../stacks/same-resources";
import { readStacks, Stack } from "../stacks/stacks";
import { withReminders } from "../terminal/progress";
import { App, stackNameOf } from "./app";
import { Gate } from "./voter-loop";
import { Disruption } from "./votes";

/** One apply of a stack that the command has synthesized. */
export interface Deployment {
  readonly stack: Stack;
  /** What Terraform does, such as "deploys mesos". */
  readonly activity: string;
  /** The Terraform addresses to deploy. By default, the whole stack is deployed. */
  readonly targets?: readonly string[];
}

/** What decides whether a saved plan is applied. */
export interface DeploymentGuard {
  readonly operation: Operation;
  readonly gate: Gate;
  /** The voters that must stay. */
  readonly machines: readonly ClusterMachine[];
  /** Throws an error if the plan must not be applied. It runs right after the gate's last reading. */
  readonly check?: (plan: Plan) => void;
}

/**
 * Saves a plan, and applies it through the gate. Planning can take minutes, so the gate reads the cluster after the plan is
 * saved.
 */
export function deploy(app: App, { stack, activity, targets = [] }: Deployment, guard: DeploymentGuard): Promise<void> {
  const flags = targets.map((address) => `-target=${address}`);
  const run = () =>
    new Terraform(String(stack.directory)).withPlan(flags, (plan, apply) => {
      checkOwnSynthesis(app, stack);
      return guard.gate(disruptionOf(plan, guard.machines), () => {
        guard.check?.(plan);
        return apply();
      });
    });
  // The plan may have to wait for the Terraform of a killed run, so that Terraform's update steps must pass the lock too. A
  // silent ZooKeeper is tolerated here, because the gate checks the lock again.
  const toleratesSilence = () => true;
  return guard.operation.withUpdatesAllowed(() => withReminders(`Terraform ${activity}`, run), toleratesSilence);
}

/** Throws an error if another process has overwritten the synthesized stack. */
function checkOwnSynthesis({ options }: App, stack: Stack): void {
  const [onDisk] = readStacks({ output: options.output }, [stackNameOf(stack)]);
  if (!haveSameResources(onDisk, stack)) {
    throw new Failure(
      `a different program has synthesized ${stackNameOf(stack)} during this step`,
      "run this command again, and nothing else in its folder",
    );
  }
}

/**
 * What a plan does to the voters. The program no longer describes a machine that leaves, so every deleted machine counts as a
 * voter. Restarts do not count, because the update steps check those.
 */
function disruptionOf({ changes }: Plan, machines: readonly ClusterMachine[]): Disruption {
  const deletedAddresses = changes.filter(takesMachineDown).map(({ address }) => address);
  const isReplaced = ({ resources }: ClusterMachine) => resources.some((address) => deletedAddresses.includes(address));
  return { removes: deletedAddresses.length > 0, replaces: machines.filter(isReplaced).map(({ hostname }) => hostname) };
}

/** Terraform stops an instance before it detaches a volume. It replaces an attachment only together with the instance or the volume. */
function takesMachineDown({ type, change: { actions } }: Change): boolean {
  if (type === "aws_volume_attachment") {
    return actions.join() === "delete";
  }
  return ["aws_instance", "aws_ebs_volume"].includes(type) && actions.includes("delete");
}
