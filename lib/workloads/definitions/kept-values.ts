import { ConfigurationError } from "../../core/errors";
import { hasToken } from "../../core/tokens";

/** A text in a definition that stands for the value that the framework has at the same place. programs/api/definitions/secret_env.py replaces it. */
export const KEEP_VALUE = "{{mesos-constructs:keep}}";

export function keepsValues(definition: object): boolean {
  return JSON.stringify(definition).includes(KEEP_VALUE);
}

/** Throws an error if KEEP_VALUE is only a part of a string. */
export function checkKeptValues(path: string, definition: object): void {
  if (JSON.stringify(definition, (_, value) => (value === KEEP_VALUE ? "" : value)).includes(KEEP_VALUE)) {
    throw new ConfigurationError(path, {
      what: `${KEEP_VALUE} must be a whole value, not a part of a string or a name`,
      fix: "move the secret part to a variable in env, and use that in the text",
    });
  }
}

/**
 * The input of a deployment for the check before an adoption. That runs before the resources that references can name, so it accepts any
 * running value in their place.
 */
export function withoutReferences(name: string, input: object): { readonly input: object; readonly withReferences?: string } {
  const compared = { ...input, addresses: undefined };
  if (!hasToken(JSON.stringify(compared))) {
    return { input: compared };
  }
  const text = JSON.stringify(compared, (_, value) => (typeof value === "string" && hasToken(value) ? KEEP_VALUE : value));
  const isNamed = !hasToken(name);
  return { input: isNamed && !hasToken(text) ? JSON.parse(text) : {}, withReferences: isNamed ? name : "a definition" };
}
