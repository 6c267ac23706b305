// The record of an operation in ZooKeeper, after `programs/cli/operation/record.py` and `programs/shared/deployment_claim.py`.
import { ProgramFailure } from "../runtime/process";
import { hostnameIn } from "../world/machine";
import { Znode } from "../world/quorum";
import { LOCK } from "../world/zookeeper";
import { Session } from "./session";

const HOLDER_SECONDS = 90;
const CLAIM_WAIT_SECONDS = 120;
const ELECTION_SECONDS = 10;
const NO_SESSION = "no member of ZooKeeper accepts a session";

interface Operation {
  readonly command: string;
  readonly step: ReadonlyArray<{ readonly machine: string; readonly isVoter: boolean }>;
  readonly drained: readonly string[];
}

interface StoredRecord {
  readonly holder?: { readonly command: string; readonly allowsUpdates?: boolean };
  readonly operation?: Operation;
}

/** Returns the znodes as soon as one of the machine's servers serves, and undefined at the time limit. */
async function connect(session: Session, seconds: number): Promise<ReadonlyMap<string, Znode> | undefined> {
  const { world, machine } = session;
  const serverProblem = () => {
    const check = (machine.recordedChecks ?? [...machine.units.values()].map(({ settings }) => settings.check)).find(
      ({ kind }) => kind === "zookeeper",
    );
    const servers =
      check?.kind === "zookeeper"
        ? [machine.hostname, ...check.others.map(hostnameIn)]
        : (machine.units.get("mesos-master")?.settings.servers ?? []);
    const serves = world.zooKeeper.synchronized.some(({ hostname, isSlow }) => servers.includes(hostname) && !isSlow);
    return serves && !machine.isCutFromCluster ? undefined : NO_SESSION;
  };
  await session.problemAfter(serverProblem, seconds);
  return serverProblem() === undefined ? world.zooKeeper.znodes : undefined;
}

export async function exchangeRecord(
  session: Session,
  { write }: { write?: { version: number; record?: object } },
): Promise<object> {
  const { zooKeeper, clock } = session.world;
  const znodes = await connect(session, 18);
  if (znodes === undefined) {
    return { problem: NO_SESSION };
  }
  const { text = "{}", version = -1, modified = clock.now } = znodes.get(LOCK) ?? {};
  const claims = [...znodes]
    .filter(([path]) => path.startsWith(`${LOCK}/claim-`))
    .map(([, claim]) => ({ ...JSON.parse(claim.text), age: clock.now - claim.modified }))
    .filter(({ age, seconds }) => age < seconds)
    .map(({ host, what, since }) => ({ host, what, since }));
  if (write?.version === version) {
    zooKeeper.setZnode(LOCK, write.record === undefined ? text : JSON.stringify(write.record));
    return { version: version + 1, age: 0, isWritten: true, claims };
  }
  return { version, age: Math.floor(clock.now - modified), record: JSON.parse(text), isWritten: false, claims };
}

const ENSEMBLE_SECONDS = 120;

/** Changes a record of `programs/api/draining/shared_records.py`. No simulated operator deletes its file, so only the copy counts. */
export async function withSharedRecord<Content extends object, Result>(
  session: Session,
  name: string,
  change: (record: Partial<Content>) => Result,
): Promise<Result> {
  const znodes = await connect(session, ENSEMBLE_SECONDS);
  if (znodes === undefined) {
    throw new ProgramFailure(`mesos-constructs: cannot tell which agents need a drain: ${NO_SESSION}`);
  }
  const { zooKeeper } = session.world;
  const { text = "{}" } = znodes.get(`${LOCK}/${name}`) ?? {};
  const record: Partial<Content> = JSON.parse(text);
  const result = change(record);
  if (JSON.stringify(record) !== text) {
    if (!znodes.has(LOCK)) {
      zooKeeper.setZnode(LOCK, "{}");
    }
    zooKeeper.setZnode(`${LOCK}/${name}`, JSON.stringify(record));
  }
  return result;
}

/** What a deployment's step holds while it restarts a voter, or changes agents. */
export class Claim {
  /** The operation, as of the last write. */
  public operation?: Operation;
  public writtenAt?: number;

  private readonly path: string;
  private readonly text: string;

