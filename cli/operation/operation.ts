import { createHash, randomBytes } from "node:crypto";
import { Cluster } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { Failure, Obstacle } from "../failure";
import { printError } from "../terminal/output";
import { ClusterLock, LacksQuorum } from "./cluster-lock";
import { FailureSummary } from "./failure-summary";
import { Lock } from "./lock";
import { describeStopped, finishOrGiveUp } from "./messages";
import { Obligations } from "./obligations";
import { operatorName } from "./operator";
import { OperationOptions } from "./options";
import { nowInSeconds, OperationRecord, Origin, RecordStore, UnfinishedOperation } from "./record";
import { StoreOptions, storesOf } from "./stores";
import { ZooKeeperRecord } from "./zookeeper-record";

/**
 * How long after its last step an operation still trusts its marks on machines. After that, a repeated command does all of its
 * work again. The operation's obligations never expire.
 */
const RESUME_SECONDS = 24 * 3600;

/** What the user has asked for. */
export interface Request {
  /** The name of the command. */
  readonly name: string;
  /** The arguments and options that repeat the command, without `--yes`. Messages show them to other operators. */
  readonly words?: readonly string[];
  /**
   * The arguments that a later run must share to continue the operation. Omit this if the command finds its remaining work in the
   * cluster.
   */
  readonly subject?: unknown;
  /**
   * Whether a repair with the same command and a different subject ends the operation. Set this if a repair also finishes the
   * step.
   */
  readonly isEndedByRepair?: boolean;
}

/**
 * How a run relates to the unfinished operation that it finds in the record:
 *
 * - `successor`: the run has the same request, and continues the operation
 * - `final repair`: the run may only repair machines, and ends the operation. See `Request.isEndedByRepair`
 * - `guest`: the run may only repair machines. It shares the operation's obligations, and leaves the operation unfinished
 */
type Relation = "successor" | "final repair" | "guest";

/**
 * An operation, as one run of a command sees it. A command calls `open()`, then `admit()` before it shows its plan, and then
 * `run()`, which holds the cluster's lock. If the run fails or is killed, the record keeps the obligations for the next run.
 */
export class Operation {
  /** Reads the record, and changes nothing. Throws an error if a different command or a deployment is at work. */
  public static async open(
    cluster: Cluster,
    request: Request,
    options: OperationOptions = {},
    moreStores: StoreOptions = {},
  ): Promise<Operation> {
    const operation = new Operation(cluster, request, options, storesOf(cluster, moreStores));
    for (const lock of operation.lock.locks) {
      await lock.inspect();
    }
    return operation;
  }

  public readonly obligations = new Obligations();
  public readonly summary = new FailureSummary(() =>
    namesOf(this.cluster.machines.filter(({ fqdn }) => this.obligations.drained.has(fqdn))),
  );

  /**
   * The ID that marks on machines contain. Later runs of the operation keep it, for up to `RESUME_SECONDS` after its last step.
   */
  public id = newId();
  /** The unfinished operation that this run has found in the record. It can have a different request. */
  public earlier?: UnfinishedOperation;
  /** The machines that this run takes out of service. No step waits for them while they are powered off. */
  public mayBeOff: readonly ClusterMachine[] = [];
  /** The IDs of the applications that may fail with a database that this run leaves down. No step waits for them. */
  public mayBeDown: readonly string[] = [];

  private readonly runId = newId();
  private readonly origin: Origin;
  /** The name of the command, and a digest of its subject. */
  private readonly requestDigest: string;
  private readonly lock: ClusterLock;
  /** The last argument of `admit()`. */
  private isRepair = false;
  /** Whether `run()` has begun. */
  private isRunning = false;
  private hasEnded = false;
  /** See `Holder.allowsUpdates`. */
  private allowsUpdates = false;
  /** When this run began its last step, in seconds since 1970. */
  private lastStepTime?: number;

  private constructor(
    private readonly cluster: Cluster,
    private readonly request: Request,
    private readonly options: OperationOptions,
    stores: readonly RecordStore[],
  ) {
    const { name, words = [], subject } = request;
    this.origin = { by: operatorName(), command: [name, ...words].join(" "), since: nowInSeconds() };
    this.requestDigest =
      subject === undefined ? name : `${name} ${createHash("sha256").update(JSON.stringify(subject)).digest("hex")}`;
    const locks = stores.map((store) => new Lock(cluster, store, this.runId, (earlier) => this.inherit(earlier)));
    this.lock = new ClusterLock(locks, () => this.record);
  }

  /** Whether this run takes over an unfinished operation. It must then call `run()`, even if it finds no other work. */
  public get isResumed(): boolean {
    return this.earlier !== undefined && this.relationTo(this.earlier) !== "guest";
  }

  /** The applications and machines whose loss the user has accepted. */
  public get acceptedLosses(): readonly string[] {
    return this.options.acceptLoss ?? [];
  }

