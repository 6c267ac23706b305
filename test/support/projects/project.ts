import { ChildProcess, execFile, spawn } from "child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { App, TerraformStack } from "cdktf";
import type { Finding } from "../../../cli/commands/check/findings";
import { DEFAULT_LOCK_FILE, Lock } from "../../../lib/contracts/software/lock-file";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { installAwsCli } from "../aws/aws-cli";
import { newStack } from "../cluster";
import { bundledCommand } from "../package/bundled-command";
import { output } from "../tools";

const ROOT = join(__dirname, "../../..");

/** An AWS CLI for an empty account. */
const EMPTY_ACCOUNT = `#!/bin/sh
case "$*" in
  --version) echo "aws-cli/2.25.0 Python/3.11.2" ;;
  *describe-instances* | *describe-addresses* | *describe-vpcs* | *-gateways*) echo '[]' ;;
  *describe-instance-types*) echo '[["t3.medium", 2]]' ;;
  *get-service-quota*) echo '{"Quota": {"Value": 64.0}}' ;;
  *) echo '{"Account": "123456789012"}' ;;
esac
`;

export interface Ended {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A user's folder, in which tests synthesize a stack and run the bundled command. */
export class Project {
  public readonly folder = mkdtempSync(join(tmpdir(), "project-"));
  public readonly lockFile = join(this.folder, DEFAULT_LOCK_FILE);

  /** The command's entire environment. It inherits no proxy and no credentials. */
  public readonly environment: Record<string, string> = {
    PATH: `${this.folder}:${process.env.PATH}`,
    HOME: this.folder,
    TMPDIR: join(this.folder, "tmp"),
  };

  public readonly program = join(this.folder, "build/cli/main.js");

  public constructor() {
    mkdirSync(this.environment.TMPDIR);
    ["programs", "emulator"].forEach((name) => symlinkSync(join(ROOT, name), join(this.folder, name)));
    // The command finds `programs` relative to its own file, so a link to the bundle would not do.
    cpSync(bundledCommand(), this.program);
    // The real AWS CLI takes a second to start, so software tests use a fake.
    writeFileSync(join(this.folder, "aws"), EMPTY_ACCOUNT, { mode: 0o755 });
  }

  /** Replaces the fake AWS CLI with the real one. */
  public useAws({ endpoint, accessKeyId }: EmbeddedAws): void {
    installAwsCli(this.folder);
    Object.assign(this.environment, {
      AWS_ENDPOINT_URL: endpoint,
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: "unused",
    });
  }

  public aws(...args: readonly string[]): string {
    return output(join(this.folder, "aws"), ["--region", "eu-west-1", ...args], { env: this.environment, cwd: this.folder });
  }

  public synthesize(fill: (stack: TerraformStack) => void): TerraformStack {
    const app = new App({ outdir: join(this.folder, "cdktf.out") });
    const stack = newStack("mesos", app);
    fill(stack);
    app.synth();
    return stack;
  }

  /** Omits the lines about slow calls, because they depend on the computer's load. */
  public run(...args: readonly string[]): Promise<Ended> {
    return new Promise((resolve) =>
      execFile(process.execPath, [this.program, ...args], { cwd: this.folder, env: this.environment }, (error, stdout, stderr) =>
        resolve({ status: Number(error?.code ?? 0), stdout, stderr: stderr.replace(/^still waiting for .*\n/gm, "") }),
      ),
    );
  }

  /** Starts the command, for tests that interrupt it. */
  public start(...args: readonly string[]): ChildProcess {
    return spawn(process.execPath, [this.program, ...args], { cwd: this.folder, env: this.environment, stdio: "ignore" });
  }

  /** Runs `check`, and returns each finding as `result kind name: detail; fix`. */
  public async check(): Promise<string[]> {
    const { status, stdout, stderr } = await this.run("check", "--json");
    const { ok, findings } = JSON.parse(stdout || stderr) as { ok: boolean; findings: Finding[] };
    expect([ok, status]).toEqual(findings.some(({ result }) => result === "failed") ? [false, 1] : [true, 0]);
    return findings.map(({ result, kind, name, detail, fix }) => `${result} ${kind} ${name}: ${detail}${fix ? `; ${fix}` : ""}`);
  }

  /** The findings of `check` that need attention. */
  public async problems(): Promise<string[]> {
    return (await this.check()).filter((line) => /^(failed|warning)/.test(line));
  }

  public get lock(): Lock {
    return JSON.parse(readFileSync(this.lockFile, "utf8"));
  }

  public remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
