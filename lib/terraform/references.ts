import { Construct, IConstruct } from "constructs";
import { TerraformStack, Tokenization } from "../core/terraform";
import { ANY_TOKEN, TOKEN } from "../core/tokens";
import { valueOf } from "./template-text";

/** A plain reference to an attribute or a variable. cdktf does not export its class. */
export interface Reference {
  /** Such as `aws_security_group.db.id`. */
  readonly identifier: string;
  readonly originStack: TerraformStack;
}

/** Returns `undefined` unless the whole text is one plain reference. */
export function referenceOf(text: string): Reference | undefined {
  const value = text.match(TOKEN)?.[0] === text ? valueOf(text) : undefined;
  const { identifier, originStack } = (value ?? {}) as Partial<Reference>;
  return typeof identifier === "string" && originStack !== undefined ? { identifier, originStack } : undefined;
}

/** A key for comparisons. cdktf returns a new token each time that a program reads an attribute. */
export function comparable(text: string): string {
  return text.replace(TOKEN, (token) => {
    const reference = referenceOf(token);
    return reference === undefined ? token : `<${reference.originStack.node.path} ${reference.identifier}>`;
  });
}

/** Whether a construct can use the text of a different one without a new dependency between stacks, which could form a cycle. */
export function canShare(text: string, owner: IConstruct, user: IConstruct): boolean {
  const stack = TerraformStack.of(user);
  const isReachable = (origin?: TerraformStack) => origin !== undefined && (origin === stack || stack.dependsOn(origin));
  const references = text.match(TOKEN) ?? [];
  return isReachable(TerraformStack.of(owner)) || references.every((token) => isReachable(referenceOf(token)?.originStack));
}

/** The references in a value, including the arguments of functions such as `Fn.join()`. What a lazy value will produce stays unknown. */
export function referencesIn(value: unknown): Reference[] {
  if (typeof value === "string") {
    return (value.match(ANY_TOKEN) ?? []).flatMap((token) =>
      referencesIn(Tokenization.reverse(token.startsWith("#") ? [token] : token)),
    );
  }
  if (typeof value !== "object" || value === null || Construct.isConstruct(value)) {
    return [];
  }
  // cdktf keeps the arguments of an expression in `value`, and the reference to a block in `fqn`.
  const { identifier, originStack, value: inner, fqn } = value as Partial<Reference> & Partial<Record<"value" | "fqn", unknown>>;
  if (typeof identifier === "string" && originStack !== undefined) {
    return [{ identifier, originStack }];
  }
  return (Tokenization.isResolvable(value) ? [inner, fqn] : Object.values(value)).flatMap(referencesIn);
}
