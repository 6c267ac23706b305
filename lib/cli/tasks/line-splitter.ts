import { StringDecoder } from "node:string_decoder";

/** Longer lines are split, so that a task cannot use up the memory. */
export const MAX_LINE = 16_384;

/** Turns the parts of a file into lines. */
export class LineSplitter {
  private readonly decoder = new StringDecoder();
  private rest = "";

  public constructor(private readonly onLine: (line: string) => void) {}

  public write(data: Buffer): void {
    const lines = (this.rest + this.decoder.write(data)).split(/\r?\n/);
    this.rest = lines.pop() ?? "";
    lines.forEach((line) => this.onLine(line));
    if (this.rest.length >= MAX_LINE) {
      this.flush();
    }
  }

  /** Prints the last line, even if it is incomplete. */
  public flush(): void {
    if (this.rest !== "") {
      this.onLine(this.rest);
    }
    this.rest = "";
  }
}
