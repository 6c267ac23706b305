import { createHash } from "node:crypto";
import { TerraformResource } from "cdktf";
import { TokenMap } from "cdktf/lib/tokens/private/token-map";
import { Platform, Variant } from "./platform";

export type Body = Readonly<Record<string, unknown>>;

/** A synthesized stack without the parts that only make plans slow. */
export interface LeanStack {
  /** The resources, data sources, and locals, by their addresses. A local has the argument `value`. */
  readonly blocks: ReadonlyMap<string, Body>;
  readonly json: Body;
  /** A digest of the resources that `json` lacks. */
  readonly omitted: string;
}

/** These hold no data, address, or name. They stay only if a different block reads them, or if they have a condition. */
const OPTIONAL = /^(local\.|data\.|aws_vpc_security_group_\w+_rule\.|aws_iam_role_policy|aws_s3_)/;

/** Synthesizes a variant of the platform, or throws its error. */
export function synthesize(variant: Variant): LeanStack {
  const json = withTemporaryTokens(() => {
    const { stack } = new Platform(variant);
    stack.runAllValidations();
    stack.node.findAll().filter(TerraformResource.isTerraformResource).forEach(emptyProvisioners);
    return JSON.parse(JSON.stringify(stack.toTerraform(), shortened));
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
  return { blocks, json: { ...rest, ...sectionsOf(blocks) }, omitted };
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
    return action();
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

/** Replaces user data and programs with digests, which change when they do. */
function shortened(key: string, value: unknown): unknown {
  const isBulk = typeof value === "string" && (key.startsWith("user_data") || /^(#!|import )/.test(value));
  return key === "//" ? undefined : isBulk ? `${digestOf(value)}${key === "user_data" ? "." : ""}` : value;
}

function blocksIn(byType: Record<string, Record<string, Body>>, prefix: string): Array<[string, Body]> {
  return Object.entries(byType).flatMap(([type, byName]) =>
    Object.entries(byName).map(([name, body]): [string, Body] => [`${prefix}${type}.${name}`, body]),
  );
}

function neededOf(all: ReadonlyMap<string, Body>): Map<string, Body> {
  const needed = new Map([...all].filter(([address, body]) => !OPTIONAL.test(address) || conditionsOf(body).length > 0));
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