  public constructor(
    private readonly session: Session,
    name: string,
    seconds: number,
  ) {
    this.path = `${LOCK}/claim-${name}`;
    this.text = JSON.stringify({
      host: session.machine.hostname,
      what: name,
      since: Math.floor(session.world.clock.now),
      seconds,
    });
  }

  /**
   * Waits until no command is in the way. Returns false if ZooKeeper does not serve.
   *
   * @param isInTheWay whether a stopped operation prevents the claim
   */
  public async take(isInTheWay: (operation: Operation) => boolean): Promise<boolean> {
    const { session } = this;
    const end = session.world.clock.now + CLAIM_WAIT_SECONDS;
    let obstacle: string | undefined;
    for (;;) {
      const record = await this.write(ELECTION_SECONDS);
      if (record === undefined && obstacle === undefined) {
        return false;
      }
      if (record !== undefined) {
        obstacle = obstacleIn(record, isInTheWay);
        if (obstacle === undefined) {
          return true;
        }
        await this.release();
      }
      if (session.world.clock.now > end) {
        throw new ProgramFailure(`mesos-constructs: ${obstacle}, and apply again`);
      }
      await session.pause(15);
    }
  }

  /** Creates or renews the claim, and returns the record with its holder if that is live. */
  public async write(seconds: number): Promise<StoredRecord | undefined> {
    const { zooKeeper, clock } = this.session.world;
    const znodes = await connect(this.session, seconds);
    if (znodes === undefined) {
      return undefined;
    }
    if (!znodes.has(LOCK)) {
      zooKeeper.setZnode(LOCK, "{}");
    }
    zooKeeper.setZnode(this.path, this.text);
    const { text = "{}", modified = 0 } = znodes.get(LOCK) ?? {};
    const { holder, operation }: StoredRecord = JSON.parse(text);
    this.operation = operation;
    this.writtenAt = clock.now;
    return { holder: clock.now - modified < HOLDER_SECONDS ? holder : undefined, operation };
  }

  /** A claim that cannot be removed expires. */
  public async release(): Promise<void> {
    const { machine, world } = this.session;
    if (this.writtenAt !== undefined && machine.isUp && (await connect(this.session, ELECTION_SECONDS)) !== undefined) {
      world.zooKeeper.setZnode(this.path);
    }
  }
}

function obstacleIn({ holder, operation }: StoredRecord, isInTheWay: (operation: Operation) => boolean): string | undefined {
  if (holder !== undefined) {
    return holder.allowsUpdates === true
      ? undefined
      : `\`${holder.command}\` holds the cluster's lock; wait until it has finished`;
  }
  if (operation !== undefined && isInTheWay(operation)) {
    return `\`${operation.command}\` has stopped in a step; run it again to finish it, or with --give-up`;
  }
  return undefined;
}

const AGENT_LEASE_SECONDS = 180;
const RENEW_SECONDS = 30;

/** The claim of `programs/api/masters/claiming_client.py`. A command needs none. */
export class AgentClaim {
  private claim?: Claim;
  private drainedNames?: string;

  public constructor(
    private readonly session: Session,
    private readonly isCommand: boolean,
  ) {}

  /** @param drainedNames undefined for a reactivation, which a stopped operation does not prevent */
  public async take(drainedNames?: string): Promise<void> {
    if (!this.isCommand && this.claim === undefined) {
      this.claim = new Claim(this.session, this.session.world.cloud.newId("agents"), AGENT_LEASE_SECONDS);
      this.drainedNames = drainedNames;
      await this.takeAgain(this.claim);
    }
  }

  /** Runs before each call to the masters. */
  public async renew(): Promise<void> {
    const { claim } = this;
    const age = this.session.world.clock.now - (claim?.writtenAt ?? 0);
    if (claim !== undefined && age > RENEW_SECONDS) {
      await (age < AGENT_LEASE_SECONDS - RENEW_SECONDS ? claim.write(0) : this.takeAgain(claim));
    }
  }

  public belongsToCommand(fqdn: string): boolean {
    return this.claim?.operation?.drained.includes(fqdn) === true;
  }

  public async release(): Promise<void> {
    await this.claim?.release();
  }

  private takeAgain(claim: Claim): Promise<boolean> {
    const { drainedNames: names } = this;
    return claim.take(
      ({ step, drained }) =>
        names !== undefined && (drained.length > 0 || step.some(({ machine, isVoter }) => !isVoter && !names.includes(machine))),
    );
  }
}
