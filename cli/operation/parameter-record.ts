import { randomBytes } from "node:crypto";
import { parseJson } from "../../lib/core/parse-json";
import { AwsCli } from "../aws/aws-cli";
import { awsFor } from "../aws/instances";
import { Cluster } from "../cluster/cluster";
import { Reading, readingOf } from "../health/reading";
import { Holder, OperationRecord, RecordStore, StoredRecord } from "./record";
import { checkedRecord } from "./untrusted";

/** The voters' records are in sibling folders, which are named after the IDs of DNS zones. So their lookups never find a lock. */
const FOLDER = "/mesos-constructs/restore";

/** A read can miss a new parameter for a moment. */
const SECONDS_TO_APPEAR = 30;

const ABSENT: StoredRecord = { version: -1, age: 0, record: {}, isWritten: false, claims: [] };

/** The value of the parameter. */
interface Value {
  /** Different for each write. */
  readonly id: string;
  /** The `id` of the value that the writer meant to replace. */
  readonly follows?: string;
  readonly holder?: Holder;
}

/** One version of the parameter. */
interface Entry extends Value {
  readonly version: number;
  /** In milliseconds since 1970. */
  readonly time: number;
}

interface Parameter {
  readonly Value: string;
  readonly Version: number;
  readonly LastModifiedDate: string | number;
}

/**
 * Stores the lock of `restore`, which must work without ZooKeeper. The parameter has only the holder, and exists only while there
 * is a holder.
 *
 * The Parameter Store has no compare-and-set. However, it creates a parameter only once, numbers all writes, and keeps earlier
 * versions. So each value names the value that it is meant to replace. A write counts only if the previous version has that
 * value.
 *
 * If two writes race, the second write is void. It has still overwritten the first one, so both runs stop, and the lock expires.
 */
export class ParameterRecord implements RecordStore {
  /** One store for each chosen stack and domain with volumes that `restore` can replace. */
  public static allOf({ nodes }: Cluster): ParameterRecord[] {
    const stores = new Map<string, ParameterRecord>();
    for (const { isChosen, restorable = [], domainName, stack, machines } of nodes) {
      const name = `${FOLDER}/${domainName}/${stack.name}`.replace(/[^\w./-]/g, "-");
      if (isChosen && restorable.length > 0) {
        stores.set(name, new ParameterRecord(awsFor(machines[0]), name));
      }
    }
    return [...stores.values()];
  }

  public readonly name = "the Parameter Store";

  /** The entry whose version this store has last returned to its caller. */
  private lastEntry?: Entry;
  /** The IDs of the values that this store has overwritten. */
  private readonly overwrittenIds = new Set<string>();

  public constructor(
    private readonly aws: Pick<AwsCli, "json" | "output">,
    private readonly parameter: string,
  ) {}

  /** Whether the parameter existed at the last call. A run that was killed leaves it behind. */
  public get exists(): boolean {
    return this.lastEntry !== undefined;
  }

  public read(): Promise<Reading<StoredRecord>> {
    return readingOf(this.get().then((entry) => this.storedRecordOf(entry)));
  }

  public write(version: number, record?: OperationRecord): Promise<Reading<StoredRecord>> {
    return readingOf(this.compareAndSet(version, record));
  }

  private async compareAndSet(version: number, record?: OperationRecord): Promise<StoredRecord> {
    const expected = this.lastEntry;
    // This read proves nothing. It only keeps a run that has lost the lock from overwriting its successor.
    const current = await this.latest();
    if (version !== (expected?.version ?? ABSENT.version) || current?.id !== expected?.id) {
      return this.storedRecordOf(current);
    }
    const value = { id: randomBytes(8).toString("hex"), follows: expected?.id, holder: record?.holder ?? expected?.holder };
    const written = await this.put(value);
    if (written === undefined) {
      return this.storedRecordOf(await this.get());
    }
    const previous = await this.predecessorOf(written);
    if (previous?.id !== written.follows) {
      return { ...ABSENT, version: written.version, record: { holder: previous?.holder } };
    }
    if (expected !== undefined) {
      this.overwrittenIds.add(expected.id);
    }
    this.lastEntry = written;
    if (record === undefined || record.holder !== undefined) {
      return { ...ABSENT, version: written.version, record: undefined, isWritten: true };
    }
    // A deletion has no condition. The write above has proven the lock, and has renewed its lease.
    await this.aws.output(() => ["ssm", "delete-parameter", "--name", this.parameter]);
    this.lastEntry = undefined;
    return { ...ABSENT, isWritten: true };
  }

  /**
   * The newest entry. If a read returns a value that this store has already overwritten, this returns the store's own write
   * instead.
   */
  private async latest(): Promise<Entry | undefined> {
    const { lastEntry } = this;
    const entry = await this.get();
    if (entry === undefined && lastEntry !== undefined && Date.now() - lastEntry.time < SECONDS_TO_APPEAR * 1000) {
      throw new Error(`${this.parameter} is missing`);
    }
    return entry !== undefined && this.overwrittenIds.has(entry.id) ? lastEntry : entry;
  }

  private async storedRecordOf(entry: Entry | undefined): Promise<StoredRecord> {
    if (entry === undefined) {
      this.lastEntry = undefined;
      return ABSENT;
    }
    // A run that has missed the answer to its write assumes that it holds the lock if it finds its ID. So a void write must hide
    // that ID.
    const isVoid = entry.id !== this.lastEntry?.id && (await this.predecessorOf(entry))?.id !== entry.follows;
    this.lastEntry = entry;
    const holder = entry.holder && isVoid ? { ...entry.holder, run: "void" } : entry.holder;
    return { ...ABSENT, version: entry.version, age: (Date.now() - entry.time) / 1000, record: { holder } };
  }

  /** The entry that a write has really replaced. The AWS CLI repeats a request after a timeout, so one value can have several versions. */
  private async predecessorOf({ id, version }: Entry): Promise<Entry | undefined> {
    if (version === 1) {
      return undefined;
    }
    const previous = await this.get(`:${version - 1}`);
    if (previous === undefined) {
      throw new Error(`version ${version - 1} of ${this.parameter} is missing`);
    }
    return previous.id === id ? this.predecessorOf(previous) : previous;
  }

  /** Writes a value. Returns undefined if the write was meant to create the parameter, and the parameter already exists. */
  private async put(value: Value): Promise<Entry | undefined> {
    const mode = value.follows === undefined ? "--no-overwrite" : "--overwrite";
    const args = ["ssm", "put-parameter", "--name", this.parameter, "--type", "String", "--value", JSON.stringify(value), mode];
    try {
      const { Version: version } = await this.aws.json<{ Version: number }>(args);
      return { ...value, version, time: Date.now() };
    } catch (error) {
      if ((error as Error).message.includes("ParameterAlreadyExists")) {
        return undefined;
      }
      throw error;
    }
  }

  private async get(selector = ""): Promise<Entry | undefined> {
    const args = ["ssm", "get-parameters", "--names", this.parameter + selector];
    const parameter = (await this.aws.json<{ Parameters: Parameter[] }>(args)).Parameters.at(0);
    if (parameter === undefined) {
      return undefined;
    }
    const { Value: text, Version: version, LastModifiedDate: date } = parameter;
    const value = parseJson<Partial<Value> | null>(text) ?? {};
    return {
      id: value.id ?? text,
      follows: value.follows,
      holder: checkedRecord(value).holder,
      version,
      // Version 1 of the AWS CLI prints seconds.
      time: typeof date === "number" ? date * 1000 : Date.parse(date),
    };
  }
}
