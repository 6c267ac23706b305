import { printError, Stream, STREAMS } from "../terminal/output";
import { allWritten, Sink } from "../terminal/streams";
import { withoutExecutorLines } from "./executor-lines";
import { Mesos } from "./mesos";
import { Sandbox } from "./sandbox";
import { SandboxFile } from "./sandbox-file";
import { Task } from "./task";

/** Agents return at most 16 pages. */
const READ_BYTES = 65_536;
const OVERLAP_BYTES = 256;
/** After an interrupt, only a rest of this size is still read, such as the task's last messages. */
const LAST_BYTES = 4 * READ_BYTES;

/** Logrotate's state remains even if it compresses or deletes the old files. */
const SIGNS_OF_ROTATION = [".1", ".logrotate.state"];

/** A reader such as a pager can leave the bytes in the pipe for any time. */
function allWrittenOrInterrupted(interrupt?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      interrupt?.removeEventListener("abort", done);
      resolve();
    };
    interrupt?.addEventListener("abort", done);
    void (interrupt?.aborted === true ? done() : allWritten().then(done));
  });
}

interface OutputOptions {
  /** The number of existing lines to print from each file. By default, all. */
  readonly tail?: number;
  /** Whether to omit the routine messages of Mesos' executor. */
  readonly hidesExecutor?: boolean;
  /** Ends the copy of a large backlog. */
  readonly interrupt?: AbortSignal;
}

/** Passes on each byte of a growing file once. After an error, it continues at the same byte. */
class FileReader {
  private isOpen = false;
  private offset = 0;
  /** The last bytes before the offset. Each read repeats them, to notice a different file. */
  private overlap: Buffer = Buffer.alloc(0);
  /** Whether the user wants lines that a rotation before the first read would have moved. */
  private needsStart = false;

  public constructor(
    private readonly file: SandboxFile,
    public readonly sink: Sink,
    private readonly onGap: (reason: string) => void,
    private readonly options: OutputOptions,
  ) {}

  /** Returns false if the file does not exist yet. */
  public async read(): Promise<boolean> {
    const { file } = this;
    const size = await file.size();
    if (size === undefined) {
      return this.isOpen && Promise.reject(file.missing());
    }
    if (!this.isOpen) {
      await this.open(size);
    }
    if (!(await this.copy(file, size))) {
      const rotated = file.withSuffix(".1");
      await this.copy(rotated, (await rotated.size()) ?? 0);
      this.onGap(`${file.name} was rotated or shortened`);
      this.moveTo(0);
      await this.copy(file, size);
    }
    return true;
  }

  /** A rotation can also happen before the first read, or leave a file that looks the same. */
  public async checkRotation(): Promise<void> {
    for (const suffix of this.needsStart ? SIGNS_OF_ROTATION : []) {
      if (((await this.file.withSuffix(suffix).size()) ?? 0) > 0) {
        this.onGap(`${this.file.name} was rotated or shortened`);
      }
    }
  }

  private async open(size: number): Promise<void> {
    const { file } = this;
    const { tail = Infinity, hidesExecutor = false } = this.options;
    const { offset, isCut } = tail === Infinity ? { offset: 0, isCut: false } : await file.startOfLast(tail, size, hidesExecutor);
    if (isCut) {
      this.onGap(`the last lines of ${file.name} are too long; use --tail all`);
    }
    this.moveTo(offset);
    this.needsStart = offset === 0 && tail > 0;
    this.isOpen = true;
  }

  /** Returns false if the file does not continue the bytes so far. */
  private async copy(file: SandboxFile, end: number): Promise<boolean> {
    while (this.offset < end) {
      if (this.options.interrupt?.aborted === true && end - this.offset > LAST_BYTES) {
        this.onGap(`the command was interrupted before the end of ${this.file.name}`);
        return true;
      }
      const { offset, overlap } = this;
      const start = offset - overlap.length;
      const data = await file.read(start, Math.min(end - start, READ_BYTES));
      if (data[0] === 0 && (await file.canBeInHole(start))) {
        this.moveTo(await file.afterHole(offset, end));
        if (this.offset > offset) {
          this.onGap(`its agent has dropped the start of ${file.name} to free the disk`);
        }
      } else if (data.length > overlap.length && overlap.equals(data.subarray(0, overlap.length))) {
        this.sink.write(data.subarray(overlap.length));
        this.moveTo(start + data.length, data.subarray(-OVERLAP_BYTES));
        await allWrittenOrInterrupted(this.options.interrupt);
      } else {
        return false;
      }
    }
    return this.offset === end;
  }

  private moveTo(offset: number, overlap: Buffer = Buffer.alloc(0)): void {
    this.offset = offset;
    this.overlap = Buffer.from(overlap);
  }
}

/** Reads the standard output and the standard error of a task, and reports what can be missing. */
export class TaskOutput {
  private readonly readers: readonly FileReader[];
  private readonly gaps = new Set<string>();

  public constructor(mesos: Mesos, task: Task, sinkOf: (stream: Stream) => Sink, options: OutputOptions) {
    const onGap = (reason: string) => {
      if (!this.gaps.has(reason)) {
        printError(`output of ${task.name} can be missing: ${reason}`);
      }
      this.gaps.add(reason);
    };
    const sandbox = new Sandbox(mesos, task);
    this.readers = STREAMS.map((stream) => {
      const hidesExecutor = options.hidesExecutor === true && stream === "stderr";
      const sink = hidesExecutor ? withoutExecutorLines(sinkOf(stream)) : sinkOf(stream);
      return new FileReader(new SandboxFile(sandbox, stream), sink, onGap, { ...options, hidesExecutor });
    });
  }

  public get hasGaps(): boolean {
    return this.gaps.size > 0;
  }

  /**
   * Prints the new output. Returns false if the sandbox has none: not yet, or no longer.
   *
   * @param isLast whether no further read follows a successful one
   */
  public async read(isLast: boolean): Promise<boolean> {
    let exists = false;
    for (const reader of this.readers) {
      exists = (await reader.read()) || exists;
      if (isLast) {
        await reader.checkRotation();
      }
    }
    return exists;
  }

  public flush(): void {
    this.readers.forEach(({ sink }) => sink.flush());
  }
}
