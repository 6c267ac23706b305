import { AsyncLocalStorage } from "async_hooks";
import { EventEmitter } from "events";
import { Clock, Timer } from "./clock";
import { Computer, PROJECT } from "./computer";

/** One start of ssh, Terraform, the AWS CLI, or the user's app. */
export interface Call {
  readonly program: string;
  readonly args: readonly string[];
  readonly input: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Set when the caller no longer waits for the program. */
  isAbandoned: boolean;
}

/** Ends a program with exit status 1, and this message on standard error. */
export class ProgramFailure extends Error {}

/** Everything that a process can observe besides its files. */
export interface Surroundings {
  readonly clock: Clock;
  /** Returns the standard output of a program, or throws a `ProgramFailure`. */
  run(call: Call): Promise<string>;
  /** Returns the user's answer to a question on the terminal. */
  ask(): Promise<string>;
  /** The real length of a pause, which can be longer than the requested one. */
  lengthOfPause(seconds: number): number;
}

interface SpawnOptions {
  readonly cwd?: string;
  readonly env?: Call["env"];
  readonly stdio?: readonly unknown[];
}

/** The process whose code is running. */
export const current = new AsyncLocalStorage<SimulatedProcess | undefined>();

let lastPid = 0;

/** One run of the command. It has its own output, timers, and children, so that several can share the real process. */
export class SimulatedProcess {
  /** Standard output and standard error together. */
  public output = "";
  public stdout = "";
  public hasEnded = false;
  /** What the command's code gets as `process`. */
  public readonly global = Object.assign(new EventEmitter(), {
    env: { TERRAFORM_BINARY_NAME: "terraform" },
    pid: ++lastPid,
    platform: "linux",
    exitCode: 0,
    stdin: { isTTY: true },
    stdout: { write: (text: string) => this.print(text, true) },
    stderr: { write: (text: string) => this.print(text, false) },
    cwd: () => PROJECT,
    kill: (pid: number) => this.children.get(pid)?.(),
  });

  /** The functions that end the running children, by process ID. */
  private readonly children = new Map<number, () => void>();
  /** The functions that fail the running pauses and questions. */
  private readonly waits = new Set<(error: Error) => void>();

  public constructor(
    public readonly computer: Computer,
    private readonly surroundings: Surroundings,
  ) {}

  /** Like Ctrl-C, which runs the listeners for `exit`. */
  public interrupt(): void {
    current.run(this, () => this.global.emit("exit", 1));
    this.end();
  }

  /** The code keeps running until it has unwound, because modules have shared state. It can no longer change anything. */
  public end(): void {
    this.hasEnded = true;
    this.children.forEach((end) => end());
    this.waits.forEach((fail) => fail(new Error("the process has ended")));
  }

  public startTimer(milliseconds: number, action: () => void, repeats: boolean): object {
    const { clock } = this.surroundings;
    let timer: Timer;
    let isActive = true;
    const fire = () => {
      if (isActive && repeats) {
        schedule();
      }
      if (isActive) {
        action();
      }
    };
    const schedule = () => (timer = clock.after(milliseconds / 1000, () => this.whenAwake(fire)));
    const handle = {
      unref: () => handle,
      clear: () => {
        isActive = false;
        clock.cancel(timer);
      },
    };
    schedule();
    return handle;
  }

  public pause(milliseconds: number): Promise<void> {
    const { clock, lengthOfPause } = this.surroundings;
    return this.waitFor(() => clock.sleep(lengthOfPause(milliseconds / 1000)));
  }

  public ask(): Promise<string> {
    return this.waitFor(() => this.surroundings.ask());
  }

  /** Returns as much of a `ChildProcess` as the commands use. A file descriptor in `stdio` is the path of its file. */
  public spawn(program: string, args: readonly string[], { cwd = PROJECT, env = {}, stdio }: SpawnOptions): EventEmitter {
    const pid = ++lastPid;
    const child = Object.assign(new EventEmitter(), { pid, stdout: new EventEmitter(), stderr: new EventEmitter(), stdio: [] });
    const call = { program, args, cwd, env, input: "", isAbandoned: false };
    const exit = (status: number | null, text: string) => {
      if (!this.children.delete(pid)) {
        return;
      }
      if (stdio === undefined) {
        child[status === 0 ? "stdout" : "stderr"].emit("data", Buffer.from(text));
      } else {
        this.computer.write(String(stdio[1]), text);
      }
      child.stdout.emit("close");
      child.emit("exit", status);
      child.emit("close", status);
    };
    const abandon = () => {
      call.isAbandoned = true;
      exit(null, "");
    };
    const start = () => {
      if (this.hasEnded) {
        abandon();
        return;
      }
      this.surroundings.run(call).then(
        (output) => this.whenAwake(() => exit(0, output)),
        (error: Error) => this.whenAwake(() => exit(1, error.message)),
      );
    };
    this.children.set(pid, abandon);
    void Promise.resolve().then(() => current.run(undefined, start));
    const stdin = { on: () => stdin, end: (input = "") => (call.input = input) };
    return Object.assign(child, { stdin });
  }

  private waitFor<Result>(start: () => Promise<Result>): Promise<Result> {
    if (this.hasEnded) {
      return Promise.reject(new Error("the process has ended"));
    }
    return new Promise((resolve, reject) => {
      this.waits.add(reject);
      void start().then((result) =>
        this.whenAwake(() => {
          this.waits.delete(reject);
          resolve(result);
        }),
      );
    });
  }

  private whenAwake(action: () => void): void {
    const { clock } = this.surroundings;
    if (this.hasEnded) {
      return;
    }
    if (clock.now < this.computer.asleepUntil) {
      clock.after(this.computer.asleepUntil - clock.now + 0.001, () => this.whenAwake(action));
    } else {
      current.run(this, action);
    }
  }

  private print(text: string, isResult: boolean): boolean {
    // The timer of these lines is shared by all processes.
    if (!this.hasEnded && !text.startsWith("still waiting for")) {
      this.output += text;
      this.stdout += isResult ? text : "";
    }
    return true;
  }

  public get now(): number {
    return this.surroundings.clock.now;
  }
}
