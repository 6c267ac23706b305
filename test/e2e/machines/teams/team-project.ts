import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { Configuration, redirected } from "../../../../cli/commands/local/redirect";
import type { ClusterApplicationOptions } from "../../../../lib";
import { REHEARSAL_VARIABLE } from "../../../../lib/core/rehearsal";
import { Platform, REPOSITORY } from "./platform";

const SERVE = 'cd /tmp && echo "$RELEASE" | tee index.html && exec python3 -m http.server 8000';

/** A server that prints the name of its release, and answers with it. */
export function server(release: string): ClusterApplicationOptions {
  return {
    image: `${REPOSITORY}:python`,
    port: 8000,
    healthCheckPath: "/",
    cmd: SERVE,
    env: { RELEASE: release },
    taskRoleName: "web",
  };
}

/** The code that adds the application `Web`, if there is one. */
export const addWeb = (web?: ClusterApplicationOptions): string =>
  web ? `cluster.addApplication("Web", ${JSON.stringify(web)});` : "";

/** @param code it can use `cluster`, and the library as `mesos` */
export const teamProgram = (
  name: string,
  code: string,
): string => `import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import * as mesos from "mesos-constructs";

const app = new App();
const stack = new TerraformStack(app, "${name}");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
const cluster = mesos.MesosCluster.fromClusterAttributes(stack, "Cluster", { clusterName: "teams", teamName: "${name}" });
${code}
app.synth();`;

/** A stack with its own folder and state, in the emulated AWS of the platform. */
export class SeparateStack {
  private readonly directory: string;

  public constructor(
    private readonly platform: Platform,
    private readonly name: string,
  ) {
    this.directory = join(platform.root, `${name}-terraform`);
    mkdirSync(this.directory, { recursive: true });
  }

  public async write(json: Configuration): Promise<void> {
    const name = (await this.platform.local("run", "--", "printenv", "EMULATOR_NAME")).trim();
    // Only the connections of provisioners need the last three.
    const destination = { name, directory: this.directory, port: 0, token: "", sshKey: "" };
    writeFileSync(join(this.directory, "cdk.tf.json"), JSON.stringify(redirected(this.name, json, destination), undefined, 2));
    await this.terraform("init");
  }

  /** Its error has the output of Terraform. */
  public apply(): Promise<string> {
    return this.terraform("apply", "-auto-approve");
  }

  private terraform(...args: string[]): Promise<string> {
    return this.platform.local("run", "--", "terraform", `-chdir=${this.directory}`, ...args, "-no-color");
  }
}

/** The second project. It shares only the installed packages with the platform's. */
export class TeamProject {
  public readonly stack: SeparateStack;
  private readonly folder: string;

  public constructor(
    private readonly platform: Platform,
    private readonly name = "shop",
  ) {
    this.stack = new SeparateStack(platform, name);
    this.folder = join(platform.root, name);
    if (!existsSync(this.folder)) {
      mkdirSync(this.folder);
      symlinkSync(join(platform.root, "project/node_modules"), join(this.folder, "node_modules"));
    }
  }

  /** @param web the options of the only application, or any code */
  public async declare(web?: ClusterApplicationOptions | string): Promise<void> {
    writeFileSync(join(this.folder, "main.ts"), teamProgram(this.name, typeof web === "string" ? web : addWeb(web)));
    await this.platform.local("run", "--", ...this.inFolder, "tsx", "main.ts");
    await this.stack.write(JSON.parse(readFileSync(join(this.folder, `cdktf.out/stacks/${this.name}/cdk.tf.json`), "utf8")));
  }

  public async deploy(web?: ClusterApplicationOptions | string): Promise<string> {
    await this.declare(web);
    return this.stack.apply();
  }

  /** The output of `mesos-constructs`, and a last line with its exit status. */
  public command(...args: string[]): Promise<string> {
    return this.platform.local(
      "run",
      "--",
      ...this.inFolder,
      "sh",
      "-c",
      'mesos-constructs "$@"; echo "status $?"',
      "sh",
      ...args,
    );
  }

  /** This project has no real synthesis, so its own output folder is that of the rehearsal. */
  private get inFolder(): string[] {
    return ["env", `--chdir=${this.folder}`, `${REHEARSAL_VARIABLE}=${join(this.folder, "cdktf.out")}`];
  }
}