  /** The IDs of the applications among the accepted losses. */
  public get acceptedApplications(): string[] {
    return this.acceptedLosses.filter((name) => name.startsWith("/"));
  }

  /** Whether the record has a different operation, which this run leaves unfinished. */
  public get isGuest(): boolean {
    return this.earlier !== undefined && !this.isResumed;
  }

  /** The ID that this run writes into its marks. A guest's work counts for the unfinished operation, which would otherwise repeat it. */
  public get markId(): string {
    return this.earlier !== undefined && this.isGuest ? this.earlier.id : this.id;
  }

  /** Whether this run or an earlier one has begun a step. Until then, each new reading replaces the baseline. */
  public get hasBegun(): boolean {
    return this.earlier !== undefined || this.lastStepTime !== undefined || this.obligations.hasEntries;
  }

  /** See `ClusterLock.interruptions`. */
  public get interruptions(): number {
    return this.lock.interruptions;
  }

  /**
   * Throws an error if a different operation is unfinished, unless this run is a repair. Returns the plan's lines about that
   * operation.
   */
  public admit({ isRepair }: { readonly isRepair: boolean }): string[] {
    const { earlier, cluster } = this;
    this.isRepair = isRepair;
    if (earlier === undefined) {
      return [];
    }
    const relation = this.relationTo(earlier);
    if (relation !== "successor" && !isRepair) {
      throw new Failure(`a different operation is unfinished: ${describeStopped(earlier)}`, finishOrGiveUp(cluster, earlier));
    }
    switch (relation) {
      case "successor":
        return [`${describeStopped(earlier)}. This run continues it.`];
      case "final repair":
        return [`${describeStopped(earlier)}. This run finishes its step and ends it, so its remaining machines need a new run.`];
      case "guest":
        return [`${describeStopped(earlier)}. After this run, ${finishOrGiveUp(cluster, earlier)}.`];
    }
  }

  /**
   * Holds the lock during an action. If the action succeeds, the operation ends. If it fails, the record keeps the obligations,
   * and this prints the state in which the run leaves the cluster.
   */
  public async run<Result>(action: () => Promise<Result>): Promise<Result> {
    this.admit({ isRepair: this.isRepair });
    this.isRunning = true;
    return this.summary.printedOnFailure(async () => {
      try {
        await this.lock.take();
        const result = await action();
        this.end();
        return result;
      } finally {
        await this.release();
      }
    });
  }

  /** Ends the operation, unless this run is a guest. A failing command calls this if no repetition could finish the operation. */
  public end(): void {
    this.hasEnded = !this.isGuest;
  }

  /**
   * Stores the obligations. Returns an obstacle if somebody else may be at work, and throws an error if this run has lost the
   * lock.
   */
  public lockObstacle(lacksQuorum: LacksQuorum = () => false): Promise<Obstacle | undefined> {
    return this.lock.confirm(this.options.withoutLock === true ? () => true : lacksQuorum, this.cluster.command("status"));
  }

  /** Like `lockObstacle()`, but throws the obstacle as an error. */
  public async confirmLock(lacksQuorum?: LacksQuorum): Promise<void> {
    const obstacle = await this.lockObstacle(lacksQuorum);
    if (obstacle !== undefined) {
      throw new Failure(`cannot confirm ${obstacle.what}`, obstacle.fix);
    }
  }

  /** Stores the obligations if the store answers. Throws an error if this run has lost the lock. */
  public async save(): Promise<void> {
    await this.lock.write();
  }

  /**
   * Returns a function that resets the obligations to their current value. A guarded call uses it if the call does not happen.
   */
  public checkpoint(): () => void {
    const { earlier, lastStepTime, obligations } = this;
    const { stored } = obligations;
    return () => {
      this.lastStepTime = lastStepTime;
      obligations.resetTo(stored);
      // A silent store can have answered since the checkpoint. The obligations from its record must stay.
      if (this.earlier !== undefined && this.earlier !== earlier) {
        obligations.inherit(this.earlier);
      }
    };
  }

  /** Adds machines to the unfinished step. The next guarded call stores them in the record before it acts. */
  public beginStep(machines: readonly ClusterMachine[]): void {
    this.lastStepTime = nowInSeconds();
    this.obligations.beginStep(machines);
  }

  /**
   * Removes machines from the unfinished step. A guest leaves the other operation's machines in it, because a repair can be
   * partial.
   */
  public endStep(machines: readonly ClusterMachine[]): void {
    const inheritedStep = this.isGuest ? (this.earlier?.step ?? []) : [];
    this.obligations.endStep(machines.filter(({ fqdn }) => !inheritedStep.some(({ machine }) => machine === fqdn)));
  }

  /**
   * Lets update steps pass the lock during an apply of this run. Terraform's own lock keeps out other deployments of the stack.
   */
  public async withUpdatesAllowed<Result>(apply: () => Promise<Result>, lacksQuorum?: LacksQuorum): Promise<Result> {
    this.allowsUpdates = true;
    try {
      await this.confirmLock(lacksQuorum);
      return await apply();
    } finally {
      this.allowsUpdates = false;
    }
  }

