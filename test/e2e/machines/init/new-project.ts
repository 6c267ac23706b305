import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { delimiter, join } from "path";
import type { Status } from "../../../../cli/commands/status/status";
import { Ended, Shell } from "../../../../scripts/acceptance-app/shell";
import { CdkCli } from "../../../../scripts/demo-app/cdk-cli";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { built } from "../../../support/package/build";
import { FASTER_TERRAFORM } from "../../../support/terraform/terraform";
import { copyPackages } from "./packages";

/** With this variable, the project and its cluster stay in that folder, and the next run uses them again. */
const KEPT_FOLDER = process.env.KEEP_CLUSTER;

/** A project that `init` has written, with its local cluster. The file `log` beside it has the output of all commands. */
export class NewProject {
  public readonly root = KEPT_FOLDER ?? mkdtempSync(join(tmpdir(), "init-"));
  public readonly packages = join(this.root, "packages");
  private readonly folder = join(this.root, "project");
  private readonly shell = new Shell(join(this.root, "log"), new AbortController().signal);
  private readonly env = {
    ...terraformEnvironment(),
    ...new CdkCli(this.root).variables,
    ...FASTER_TERRAFORM,
    PATH: [join(this.folder, "node_modules/.bin"), process.env.PATH].join(delimiter),
    XDG_CACHE_HOME: this.root,
    CI: "true",
  };

  /** @param command the program of a different release */
  public async create(command?: string): Promise<void> {
    if (!existsSync(this.folder)) {
      mkdirSync(this.folder, { recursive: true });
      outputOf(await this.attempt("node", command ?? built("build/cli/main.js"), "init"));
    }
  }

  public async boot(): Promise<void> {
    copyPackages(this.packages);
    await this.local("up", "--yes", "--image", "debian:12", "--packages", this.packages);
  }

  public async remove(): Promise<void> {
    if (KEPT_FOLDER === undefined) {
      await this.local("down");
      rmSync(this.root, { recursive: true });
    }
  }

  public write(file: string, text: string): void {
    writeFileSync(join(this.folder, file), text);
  }

  public edit(file: string, pattern: RegExp, replacement: string): void {
    const path = join(this.folder, file);
    const text = readFileSync(path, "utf8");
    expect(text).toMatch(pattern);
    writeFileSync(
      path,
      text.replace(pattern, () => replacement),
    );
  }

  public attemptDeployment(): Promise<Ended> {
    return this.attempt("mesos-constructs", "local", "run", "--", "npm", "run", "deploy", "--", "--auto-approve");
  }

  public async deploy(): Promise<void> {
    outputOf(await this.attemptDeployment());
  }

  public async local(...args: string[]): Promise<string> {
    return outputOf(await this.attempt("mesos-constructs", "local", ...args));
  }

  public attemptCommand(...args: string[]): Promise<Ended> {
    return this.attempt("mesos-constructs", "local", "run", "--", "mesos-constructs", ...args);
  }

  public async command(...args: string[]): Promise<string> {
    return outputOf(await this.attemptCommand(...args));
  }

  /** Runs a script as the image's user, and returns its output. */
  public onMachine(hostname: string, script: string): Promise<string> {
    return this.local("run", "--", "ssh", `ubuntu@${hostname}`, script);
  }

  public async healthyStatus(): Promise<Status> {
    return JSON.parse(await this.command("status", "--json", "--wait", "--timeout=10", "--plan-timeout=0"));
  }

  /** The zone of each machine, by host name. */
  public async zones(): Promise<Record<string, string>> {
    const rows = (await this.local("list")).matchAll(/^(\S+) +i-\w+ +\S+ +(\S+)/gm);
    return Object.fromEntries([...rows].map(([, hostname, zone]) => [hostname, zone]));
  }

  /** The address of an application's route. Any other address would bypass the load balancer and Traefik. */
  public async urlOf(name: string): Promise<string> {
    const overview = await this.local("list");
    const url = new RegExp(`http://${name}\\.(?:[\\w-]+\\.apps\\.internal|apps\\.example\\.com)\\.localhost:\\S+`);
    expect(overview).toMatch(url);
    return String(url.exec(overview));
  }

  private attempt(...words: string[]): Promise<Ended> {
    return this.shell.attempt(words, { cwd: this.folder, env: this.env });
  }
}

function outputOf({ status, stdout, output }: Ended): string {
  if (status !== 0) {
    throw new Error(`a command exited with ${status}:\n${output.slice(-8000)}`);
  }
  return stdout;
}
