import { printable } from "../terminal/escape";
import { StackLog } from "./stack-log";
import { LineReader } from "./steps";

/** How cdktn starts to report that Terraform has failed, which it mistakes for its own crash. */
const FALSE_CRASH = /^(undefined|(Invoking Terraform CLI|terraform init) failed with exit code \d+)$/;

/** Reads the output of `cdktn deploy`, and shows it without its repetitions. Unknown lines are always shown. */
export class DeploymentLog implements LineReader {
  public readonly stacks: ReadonlyMap<string, StackLog>;
  /** The list of all outputs, with which cdktn ends. */
  public readonly outputs: string[] = [];
  public needsTerminal = false;

  private current?: StackLog;
  private isCrashing = false;

  /** @param names the stacks that cdktn must deploy */
  public constructor(
    names: readonly string[],
    private readonly show: (line: string) => void,
    private readonly showError: (line: string) => void,
  ) {
    this.stacks = new Map(names.map((name) => [name, new StackLog(name)]));
  }

  /** Whether every stack was deployed. */
  public get isComplete(): boolean {
    return this.stacks.size > 0 && [...this.stacks.values()].every((stack) => this.isDeployed(stack));
  }

  /** cdktn drops the piece of output after an approval, which can have the summary. It lists the outputs only of deployed stacks. */
  public isDeployed({ name, summary, errors }: StackLog): boolean {
    return summary !== undefined || (errors.length === 0 && this.outputs.includes(name));
  }

  public stdout(line: string): void {
    const text = printable(line);
    // cdktn names the stack only in the first line of each piece of output.
    const [, name = ""] = /^(\S+) {2}/.exec(text) ?? [];
    const named = this.stacks.get(name);
    if (named !== undefined) {
      // Terraform still runs, so an earlier line only looked like the start of the list.
      this.outputs.length = 0;
    } else if (this.outputs.length > 0 || this.stacks.has(text)) {
      this.outputs.push(text);
      return;
    }

    this.current = named ?? this.current;
    if (this.current === undefined) {
      this.show(line);
      return;
    }

    const shown = this.current.read(named === undefined ? line : line.slice(line.indexOf("  ") + 2));
    if (shown !== undefined) {
      this.show(this.stacks.size > 1 ? `${this.current.name}  ${shown}` : shown);
    }
  }

  public stderr(line: string): void {
    this.isCrashing ||= FALSE_CRASH.test(printable(line));
    this.needsTerminal ||= line.includes("stdin is not a TTY");
    if (!this.isCrashing) {
      this.showError(line);
    }
  }
}
