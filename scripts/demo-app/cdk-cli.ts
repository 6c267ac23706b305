import { spawn } from "child_process";
import { once } from "events";
import { createWriteStream, readFileSync } from "fs";
import { join } from "path";
import { createInterface } from "readline";
import { setActivity } from "../embedded-aws/activity";
import { PROJECT } from "../embedded-aws/folders";

export const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Runs `cdktn` in one folder. Shows progress, and logs all other output. */
export class CdkCli {
  public readonly log: string;

  /** Settings that keep the CLI off the network, and out of the home folder. */
  public readonly variables: NodeJS.ProcessEnv;

  public wasInterrupted = false;

  public constructor(public readonly folder: string) {
    this.log = join(folder, "log");
    this.variables = { DISABLE_VERSION_CHECK: "1", CDKTF_HOME: join(folder, "home"), CDKTF_DISABLE_PLUGIN_CACHE_ENV: "1" };
  }

  public async run(environment: NodeJS.ProcessEnv, ...args: string[]): Promise<void> {
    const log = createWriteStream(this.log, { flags: "a" });
    const child = spawn(process.execPath, [join(PROJECT, "node_modules/.bin/cdktn"), ...args, "--no-color"], {
      cwd: this.folder,
      env: {
        ...environment,
        // Makes the CLI print lines instead of repainting the screen.
        CI: "true",
        ...this.variables,
      },
      stdio: ["ignore", "pipe", "pipe"],
      // With a separate process group, an interrupt reaches Terraform exactly once.
      detached: true,
    });
    const interrupt = (): void => {
      this.wasInterrupted = true;
      if (child.pid !== undefined && child.exitCode === null) {
        process.kill(-child.pid, "SIGTERM");
      }
    };
    SIGNALS.forEach((signal) => process.on(signal, interrupt));
    const exit = once(child, "exit") as Promise<[number | null]>;
    child.stderr.pipe(log, { end: false });
    const progress = new Progress(`cdktn ${args[0]}`);
    for await (const line of createInterface(child.stdout)) {
      log.write(`${line}\n`);
      progress.follow(line);
    }
    const [status] = await exit;
    SIGNALS.forEach((signal) => process.off(signal, interrupt));
    await new Promise((done) => log.end(done));
    progress.end();
    if (this.wasInterrupted || status !== 0) {
      const tail = readFileSync(this.log, "utf8").trimEnd().split("\n").slice(-40).join("\n");
      throw new Error(this.wasInterrupted ? "interrupted" : `cdktn ${args[0]} failed:\n${tail}`);
    }
  }
}

/** Counts finished resources for the reminders, and prints the total. */
class Progress {
  private total = 0;
  private completed = 0;

  public constructor(private readonly command: string) {}

  public follow(line: string): void {
    this.total += Number(/Plan: (\d+) to add/.exec(line)?.[1] ?? 0);
    this.completed += Number(line.includes(": Creation complete"));
    if (this.total > 0) {
      setActivity(`${this.command}: ${this.completed} of ${this.total} resources are done`);
    }
  }

  public end(): void {
    process.stdout.write(this.total > 0 ? `  ${this.total} resources\n` : "");
  }
}
