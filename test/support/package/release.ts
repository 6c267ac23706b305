import { execFile } from "child_process";
import { cpSync, readFileSync } from "fs";
import { delimiter, dirname, join } from "path";
import { promisify } from "util";
import { devDependencies } from "../../../package.json";
import { PROJECT } from "../../../scripts/embedded-aws/folders";
import { findPython } from "../../../scripts/embedded-aws/python";
import { UNATTENDED } from "../../../scripts/embedded-aws/terraform";
import { built } from "./build";
import { TIMEOUT } from "./installed-package";

/** A user's copy of `examples/python`, with the files of a release in its folder. */
export class PythonProject {
  public constructor(public readonly folder: string) {}

  /** Builds the release, and runs the guide's commands for the virtual environment. */
  public async install(): Promise<void> {
    built("build/index.js");
    cpSync(join(PROJECT, "examples/python"), this.folder, { recursive: true });
    await this.shell(`"${PROJECT}/scripts/release" --wheel .`);
    const [commands] = /^python3 -m venv .*\n.*pip install .*/m.exec(readFileSync(join(PROJECT, "docs/python.md"), "utf8")) ?? [];
    // The stack names the provider's version, so it must be the one that TypeScript has here.
    await this.shell(`${commands} cdktf-cdktf-provider-aws==${devDependencies["@cdktf/provider-aws"]}`);
  }

  /** Returns the output of commands that must succeed. */
  public async shell(commands: string, variables = process.env): Promise<string> {
    // Otherwise, jsii and cdktn would write to the home folder.
    const caches = { JSII_RUNTIME_PACKAGE_CACHE_ROOT: join(this.folder, ".jsii"), CDKTF_HOME: join(this.folder, ".cdktf") };
    const PATH = `${dirname(findPython())}${delimiter}${process.env.PATH}`;
    const env = { ...variables, PATH, JSII_NODE: undefined, ...UNATTENDED, DISABLE_VERSION_CHECK: "1", ...caches };
    const options = { cwd: this.folder, env, timeout: TIMEOUT, maxBuffer: 2 ** 28 };
    return (await promisify(execFile)("sh", ["-ec", commands], options)).stdout;
  }

  public read(path: string): string {
    return readFileSync(join(this.folder, path), "utf8");
  }
}
