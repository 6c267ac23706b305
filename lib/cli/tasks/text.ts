import { StringDecoder } from "node:string_decoder";

/** Longer lines are split, so that a task cannot use up the memory. */
export const MAX_LINE = 16_384;

/** Removes colors, and shows other control characters as text. A task must not control the terminal, or hide the start of its line. */
export function printable(text: string): string {
  return text
    .replace(/\p{Cc}\[[\d;]*m/gu, (sequence) => (sequence.startsWith("\x1b") ? "" : sequence))
    .replace(/(?!\t)[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu, (character) => {
      const code = character.charCodeAt(0).toString(16);
      return code.length > 2 ? `\\u${code}` : `\\x${code.padStart(2, "0")}`;
    });
}

/** Turns the parts of a file into printable lines. */
export class LineSplitter {
  private readonly decoder = new StringDecoder();
  private rest = "";

  public constructor(private readonly onLine: (line: string) => void) {}

  public write(data: Buffer): void {
    const lines = (this.rest + this.decoder.write(data)).split(/\r?\n/);
    this.rest = lines.pop() ?? "";
    lines.forEach((line) => this.onLine(printable(line)));
    if (this.rest.length >= MAX_LINE) {
      this.flush();
    }
  }

  /** Prints the last line, even if it is incomplete. */
  public flush(): void {
    if (this.rest !== "") {
      this.onLine(printable(this.rest));
    }
    this.rest = "";
  }
}
