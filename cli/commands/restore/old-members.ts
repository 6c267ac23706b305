import { AwsCli } from "../../aws/aws-cli";
import { changeInstances } from "../../aws/instances";
import { Choice, timesOf } from "../../backups/components";
import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { frameworksOf } from "../../cluster/frameworks";
import { timeText } from "../../cluster/snapshots";
import { State } from "../../cluster/state";
import { Terraform } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { ElectingService, postponedElectionLines, Stops } from "../../health/elections";
import { Operation } from "../../operation/operation";
import { unknownOutageLines } from "../../rolling/application-outages";
import { guardedCall } from "../../rolling/guarded-call";
import { FRAMEWORK_NAMES, frameworksUsing, mastersUsing } from "../../rolling/stops";
import { withReminders } from "../../terminal/progress";
import { dropZooKeeperLocksOn } from "./locks";
import { forgetWhenUnlocked, markAsReplaced } from "./old-volumes";
import { SECONDS_TO_ANSWER } from "./restore-guard";

/** The old instances and volumes of components. They must go before a deployment can restore the components. */
export class OldMembers {
  public static async of(aws: AwsCli, choices: readonly Choice[], state: State): Promise<OldMembers> {
    const idsOf = (addresses: readonly string[]) =>
      [...new Set(addresses)].flatMap((address) => (state.get(address)?.id as string) ?? []);
    // The state can name instances and volumes that no longer exist.
    const existingIds = async (command: string, filter: string, query: string, ids: readonly string[]): Promise<string[]> =>
      ids.length === 0 ? [] : aws.json(["ec2", command, "--filters", `Name=${filter},Values=${ids.join(",")}`, "--query", query]);
    const addresses = choices
      .flatMap(({ component }) => Object.values(component.resources))
      .filter((address) => state.has(address));
    const instanceIds = idsOf(choices.flatMap(({ component }) => component.instances));
    const notTerminatedQuery = "Reservations[].Instances[?State.Name != 'terminated'].InstanceId[]";
    const instances = await existingIds("describe-instances", "instance-id", notTerminatedQuery, instanceIds);
    const volumeIds = await existingIds("describe-volumes", "volume-id", "Volumes[].VolumeId", idsOf(addresses));
    const nameOf = (address: string) => (state.get(address)?.tags as Record<string, string> | undefined)?.Name ?? address;
    const volumes = addresses.map((address) => ({ id: String(state.get(address)?.id), name: nameOf(address) }));
    return new OldMembers(
      aws,
      choices,
      instances,
      volumes.filter(({ id }) => volumeIds.includes(id)),
      addresses,
    );
  }

  private constructor(
    private readonly aws: AwsCli,
    private readonly choices: readonly Choice[],
    private readonly instances: readonly string[],
    private readonly volumes: ReadonlyArray<{ readonly id: string; readonly name: string }>,
    private readonly addresses: readonly string[],
  ) {}

  public get exist(): boolean {
    return this.instances.length + this.addresses.length > 0;
  }

  public planIn(cluster: Cluster): string[] {
    return [
      ...this.choices.map(
        (choice) => `${choice.component.path} returns to ${timeText(timesOf(choice).first)}, without the later changes.`,
      ),
      `This terminates ${this.hostnames.join(", ")} together. All their services are down until you deploy the stack.`,
      ...postponedElectionLines(this.stopsIn(cluster), "you deploy the stack"),
      ...unknownOutageLines(cluster.machines.filter(({ instanceId }) => this.instances.includes(String(instanceId)))),
      ...(this.volumes.length === 0 ? [] : ["These volumes leave the stack, and stay in your account until you delete them:"]),
      ...this.volumes.map(({ id, name }) => `  ${id}  ${name}`),
    ];
  }

  /**
   * Terminates all instances together, and takes their volumes out of the stack. The state changes last, so that a second run completes an
   * interrupted one.
   *
   * @param planned the state that the user's plan has shown
   */
  public async terminateAndSetVolumesAside(
    operation: Operation,
    terraform: Terraform,
    machines: readonly ClusterMachine[],
    planned: State,
  ): Promise<void> {
    const names = this.hostnames.join(", ");
    const conditions = {
      read: () => terraform.state(),
      obstacleIn: (state: State) => this.checkUnchanged(planned, state),
      seconds: SECONDS_TO_ANSWER,
    };
    const guarded = <Result>(state: string, call: () => Promise<Result>) =>
      guardedCall(operation, conditions, () => {
        operation.summary.note(names, state);
        return call();
      });
    if (this.instances.length > 0) {
      // A restored member would copy the data of a member that still runs.
      await guarded("terminated, or still running", () => {
        dropZooKeeperLocksOn(
          operation,
          machines.filter(({ instanceId }) => this.instances.includes(String(instanceId))),
        );
        return withReminders("terminating the machines", () => changeInstances(this.aws, "terminate", this.instances));
      });
    }
    const terminatedState = "terminated, and their old volumes may still be in the stack";
    await guarded(terminatedState, async () => {
      for (const { id, name } of this.volumes) {
        await markAsReplaced(this.aws, id, name);
      }
    });
    if (this.addresses.length > 0) {
      await forgetWhenUnlocked(() => guarded(terminatedState, () => terraform.forgetUnlessLocked(this.addresses)));
    }
  }

  /**
   * The leaders that the restore stops. They come from the stack, because a restore must work while the cluster does not answer.
   */
  private stopsIn(cluster: Cluster): Stops {
    const isTerminated = ({ instanceId }: ClusterMachine) => this.instances.includes(String(instanceId));
    const terminated = cluster.machines.filter(isTerminated);
    const runs = (wanted: string) => terminated.some(({ checks }) => checks.some(({ kind }) => kind === wanted));
    const paths = terminated.map(({ nodes }) => nodes.path);
    const leaders: ElectingService[] = [
      ...(runs("zookeeper") ? (["ZooKeeper"] as const) : []),
      // Masters lose their sessions if ZooKeeper stays away.
      ...(runs("mesos-master") || mastersUsing(cluster, paths).length > 0 ? (["Masters"] as const) : []),
      ...frameworksOf(cluster).flatMap(({ kind, nodes }) => (nodes.machines.every(isTerminated) ? FRAMEWORK_NAMES[kind] : [])),
    ];
    return { leaders, frameworks: frameworksUsing(cluster, paths) };
  }

  /**
   * Throws an error if an apply has replaced an instance or a volume. A new instance would survive the restore, and a new volume
   * would leave the stack without the user knowing.
   */
  private checkUnchanged(before: State, now: State): undefined {
    const changed = this.choices
      .flatMap(({ component }) => [...component.instances, ...Object.values(component.resources)])
      .find((address) => before.get(address)?.id !== now.get(address)?.id);
    if (changed !== undefined) {
      throw new Failure(`the restore has stopped, because ${changed} was replaced in the meantime`, "run the command again");
    }
    return undefined;
  }

  private get hostnames(): string[] {
    return [...new Set(this.choices.flatMap(({ component }) => component.hostnames))];
  }
}
