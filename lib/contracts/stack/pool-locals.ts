import { mapTexts } from "../../core/plain-object";
import { withoutZoneAsTrigger, withZoneAsTrigger } from "./interface-trigger";
import { mapExpressions } from "./template-syntax";

type Block = Readonly<Record<string, unknown>>;

/** The parts of a synthesized stack that this file reads. */
export interface StackBlocks {
  readonly resource?: Readonly<Record<string, Readonly<Record<string, Block>>>>;
  readonly locals?: Block;
}

/** The local with all instances of a block. Its name contains the address, because the JSON of a plan has no locals. */
const ALL = "mesos_all_";
const ALL_REFERENCE = /\blocal\.mesos_all_(\w+)-([\w-]+)/g;

/** The local with the value of a block's `for_each`. */
const EACH = "mesos_each_";
const EACH_REFERENCE = /^\$\{local\.mesos_(?:each|split)_([\w-]+)(?:\.keys)?\}$/;
const REDUCED = /^\$\{\{for key, value in \((.*)\) : key => \{[^{}]*\}\}\}$/s;

/** The local with the `keys` and the `values` of that one. Two locals would give each instance one more edge. */
const SPLIT = "mesos_split_";
const OWN_VALUE = /\blocal\.mesos_split_[\w-]+\.values\[each\.key\]/g;

const ADDRESS = /(?<![\w.-])\w+\.[\w-]+/g;
const INDEXED_ADDRESS = /(?<![\w.-])\w+\.[\w-]+(?=\[each\.key\])/g;

/** A use of `each.value`, with its attribute if the library reads that one. */
const EACH_VALUE = /\beach\.value(?:\.(id|private_ip|subnet_id)(?![\w-]))?/g;

/**
 * Makes some blocks of a stack refer to each other through locals. Addresses, values, and the order of an apply stay the same.
 *
 * For every instance, Terraform evaluates `for_each` again, and copies all instances of each resource that the block refers to. A plan also
 * builds the graph of the apply, with an edge between all instances of two blocks, and searches that graph once for every instance. A local is
 * evaluated once, and is one node of the graph.
 *
 * @param addresses the blocks to rewrite
 */
export function withPoolLocals<Json extends StackBlocks>(json: Json, addresses: ReadonlySet<string>): Json {
  const locals: Record<string, unknown> = { ...json.locals };
  const hasInstances = (address: string) => {
    const [type, name] = address.split(".");
    return addresses.has(address) && json.resource?.[type]?.[name]?.for_each !== undefined;
  };
  const throughLocal = (address: string) => {
    if (!hasInstances(address)) {
      return address;
    }
    locals[localName(ALL, address)] = `\${${address}}`;
    return `local.${localName(ALL, address)}`;
  };
  const resource = mapBlocks(json, (original, address) => {
    if (!addresses.has(address)) {
      return original;
    }

    const block = withZoneAsTrigger(original);
    const { for_each: forEach, depends_on: dependsOn } = block;
    const result: Record<string, unknown> = mapTexts<Block>(block, (text) => text.replace(INDEXED_ADDRESS, throughLocal));
    const triggers = (block.lifecycle as Block | undefined)?.replace_triggered_by;
    if (triggers !== undefined) {
      // Terraform accepts only resources here.
      result.lifecycle = { ...(result.lifecycle as Block), replace_triggered_by: triggers };
    }
    if (dependsOn !== undefined) {
      result.depends_on = mapTexts(dependsOn, (text) => text.replace(/^\w+\.[\w-]+$/, throughLocal));
    }
    if (typeof forEach === "string" && /^\$\{.*\}$/s.test(forEach)) {
      locals[localName(EACH, address)] = reduced(forEach.replace(ADDRESS, throughLocal), block);
      result.for_each = `\${local.${localName(EACH, address)}}`;
    }
    return forEach === undefined ? result : overKeys(result, address, locals);
  });
  return { ...json, resource, locals };
}

/** Reverts `withPoolLocals()`, for readers that follow the references between resources. */
export function withoutPoolLocals<Json extends StackBlocks>(json: Json): Json {
  const all = Object.entries(json.locals ?? {});
  const others = all.filter(([name]) => ![ALL, EACH, SPLIT].some((prefix) => name.startsWith(prefix)));
  if (others.length === all.length) {
    return json;
  }
  const original = (text: string) =>
    text
      .replace(EACH_REFERENCE, (_, name: string) => String(json.locals?.[EACH + name]).replace(REDUCED, "${$1}"))
      .replace(OWN_VALUE, "each.value");
  const reverted = (text: string) => withDirectReferences(original(text));
  const resource = mapBlocks(json, (block) => withoutZoneAsTrigger(mapTexts<Block>(block, reverted)));
  return { ...json, resource, locals: Object.fromEntries(others) };
}

/** Replaces each local that has all instances of a block with the address of that block. */
export function withDirectReferences(text: string): string {
  return text.replace(ALL_REFERENCE, "$1.$2");
}

/** Terraform copies the whole value of `for_each` for every instance. A map of constants is the cheapest to copy. */
function overKeys(block: Block, address: string, locals: Record<string, unknown>): Block {
  const [values, split] = [localName(EACH, address), localName(SPLIT, address)];
  const lookUp = (code: string) => code.replace(EACH_VALUE, `local.${split}.values[each.key].$1`);
  const result = mapTexts<Block>(block, (text) => mapExpressions(text, lookUp));

  // An override can read the value in ways that this does not follow.
  if (!REDUCED.test(String(locals[values])) || JSON.stringify(result).search(EACH_VALUE) >= 0) {
    return block;
  }

  locals[split] = `\${{keys = tomap({for key, value in local.${values} : key => true}), values = local.${values}}}`;
  return { ...result, for_each: `\${local.${split}.keys}` };
}

/** Keeps only the attributes of `each.value` that the block reads. */
function reduced(forEach: string, block: Block): string {
  const attributes = [...new Set([...JSON.stringify(block).matchAll(EACH_VALUE)].map((match) => match.at(1)))];
  if (attributes.includes(undefined)) {
    return forEach;
  }
  const fields = attributes.map((name) => `${name} = value.${name}`);
  return `\${{for key, value in (${forEach.slice("${".length, -"}".length)}) : key => {${fields.join(", ")}}}}`;
}

function localName(prefix: string, address: string): string {
  return `${prefix}${address.replace(".", "-")}`;
}

function mapBlocks({ resource = {} }: StackBlocks, map: (block: Block, address: string) => Block): StackBlocks["resource"] {
  return Object.fromEntries(
    Object.entries(resource).map(([type, blocks]) => [
      type,
      Object.fromEntries(Object.entries(blocks).map(([name, block]) => [name, map(block, `${type}.${name}`)])),
    ]),
  );
}
