import { ConfigurationError, unresolvedList, unresolvedMap, unresolvedValue } from "../core/errors";
import { isPlainObject } from "../core/plain-object";
import { Token, Tokenization } from "../core/terraform";
import { hasToken, isListToken, isMapToken } from "../core/tokens";
import { protectLazyText } from "../terraform/template-text";
import { valueFromSecondCopy } from "./second-copy";

/** Booleans and whole lists that the library passes to Terraform unread. It reads all others during synthesis. */
const PASSED_ON = /(^|\.)(monitoring|finalSnapshot|alarmActions|okActions)$/;

/** Synthesis reads these files. */
const LOCAL_FILE = /^(configFile|aclsFile|modulesFile|lockFile|files\[\d+\]\.localFile|(flagFiles|configurationAsCode)\[\d+\])$/;

/** Whether a value is a reference that can have any type: `value` of a variable, or text, which functions such as `Fn.lookup()` return. */
export function isScalarReference(value: unknown): boolean {
  return typeof value === "string" ? hasToken(value) : Tokenization.isResolvable(value);
}

/** Whether a value is one reference, in any of cdktf's forms. */
export function isReference(value: unknown): boolean {
  return Array.isArray(value)
    ? isListToken(value) || (typeof value[0] === "number" && Token.isUnresolved(value))
    : isScalarReference(value) || (isPlainObject(value) && isMapToken(value));
}

/** Converts a reference to the form for its property's type, or throws an error if the library must know the value. */
export function typedReference(path: string, name: string, type: string, value: unknown): unknown {
  if (type === "string" && !LOCAL_FILE.test(name)) {
    return protectLazyText(Token.asString(value));
  }
  if (type === "number") {
    return Token.asNumber(value);
  }
  if (type === "boolean" && PASSED_ON.test(name)) {
    return value;
  }
  if (type === "string[]" && PASSED_ON.test(name)) {
    return Token.asList(value);
  }
  if (type.endsWith("[]")) {
    throw unresolvedList(path, name);
  }
  if (type.startsWith("{")) {
    throw unresolvedMap(path, name);
  }
  throw unresolvedValue(path, name);
}

/** Prepares a value without a declared type, such as flags or JSON: removes `undefined` from objects, and protects lazy text. */
export function untypedValue(path: string, name: string, value: unknown): unknown {
  if (typeof value === "string") {
    return protectLazyText(value);
  }
  if (Tokenization.isResolvable(value)) {
    throw new ConfigurationError(path, {
      what: `${name} must be a literal value, or a reference to text or a number`,
      fix: "use stringValue or numberValue of a variable, or Token.asString()",
    });
  }
  if (isReference(value)) {
    throw Array.isArray(value) ? unresolvedList(path, name) : unresolvedMap(path, name);
  }
  if (Array.isArray(value)) {
    return mapItems(value, (item, index) => untypedValue(path, `${name}[${index}]`, item));
  }
  if (isPlainObject(value)) {
    return mapValues(value, (key, item) => untypedValue(path, `${name}.${key}`, item));
  }
  const secondCopy = valueFromSecondCopy(name, value);
  if (secondCopy !== undefined) {
    throw new ConfigurationError(path, secondCopy);
  }
  return value;
}

/** Like `map()`, but returns the same list if no item changes. */
export function mapItems(list: readonly unknown[], convert: (item: unknown, index: number) => unknown): readonly unknown[] {
  const items = list.map(convert);
  return items.every((item, index) => item === list[index]) ? list : items;
}

/** Converts the values of an object, and removes those that are `undefined`. Returns the same object if nothing changes. */
export function mapValues<T extends object>(object: T, convert: (key: string, value: unknown) => unknown): T {
  const entries = Object.entries(object).map(([key, value]) => [key, convert(key, value), value] as const);
  if (entries.every(([, converted, value]) => converted !== undefined && Object.is(converted, value))) {
    return object;
  }
  const symbols = Object.getOwnPropertySymbols(object).map((symbol) => [symbol, object[symbol as keyof T]]);
  return Object.fromEntries([...entries.filter(([, converted]) => converted !== undefined), ...symbols]) as T;
}
