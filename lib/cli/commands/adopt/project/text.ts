import { NUMBER_TOKEN, TOKEN_WORD } from "../../../../core/tokens";
import { hasTerraformReference } from "../../../../machine/placeholders";
import { hasSecret } from "../survey";

/** Why a text cannot be a value in the project, if it cannot. cdktf has no escape for text that looks like its tokens. */
export function whyNotLiteral(text: string): string | undefined {
  if (hasSecret(text)) {
    return "contains a password";
  }
  const looksLikeToken = text.includes(`{${TOKEN_WORD}[`) || text.search(NUMBER_TOKEN) >= 0 || hasTerraformReference(text);
  return looksLikeToken ? "contains text that cdktf would take for a reference" : undefined;
}

/** Groups items by a key, in the order of their first items. */
export function groupsOf<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[][] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = JSON.stringify(keyOf(item));
    groups.set(key, groups.get(key) ?? []);
    groups.get(key)?.push(item);
  }
  return [...groups.values()];
}

export function largestFirst<Item>(groups: readonly Item[][]): Item[][] {
  return [...groups].sort((a, b) => b.length - a.length);
}
