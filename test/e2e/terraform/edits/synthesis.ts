import { createHash } from "node:crypto";
import { TerraformResource } from "cdktf";
import { TokenMap } from "cdktf/lib/tokens/private/token-map";
import { ManifestLocal } from "../../../../lib/contracts/manifests/nodes";
import { withoutTextLocals } from "../../../../lib/contracts/stack/text-locals";
import { withoutTraces } from "../../../../lib/terraform/untraced";
import { Program, ProgramStack, Variant } from "./program";

export type Body = Readonly<Record<string, unknown>>;

/** A synthesized stack without the parts that only make plans slow. */
export interface LeanStack {
  /** The resources, data sources, and locals, by their addresses. A local has the argument `value`. */
  readonly blocks: ReadonlyMap<string, Body>;
  readonly json: Body;
  /** A digest of the resources that `json` lacks. */
  readonly omitted: string;
  /** The system and the processor that updates assume, by the address of the instances. */
  readonly platforms: ReadonlyMap<string, string>;
}

/** These hold no data, address, or name. They stay only if a different block reads them, or if they have a condition. */
const OPTIONAL =
  /^(local\.|data\.|aws_vpc_security_group_\w+_rule\.|aws_iam_role|aws_(s3|cloudwatch|dlm)_|aws_lb_(listener|target_group))/;

/** The same holds for the steps around an update. */
const WAITING_STEP = /^null_resource\..*_(boot|leader|active|ready)_\w{8}$/;

/** Synthesizes a variant of a program, or throws its error. */
export function synthesize(program: Program, variant: Variant): LeanStack {
  const json = withTemporaryTokens(() => {
    const { stack } = new ProgramStack(program, variant);
    stack.runAllValidations();
    stack.node.findAll().filter(TerraformResource.isTerraformResource).forEach(emptyProvisioners);
    return JSON.parse(withoutLookups(withoutTextLocals(stack.toTerraform())));
  });

  // Checks only warn.
  const { resource = {}, data = {}, locals = {}, check: _check, output: _output, ...rest } = json;
  const blocks = neededOf(
    new Map([
      ...blocksIn(resource, ""),
      ...blocksIn(data, "data."),
      ...Object.entries(locals).map(([name, value]): [string, Body] => [`local.${name}`, { value }]),
    ]),
  );
  const omitted = digestOf(
    blocksIn(resource, "")
      .filter(([address]) => !blocks.has(address))
      .sort(([a], [b]) => a.localeCompare(b)),
  );
  return { blocks, json: { ...rest, ...sectionsOf(blocks) }, omitted, platforms: platformsIn(locals) };
}

function platformsIn(locals: Record<string, Partial<ManifestLocal> | null>): LeanStack["platforms"] {
  const updated = Object.values(locals)
    .flatMap((local) => local?.mesosConstructsNodes ?? [])
    .filter(({ operations }) => operations.access !== undefined);
  return new Map(
    updated.flatMap(({ resources, operations: { operatingSystem, newInstance } }) => {
      const processor = /^\w+\dg/.test(newInstance?.instance_type ?? "") ? "Arm" : "x86";
      return resources.map((address) => [address, `${operatingSystem} on ${processor}`] as const);
    }),
  );
}

/** The stack as text, in which every instance type and every image exists. These lookups are the slowest of the emulated AWS. */
function withoutLookups({ data = {}, ...json }: { readonly data?: Record<string, Record<string, Body>> }): string {
  const { aws_ec2_instance_type_offerings: _, aws_ami: images = {}, ...others } = data;
  const byId = Object.entries(images).filter(([, { owners }]) => owners === undefined);
  return JSON.stringify({ ...json, data: { ...others, aws_ami: Object.fromEntries(byId) } }, shortened).replace(
    /\$\{data\.aws_ami\.([\w-]+)\.id\}/g,
    (_text, name) => `ami-${digestOf(images[name].filter).slice(0, 17)}`,
  );
}

