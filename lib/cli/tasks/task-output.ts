import { LineSplitter, MAX_LINE } from "./line-splitter";
import { Mesos } from "./mesos";
import { answerOf, documentOf } from "./service";
import { Task } from "./task";

const STREAMS = ["stdout", "stderr"] as const;

type Stream = (typeof STREAMS)[number];

/** Agents return at most 16 pages. */
const READ_BYTES = 65_536;
const SEARCH_BYTES = 16_384;
const PROBE_BYTES = 256;
const NEWLINE = 10;

/** A file in a task's sandbox. The agent reads it, and follows no link that leaves the sandbox. */
class SandboxFile {
  public constructor(
    private readonly mesos: Mesos,
    private readonly task: Task,
    private readonly name: string,
  ) {}

  /** Undefined if the file does not exist. */
  public async size(): Promise<number | undefined> {
    return (await this.ask("offset=-1"))?.offset;
  }

  public async read(offset: number, length: number): Promise<Buffer> {
    return Buffer.from((await this.ask(`offset=${offset}&length=${length}`))?.data ?? "", "latin1").subarray(0, length);
  }

  /** The offset of the last lines. It reads no more than they can take. */
  public async startOfLast(lines: number, size: number): Promise<number> {
    const earliest = Math.max(size - lines * MAX_LINE, 0);
    let left = lines;
    // The last byte belongs to the last line, even if it is a newline.
    for (let end = size - 1; end > earliest; end -= SEARCH_BYTES) {
      const start = Math.max(end - SEARCH_BYTES, earliest);
      const data = await this.read(start, end - start);
      for (let index = data.length - 1; index >= 0; index--) {
        if (data[index] === NEWLINE && --left === 0) {
          return start + index + 1;
        }
      }
    }
    return earliest;
  }

  /** An agent limits a file by turning its start into a hole, which reads as zeros. Returns the first offset from `offset` on that is not in it. */
  public async afterHole(offset: number, size: number): Promise<number> {
    const isZero = async (at: number) => (await this.read(at, PROBE_BYTES)).every((byte) => byte === 0);
    if (!(await isZero(0))) {
      return offset;
    }
    let [low, high] = [offset, size];
    while (high - low > SEARCH_BYTES) {
      const middle = Math.floor((low + high) / 2);
      [low, high] = (await isZero(middle)) ? [middle, high] : [low, middle];
    }
    const data = await this.read(low, Math.min(high + PROBE_BYTES, size) - low);
    const index = data.findIndex((byte) => byte !== 0);
    return low + (index === -1 ? data.length : index);
  }

  private async ask(query: string): Promise<{ offset: number; data: string } | undefined> {
    const agent = await this.mesos.agentOf(this.task);
    const path = `/files/read?path=${encodeURIComponent(`${this.task.sandbox}/${this.name}`)}&${query}`;
    const answer = await answerOf(await this.mesos.askAgent(agent, path, { method: "GET" }));
    // Mesos puts the file's bytes into the JSON as they are, and a part can end within a character.
    return answer.status === 404 ? undefined : documentOf("its agent", answer, "latin1");
  }
}

/** Reads the standard output and the standard error of a task, each part once. */
export class TaskOutput {
  private readonly offsets = new Map<Stream, number>();
  private readonly splitters: Record<Stream, LineSplitter>;

  /** @param tail the number of existing lines to print from each file */
  public constructor(
    private readonly mesos: Mesos,
    private readonly task: Task,
    onLine: (line: string, stream: Stream) => void,
    private readonly tail = Infinity,
  ) {
    const splitter = (stream: Stream) => new LineSplitter((line) => onLine(line, stream));
    this.splitters = { stdout: splitter("stdout"), stderr: splitter("stderr") };
  }

  /** Prints the new lines. Returns false if the sandbox has no output: not yet, or no longer. */
  public async read(): Promise<boolean> {
    let exists = false;
    for (const stream of STREAMS) {
      exists = (await this.readStream(stream)) || exists;
    }
    return exists;
  }

  public flush(): void {
    STREAMS.forEach((stream) => this.splitters[stream].flush());
  }

  private async readStream(stream: Stream): Promise<boolean> {
    const file = new SandboxFile(this.mesos, this.task, stream);
    const size = await file.size();
    if (size === undefined) {
      return false;
    }
    const offset = this.offsets.get(stream) ?? (this.tail === Infinity ? 0 : await file.startOfLast(this.tail, size));
    this.offsets.set(stream, offset);
    if (size < offset) {
      // Logrotate has renamed the file.
      const rotated = new SandboxFile(this.mesos, this.task, `${stream}.1`);
      await this.copy(rotated, stream, (await rotated.size()) ?? 0);
      this.offsets.set(stream, 0);
    }
    await this.copy(file, stream, size);
    return true;
  }

  private async copy(file: SandboxFile, stream: Stream, end: number): Promise<void> {
    for (let offset = this.offsets.get(stream) ?? 0; offset < end;) {
      const data = await file.read(offset, Math.min(end - offset, READ_BYTES));
      if (data.length === 0) {
        return;
      }
      const start = data[0] === 0 ? await file.afterHole(offset, end) : offset;
      if (start === offset) {
        this.splitters[stream].write(data);
      }
      this.offsets.set(stream, (offset = start === offset ? offset + data.length : start));
    }
  }
}
