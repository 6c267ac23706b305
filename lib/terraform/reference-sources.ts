/** Finds out what an app already says about the value of a reference. */
import { IConstruct } from "constructs";
import { DefaultTokenResolver, StringConcat, TerraformElement, TerraformStack, Tokenization } from "../core/terraform";
import { TOKEN } from "../core/tokens";
import { Reference, referenceOf } from "./references";
import { isExpression, valueOf } from "./template-text";

/** The resource, data source, or variable behind a plain reference. */
export function elementOf(reference: Reference | string): TerraformElement | undefined {
  const { identifier = "", originStack } = (typeof reference === "string" ? referenceOf(reference) : reference) ?? {};
  const [, type, id] = /^(?:data\.)?(\w+)\.([\w-]+)/.exec(identifier) ?? [];
  return originStack === undefined || id === undefined ? undefined : findElement(originStack, type, id);
}

/** The elements of each type that searches have passed. */
const elementsCache = new WeakMap<TerraformStack, Map<string, Set<TerraformElement>>>();

/** Begins with the newest constructs, so that an element for each application does not cost a walk through the whole stack. */
function findElement(stack: TerraformStack, type: string, id: string): TerraformElement | undefined {
  const byType = elementsCache.get(stack) ?? new Map<string, Set<TerraformElement>>();
  const passed = byType.get(type) ?? new Set();
  elementsCache.set(stack, byType.set(type, passed));

  // Reading `friendlyUniqueId` would fix the ID, so that cdktf would ignore a later `overrideLogicalId()`. A reference has fixed it already.
  const hasId = (element: TerraformElement) => element["_friendlyUniqueId"] === id;
  let found = [...passed].find(hasId);

  const pending: IConstruct[] = [stack];
  while (found === undefined && pending.length > 0) {
    const next = pending.pop() as IConstruct;
    if (
      TerraformElement.isTerraformElement(next) &&
      (Reflect.get(next, "terraformResourceType") ?? next["_elementType"]) === type
    ) {
      passed.add(next);
      found = hasId(next) ? next : undefined;
    }
    pending.push(...next.node.children);
  }
  return found;
}

/** A text argument of an element, with the user's override. Aspects can change both until synthesis. */
export function argumentOf(element: TerraformElement, name: string): string | undefined {
  const property = name.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase());
  const value: unknown = element["rawOverrides"][name] ?? Reflect.get(element, `${property}Input`);
  return value === undefined ? undefined : String(value);
}

/** Replaces the lazy values that produce plain text. Call this only during synthesis. */
export function withLazyText(scope: IConstruct, text: string): string {
  const resolver = new DefaultTokenResolver(new StringConcat());
  return text.replace(TOKEN, (token) => {
    const source = valueOf(token);
    const value: unknown =
      source === undefined || isExpression(source) ? token : Tokenization.resolve(token, { scope, resolver });
    return typeof value === "string" && !value.includes("${") ? value : token;
  });
}

/** Writes the calls of `Fn.format()` and `Fn.join()` that only concatenate their arguments as text with references. */
export function withoutConcatenations(text: string): string {
  return text.replace(TOKEN, (token) => {
    // cdktf does not export the class of its calls.
    const { name, args = [] } = (valueOf(token) ?? {}) as { name?: string; args?: unknown[] };
    const joined = name === "format" ? formatted(args) : name === "join" ? joinedList(args) : undefined;
    return joined === undefined ? token : withoutConcatenations(joined);
  });
}

function formatted([format, ...values]: readonly unknown[]): string | undefined {
  const pieces = String(format).split(/%[svd]/);
  const isPlain = pieces.length === values.length + 1 && !/%|\$\{/.test(pieces.join(""));
  return isPlain ? pieces.map((piece, index) => piece + textOf(values[index] ?? "")).join("") : undefined;
}

function joinedList([separator, list]: readonly unknown[]): string | undefined {
  const joined = Array.isArray(list) ? list.map(textOf).join(String(separator)) : undefined;
  // Only Terraform knows the items of a reference to a list.
  return joined?.includes("#{") === false ? joined : undefined;
}

/** cdktf has put the text in a list into quotes. */
function textOf(argument: unknown): string {
  return String(argument).replace(/^"(.*)"$/s, "$1");
}
