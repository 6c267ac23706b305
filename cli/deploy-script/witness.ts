import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";

/** Some senders signal one process after the other. */
const SENDER_MILLISECONDS = 500;

/**
 * An idle process that shows whether a signal has reached the children too, as Ctrl-C does. `kill`, `docker stop`, and some pipelines signal
 * only npm. A signal must not be repeated on a guess, because Terraform exits without saving its state after a second one.
 */
export class Witness {
  private readonly shell = spawn("/bin/sh", ["-c", "read -r line"], { stdio: ["pipe", "ignore", "ignore"] });
  private readonly wasKilled = once(this.shell, "exit").then(
    ([, signal]) => signal !== null,
    () => true,
  );

  /** Ends the witness. */
  public async gotSignal(): Promise<boolean> {
    await setTimeout(SENDER_MILLISECONDS, undefined, { ref: false });
    this.end();
    return this.wasKilled;
  }

  public end(): void {
    this.shell.stdin?.destroy();
  }
}
