import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PlanJson } from "../../../../cli/cluster/plan";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { Terraform } from "../../../support/terraform";
import { LeanStack, synthesize } from "./synthesis";

/** A plan, with Terraform's errors if it has failed. */
export interface Planned {
  readonly plan: PlanJson;
  readonly errors: string;
}

/** The platform in the emulated AWS. Edits are only planned, so they all meet the same state. */
export class Deployment {
  public readonly stack = synthesize({});

  private readonly folder = mkdtempSync(join(tmpdir(), "edits-"));
  private readonly terraform: Terraform;

  public constructor(aws: EmbeddedAws) {
    this.terraform = new Terraform(this.folder, aws);
    // One of the sample texts is this variable.
    this.terraform.variables = { TF_VAR_Input: "sample" };
  }

  public async apply(): Promise<void> {
    this.terraform.writeJson(this.stack.json);
    await this.terraform.apply();
    // Nothing changes AWS after this, so the plans need no refresh. They still read their data sources.
    await this.terraform.apply("-refresh-only");
  }

  public async plan({ json }: LeanStack): Promise<Planned> {
    const file = join(this.folder, "plan");
    rmSync(file, { force: true });
    this.terraform.writeJson(json);

    const { errors } = await this.terraform.try("plan", "-out=plan", "-refresh=false");
    const plan = existsSync(file) ? JSON.parse(await this.terraform.run("show", "-json", "plan")) : { errored: true };
    return { plan, errors };
  }

  public remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
