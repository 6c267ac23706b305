import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "fs";
import { join } from "path";

type Body = Readonly<Record<string, unknown>>;

interface Configuration {
  readonly locals?: Body;
  readonly resource?: Readonly<Record<string, Readonly<Record<string, Body>>>>;
}

/** Smaller stacks are fast anyway, and stay as users have them. */
const LARGE_BYTES = 60_000;

/** Arguments with long templates. JSON does not tell arguments from blocks, so they are listed. */
const ARGUMENTS = ["input", "triggers", "triggers_replace", "user_data", "user_data_base64", "content", "policy"];
const KEYWORDS = ["when", "on_failure"];
const ESCAPES: Record<string, string> = { "\\": "\\\\", '"': '\\"', "\n": "\\n", "\r": "\\r" };

/**
 * Repeats the long templates of a folder's `cdk.tf.json` in an override file. Terraform parses a template in JSON again whenever it needs its
 * value or its references, which takes most of its CPU time. It parses native syntax only once.
 */
export function overrideInNativeSyntax(folder: string): void {
  const [source, target] = ["cdk.tf.json", "native_override.tf"].map((name) => join(folder, name));
  rmSync(target, { force: true });
  if (!existsSync(source) || statSync(source).size < LARGE_BYTES) {
    return;
  }
  const { locals = {}, resource = {} } = JSON.parse(readFileSync(source, "utf8")) as Configuration;
  const resources = Object.entries(resource).flatMap(([type, byName]) =>
    Object.entries(byName).flatMap(([name, body]) => {
      const lines = [
        ...longEntries(body)
          .filter(([key]) => ARGUMENTS.includes(key))
          .map(argument),
        ...longEntries(body).flatMap(([key, value]) => (key === "provisioner" ? (value as Body[]).map(provisioner) : [])),
      ];
      return lines.length > 0 ? [block(`resource "${type}" "${name}"`, lines)] : [];
    }),
  );
  writeFileSync(target, [block("locals", longEntries(locals).map(argument)), ...resources].join("\n"));
}

const longEntries = (body: Body) => Object.entries(body).filter(([, value]) => JSON.stringify(value).length > 500);
const block = (header: string, lines: readonly string[]) => `${header} {\n${lines.join("\n")}\n}\n`;
const argument = ([name, value]: [string, unknown]) => `${name} = ${KEYWORDS.includes(name) ? value : expression(value)}`;

function provisioner(byType: Body): string {
  const [[type, { connection, ...body }]] = Object.entries(byType) as [[string, Body]];
  const connections = connection === undefined ? [] : [block("connection", Object.entries(connection as Body).map(argument))];
  return block(`provisioner "${type}"`, [...Object.entries(body).map(argument), ...connections]);
}

function expression(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(expression).join(",\n")}]`;
  }
  if (typeof value === "object" && value !== null) {
    return block(
      "",
      Object.entries(value).map(([key, each]) => `${quoted(key)} = ${expression(each)}`),
    ).trim();
  }
  return typeof value === "string" ? quoted(value) : JSON.stringify(value);
}

/** Escapes the literal text of a template. Its expressions are native syntax already. */
function quoted(template: string): string {
  /** The braces and quotes that are open. */
  const open: string[] = [];
  const escaped = template.replace(/\$\$\{|%%\{|[$%]\{|\\[\\"]?|["{}\n\r]/g, (token) => {
    const isInText = open.length === 0 || open.at(-1) === '"';
    if (token === "${" || token === "%{" || (!isInText && (token === "{" || token === '"'))) {
      open.push(token);
    } else if (open.length === 0) {
      return token.replace(/[\\"\n\r]/g, (character) => ESCAPES[character]);
    } else if (token === (isInText ? '"' : "}")) {
      open.pop();
    }
    return token;
  });
  return `"${escaped}"`;
}
