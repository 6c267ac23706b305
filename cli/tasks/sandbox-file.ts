import { MAX_LINE } from "../terminal/streams";
import { isExecutorLine, LINE_START_BYTES } from "./executor-lines";
import { Sandbox } from "./sandbox";
import { documentOf, Unavailable } from "./service";

/** `programs/installed/limit-task-output.sh` and `mesos-docker.sh` keep this much of a file's end. */
const KEPT_BYTES = 50_000_000;
const SEARCH_BYTES = 16_384;
/** The health checks of a few hours. A search through all of them would take minutes. */
const MAX_SKIPPED_BYTES = 16 * SEARCH_BYTES;
const PROBE_BYTES = 256;
const NEWLINE = 10;

/** A file in a task's sandbox. The agent reads it, and follows no link that leaves the sandbox. */
export class SandboxFile {
  /** @param isOptional whether most sandboxes lack the file */
  public constructor(
    private readonly sandbox: Sandbox,
    public readonly name: string,
    private readonly isOptional = false,
  ) {}

  public withSuffix(suffix: string): SandboxFile {
    return new SandboxFile(this.sandbox, this.name + suffix, true);
  }

  /** Undefined if the file does not exist. */
  public async size(): Promise<number | undefined> {
    return (await this.ask("offset=-1"))?.offset;
  }

  public async read(offset: number, length: number): Promise<Buffer> {
    const part = await this.ask(`offset=${offset}&length=${length}`);
    if (part === undefined) {
      throw this.missing();
    }
    return Buffer.from(part.data, "latin1").subarray(0, length);
  }

  /** An agent that restarts also lacks its files for a moment. */
  public missing(): Error {
    return new Unavailable(`its agent no longer has the file ${this.name}`);
  }

  /**
   * The offset of the last lines. It reads no more than they usually take, and `isCut` if they take more.
   *
   * @param skipsExecutor whether to count only the task's own lines
   */
  public async startOfLast(lines: number, size: number, skipsExecutor: boolean): Promise<{ offset: number; isCut: boolean }> {
    let earliest = Math.max(size - lines * MAX_LINE, 0);
    let [left, lineEnd] = [lines, size];
    // The last byte belongs to the last line, even if it is a newline.
    for (let end = size - 1; end > earliest;) {
      const start = Math.max(end - SEARCH_BYTES, earliest);
      const data = await this.read(start, Math.min(end + LINE_START_BYTES, size) - start);
      for (let index = end - start; index > 0; index--) {
        if (data[index - 1] !== NEWLINE) {
          continue;
        }
        const offset = start + index;
        const maySkip = skipsExecutor && size - offset < MAX_SKIPPED_BYTES;
        if (maySkip && isExecutorLine(data.toString("latin1", index, index + LINE_START_BYTES))) {
          earliest = Math.max(earliest - (lineEnd - offset), 0);
        } else if (--left === 0) {
          return { offset, isCut: false };
        }
        lineEnd = offset;
      }
      end = start;
    }
    return { offset: earliest, isCut: earliest > 0 && lines > 0 };
  }

  /** An agent limits a file by turning its start into a hole, which reads as zeros. Zeros near the end are the task's own. */
  public async canBeInHole(offset: number): Promise<boolean> {
    return offset < ((await this.size()) ?? 0) - KEPT_BYTES && this.hasZerosAt(0);
  }

  /** The first offset from `offset` on that is not in the hole. */
  public async afterHole(offset: number, size: number): Promise<number> {
    let [low, high] = [offset, size];
    while (high - low > SEARCH_BYTES) {
      const middle = Math.floor((low + high) / 2);
      [low, high] = (await this.hasZerosAt(middle)) ? [middle, high] : [low, middle];
    }
    const data = await this.read(low, Math.min(high + PROBE_BYTES, size) - low);
    const index = data.findIndex((byte) => byte !== 0);
    return low + (index === -1 ? data.length : index);
  }

  private async hasZerosAt(offset: number): Promise<boolean> {
    return (await this.read(offset, PROBE_BYTES)).every((byte) => byte === 0);
  }

  private async ask(query: string): Promise<{ offset: number; data: string } | undefined> {
    const { sandbox, name } = this;
    const answer = await sandbox.read(name, query);
    if (answer.status === 404 && !this.isOptional && (await sandbox.relocate())) {
      return this.ask(query);
    }
    // Mesos puts the file's bytes into the JSON as they are, even if they are not UTF-8.
    return answer.status === 404 ? undefined : documentOf("its agent", answer, "latin1");
  }
}
