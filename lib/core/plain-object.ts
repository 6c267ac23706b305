/** Whether a value is a plain object. It can come from a different realm, because Jest runs each test file in its own. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) {
    return false;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Copies a JSON value, and converts each string in it. As in JSON, the copy has no properties that are `undefined`. */
export function mapTexts<Result = unknown>(value: unknown, convert: (text: string) => unknown): Result {
  if (typeof value === "string") {
    return convert(value) as Result;
  }
  if (typeof value !== "object" || value === null) {
    return value as Result;
  }
  if ("toJSON" in value && typeof value.toJSON === "function") {
    return mapTexts(value.toJSON(), convert);
  }
  if (Array.isArray(value)) {
    return value.map((item) => mapTexts(item ?? null, convert)) as Result;
  }
  const entries = Object.entries(value).map(([key, each]) => [key, mapTexts(each, convert)]);
  return Object.fromEntries(entries.filter(([, each]) => each !== undefined));
}
