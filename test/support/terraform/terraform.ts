import { spawn } from "child_process";
import { once } from "events";
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from "fs";
import { readFile } from "fs/promises";
import { join } from "path";
import { text } from "stream/consumers";
import { setTimeout as sleep } from "timers/promises";
import { TerraformStack } from "cdktf";
import { SECRETS_PROGRAM } from "../../../lib/contracts/stack/secrets-step";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { Provider, sourceOf } from "../../../scripts/embedded-aws/providers";
import { terraformProgram } from "../../../scripts/embedded-aws/terraform";
import { defaultProviders, terraformEnvironment } from "../../../scripts/embedded-aws/terraform-environment";
import { AwsProvider } from "../aws/aws-provider";
import { ProviderProcess } from "../aws/provider-process";
import { Synthesized } from "../cluster";
import { AppliedResource } from "../plan/plan";
import { overrideInNativeSyntax } from "./native-syntax";
import { awsProviderProgram, LOCK_FILE, providerFolder } from "./terraform-providers";

/** The exit status and output of a command. */
export interface Attempt {
  readonly status: number | null;
  readonly output: string;
  readonly errors: string;
}

/** Runs Terraform in one folder, against an emulated AWS on this computer. */
export class Terraform {
  private providerProcess: ProviderProcess | undefined;

  /** The record tells plans apart by `plantimestamp()`, which has whole seconds. Only a test plans again that soon after an apply. */
  private earliestPlan = 0;

  /**
   * @param namespace the path of a network namespace to run in
   * @param providers the AWS provider, and then the others
   */
  public constructor(
    public readonly directory: string,
    private readonly aws: Pick<EmbeddedAws, "environment">,
    private readonly namespace?: string,
    private readonly providers: readonly Provider[] = defaultProviders(),
  ) {}

  /** Variables for the next commands, which override all others. */
  public variables: NodeJS.ProcessEnv = {};

  /** The program of the step for secrets; see turnOnSecretsStep(). Without one, that step does nothing, even after a build. */
  public secretsProgram?: string;

  /** Writes a stack to the folder, which also holds its state. */
  public write(stack: TerraformStack): void {
    this.writeJson(Synthesized.of(stack).json);
  }

  /** Like `write`, but takes the content of a `cdk.tf.json`. */
  public writeJson(stack: object): void {
    const { terraform: settings, ...json } = stack as Record<string, Record<string, unknown>>;
    const text = JSON.stringify({ ...json, terraform: { ...settings, backend: undefined } }, null, 2);
    writeFileSync(join(this.directory, "cdk.tf.json"), text);
    overrideInNativeSyntax(this.directory);
  }

  /**
   * Runs a command, such as `("apply", "-auto-approve")`, and returns its output. If it fails, the error includes the output.
   * Parallelism is high, because Terraform spends most of its time waiting.
   */
  public async run(command: string, ...args: string[]): Promise<string> {
    const { status, output, errors } = await this.try(command, ...args);
    if (status !== 0) {
      throw new Error(`terraform ${[command, ...args].join(" ")} failed:\n${output.slice(-2000)}\n${errors.slice(0, 4000)}`);
    }
    return output;
  }

