import { isDeepStrictEqual } from "node:util";
import { withoutTextLocals } from "../../lib/contracts/stack/text-locals";
import { Stack } from "./stacks";

/** Compares two syntheses with their stored texts, because a text keeps its name when it changes. */
export function haveSameResources(one: Pick<Stack, "json">, other: Pick<Stack, "json"> | undefined): boolean {
  return other !== undefined && isDeepStrictEqual(withoutTextLocals(one.json).resource, withoutTextLocals(other.json).resource);
}
