import { ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { startFailure } from "../subprocess/subprocess";
import { DIALOG_STREAMS, dialogSink } from "../terminal/dialog";
import { Stream, STREAMS } from "../terminal/output";
import { OWN_STREAMS } from "../terminal/streams";

export type LineReader = Record<Stream, (line: string) => void>;

/** The exit status that a shell reports after a signal. */
const statusAfter = (signal: NodeJS.Signals) => 128 + constants.signals[signal];

/** Runs one program at a time. After a signal, it waits for that program, because Terraform must save its state, and starts no more. */
export class Steps {
  private child?: ChildProcess;
  private signal?: NodeJS.Signals;

  public constructor() {
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
      process.on(signal, () => {
        this.signal = signal;
        // The terminal sends the other signals to all processes.
        if (signal === "SIGTERM") {
          this.child?.kill(signal);
        }
      });
    }
  }

  public get isInterrupted(): boolean {
    return this.signal !== undefined;
  }

  /** Returns the exit status. Without a reader, the program writes to the user directly. */
  public async run(program: string, args: readonly string[], reader?: LineReader): Promise<number> {
    if (this.signal !== undefined) {
      return statusAfter(this.signal);
    }

    // With this variable, Terraform does not advise its own commands, which would not work in the project's folder.
    const env = { TF_IN_AUTOMATION: "1", ...process.env };
    this.child = spawn(program, args, { env, stdio: reader === undefined ? OWN_STREAMS : DIALOG_STREAMS });
    for (const stream of STREAMS) {
      const sink = dialogSink((line) => reader?.[stream](line));
      this.child[stream]?.on("data", (data) => sink.write(data)).on("end", () => sink.flush());
    }
    const [status, signal] = await once(this.child, "close").catch((error) => Promise.reject(startFailure(program, error)));
    // cdktn exits with 0 after Ctrl-C.
    const cause = this.signal ?? signal;
    return cause === null ? status : statusAfter(cause);
  }
}
