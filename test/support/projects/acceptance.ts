import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { existsSync, readFileSync } from "fs";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { PROJECT, WORK } from "../../../scripts/embedded-aws/folders";

/** One process of `scripts/acceptance`. */
export class AcceptanceRun {
  public readonly process: ChildProcess;
  public readonly status: Promise<number | null>;
  public stdout = "";
  public stderr = "";

  public constructor(args: readonly string[], env: NodeJS.ProcessEnv) {
    this.process = spawn(join(PROJECT, "scripts/acceptance"), args, { env, stdio: ["ignore", "pipe", "pipe"] });
    this.process.stdout?.on("data", (data) => (this.stdout += data));
    this.process.stderr?.on("data", (data) => (this.stderr += data));
    this.status = once(this.process, "close").then(([status]) => status);
  }

  public get id(): string {
    return /run-[0-9a-f]{10}/.exec(this.stderr)?.[0] ?? "unknown";
  }

  /** The names of the report's checks with an outcome. */
  public checks(outcome: string): string[] {
    const rows = this.stdout.split("\n").map((line) => line.split("|").map((cell) => cell.replaceAll("*", "").trim()));
    return rows.filter((cells) => cells[3] === outcome).map(([, name]) => name);
  }

  public async expectStatus(expected: number): Promise<void> {
    expect((await this.status) === expected ? "" : `unexpected status:\n${this.stdout}${this.stderr}`).toBe("");
  }

  /** Waits until the output of the run's programs has a line. */
  public async untilLogged(line: RegExp): Promise<void> {
    const log = () => join(WORK, "acceptance", this.id, "log");
    while (!(existsSync(log()) && line.test(readFileSync(log(), "utf8")))) {
      if (this.process.exitCode !== null) {
        throw new Error(`the run has ended before ${line}:\n${this.stdout}${this.stderr}`);
      }
      await setTimeout(300);
    }
  }
}