  /** Like `run`, but returns the exit status instead of throwing. */
  public async try(command: string, ...args: string[]): Promise<Attempt> {
    if (command === "init") {
      this.install();
      return { status: 0, output: "", errors: "" };
    }
    const plans = ["apply", "destroy", "plan"].includes(command);
    if (plans) {
      await sleep(Math.max(0, this.earliestPlan - Date.now()));
    }
    const flags = [...(plans ? ["-parallelism=50"] : []), ...(command === "show" ? [] : ["-no-color"])];
    // The name of a plan file must follow all flags, but a subcommand must precede them.
    const words = command === "apply" ? [...flags, ...args] : [...args, ...flags];
    return this.withEnvironment(async (env, prefix) => {
      const [program, ...others] = [...prefix, terraformProgram().command, command, ...words];
      const child = spawn(program, others, { cwd: this.directory, env, stdio: ["ignore", "pipe", "pipe"] });
      const exit = once(child, "exit") as Promise<[number | null]>;
      const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr)]);
      const [status] = await exit;
      if (command === "apply") {
        this.earliestPlan = Math.ceil(Date.now() / 1000) * 1000;
      }
      return { status, output, errors };
    });
  }

  /** Calls an action that starts Terraform itself. The action gets the environment, and a prefix for the command line. */
  public async withEnvironment<Result>(
    action: (env: NodeJS.ProcessEnv, prefix: readonly string[]) => Promise<Result>,
  ): Promise<Result> {
    const [awsProvider] = this.providers;
    const installed = this.install();
    // Some tests change the file themselves.
    overrideInNativeSyntax(this.directory);
    rmSync(join(this.directory, SECRETS_PROGRAM), { force: true });
    if (this.secretsProgram !== undefined) {
      copyFileSync(this.secretsProgram, join(this.directory, SECRETS_PROGRAM));
    }
    const prefix = this.namespace === undefined ? [] : ["nsenter", `--net=${this.namespace}`];
    const env = {
      ...this.aws.environment(terraformEnvironment(this.providers)),
      ...FASTER_TERRAFORM,
      TF_DATA_DIR: join(installed, ".terraform"),
    };
    this.providerProcess ??= new ProviderProcess([...prefix, awsProviderProgram(installed, awsProvider)], env);
    const provider = new AwsProvider({
      name: sourceOf(awsProvider),
      process: this.providerProcess,
      folder: this.directory,
      schemas: join(installed, "schemas"),
    });
    try {
      return await action({ ...env, ...(this.hasOneAwsProvider ? await provider.listen() : {}), ...this.variables }, prefix);
    } finally {
      provider.stop();
    }
  }

  /** Replaces `terraform init`. All tests share the folder that it returns; see providerFolder(). */
  private install(): string {
    const installed = providerFolder(this.providers);
    copyFileSync(join(installed, LOCK_FILE), join(this.directory, LOCK_FILE));
    return installed;
  }

  /** The shared provider process holds one configuration. For a stack with several, Terraform must start its own processes. */
  private get hasOneAwsProvider(): boolean {
    const file = join(this.directory, "cdk.tf.json");
    return !existsSync(file) || !(JSON.parse(readFileSync(file, "utf8")).provider?.aws?.length > 1);
  }

  /** Plans and applies in one command. */
  public apply(...flags: string[]): Promise<string> {
    return this.run("apply", "-auto-approve", ...flags);
  }

  /** Saves a plan to the file `plan`, which `run("apply", "plan")` applies. Returns the plan as JSON. */
  public async plan(...flags: string[]): Promise<string> {
    await this.run("plan", "-out=plan", ...flags);
    return this.run("show", "-json", "plan");
  }

  /** Saves a plan to the file `plan`, and returns the resources that it changes. */
  public async changes(...flags: string[]): Promise<ResourceChange[]> {
    const plan = JSON.parse(await this.plan(...flags)) as { resource_changes?: ResourceChange[] };
    return (plan.resource_changes ?? []).filter(({ change }) => !["no-op", "read"].includes(change.actions[0]));
  }

  /** A line for each resource that the next apply would change, with the changed arguments: `aws_vpc.main: update tags`. */
  public async plannedChanges(): Promise<string[]> {
    const { status } = await this.try("plan", "-detailed-exitcode");
    // The exit code reveals an empty plan faster than reading a plan file does.
    return status === 0
      ? []
      : (await this.changes()).map(({ address, change }) =>
          `${address}: ${change.actions.join(" and ")} ${differing(change).join(", ")}`.trim(),
        );
  }

  /** The resources in the state. They are read from its file, because `terraform show` starts the AWS provider, which takes 4 s. */
  public async resources(): Promise<AppliedResource[]> {
    const state = JSON.parse(await readFile(join(this.directory, "terraform.tfstate"), "utf8")) as State;
    return state.resources.flatMap(({ type, name, instances }) =>
      instances.map(({ index_key: index, attributes: values }) => ({ type, name, index, values })),
    );
  }
}

interface State {
  readonly resources: ReadonlyArray<{
    readonly type: string;
    readonly name: string;
    readonly instances: ReadonlyArray<{ readonly index_key?: string; readonly attributes: Record<string, unknown> }>;
  }>;
}

export interface Change {
  readonly actions: readonly string[];
  readonly before: Record<string, unknown> | null;
  readonly after: Record<string, unknown> | null;
  readonly after_unknown: Record<string, unknown>;
}

export interface ResourceChange {
  readonly address: string;
  readonly change: Change;
}

/** Variables that save CPU time, and change no result. */
export const FASTER_TERRAFORM = {
  // Collects garbage less often. Without any collection, the kernel's work for new memory would cost more than that saves.
  GOGC: "400",
  GOMEMLIMIT: "1GiB",
  // Otherwise, each start of a provider generates two certificates for its local socket.
  TF_DISABLE_PLUGIN_TLS: "1",
};

function differing({ before, after, after_unknown: unknown }: Change): string[] {
  if (before === null || after === null) {
    return [];
  }
  const names = [...new Set([...Object.keys(after), ...Object.keys(unknown)])];
  return names.filter((name) => unknown[name] === true || JSON.stringify(before[name]) !== JSON.stringify(after[name]));
}
