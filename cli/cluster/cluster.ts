import { basename } from "node:path";
import type { MoveLocal } from "../../lib/contracts/manifests/move";
import type { ManifestLocal, NodesManifest } from "../../lib/contracts/manifests/nodes";
import { poolHostname } from "../../lib/contracts/manifests/nodes";
import type { OperationsManifest } from "../../lib/contracts/manifests/operations";
import { Failure } from "../failure";
import { cdkCommand, COMMAND } from "../launcher";
import { manifestsOf, repeatedStepsOf } from "../stacks/manifests";
import { DEFAULT_OUTPUT, Stack, StackJson, StackOptions, stackReader } from "../stacks/stacks";
import { ClusterMachine } from "./cluster-machine";
import { RESTORE_ACCESS } from "./fixes";
import { Change, followsReplacement, isBootStep, isTainted, Plan, resourceOf } from "./plan";
import { ScalingPool } from "./scaling-pool";
import { State, withReferences } from "./state";
import { Terraform } from "./terraform";

/** A synthesized stack with its state. */
export class DeployedStack {
  public readonly name: string;
  public readonly terraform: Terraform;
  public state: State = new Map();

  public constructor(
    directory: string,
    public readonly resources: StackJson["resource"],
    /** Terraform addresses of the library's steps that follow new instances. */
    public readonly repeatedSteps: readonly string[] = [],
  ) {
    this.name = basename(directory);
    this.terraform = new Terraform(directory);
  }

  public async readState(): Promise<void> {
    const state = await this.terraform.state();
    // All machines would seem to be gone, so nothing would protect their quorums and tasks.
    if (state.size === 0 && this.state.size > 0) {
      throw new Failure(
        `the state of ${this.name} has become empty during this run`,
        `check the backend with ${this.terraform.command} state list, and run the command again`,
      );
    }
    this.state = state;
  }

  /** Evaluates a part of a local. Terraform does that only if the state does not have the values, because it needs the lock. */
  public async evaluate<Value>(value: Value, expression: string, state = this.state): Promise<Value> {
    return withReferences(value, state) ?? this.terraform.evaluate(expression);
  }
}

/** A group, a pool, or existing hosts. */
export interface Nodes
  extends
    Pick<NodesManifest, "path" | "kind" | "scaling" | "backup" | "restorable">,
    Omit<OperationsManifest, "machines" | "newInstance" | "group"> {
  readonly stack: DeployedStack;
  /** Whether the user chose its stack. Other nodes are part of the same cluster. */
  readonly isChosen: boolean;
  /** The machines that were deployed. Empty for an autoscaling pool. */
  readonly machines: readonly ClusterMachine[];
  /** The attributes of a new instance, with the lookups and variables of a plan. */
  readonly newInstance: (planned: State) => Promise<OperationsManifest["newInstance"]>;
}

/** The deployed machines of an app. */
export class Cluster {
  /**
   * Finds the machines of stacks, and those in other stacks that have the same masters.
   *
   * @param names the stacks, or none for all
   */
  public static async find(options: StackOptions, names: readonly string[], read = stackReader(options)): Promise<Cluster> {
    const chosen = new Set(read(names).flatMap((stack) => manifestsOf(stack).map(({ path }) => path)));
    if (chosen.size === 0) {
      throw new Failure(`found no machines in ${names.join(", ") || options.output}`, "choose a stack with machines");
    }

    const all = read([], {}).flatMap(sourcesOf);
    const stacks = new Map<string, DeployedStack>();
    const found: Array<Nodes | ScalingPool> = [];
    for (const source of related(all, chosen)) {
      const { directory, json } = source.stack;
      if (directory === undefined) {
        throw new Failure("the last synthesis failed", `correct its errors, and run ${cdkCommand("synth")} again`);
      }
      const stack = stacks.get(directory) ?? new DeployedStack(directory, json.resource, repeatedStepsOf(source.stack));
      if (!stacks.has(directory)) {
        stacks.set(directory, stack);
        await stack.readState();
      }
      if (stack.state.size > 0) {
        found.push(await nodesOf(source, stack, chosen.has(source.manifest.path)));
      }
    }

    const deployed = found
      .flatMap((each) => (each instanceof ScalingPool || each.machines.length === 0 ? [] : each))
      .sort((a, b) => rankOf(a) - rankOf(b));
    const pools = found.flatMap((each) => (each instanceof ScalingPool && each.isDeployed ? each : []));
    if (![...deployed, ...pools.map(({ nodes }) => nodes)].some(({ isChosen }) => isChosen)) {
      const isMoving = all.some(({ stack }) =>
        Object.values(stack.json.locals ?? {}).some((local) => (local as Partial<MoveLocal> | null)?.mesosConstructsMove),
      );
      throw new Failure(
        `the state of ${[...stacks.values()].map(({ name }) => name).join(", ")} has no machines`,
        isMoving
          ? `run ${COMMAND} reconfigure to move the cluster, or revert the code and run ${cdkCommand("synth")} to work on the old hosts`
          : "deploy the stack, or run the command in the project and with the backend that deployed it",
      );
    }

    const hasSeveralStacks = new Set(all.map(({ stack }) => stack.directory)).size > 1;
    const absent = found.flatMap((each) => (each instanceof ScalingPool || each.machines.length > 0 ? [] : each.path));
    const absentVoters = all.flatMap((source) =>
      absent.includes(source.manifest.path) && areVotingHosts(source) ? source.manifest.path : [],
    );
    return new Cluster(deployed, pools, options.output, hasSeveralStacks, absentVoters);
  }

