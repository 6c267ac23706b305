import { identifiersIn, isList } from "../code/code";
import { printLine } from "../code/print";
import { Program, Statement } from "../code/program";
import { CONTEXT } from "../scaffold";

/** An error of the library, with the position of the statement or the ID of the construct that caused it, if one is known. */
export interface TrialError {
  readonly message: string;
  readonly index?: number;
  readonly id?: string;
}

/**
 * Runs a script of `trialScript()` as the body of a function with the parameters `cdktf` and `library`. The working directory must have the
 * program's files.
 */
export type Trial = (script: string) => Promise<readonly TrialError[]>;

/**
 * Returns JavaScript that synthesizes some statements in memory, and returns the errors.
 *
 * @param isQuick whether to skip the rendering, and to try only one of many equal hosts. Both take most of the time, and find few errors
 */
export function trialScript(program: Program, statements: readonly Statement[], isQuick: boolean): string {
  const used = new Set(statements.flatMap(({ value }) => identifiersIn(value)));
  const sources = program.sourcesOf(used);
  const lines = statements.map(({ variable = "", value }, index) => {
    const attempt = `attempt(${index}, () => (${printLine(value)}));`;
    return used.has(variable) ? `const ${variable} = ${attempt}\nif (errors.length > 0) return errors;` : attempt;
  });
  const listOf = (name: string) => {
    const { value, isAlike } = program.lists.get(name) ?? {};
    return isQuick && isAlike === true && isList(value) ? value.slice(0, 1) : value;
  };
  return `const { ${sources.cdktf.join(", ")} } = cdktf;
const { ${sources["mesos-constructs"].join(", ")} } = library;
${sources["./hosts"].map((name) => `const ${name} = ${printLine(listOf(name))};`).join("\n")}
const stack = new cdktf.TerraformStack(new cdktf.App({ context: ${JSON.stringify(CONTEXT)}, stackTraces: false }), "trial");
const errors = [];
const attempt = (index, create) => {
  try {
    return create();
  } catch (error) {
    errors.push({ index, message: error.message });
  }
};
${lines.join("\n")}
if (errors.length > 0) return errors;
attempt(undefined, () => {
  stack.prepareStack();
  for (const { node } of stack.node.findAll()) {
    errors.push(...node.validate().map((message) => ({ id: node.scopes[2]?.node.id, message })));
  }
  if (${!isQuick} && errors.length === 0) stack.toTerraform();
});
return errors;`;
}
