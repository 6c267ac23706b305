import { Remedy } from "../../../../../lib/core/errors";
import { identifiersIn, isList } from "../code/code";
import { printLine } from "../code/print";
import { Program, Statement } from "../code/program";

/** An error of the library, with the position of the statement or the ID of the construct that caused it, if one is known. */
export interface TrialError {
  /** The first mistake, without the path of its construct. */
  readonly message: string;
  /** The properties that it is about, and the invalid strings in quotes. Undefined if only the message has them. */
  readonly subjects?: readonly string[];
  readonly remedy?: Remedy;
  readonly index?: number;
  readonly id?: string;
}

/** A `SynthesizedMachine`, as plain data. */
export interface PlannedMachine {
  readonly files: ReadonlyArray<{ readonly path: string; readonly content: string; readonly base64: boolean }>;
  readonly services: Readonly<Partial<Record<string, string>>>;
}

/** The result of a synthesis. */
export interface PlannedStack {
  /** The text of `cdk.tf.json`. */
  readonly json: string;
  /** By host name. */
  readonly machines: Readonly<Record<string, PlannedMachine>>;
}

/**
 * Runs a script of `trialScript()` as the body of a function with the parameters `cdktf` and `library`. The working directory must have the
 * program's files. Only a complete synthesis has a `stack`.
 */
export type Trial = (script: string) => Promise<{ readonly errors: readonly TrialError[]; readonly stack?: PlannedStack }>;

/**
 * Returns JavaScript that synthesizes some statements in memory.
 *
 * @param isQuick whether to skip the rendering, and to try only one of many equal hosts. Both take most of the time, and find few errors
 */
export function trialScript(program: Program, statements: readonly Statement[], isQuick: boolean): string {
  const used = new Set(statements.flatMap(({ value }) => identifiersIn(value)));
  const sources = program.sourcesOf(used);
  const lines = statements.map(({ variable = "", value }, index) => {
    const attempt = `attempt(${index}, () => (${printLine(value)}));`;
    return used.has(variable) ? `const ${variable} = ${attempt}\nif (errors.length > 0) return { errors };` : attempt;
  });

  const listOf = (name: string) => {
    const { value, isAlike } = program.lists.get(name) ?? {};
    return isQuick && isAlike === true && isList(value) ? value.slice(0, 1) : value;
  };

  return `const { ${sources.cdktf.join(", ")} } = cdktf;
const { ${sources["mesos-constructs"].join(", ")} } = library;
${sources["./hosts"].map((name) => `const ${name} = ${printLine(listOf(name))};`).join("\n")}
const stack = new cdktf.TerraformStack(new cdktf.App({ stackTraces: false }), "trial");
const errors = [];
const attempt = (index, create) => {
  try {
    return create();
  } catch (error) {
    // Each correction is for one problem, and must be able to recognize it again.
    const { path, text = error.message, details } = error;
    const values = [details?.got].flat().filter((value) => typeof value === "string").map((value) => JSON.stringify(value));
    const subjects = details?.properties && [...details.properties, ...values];
    errors.push({ index, id: details && path.split("/")[1], message: text, subjects, remedy: details?.remedy });
  }
};
${lines.join("\n")}
if (errors.length > 0) return { errors };
const planned = attempt(undefined, () => {
  stack.prepareStack();
  for (const { node } of stack.node.findAll()) {
    errors.push(...node.validate().map((message) => ({ id: node.scopes[2]?.node.id, message })));
  }
  if (${isQuick} || errors.length > 0) return undefined;
  const json = JSON.stringify(stack.toTerraform());
  const all = json.includes("mesosConstructsNodes") ? library.SynthesizedCluster.fromJson(json).machines : [];
  return { json, machines: Object.fromEntries(all.map(({ hostnames, files, services }) => [hostnames[0], { files, services }])) };
});
return { errors, stack: planned };`;
}
