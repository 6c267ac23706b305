import { spawn } from "child_process";
import { once } from "events";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { text } from "stream/consumers";
import { stripVTControlCharacters } from "util";
import { EARLY_CHECK_VARIABLE } from "../../../../lib/contracts/stack/early-check";
import { CdkCli } from "../../../../scripts/demo-app/cdk-cli";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { savedDirectory } from "../../../support/inputs/user-files";
import { AppliedResource } from "../../../support/plan/plan";
import { FASTER_TERRAFORM, Terraform } from "../../../support/terraform/terraform";
import { STACK_NAME } from "../first-deployment/programs";
import { User } from "../first-deployment/user";
import { installLibrary } from "./installed-library";

export interface Ended {
  readonly status: number | null;
  readonly output: string;
}

/** A project with only `main.ts` and `cdktf.json`. The real `cdktf` synthesizes and deploys the user's program, and its instances boot. */
export class PlainProject {
  private readonly folder = savedDirectory({
    "cdktf.json": JSON.stringify({
      language: "typescript",
      app: "node --require tsx/cjs main.ts",
      projectId: "plain",
      sendCrashReports: false,
    }),
  });
  private readonly stateFile = join(this.folder, `terraform.${STACK_NAME}.tfstate`);
  private readonly stateReader: Terraform;
  private hasEarlyCheck = true;

  public constructor(private readonly user: User) {
    const directory = join(user.project.folder, "state");
    mkdirSync(directory);
    symlinkSync(this.stateFile, join(directory, "terraform.tfstate"));
    this.stateReader = new Terraform(directory, user.aws);
  }

  /** @param commit an earlier release, in place of today's library */
  public install(commit?: string): void {
    installLibrary(this.folder, commit);
    this.hasEarlyCheck = commit === undefined;
  }

  public get state(): string {
    return readFileSync(this.stateFile, "utf8");
  }

  public resources(): Promise<AppliedResource[]> {
    return this.stateReader.resources();
  }

  /** Returns the output of a deployment that must succeed. */
  public async deploy(): Promise<string> {
    const { status, output } = await this.user.instances.follow(this.stateReader, this.cdktf("deploy", "--auto-approve"));
    expect(status === 0 ? "" : output.slice(-12_000)).toBe("");
    return output;
  }

  /** Returns the output of a command whose plan must fail. */
  public async refusal(command: "deploy" | "destroy"): Promise<string> {
    const before = await this.resources();
    const { status, output } = await this.cdktf(command, "--auto-approve");
    expect(status === 1 ? "" : output.slice(-4000)).toBe("");
    expect(output).not.toMatch(/: (Creating|Modifying|Destroying)\.\.\./);
    expect(await this.resources()).toEqual(before);
    return output;
  }

  private async cdktf(...args: string[]): Promise<Ended> {
    const { project, aws, program } = this.user;
    writeFileSync(join(this.folder, "main.ts"), program);
    const env = {
      ...aws.environment({ ...terraformEnvironment(), ...project.environment }),
      ...FASTER_TERRAFORM,
      ...new CdkCli(project.folder).variables,
      CI: "true",
      // Both are off in all other tests.
      [EARLY_CHECK_VARIABLE]: this.hasEarlyCheck ? undefined : "off",
      JSII_NODE: undefined,
    };
    // The providers come from a mirror, and cdktf would ask the registry for their checksums.
    const words = [join(PROJECT, "node_modules/.bin/cdktf"), ...args, "--skip-provider-lock", "--no-color"];
    const child = spawn(process.execPath, words, { cwd: this.folder, env, stdio: ["ignore", "pipe", "pipe"] });
    const [[status], ...outputs] = await Promise.all([once(child, "exit"), text(child.stdout), text(child.stderr)]);
    return { status, output: stripVTControlCharacters(outputs.join("")).replaceAll("\r", "") };
  }
}
