import { copyFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import { program, PROGRAMS } from "../bundler/program";
import { SecretList } from "../contracts/secrets/secret-list";
import {
  EARLY_CHECK_ADDRESS,
  EARLY_CHECK_CONTEXT,
  EARLY_CHECK_NAME,
  EARLY_CHECK_PROGRAM,
  FAULT_STATUS,
} from "../contracts/stack/early-check";
import { RECORD_IDENTITY, RECORD_NAME } from "../contracts/stack/record-name";
import { quoteLiteral } from "../contracts/stack/template-syntax";
import { ConfigurationError } from "../core/errors";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { networkOf } from "./aws-provider";
import { terraformAddress } from "./dependencies";
import { JsonPasses } from "./json-passes";
import { StackSteps } from "./stack-steps";
import { escapeTemplate } from "./template-text";

/** The types that AWS bills. A test compares this list with the command `cost`. */
const BILLED =
  /^aws_(autoscaling_group|cloudwatch_(dashboard|metric_alarm)|dlm_lifecycle_policy|ebs_volume|eip|instance|lb|nat_gateway|route53_zone|s3_bucket|vpc_endpoint)$/;

/** These are free, but take minutes. Terraform reports an error only when all resources that it has started are done. */
const SLOW = /^aws_(acm_certificate_validation|route53_record|route53_resolver_config)$/;

const MACHINES = /^aws_(autoscaling_group|instance)$/;

const BUNDLE = join(PROGRAMS, "../build/cli", EARLY_CHECK_PROGRAM);

type Block = Record<string, unknown>;

interface StackJson {
  readonly locals?: Readonly<Record<string, Partial<SecretList> | null>>;
  readonly provider?: { readonly aws?: readonly Block[] };
  readonly data?: Readonly<Record<string, Readonly<Record<string, Block>>>>;
  resource?: Record<string, Record<string, Block | undefined> | undefined>;
}

/** Makes a step wait for the early check, for example because it starts something that AWS bills. */
export function waitForEarlyCheck(step: TerraformResource): void {
  StackSteps.of(step).afterEarlyCheck.add(step);
}

/**
 * Makes the library's billed resources in a stack wait for a check of the machines' software, secrets, and quota. Call it once for each stack.
 *
 * This edits the finished JSON, because only that has all resources, and the `depends_on` of the user's overrides.
 */
export function addEarlyCheck(stack: TerraformStack): void {
  if (!isEnabled(stack)) {
    return;
  }
  let hasCheck = false;
  JsonPasses.of(stack).set("early check", (json: StackJson) => {
    const waiting = resourcesIn(stack).filter((each) => mustWait(each) && !isReadByPlans(each, json));
    const blocks = waiting.flatMap<Block>((each) => json.resource?.[each.terraformResourceType]?.[each.friendlyUniqueId] ?? []);
    blocks.forEach((block) => (block.depends_on = [block.depends_on ?? [], EARLY_CHECK_ADDRESS].flat()));
    hasCheck = blocks.length > 0;
    if (hasCheck) {
      const hasMachines = waiting.some(({ terraformResourceType }) => MACHINES.test(terraformResourceType));
      const steps = { ...json.resource?.terraform_data, [EARLY_CHECK_NAME]: checkBlock(stack, json, hasMachines) };
      json.resource = { ...json.resource, terraform_data: steps };
    }
    return json;
  });
  // The stack's folder is the only place that every runner has, whichever package manager has installed the library.
  const { synthesizer } = stack;
  const synthesize = synthesizer.synthesize.bind(synthesizer);
  synthesizer.synthesize = (session) => {
    synthesize(session);
    // The library's sources have no bundle before their first build. The step then says that its program is missing.
    if (hasCheck && existsSync(BUNDLE)) {
      copyFileSync(BUNDLE, join(session.outdir, session.manifest.forStack(stack).workingDirectory, EARLY_CHECK_PROGRAM));
    }
  };
}

function isEnabled({ node }: TerraformStack): boolean {
  const value: unknown = node.tryGetContext(EARLY_CHECK_CONTEXT) ?? true;
  if (![true, false, "true", "false"].includes(value as string)) {
    throw new ConfigurationError(node.path, {
      what: `the context ${EARLY_CHECK_CONTEXT} must be true or false`,
      got: value,
      fix: "use false to deploy without the early check",
    });
  }
  return String(value) === "true";
}

function resourcesIn(stack: TerraformStack): TerraformResource[] {
  const all = stack.node.findAll().filter(TerraformResource.isTerraformResource);
  return all.filter(({ cdktfStack }) => cdktfStack === stack);
}

/** All resources of the library that belong to a cluster in AWS follow its network. */
function mustWait(resource: TerraformResource): boolean {
  const type = resource.terraformResourceType;
  const { afterEarlyCheck } = StackSteps.of(resource.cdktfStack);
  return afterEarlyCheck.has(resource) || ((BILLED.test(type) || SLOW.test(type)) && networkOf(resource) !== undefined);
}

/**
 * The lookups that guard the voters and shared PTR records need the ID of a DNS zone. If that zone waited, Terraform would postpone them and
 * their conditions in the plan that adds the check to a deployed stack. AWS does not bill a zone that is deleted within 12 hours.
 */
function isReadByPlans(resource: TerraformResource, { data = {} }: StackJson): boolean {
  const lookups = resource.terraformResourceType === "aws_route53_zone" ? Object.values(data).flatMap(Object.values<Block>) : [];
  return lookups.some((each) => each.lifecycle !== undefined && JSON.stringify(each).includes(`${terraformAddress(resource)}.`));
}

/**
 * The check refers at most to the record's ID, which needs nothing, so it cannot be part of a cycle.
 *
 * Its trigger must never change while machines run: Terraform would destroy
 * everything that leaves the stack before it creates anything, but the drain of a removed pool waits for new agents.
 */
function checkBlock(stack: TerraformStack, json: StackJson, hasMachines: boolean): Block {
  const later = hasMachines ? [] : stack.node.root.node.findAll().filter(TerraformStack.isStack);
  const quoted = (text: string) => `"${quoteLiteral(escapeTemplate(text))}"`;
  const laterStacks = later.filter((other) => other !== stack && other.dependsOn(stack)).map(({ node }) => quoted(node.id));
  const values = accountExpressions(json).map((text) => `[${quoted(text)}, "${text}"]`);
  const record = needsRecordId(json) ? `, recordId = ${RECORD_IDENTITY}.id` : "";
  const input = `{stack = ${quoted(stack.node.id)}, laterStacks = [${laterStacks.join(", ")}], values = [${values.join(", ")}]${record}}`;
  const environment = {
    PROGRAM: escapeTemplate(program("terraform/early-check.sh")),
    CHECK_FILE: EARLY_CHECK_PROGRAM,
    FAULT_STATUS: String(FAULT_STATUS),
    // With a sensitive value, Terraform would hide the findings.
    EARLY_CHECK_INPUT: `\${nonsensitive(sensitive(jsonencode(${input})))}`,
  };
  return {
    "//": { metadata: { path: `${stack.node.path}/early check`, uniqueId: EARLY_CHECK_NAME } },
    triggers_replace: { machines: hasMachines },
    provisioner: [{ "local-exec": { command: 'eval "$PROGRAM"', interpreter: ["/bin/sh", "-c"], quiet: true, environment } }],
  };
}

/** The ID tells this state from those of other projects with the same generated secrets. */
function needsRecordId({ locals = {}, resource }: StackJson): boolean {
  const hasSecrets = Object.values(locals).some((local) => local?.mesosConstructsSecrets !== undefined);
  return hasSecrets && resource?.terraform_data?.[RECORD_NAME] !== undefined;
}

/** Text with variables, or with values of a different stack. All other expressions could refer to a resource. */
const WITH_INPUTS = /^[^"\\$%\n]*(\$\{(var|data\.terraform_remote_state)\.[\w.-]+\}[^"\\$%\n]*)+$/;

function accountExpressions({ provider }: StackJson): string[] {
  const settings = (provider?.aws ?? []).flatMap(({ region, profile, assume_role: roles }) => [
    region,
    profile,
    ...([roles ?? []].flat() as Block[]).map(({ role_arn: arn }) => arn),
  ]);
  return [...new Set(settings.filter((each): each is string => typeof each === "string" && WITH_INPUTS.test(each)))];
}
