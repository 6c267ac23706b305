import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TerraformStack } from "cdktf";
import { EmbeddedAws } from "../../../../scripts/embedded-aws/embedded-aws";
import { Synthesized } from "../../../support/cluster";
import { accepting } from "../../../support/consent";
import { Terraform } from "../../../support/terraform";

/** What a refused plan tells the user. */
export interface Refusal {
  readonly text: string;
  /** The arguments of each advised call of `FormerPaths.add()`. */
  readonly calls: string[][];
  readonly consent: string[];
}

/** A state against which tests plan edits of a program. Its steps do nothing, because no machine boots. */
export class DeployedStack<Edit> {
  public readonly terraform: Terraform;

  public constructor(
    aws: EmbeddedAws,
    private readonly program: (edit: Partial<Edit>) => TerraformStack,
  ) {
    this.terraform = new Terraform(mkdtempSync(join(tmpdir(), "record-")), aws);
  }

  public write(edit: Partial<Edit>, consent: readonly string[] = []): Terraform {
    const { json } = accepting(consent, () => Synthesized.of(this.program(edit)));
    const omitted = ["provisioner", "connection", "user_data", "user_data_base64"];
    this.terraform.writeJson(JSON.parse(JSON.stringify(json, (key, value) => (omitted.includes(key) ? undefined : value))));
    return this.terraform;
  }

  /** The changes of a plan that must pass, such as `delete aws_vpc.main`. */
  public async changes(edit: Partial<Edit>, consent?: readonly string[]): Promise<string[]> {
    const events = await this.plan(edit, consent);
    expect(errorsIn(events)).toEqual([]);
    return events
      .filter(({ type, change }) => type === "planned_change" && change.action !== "read")
      .map(({ change }) => `${change.action} ${change.resource.addr}`);
  }

  public async refusal(edit: Partial<Edit>, consent?: readonly string[]): Promise<Refusal> {
    const text = errorsIn(await this.plan(edit, consent)).join("\n");
    expect(text).toContain("This plan would");
    return {
      text,
      calls: [...text.matchAll(/^ {2}FormerPaths\.of\(stack\)\.add\((.*)\);$/gm)]
        .map(([, args]) => JSON.parse(`[${args}]`))
        .sort(),
      consent: [...text.matchAll(/^ {2}MESOS_CONSTRUCTS_ACCEPT_LOSS=(\S+)$/gm)].flatMap(([, names]) => names.split(",")).sort(),
    };
  }

  public remove(): void {
    rmSync(this.terraform.directory, { recursive: true });
  }

  private async plan(edit: Partial<Edit>, consent?: readonly string[]): Promise<PlanEvent[]> {
    const { output } = await this.write(edit, consent).try("plan", "-json", "-refresh=false");
    return output
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  }
}

interface PlanEvent {
  readonly type: string;
  readonly change: { readonly action: string; readonly resource: { readonly addr: string } };
  readonly diagnostic?: { readonly severity: string; readonly detail: string; readonly snippet?: { readonly code: string } };
}

function errorsIn(events: readonly PlanEvent[]): string[] {
  return events.flatMap(({ diagnostic }) =>
    diagnostic?.severity === "error" ? `${diagnostic.detail}\n${diagnostic.snippet?.code.slice(0, 80)}` : [],
  );
}
