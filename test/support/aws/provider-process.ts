import { ChildProcess, spawn } from "child_process";
import { Socket } from "net";
import { createInterface } from "readline";

/** Milliseconds without a Terraform command after which the provider stops. */
const IDLE = 30_000;

/**
 * Runs a program until standard input closes, so that it never outlives this process. Only the program keeps standard output open, so the
 * output closes when it exits. `spawnTied` is not an option because it needs Linux, and these tests do not.
 */
const TIED = ["sh", "-c", '"$@" < /dev/null & exec > /dev/null; read -r _; kill $!', "sh"];

/**
 * The AWS provider's process. It starts when a Terraform command first needs it. Later commands reuse it, because a start takes 0.6 s of CPU
 * time.
 */
export class ProviderProcess {
  private child: ChildProcess | undefined;
  private address: Promise<string> | undefined;
  private timer: NodeJS.Timeout | undefined;

  /** @param command starts the provider */
  public constructor(
    private readonly command: readonly string[],
    private readonly env: NodeJS.ProcessEnv,
  ) {}

  /** Returns the socket on which the provider listens. */
  public use(): Promise<string> {
    clearTimeout(this.timer);
    return (this.address ??= this.start());
  }

  /** Starts the idle timer. Call this when a Terraform command ends. */
  public release(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.end(), IDLE).unref();
  }

  private end(): void {
    this.address = undefined;
    this.child?.stdin?.end();
  }

  /**
   * With `-debug`, the provider prints its socket address and keeps serving successive commands. It exits if it cannot listen within two seconds,
   * which happens on a busy computer.
   */
  private async start(attempts = 10): Promise<string> {
    const [shell, ...words] = [...TIED, ...this.command, "-debug"];
    const child = spawn(shell, words, { env: this.env, stdio: ["pipe", "pipe", "ignore"] });
    this.child = child;
    child.unref();
    [child.stdin, child.stdout].forEach((stream) => (stream as unknown as Socket).unref());
    for await (const line of createInterface(child.stdout)) {
      const [, address] = /TF_REATTACH_PROVIDERS=.*"String":"([^"]+)"/.exec(line) ?? [];
      if (address !== undefined) {
        return address;
      }
    }
    child.stdin.end();
    if (attempts > 1) {
      return this.start(attempts - 1);
    }
    throw new Error(`${this.command.join(" ")} ended before it listened`);
  }
}
