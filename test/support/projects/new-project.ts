import { execFile } from "child_process";
import { mkdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { UNATTENDED } from "../../../scripts/embedded-aws/terraform";

const QUICK_NPM = { npm_config_prefer_offline: "true", npm_config_audit: "false", npm_config_fund: "false" };

/** An empty folder, in which a user runs `init` and the project's scripts. */
export class NewProject {
  public constructor(public readonly folder: string) {
    mkdirSync(folder);
  }

  /** Runs commands as a pipeline would, and returns their output. They must succeed. */
  public async shell(commands: string): Promise<string> {
    const home = { CDKTF_HOME: `${this.folder}-home`, CDKTF_DISABLE_PLUGIN_CACHE_ENV: "1", DISABLE_VERSION_CHECK: "1" };
    const env = { ...process.env, ...UNATTENDED, ...home, ...QUICK_NPM, CI: "true" };

    const { stdout, stderr } = await promisify(execFile)("sh", ["-ec", commands], { cwd: this.folder, env });
    return stdout + stderr;
  }

  public read(path: string): string {
    return readFileSync(join(this.folder, path), "utf8");
  }

  /** Replaces text in `main.ts`, which must contain it. */
  public edit(old: string, replacement: string): void {
    expect(this.read("main.ts")).toContain(old);
    writeFileSync(join(this.folder, "main.ts"), this.read("main.ts").replace(old, replacement));
  }
}