  /**
   * Replaces the voters through which this run reaches the record. A resize or a move calls this when the voters have changed.
   */
  public reachRecordThrough(voters: readonly ClusterMachine[]): void {
    const stores = this.zooKeepers;
    for (const store of stores) {
      const paths = new Set(store.voters.map(({ nodes }) => nodes.path));
      const reachable = voters.filter(
        ({ nodes }) => nodes.access !== undefined && (stores.length === 1 || paths.has(nodes.path)),
      );
      if (reachable.length > 0) {
        store.voters = reachable;
      }
    }
  }

  /** Uses the matching machines to reach the record only if no other voter answers. */
  public avoidForRecord(isAvoided: (machine: ClusterMachine) => boolean): void {
    this.zooKeepers.forEach((store) => store.avoid(isAvoided));
  }

  /**
   * Stops renewing the locks in the matching ZooKeepers, so that they expire. The run must also hold a lock in a different store.
   */
  public dropZooKeeperLocks(
    isDropped: (zooKeeper: { voters: readonly ClusterMachine[]; hasAnswered: boolean }) => boolean,
  ): void {
    this.lock.locks = this.lock.locks.filter(
      ({ store: { voters }, hasAnswered }) => voters === undefined || !isDropped({ voters, hasAnswered }),
    );
  }

  private get zooKeepers(): ZooKeeperRecord[] {
    return this.lock.locks.map(({ store }) => store).filter((store) => store instanceof ZooKeeperRecord);
  }

  private relationTo(earlier: UnfinishedOperation): Relation {
    if (earlier.request === this.requestDigest) {
      return "successor";
    }
    const { name, isEndedByRepair = false } = this.request;
    const isSameCommand = earlier.request.split(" ")[0] === name;
    return isEndedByRepair && isSameCommand && canCheckAll(this.cluster, earlier) ? "final repair" : "guest";
  }

  /** Runs when a store first answers with an unfinished operation. If ZooKeeper had no quorum at first, that is during `run()`. */
  private inherit(earlier: UnfinishedOperation): void {
    if (this.earlier !== undefined && this.earlier.request !== earlier.request) {
      const both = `${describeStopped(this.earlier)}, and ${describeStopped(earlier)}`;
      throw new Failure(`the app has two clusters with unfinished operations: ${both}`, "name the stacks of only one cluster");
    }
    this.earlier = earlier;
    if (this.isRunning) {
      // If this throws, the lock does not note the record's version. So a refused run can never overwrite the record.
      this.admit({ isRepair: this.isRepair });
    } else if (earlier.request === this.requestDigest && nowInSeconds() - earlier.updated < RESUME_SECONDS) {
      this.id = earlier.id;
    }
    this.obligations.inherit(earlier);
  }

  private get record(): OperationRecord {
    const holder = { ...this.origin, run: this.runId, allowsUpdates: this.allowsUpdates ? (true as const) : undefined };
    return { holder, operation: this.unfinished };
  }

  /** The operation as the record stores it. Undefined before the first step, and after the end. */
  private get unfinished(): UnfinishedOperation | undefined {
    const { earlier, obligations, origin, id, requestDigest: request } = this;
    if (this.hasEnded || !this.hasBegun) {
      return undefined;
    }
    if (earlier !== undefined && this.isGuest) {
      return { ...earlier, ...obligations.stored };
    }
    const { by, since } = earlier ?? origin;
    const updated = this.lastStepTime ?? (earlier?.id === id ? earlier.updated : origin.since);
    return { id, request, command: origin.command, by, since, updated, ...obligations.stored };
  }

  private async release(): Promise<void> {
    const error = await this.lock.release({ operation: this.unfinished });
    if (error !== undefined) {
      const giveUp = this.cluster.command(`${this.origin.command} --give-up`);
      const advice = this.hasEnded ? `if the operation still appears in \`status\`, run ${giveUp}` : "it expires by itself";
      printError(`warning: cannot release the cluster's lock: ${error.message}; ${advice}`);
    }
  }
}

/** Whether the chosen stacks have all machines and Marathons that an operation must still check. */
function canCheckAll({ machines, nodes }: Cluster, { step, drained, baseline }: UnfinishedOperation): boolean {
  const known = new Set([
    ...machines.map(({ fqdn }) => fqdn),
    ...step.flatMap((entry) => (entry.isTemporary ? entry.machine : [])),
  ]);
  const isKnownMarathon = (key: string) => nodes.some(({ path }) => key.startsWith(`${path} `));
  return (
    [...step.map(({ machine }) => machine), ...drained].every((name) => known.has(name)) &&
    Object.keys(baseline?.instances ?? {}).every(isKnownMarathon)
  );
}

function newId(): string {
  return randomBytes(8).toString("hex");
}
