import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Cluster, DeployedStack, Nodes } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { Failure } from "../../failure";
import { InstanceCounts } from "../../operation/applications";
import { Operation } from "../../operation/operation";
import { fieldsOf, textsOf } from "../../operation/untrusted";

/** A replacement that a run has begun, with the machine as it was before. */
export interface Entry {
  /** Construct path of the machine's nodes. */
  readonly nodes: string;
  readonly instanceId?: string;
  /** IDs of the data volumes, by name. */
  readonly volumes: Readonly<Record<string, string | undefined>>;
  /** `failed` if the run gave up on the new instance, and `updating` once it runs the update steps. */
  readonly stage?: "failed" | "updating";
  /** The instance IDs of a pool with `scaling` before a batch, until the applications have recovered from that batch. */
  readonly members?: readonly string[];
}

/** Version 0.2.0 kept its entries in a file beside each synthesized stack, with the fields that the operation has now. */
export interface OldEntry extends Entry {
  readonly stopped?: readonly string[];
  readonly instances?: InstanceCounts;
}

const PROGRESS_KEY = "replace";

/**
 * The unfinished replacements, which are part of the operation's record. They tell a repeated command from a new request, which the state cannot.
 * Without them, a run replaces a named machine again, with all its checks.
 */
export class Replacements {
  /** By host name with the domain. */
  public readonly oldEntries: ReadonlyMap<string, OldEntry>;

  /** By host name with the domain. */
  private readonly entries: Map<string, Entry>;

  public constructor(
    private readonly cluster: Cluster,
    private readonly operation: Operation,
  ) {
    const recorded = Object.entries(fieldsOf(operation.obligations.progress[PROGRESS_KEY]));
    this.oldEntries = new Map(cluster.stacks.flatMap((stack) => Object.entries(readOldFile(oldFileOf(stack)))));
    this.entries = new Map([...this.oldEntries, ...recorded].map(([name, entry]) => [name, checkedEntry(entry)]));
  }

  public entryOf({ fqdn }: ClusterMachine): Entry | undefined {
    return this.entries.get(fqdn);
  }

  /** The entries of a group or pool, by host name with the domain. */
  public entriesOf({ path }: Nodes): Array<[string, Entry]> {
    return [...this.entries].filter(([, { nodes }]) => nodes === path);
  }

  /** Moves the entries of version 0.2.0 into the record. Their files stay while the record cannot be written. */
  public async takeOverOldFiles(): Promise<void> {
    if (this.oldEntries.size === 0) {
      return;
    }
    this.publish();
    if ((await this.operation.obstacle()) === undefined) {
      this.removeOldFiles();
    }
  }

  public removeOldFiles(): void {
    this.cluster.stacks.forEach((stack) => rmSync(oldFileOf(stack), { force: true }));
  }

  public begin(machines: readonly ClusterMachine[]): void {
    for (const { fqdn, nodes, instanceId, volumes } of machines) {
      this.entries.set(fqdn, {
        nodes: nodes.path,
        instanceId,
        volumes: Object.fromEntries(volumes.map(({ name, id }) => [name, id])),
      });
    }
    this.publish();
  }

  /** Changes the entries that exist. */
  public amend(machines: readonly ClusterMachine[], change: Pick<Entry, "stage" | "members">): void {
    for (const { fqdn } of machines) {
      const entry = this.entries.get(fqdn);
      if (entry !== undefined) {
        this.entries.set(fqdn, { ...entry, ...change });
      }
    }
    this.publish();
  }

  public end(machines: readonly ClusterMachine[]): void {
    machines.forEach(({ fqdn }) => this.entries.delete(fqdn));
    this.publish();
  }

  /** Ends the entries of a pool with `scaling`, whose machines are gone. */
  public endAll(nodes: Nodes): void {
    this.entriesOf(nodes).forEach(([name]) => this.entries.delete(name));
    this.publish();
  }

  private publish(): void {
    const { obligations } = this.operation;
    const { [PROGRESS_KEY]: _, ...others } = obligations.progress;
    obligations.progress = this.entries.size === 0 ? others : { ...others, [PROGRESS_KEY]: Object.fromEntries(this.entries) };
  }
}

function checkedEntry(stored: unknown): Entry {
  const { nodes, instanceId, volumes, stage, members } = fieldsOf(stored);
  return {
    ...({ nodes, instanceId, stage } as Pick<Entry, "nodes" | "instanceId" | "stage">),
    volumes: fieldsOf(volumes) as Entry["volumes"],
    members: members === undefined ? undefined : textsOf(members),
  };
}

function oldFileOf({ terraform }: DeployedStack): string {
  return join(terraform.directory, "unfinished-replacements.json");
}

function readOldFile(file: string): Record<string, OldEntry> {
  try {
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  } catch (error) {
    throw new Failure(`cannot read ${file}: ${(error as Error).message}`, "delete it, and run the command again");
  }
}
