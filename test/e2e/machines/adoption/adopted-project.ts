import { spawn } from "child_process";
import { once } from "events";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "fs";
import { join, relative } from "path";
import { text } from "stream/consumers";
import { built } from "../../../support/package/build";
import { Terraform } from "../../../support/terraform/terraform";
import { output } from "../../../support/tools";

const ROOT = join(__dirname, "../../../..");
export const COMMAND = "build/cli/main.js";

/** The project that `adopt` writes, on the computer of an operator. */
export class AdoptedProject {
  public readonly folder: string;
  public readonly library: string;
  public readonly stackFolder: string;
  public readonly terraform: Terraform;

  /**
   * @param home has the file `ssh_config`
   * @param namespace the path of the operator's network namespace
   */
  public constructor(
    private readonly home: string,
    private readonly namespace: string,
    stackName: string,
  ) {
    this.folder = join(home, "mesos-stack");
    this.library = join(this.folder, "node_modules/mesos-constructs");
    this.stackFolder = join(this.folder, "cdktf.out/stacks", stackName);
    this.terraform = new Terraform(this.stackFolder, { environment: (environment = {}) => environment }, namespace);
  }

  public adopt(login: string): Promise<string> {
    const args = ["adopt", login, "--out", this.folder, "--ssh-config", join(this.home, "ssh_config")];
    return this.node([built(COMMAND), ...args], this.home);
  }

  /** Unpacks the project's copy of the library. All other packages are those of this repository, which saves the minute of `npm install`. */
  public install(): void {
    const { dependencies } = JSON.parse(this.read("package.json")) as { dependencies: Record<string, string> };
    const archive = join(this.folder, dependencies["mesos-constructs"].replace("file:", ""));
    mkdirSync(this.library, { recursive: true });
    output("tar", ["--extract", "--strip-components=1", "--file", archive, "--directory", this.library]);
    symlinkSync(join(ROOT, "node_modules"), join(this.home, "node_modules"));
  }

  /** The texts of all files, by their relative paths. The library's archive is not among them. */
  public files(): Record<string, string> {
    const entries = readdirSync(this.folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = entries.map((entry) => relative(this.folder, join(entry.parentPath, entry.name)));
    return Object.fromEntries(paths.filter((path) => !/^node_modules|\.tgz$/.test(path)).map((path) => [path, this.read(path)]));
  }

  public read(path: string): string {
    return readFileSync(join(this.folder, path), "utf8");
  }

  /** Replaces text in a file, which must contain it. */
  public edit(path: string, old: string, replacement: string): void {
    expect(this.read(path)).toContain(old);
    writeFileSync(join(this.folder, path), this.read(path).replaceAll(old, replacement));
  }

  public checkTypes(): Promise<string> {
    return this.node([join(ROOT, "node_modules/typescript-7/bin/tsc")]);
  }

  /** Runs the app as `cdktn synth` does. */
  public async synthesize(): Promise<void> {
    const { context } = JSON.parse(this.read("cdktf.json")) as { context: object };
    const env = { ...process.env, CDKTF_CONTEXT_JSON: JSON.stringify(context) };
    await this.node(["--import", "tsx", "main.ts"], this.folder, env);
    this.terraform.writeJson(JSON.parse(readFileSync(join(this.stackFolder, "cdk.tf.json"), "utf8")));
  }

  /** Runs the command of the project's copy of the library. */
  public run(...args: readonly string[]): Promise<string> {
    return this.terraform.withEnvironment((env) => this.node([join(this.library, COMMAND), ...args], this.folder, env));
  }

  /** The output of a program that must succeed. */
  private async node(args: readonly string[], cwd = this.folder, env = process.env): Promise<string> {
    const child = spawn("nsenter", [`--net=${this.namespace}`, process.execPath, ...args], {
      cwd,
      env,
      stdio: ["ignore", "pipe", "pipe"],
    });
    const [[status], stdout, stderr] = await Promise.all([once(child, "exit"), text(child.stdout), text(child.stderr)]);
    if (status !== 0) {
      throw new Error(`${args.join(" ")} ended with ${status}:\n${stdout}${stderr}`);
    }
    return stdout + stderr;
  }
}
