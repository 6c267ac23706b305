import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { TerraformStack, Testing } from "cdktf";
import { SynthesizedMachine } from "../../../lib/testing";
import { EmbeddedAws, withoutMachines } from "../../../scripts/embedded-aws/embedded-aws";
import { SCENARIOS } from "../../support/scenarios";
import { Terraform } from "../../support/terraform/terraform";

/** The parameters that the user of the example `platform` creates. */
export const PLATFORM_SECRETS = [
  "/platform/mesos/frameworks/marathon/admin",
  "/platform/jenkins/password",
  "/platform/mesos/principals/agents",
];

export interface ExampleProps {
  /** The folder of the example, or the name of a scenario. */
  readonly name: string;
  /** A stack that extends the example. */
  readonly create?: () => TerraformStack;
  /** Its machines are elsewhere, or must run before it is whole: it is only planned. */
  readonly onlyPlanned?: boolean;
  /** A configuration of Terraform that makes what is in its AWS before. */
  readonly before?: string;
  /** Values of its Terraform variables. */
  readonly variables?: Readonly<Record<string, string>>;
  /** What people do in its AWS before. */
  readonly prepare?: (aws: EmbeddedAws) => Promise<void>;
}

/** A machine of an example. */
export interface MadeMachine {
  readonly privateIp: string;
  readonly machine: SynthesizedMachine;
}

/** An example that Terraform planned, and applied unless it is only planned. */
export class AppliedExample {
  /**
   * @param aws an account that nothing else uses
   * @param folder a new folder for its files
   */
  public static async start(props: ExampleProps, aws: EmbeddedAws, folder: string): Promise<AppliedExample> {
    const { name, create = SCENARIOS[name], onlyPlanned = false, before, prepare, variables = {} } = props;
    mkdirSync(folder, { recursive: true });
    // A synthesis blocks this process, which the commands of other examples need for their provider. So it precedes the first wait.
    const terraform = synthesized(create(), withSystemsManager(aws, folder), folder);
    await prepare?.(aws);
    if (before !== undefined) {
      const existing = join(folder, "existing");
      mkdirSync(existing);
      copyFileSync(before, join(existing, "main.tf"));
      await new Terraform(existing, aws).apply();
      // These calls are not the example's.
      await aws.takeCalls();
    }
    writeFileSync(join(folder, "terraform.tfvars.json"), JSON.stringify(variables));
    writeFileSync(join(folder, "plan.json"), await terraform.plan());
    if (!onlyPlanned) {
      await terraform.run("apply", "plan");
    }
    return new AppliedExample(name, terraform, aws, folder);
  }

  private constructor(
    public readonly name: string,
    public readonly terraform: Terraform,
    public readonly aws: EmbeddedAws,
    private readonly folder: string,
  ) {}

  /** The file with the plan. */
  public get planFile(): string {
    return join(this.folder, "plan.json");
  }

  /** What was planned, as JSON. */
  public get plan(): string {
    return readFileSync(this.planFile, "utf8");
  }

  public get state(): string {
    return readFileSync(join(this.folder, "terraform.tfstate"), "utf8");
  }

  /** Ids of the machines that Systems Manager told something, in this order. */
  public get toldMachines(): string[] {
    return readFileSync(join(this.folder, "log"), "utf8").trim().split("\n");
  }

  /** What its machines read when they boot. */
  public get userData(): string[] {
    return this.aws.machines().map(({ userData }) => userData);
  }

  public get machines(): MadeMachine[] {
    return this.aws
      .machines()
      .map(({ userData, privateIp }) => ({ privateIp, machine: SynthesizedMachine.fromUserData(userData, privateIp) }));
  }
}

/** Terraform for a stack, which this writes into the folder. */
export function synthesized(stack: TerraformStack, aws: Pick<EmbeddedAws, "environment">, folder: string): Terraform {
  const terraform = new Terraform(folder, aws);
  // Runs the aspects, which set the provider of a network.
  Testing.synth(stack);
  terraform.write(stack);
  return terraform;
}

/** Steps on machines succeed without running. The file `log` in the folder lists their instances. */
function withSystemsManager(aws: EmbeddedAws, folder: string): Pick<EmbeddedAws, "environment"> {
  return { environment: (base) => ({ ...withoutMachines(aws.environment(base)), INSTANCES_LOG: join(folder, "log") }) };
}
