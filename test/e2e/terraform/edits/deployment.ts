import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PlanJson } from "../../../../cli/cluster/plan";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { Terraform } from "../../../support/terraform/terraform";
import { Program, PUBLIC_ZONE_ID } from "./program";
import { LeanStack, synthesize } from "./synthesis";

/** A plan, with Terraform's errors if it has failed. */
export interface Planned {
  readonly plan: PlanJson;
  readonly errors: string;
}

/** A program in the emulated AWS. Edits are only planned, so they all meet the same state. */
export class Deployment {
  public readonly stack: LeanStack;

  private readonly folder = mkdtempSync(join(tmpdir(), "edits-"));
  private readonly terraform: Terraform;
  private zoneId = "";

  public constructor(
    private readonly aws: EmbeddedAws,
    public readonly program: Program,
  ) {
    this.stack = synthesize(program, {});
    this.terraform = new Terraform(this.folder, aws);
    // One of the sample texts is this variable.
    this.terraform.variables = { TF_VAR_Input: "sample" };
  }

  public async apply(): Promise<void> {
    this.zoneId = await createPublicZone(this.aws);
    this.write(this.stack);
    await this.terraform.apply();
    // Nothing changes AWS after this, so the plans need no refresh. They still read their data sources.
    await this.terraform.apply("-refresh-only");
  }

  public async plan(stack: LeanStack): Promise<Planned> {
    const file = join(this.folder, "plan");
    rmSync(file, { force: true });
    this.write(stack);

    const { errors } = await this.terraform.try("plan", "-out=plan", "-refresh=false");
    const plan = existsSync(file) ? JSON.parse(await this.terraform.run("show", "-json", "plan")) : { errored: true };
    return { plan, errors };
  }

  /** The errors of a plan that replaces some resources. Reading the plan would cost as much again. */
  public async errorsOfReplacing(stack: LeanStack, addresses: readonly string[]): Promise<string> {
    this.write(stack);
    const { errors } = await this.terraform.try("plan", "-refresh=false", ...addresses.map((address) => `-replace=${address}`));
    return errors;
  }

  public remove(): void {
    rmSync(this.folder, { recursive: true });
  }

  private write({ json }: LeanStack): void {
    this.terraform.writeJson(JSON.parse(JSON.stringify(json).replaceAll(PUBLIC_ZONE_ID, this.zoneId)));
  }
}

async function createPublicZone(aws: EmbeddedAws): Promise<string> {
  const answer = await fetch(`${aws.endpoint}/2013-04-01/hostedzone`, {
    method: "POST",
    headers: { authorization: `AWS4-HMAC-SHA256 Credential=${aws.accessKeyId}/20200101/us-east-1/route53/aws4_request` },
    body: "<CreateHostedZoneRequest><Name>example.com</Name><CallerReference>edits</CallerReference></CreateHostedZoneRequest>",
  });
  const text = await answer.text();
  const [, id] = /hostedzone\/(\w+)/.exec(text) ?? [];
  if (id === undefined) {
    throw new Error(`CreateHostedZone: ${answer.status} ${text}`);
  }
  return id;
}
