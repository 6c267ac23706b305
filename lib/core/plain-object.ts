/** Whether a value is a plain object. It can come from a different realm, because Jest runs each test file in its own. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) {
    return false;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Converts each text in a JSON value. */
export function mapTexts<Result = unknown>(value: unknown, convert: (text: string) => unknown): Result {
  return JSON.parse(JSON.stringify(value), (_, each) => (typeof each === "string" ? convert(each) : each));
}