/** Everything in a value that can be the address of a block. */
export function addressesIn(value: unknown): string[] {
  return JSON.stringify(value ?? null).match(/\b(local|(data\.)?(aws|null|terraform)_\w+)\.[\w-]+/g) ?? [];
}

export function conditionsOf({ lifecycle }: Body): Body[] {
  const { precondition = [], postcondition = [] } = (lifecycle ?? {}) as Record<string, Body[]>;
  return [precondition, postcondition].flat();
}

export function digestOf(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex");
}

/** cdktf never forgets a token, and lazy tokens keep their whole stack in memory. */
function withTemporaryTokens<Result>(action: () => Result): Result {
  const maps: Array<Map<unknown, unknown>> = [TokenMap.instance()["stringTokenMap"], TokenMap.instance()["numberTokenMap"]];
  const sizes = maps.map(({ size }) => size);
  try {
    return withoutTraces(action);
  } finally {
    maps.forEach((map, index) => [...map.keys()].slice(sizes[index]).forEach((key) => map.delete(key)));
  }
}

/** Emulated machines do not boot, and their scripts take half of a synthesis. */
function emptyProvisioners(resource: TerraformResource): void {
  const toTerraform = resource.toTerraform.bind(resource);
  resource.toTerraform = () => {
    const json = toTerraform();
    const body = json.resource?.[resource.terraformResourceType]?.[resource.friendlyUniqueId];
    if (body?.provisioner !== undefined) {
      body.provisioner = [{ "local-exec": { command: "true" } }];
    }
    return json;
  };
}

/** Long files that no judge reads. */
const BULKY_FILE = /^\/(usr|etc\/(apt|jenkins|telegraf|traefik|systemd(?!.*scheduler)))\//;

/** Replaces user data, programs, and such files with digests, which change when they do. */
function shortened(this: Body, key: string, value: unknown): unknown {
  // The machine's description repeats these triggers.
  if (BULKY_FILE.test(key)) {
    return undefined;
  }
  if (key === "content" && BULKY_FILE.test(String(this.path))) {
    return digestOf(value);
  }
  const isBulk = typeof value === "string" && (key.startsWith("user_data") || /^(#!|import )/.test(value));
  return key === "//" ? undefined : isBulk ? `${digestOf(value)}${key === "user_data" ? "." : ""}` : value;
}

function blocksIn(byType: Record<string, Record<string, Body>>, prefix: string): Array<[string, Body]> {
  return Object.entries(byType).flatMap(([type, byName]) =>
    Object.entries(byName).map(([name, body]): [string, Body] => [`${prefix}${type}.${name}`, body]),
  );
}

function neededOf(all: ReadonlyMap<string, Body>): Map<string, Body> {
  const needed = new Map(
    [...all].filter(
      ([address, body]) => !(OPTIONAL.test(address) || WAITING_STEP.test(address)) || conditionsOf(body).length > 0,
    ),
  );
  // The loop also visits the blocks that it adds.
  for (const { depends_on: _, ...body } of needed.values()) {
    addressesIn(body).forEach((address) => all.has(address) && needed.set(address, all.get(address) as Body));
  }

  const isKept = (dependency: string) => addressesIn(dependency).every((address) => needed.has(address) || !all.has(address));
  return new Map(
    [...needed].map(([address, body]) => [
      address,
      { ...body, depends_on: (body.depends_on as string[] | undefined)?.filter(isKept) },
    ]),
  );
}

function sectionsOf(blocks: LeanStack["blocks"]): Body {
  const sections: Record<string, Record<string, Record<string, unknown>>> = {};
  const locals: Record<string, unknown> = {};
  for (const [address, body] of blocks) {
    const [name, type, section = "resource"] = address.split(".").reverse();
    if (type === "local") {
      locals[name] = body.value;
    } else {
      ((sections[section] ??= {})[type] ??= {})[name] = body;
    }
  }
  return { ...sections, locals };
}