  public constructor(
    /** The nodes with fixed machines. */
    public readonly nodes: readonly Nodes[],
    public readonly pools: readonly ScalingPool[],
    private readonly output = DEFAULT_OUTPUT,
    private readonly hasSeveralStacks = false,
    /** The paths of existing hosts with voters that the state lacks. An apply removes their steps before it runs them again. */
    public readonly absentVoters: readonly string[] = [],
  ) {}

  /** The command line with which the user runs one of the library's commands for a stack. */
  public command(words: string, stack?: DeployedStack): string {
    const options = [
      ...(stack !== undefined && this.hasSeveralStacks ? ["--stack", stack.name] : []),
      ...(this.output === DEFAULT_OUTPUT ? [] : ["--output", this.output]),
    ];
    return [COMMAND, words, ...options].join(" ");
  }

  public get machines(): ClusterMachine[] {
    return this.nodes.flatMap(({ machines }) => machines);
  }

  /** The nodes of all kinds, in the order of rolling updates. */
  public get allNodes(): Nodes[] {
    return [...this.nodes, ...this.pools.map(({ nodes }) => nodes)];
  }

  public get stacks(): DeployedStack[] {
    return [...new Set(this.allNodes.map(({ stack }) => stack))];
  }

  /**
   * The changes that only a deployment makes: all but the listed steps that repeat for new instances. A failed step has recorded a change
   * without completing it, unless its machine has booted with that change since.
   */
  public pendingIn({ changes }: Plan, stack: DeployedStack): Change[] {
    const listed = new Set(stack.repeatedSteps);
    const awaited = new Set(
      this.machines.flatMap((machine) => (machine.nodes.stack === stack && machine.awaitsUpdateStep ? machine.steps : [])),
    );
    const isUnfinished = (change: Change) => isTainted(change) && !awaited.has(change.address) && !isBootStep(change);
    return changes.filter((change) => !listed.has(resourceOf(change)) || !followsReplacement(change) || isUnfinished(change));
  }

  /** Throws an error if commands can reach none of the fixed machines, and no machine of a pool either. */
  public requireAccess(): void {
    if (this.nodes.length > 0 && this.allNodes.every(({ access }) => access === undefined)) {
      throw new Failure(`the machines of ${this.stacks.map(({ name }) => name).join(", ")} have no \`access\``, RESTORE_ACCESS);
    }
  }
}

/** Like rolling updates: ZooKeeper, masters, other services, and then agents. */
function rankOf({ machines: [{ checks }] }: Nodes): number {
  const has = (wanted: string) => checks.some(({ kind }) => kind === wanted);
  return [has("zookeeper"), has("mesos-master"), !has("mesos-agent"), true].indexOf(true);
}

interface Source {
  readonly stack: Stack;
  readonly manifest: NodesManifest;
  /** Name and value of the local. Its texts are still templates. */
  readonly local: string;
  readonly operations: OperationsManifest;
}

function areVotingHosts({ manifest, operations }: Source): boolean {
  const kinds = operations.machines.flatMap(({ checks }) => checks.map(({ kind }) => kind));
  return manifest.kind === "hosts" && (kinds.includes("zookeeper") || kinds.includes("mesos-master"));
}

function sourcesOf(stack: Stack): Source[] {
  const manifests = manifestsOf(stack);
  return Object.entries(stack.json.locals ?? {})
    .flatMap(([local, value]) => {
      const operations = (value as Partial<ManifestLocal> | null)?.mesosConstructsNodes?.operations;
      return operations === undefined ? [] : { local, operations };
    })
    .map((each, index) => ({ ...each, stack, manifest: manifests[index] }));
}

/** The adopted hosts of a stack, even before its first apply. It does not read the state. */
export async function adoptedHostsOf(stack: Stack, deployed: DeployedStack): Promise<ClusterMachine[]> {
  const hosts: ClusterMachine[] = [];
  for (const source of sourcesOf(stack).filter(({ operations }) => operations.machines[0].isAdopted === true)) {
    hosts.push(...((await nodesOf(source, deployed, true, () => true)) as Nodes).machines);
  }
  return hosts;
}

function related(all: readonly Source[], chosen: ReadonlySet<string>): Source[] {
  const links = ({ manifest: { path, operations } }: Source) => [
    path,
    ...operations.services.flatMap(({ masters }) => masters ?? []),
  ];
  const paths = new Set(all.filter(({ manifest }) => chosen.has(manifest.path)).flatMap(links));
  return all.filter((source) => links(source).some((path) => paths.has(path)));
}

async function nodesOf(
  { manifest, local, operations }: Source,
  stack: DeployedStack,
  isChosen: boolean,
  counts = (machine: ClusterMachine) => machine.isDeployed,
): Promise<Nodes | ScalingPool> {
  const { path, kind, pool, scaling, resources, backup, restorable } = manifest;
  const expression = `local.${local}.mesosConstructsNodes.operations`;
  const { newInstance = {}, ...templates } = operations;
  const others = `{ for key, value in ${expression} : key => value if key != "newInstance" }`;
  const { machines: described, group, ...settings } = await stack.evaluate(templates, others);
  const machines: ClusterMachine[] = [];
  const nodes: Nodes = {
    ...settings,
    path,
    kind,
    scaling,
    backup,
    restorable,
    stack,
    isChosen,
    machines,
    newInstance: (planned) => stack.evaluate(newInstance, `${expression}.newInstance`, planned),
  };
  if (group !== undefined) {
    return new ScalingPool(nodes, group, described[0], resources[0]);
  }
  const all =
    pool === undefined
      ? described.map((machine, index) => new ClusterMachine(nodes, machine.hostname, machine, resources[index]))
      : Array.from(
          { length: pool.size },
          (_, index) => new ClusterMachine(nodes, poolHostname(pool.prefix, index + 1), described[0], resources[0]),
        );
  machines.push(...all.filter(counts));
  return nodes;
}
