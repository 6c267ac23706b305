// The steps that run a bundled program of the library with Node.js, in the stack's folder.
import { copyFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import { PROGRAMS } from "../bundler/program";
import { quoteLiteral } from "../contracts/stack/template-syntax";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { escapeTemplate } from "./template-text";

export type Block = Record<string, unknown>;

/** The finished JSON of a stack. */
export interface StackJson {
  readonly locals?: Readonly<Record<string, unknown>>;
  readonly provider?: { readonly aws?: readonly Block[] };
  readonly data?: Readonly<Record<string, Readonly<Record<string, Block>>>>;
  resource?: Record<string, Record<string, Block | undefined> | undefined>;
}

/**
 * Makes synthesis copy a program into the stack's folder. That is the only place that every runner has, whichever package manager has installed
 * the library.
 *
 * @param isNeeded called after the stack's JSON is finished
 */
export function copyProgram(stack: TerraformStack, file: string, isNeeded: () => boolean): void {
  const bundle = join(PROGRAMS, "../build/cli", file);
  const { synthesizer } = stack;
  const synthesize = synthesizer.synthesize.bind(synthesizer);
  synthesizer.synthesize = (session) => {
    synthesize(session);
    // The library's sources have no bundle before their first build. The step then says that its program is missing.
    if (isNeeded() && existsSync(bundle)) {
      copyFileSync(bundle, join(session.outdir, session.manifest.forStack(stack).workingDirectory, file));
    }
  };
}

/** The resources of a stack, without those of nested stacks. */
export function resourcesIn(stack: TerraformStack): TerraformResource[] {
  const all = stack.node.findAll().filter(TerraformResource.isTerraformResource);
  return all.filter(({ cdktfStack }) => cdktfStack === stack);
}

export function blocksOf(resources: readonly TerraformResource[], { resource }: StackJson): Block[] {
  return resources.flatMap<Block>((each) => resource?.[each.terraformResourceType]?.[each.friendlyUniqueId] ?? []);
}

/** Adds a `terraform_data` to the JSON, and makes other blocks wait for it. */
export function addStep(json: StackJson, name: string, step: Block, waiting: readonly Block[]): void {
  waiting.forEach((block) => (block.depends_on = [block.depends_on ?? [], `terraform_data.${name}`].flat()));
  json.resource = { ...json.resource, terraform_data: { ...json.resource?.terraform_data, [name]: step } };
}

/** The provisioners that run a shell script, which starts the program. */
export function localProgram(script: string, variables: Record<string, string>): Block[] {
  const environment = { PROGRAM: escapeTemplate(script), ...variables };
  return [{ "local-exec": { command: 'eval "$PROGRAM"', interpreter: ["/bin/sh", "-c"], quiet: true, environment } }];
}

/** A template with the JSON of a Terraform expression. With a sensitive value, Terraform would hide the program's output. */
export function programInput(expression: string): string {
  return `\${nonsensitive(sensitive(jsonencode(${expression})))}`;
}

/** A text as a Terraform expression. */
export function quotedText(text: string): string {
  return `"${quoteLiteral(escapeTemplate(text))}"`;
}

/** A Terraform expression of the `StepValues` for these templates. */
export function stepValues(templates: readonly string[]): string {
  return `[${[...new Set(templates)].map((text) => `[${quotedText(text)}, "${text}"]`).join(", ")}]`;
}

/** The settings of a stack's AWS providers that choose an account and a region. */
export function accountSettings({ provider }: StackJson): string[] {
  const settings = (provider?.aws ?? []).flatMap(({ region, profile, assume_role: roles }) => [
    region,
    profile,
    ...([roles ?? []].flat() as Block[]).map(({ role_arn: arn }) => arn),
  ]);
  return settings.filter((each) => typeof each === "string");
}
