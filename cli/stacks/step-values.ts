import type { StepValues } from "../../lib/contracts/stack/step-values";
import { mapTexts } from "../../lib/core/plain-object";
import { Provider, Stack } from "./stacks";

/** Replaces the expressions in the settings of a stack's providers with their values. */
export function withValues(stack: Stack, values: StepValues): Stack {
  const all = stack.json.provider?.aws ?? [];
  const aws = mapTexts<Provider[]>(all, (text) => valueOf(text, values));
  const provider = aws[all.indexOf(stack.provider ?? {})] ?? stack.provider;
  return { ...stack, json: { ...stack.json, provider: { aws } }, provider, hasAmbiguousRegion: false };
}

/** Undefined if the value is null or empty. Any other text stays as it is. */
export function valueOf(text: string, values: StepValues): string | undefined {
  const pair = values.find(([expression]) => expression === text);
  return pair === undefined ? text : pair[1] || undefined;
}
