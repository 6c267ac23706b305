import { existsSync } from "node:fs";
import { join } from "node:path";
import { Cluster, Nodes } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { Failure } from "../../failure";
import { Operation } from "../../operation/operation";
import { fieldsOf, textsOf } from "../../operation/untrusted";

/** A replacement that a run has begun, with the machine as it was before. */
export interface Entry {
  /** Construct path of the machine's nodes. */
  readonly nodes: string;
  readonly instanceId?: string;
  /** The instances that earlier runs of this operation have replaced. */
  readonly earlierIds?: readonly string[];
  /** IDs of the data volumes, by name. */
  readonly volumes: Readonly<Record<string, string | undefined>>;
  /** `failed` if the run gave up on the new instance, and `updating` once it runs the update steps. */
  readonly stage?: "failed" | "updating";
  /** The instance IDs of an autoscaling pool before a batch, until the applications have recovered from that batch. */
  readonly members?: readonly string[];
}

/** The start of each key in the operation's `progress`. The host name with the domain follows it. */
const PREFIX = "replace ";

/**
 * The unfinished replacements, which are part of the operation's record. They distinguish a repeated command from a new request,
 * which Terraform's state cannot. Without its entry, a named machine is replaced again, with all checks.
 */
export class Replacements {
  private readonly progress: Map<string, unknown>;

  public constructor(operation: Operation) {
    this.progress = operation.obligations.progress;
  }

  public entryOf({ fqdn }: ClusterMachine): Entry | undefined {
    return this.progress.has(PREFIX + fqdn) ? checkedEntry(this.progress.get(PREFIX + fqdn)) : undefined;
  }

  /** Whether the machine had this instance when one of the operation's runs began to replace it. */
  public hadInstance(machine: ClusterMachine, id: string): boolean {
    return this.oldIdsOf(machine).includes(id);
  }

  /** The entries of a group or pool, by host name with the domain. */
  public entriesOf({ path }: Nodes): Array<[string, Entry]> {
    return [...this.progress]
      .filter(([key]) => key.startsWith(PREFIX))
      .map(([key, stored]): [string, Entry] => [key.slice(PREFIX.length), checkedEntry(stored)])
      .filter(([, { nodes }]) => nodes === path);
  }

  public begin(machines: readonly ClusterMachine[]): void {
    for (const machine of machines) {
      const { fqdn, nodes, instanceId, volumes } = machine;
      const earlierIds = this.oldIdsOf(machine).filter((id) => id !== instanceId);
      const entry: Entry = {
        nodes: nodes.path,
        instanceId,
        earlierIds: earlierIds.length > 0 ? earlierIds : undefined,
        volumes: Object.fromEntries(volumes.map(({ name, id }) => [name, id])),
      };
      this.progress.set(PREFIX + fqdn, entry);
    }
  }

  /** Changes the entries that exist. */
  public amend(machines: readonly ClusterMachine[], change: Pick<Entry, "stage" | "members">): void {
    for (const machine of machines.filter((candidate) => this.entryOf(candidate) !== undefined)) {
      this.progress.set(PREFIX + machine.fqdn, { ...this.entryOf(machine), ...change });
    }
  }

  public end(machines: readonly ClusterMachine[]): void {
    machines.forEach(({ fqdn }) => this.progress.delete(PREFIX + fqdn));
  }

  /** Ends the entries of an autoscaling pool, whose machines are gone. */
  public endAll(nodes: Nodes): void {
    this.entriesOf(nodes).forEach(([name]) => this.progress.delete(PREFIX + name));
  }

  private oldIdsOf(machine: ClusterMachine): string[] {
    const { earlierIds = [], instanceId = [] } = this.entryOf(machine) ?? {};
    return earlierIds.concat(instanceId);
  }
}

function checkedEntry(stored: unknown): Entry {
  const { nodes, instanceId, earlierIds, volumes, stage, members } = fieldsOf(stored);
  return {
    ...({ nodes, instanceId, stage } as Pick<Entry, "nodes" | "instanceId" | "stage">),
    earlierIds: earlierIds === undefined ? undefined : textsOf(earlierIds),
    volumes: fieldsOf(volumes) as Entry["volumes"],
    members: members === undefined ? undefined : textsOf(members),
  };
}

/** The record lacks the replacements in such a file, so a repeated command would replace their machines and volumes again. */
export function checkNoProgressFile(cluster: Cluster): void {
  const file = cluster.stacks.map(({ terraform }) => join(terraform.directory, "unfinished-replacements.json")).find(existsSync);
  if (file !== undefined) {
    throw new Failure(
      `a different version of mesos-constructs has left an unfinished replace in ${file}`,
      `finish it with that version, or delete the file and repair what ${cluster.command("status")} reports`,
    );
  }
}
