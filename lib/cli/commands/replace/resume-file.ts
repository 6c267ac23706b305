import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DeployedStack } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { Failure } from "../../failure";
import { InstanceCounts } from "../../rolling/applications";

/** A replacement that a run has begun, with the machine as it was before. */
export interface Entry {
  /** Construct path of the machine's nodes. */
  readonly nodes: string;
  readonly instanceId?: string;
  /** IDs of the data volumes, by name. */
  readonly volumes: Readonly<Record<string, string | undefined>>;
  /** The services that the run has stopped on the old instance. */
  readonly stopped?: readonly string[];
  /** Whether the old instance was healthy before that. */
  readonly wasHealthy?: boolean;
  /** `failed` if the run gave up on the new instance, and `updating` once it runs the update steps. */
  readonly stage?: "failed" | "updating";
  /** The healthy instances before a batch of a pool with `scaling`, until they are back. For drained agents, a master records them. */
  readonly instances?: InstanceCounts;
  /** The instance IDs of that pool before the batch. */
  readonly members?: readonly string[];
}

/** By host name with the domain. */
type Entries = Readonly<Record<string, Entry>>;

/**
 * The unfinished replacements, in a file beside each synthesized stack. It tells a repeated command from a new request, which the state cannot.
 *
 * Without it, the next run replaces a named machine again, with all its checks, and accepts the applications as they are.
 */
export class ResumeFile {
  private readonly known = new Map<DeployedStack, Entries>();

  public entryOf({ nodes, fqdn }: ClusterMachine): Entry | undefined {
    return this.entriesOf(nodes.stack)[fqdn];
  }

  public entriesOf(stack: DeployedStack): Entries {
    const entries = this.known.get(stack) ?? read(resumeFileOf(stack));
    this.known.set(stack, entries);
    return entries;
  }

  public begin(machines: readonly ClusterMachine[]): void {
    this.update(machines, (machine) => {
      const { nodes, instanceId, volumes } = machine;
      const earlier = this.entryOf(machine);
      return {
        nodes: nodes.path,
        instanceId,
        volumes: Object.fromEntries(volumes.map(({ name, id }) => [name, id])),
        stopped: earlier?.instanceId === instanceId ? earlier?.stopped : undefined,
      };
    });
  }

  /** Changes the entries that exist. */
  public amend(
    machines: readonly ClusterMachine[],
    change: Pick<Entry, "stopped" | "wasHealthy" | "stage" | "instances" | "members">,
  ): void {
    this.update(machines, (machine) => {
      const entry = this.entryOf(machine);
      return entry && { ...entry, ...change };
    });
  }

  public end(machines: readonly ClusterMachine[]): void {
    this.update(machines, () => undefined);
  }

  /** Ends the entries of a pool with `scaling`, whose machines are gone. */
  public endAll({ stack, path }: ClusterMachine["nodes"]): void {
    this.write(stack, Object.fromEntries(Object.entries(this.entriesOf(stack)).filter(([, { nodes }]) => nodes !== path)));
  }

  private update(machines: readonly ClusterMachine[], entryOf: (machine: ClusterMachine) => Entry | undefined): void {
    for (const stack of new Set(machines.map(({ nodes }) => nodes.stack))) {
      const changes = machines.filter(({ nodes }) => nodes.stack === stack).map((machine) => [machine.fqdn, entryOf(machine)]);
      const entries = [...new Map([...Object.entries(this.entriesOf(stack)), ...changes] as Array<[string, Entry]>)];
      this.write(stack, Object.fromEntries(entries.filter(([, entry]) => entry !== undefined)));
    }
  }

  private write(stack: DeployedStack, entries: Entries): void {
    const file = resumeFileOf(stack);
    if (Object.keys(entries).length === 0) {
      rmSync(file, { force: true });
    } else {
      writeFileSync(`${file}.new`, JSON.stringify(entries));
      renameSync(`${file}.new`, file);
    }
    this.known.set(stack, entries);
  }
}

export function resumeFileOf({ terraform }: DeployedStack): string {
  return join(terraform.directory, "unfinished-replacements.json");
}

function read(file: string): Entries {
  try {
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  } catch (error) {
    throw new Failure(`cannot read ${file}: ${(error as Error).message}`, "delete it, and run the command again");
  }
}
