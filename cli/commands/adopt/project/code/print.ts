import { WIDTH } from "../../../../scaffold/scaffold";
import { visibleJson } from "../../../../terminal/escape";
import { Call, Code, isList, isProperties, Name, withoutRefused } from "./code";

/** Returns a statement such as `const masters = ...;`, formatted like Prettier's output. */
export function printStatement(start: string, code: Code): string {
  return `${start}${print(withoutRefused(code), "", start.length + 1)};`;
}

/** Returns an expression on one line. */
export function printLine(code: Code): string {
  return flat(withoutRefused(code));
}

export function printImport(names: readonly string[], from: string): string {
  const line = `import { ${names.join(", ")} } from "${from}";`;
  return line.length <= WIDTH ? line : `import {\n${names.map((name) => `  ${name},\n`).join("")}} from "${from}";`;
}

/** @param taken the columns of the line that are not the expression's, including the comma after it */
function print(code: Code, indent: string, taken: number): string {
  const line = flat(code);
  if (taken + line.length <= WIDTH && !isTable(code)) {
    return line;
  }
  const inner = `${indent}  `;
  const lines = (items: readonly Code[]) => items.map((item) => `${inner}${print(item, inner, inner.length + 1)},\n`).join("");
  if (code instanceof Call) {
    const args = argumentsOf(code);
    const last = args.at(-1);
    const start = `${code.callee}(${args
      .slice(0, -1)
      .map((each) => `${flat(each)}, `)
      .join("")}`;
    return (isList(last) || isProperties(last)) && taken + start.length <= WIDTH
      ? `${start}${print(last, indent, WIDTH)})`
      : `${code.callee}(\n${lines(args)}${indent})`;
  }
  if (isList(code) && code.length > 0) {
    return `[\n${lines(code)}${indent}]`;
  }
  if (isProperties(code) && line !== "{}") {
    const members = Object.entries(code).map(([key, value]) => {
      const start = `${inner}${isShorthand(key, value) ? "" : `${keyText(key)}: `}`;
      const text = print(value, inner, start.length + 1);
      const isLongText = typeof value === "string" && start.length + text.length >= WIDTH && key.length > 4;
      return isLongText ? `${start.trimEnd()}\n${inner}  ${text},\n` : `${start}${text},\n`;
    });
    return `{\n${members.join("")}${indent}}`;
  }
  return line;
}

/** Whether the code has a list of several objects, which gets one line for each. */
function isTable(code: Code): boolean {
  if (isList(code) && code.length > 1 && code.every((item) => isProperties(item) && Object.keys(item).length > 1)) {
    return true;
  }
  return code instanceof Call
    ? code.args.some(isTable)
    : (isList(code) || isProperties(code)) && Object.values(code).some(isTable);
}

function flat(code: Code): string {
  if (code instanceof Name) {
    return code.text;
  }
  if (code instanceof Call) {
    return `${code.callee}(${argumentsOf(code).map(flat).join(", ")})`;
  }
  if (isList(code)) {
    return `[${code.map(flat).join(", ")}]`;
  }
  if (isProperties(code)) {
    const members = Object.entries(code).map(([key, value]) =>
      isShorthand(key, value) ? key : `${keyText(key)}: ${flat(value)}`,
    );
    return members.length === 0 ? "{}" : `{ ${members.join(", ")} }`;
  }
  return typeof code === "string" ? quoted(code) : String(code).replace("e+", "e");
}

function argumentsOf({ args }: Call): readonly Code[] {
  return args.at(-1) === undefined ? args.slice(0, -1) : args;
}

function isShorthand(key: string, value: Code): boolean {
  return value instanceof Name && value.text === key;
}

function keyText(key: string): string {
  // Without the brackets, this key would set the prototype.
  return key === "__proto__" ? `[${quoted(key)}]` : /^[A-Za-z_$][\w$]*$/.test(key) ? key : quoted(key);
}

function quoted(text: string): string {
  const json = visibleJson(text);
  return text.split('"').length > text.split("'").length
    ? `'${json.slice(1, -1).replace(/\\.|'/g, (each) => (each === '\\"' ? '"' : each === "'" ? "\\'" : each))}'`
    : json;
}
