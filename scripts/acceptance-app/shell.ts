import { spawn } from "child_process";
import { once } from "events";
import { appendFileSync } from "fs";
import { setTimeout } from "timers/promises";
import { stripVTControlCharacters } from "util";

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  /** Both streams, without colors. */
  readonly output: string;
}

export interface CommandOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** Whether the standard output stays out of the log and of errors, because it can have secrets or the data of strangers. */
  readonly isQuiet?: boolean;
}

/** Kills the command's process group when the pipe 3 closes. So no Terraform creates resources after this process was killed. */
const UNTIL_PIPE_CLOSES = '{ read -r _ <&3; kill -s KILL 0; } > /dev/null 2>&1 & exec "$@" 3<&-';

const PAUSE_SECONDS = 5;

/** A check or a command has failed, and `output` shows why. */
export class FailureWithOutput extends Error {
  public constructor(
    message: string,
    public readonly output: string,
  ) {
    super(message);
  }
}

/** The reason for stopping after Ctrl-C. Unlike a time limit, it is no sign of a fault. */
export class Interruption extends Error {
  public constructor() {
    super("the run was interrupted");
  }
}

/** Runs programs and waits. When its signal aborts, it kills the running programs, and each method throws the signal's reason. */
export class Shell {
  /** The output of the program that has ended last. After a wait in vain, it shows what was read instead. */
  private lastOutput = "";

  public constructor(
    private readonly log: string,
    public readonly signal: AbortSignal,
  ) {}

  /** Runs a program that may fail. */
  public async attempt(words: readonly string[], { cwd, env, isQuiet }: CommandOptions = {}): Promise<Ended> {
    this.signal.throwIfAborted();
    this.write(`\n[${new Date().toISOString()}] ${words.join(" ")}\n`);
    const child = spawn("sh", ["-c", UNTIL_PIPE_CLOSES, "sh", ...words], {
      cwd,
      env,
      detached: true,
      stdio: ["ignore", "pipe", "pipe", "pipe"],
    });
    let stdout = "";
    let output = "";
    const record = (text: string) => {
      output += text;
      this.write(text);
    };
    child.stderr?.setEncoding("utf8").on("data", record);
    child.stdout?.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
      if (!isQuiet) {
        record(text);
      }
    });
    const kill = () => child.stdio.forEach((pipe) => pipe?.destroy());
    child.once("exit", () => child.stdio[3]?.destroy());
    this.signal.addEventListener("abort", kill);
    const [status] = await once(child, "close").finally(() => this.signal.removeEventListener("abort", kill));
    output = stripVTControlCharacters(output);
    this.lastOutput = output;
    if (this.signal.aborted) {
      throw new FailureWithOutput(this.signal.reason.message, output);
    }
    return { status, stdout, output };
  }

  /** Returns the standard output of a program that must succeed. */
  public async run(words: readonly string[], options?: CommandOptions): Promise<string> {
    return outputOfSuccess(words, await this.attempt(words, options));
  }

  public async pause(seconds = PAUSE_SECONDS): Promise<void> {
    await setTimeout(seconds * 1000, undefined, { signal: this.signal }).catch(() => this.signal.throwIfAborted());
  }

  /** Repeats a reading until it returns something other than `undefined` or `false`. */
  public async waitFor<Result>(goal: string, minutes: number, read: () => Promise<Result | undefined | false>): Promise<Result> {
    const deadline = Date.now() + minutes * 60_000;
    for (;;) {
      const result = await read();
      if (result !== undefined && result !== false) {
        return result;
      }
      if (Date.now() >= deadline) {
        throw new FailureWithOutput(`timed out while waiting for ${goal}`, this.lastOutput);
      }
      await this.pause();
    }
  }

  private write(text: string): void {
    try {
      appendFileSync(this.log, stripVTControlCharacters(text), { mode: 0o600 });
    } catch {
      // A full disk must not prevent the clean-up.
    }
  }
}

export function outputOfSuccess(words: readonly string[], { status, stdout, output }: Ended): string {
  if (status !== 0) {
    throw new FailureWithOutput(
      `${words.slice(0, 3).join(" ")} ${status === null ? "was killed" : `exited with ${status}`}`,
      output,
    );
  }
  return stdout;
}

/** The message of an error, followed by the output that explains it. */
export function explanationOf(error: unknown): string {
  return error instanceof FailureWithOutput ? `${error.message}:\n${error.output.trim()}` : (error as Error).message;
}
