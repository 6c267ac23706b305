import { execFile } from "child_process";
import { TerraformStack } from "cdktf";
import { FAKE_CLOCK } from "../../fakes/fake-clock";
import { Synthesized } from "../cluster";
import { ASCII_LOCALE, pythonPath } from "../programs/pythons";
import { runEach } from "../programs/run-each";

/** The exit status and output of a step. */
export interface Ran {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

interface Resource {
  readonly provisioner: ReadonlyArray<Readonly<Record<string, { readonly inline: readonly string[]; readonly when?: string }>>>;
  readonly for_each?: Readonly<Record<string, string>>;
}

/** The script of an SSH step, as the machine receives it. */
export function scriptOf(stack: TerraformStack, path: string): string {
  return scriptIn(Synthesized.of(stack).resource("null_resource", path));
}

export function scriptIn(step: object): string {
  const { provisioner } = step as Resource;
  return literal(provisioner[provisioner.length - 1]["remote-exec"].inline[0]);
}

/** The scripts that remove settings from a service, keyed by setting. */
export function removalsOf(stack: TerraformStack, path: string): Readonly<Record<string, string>> {
  const { provisioner, for_each: each = {} } = Synthesized.of(stack).resource("terraform_data", path) as unknown as Resource;
  const script = literal(provisioner[provisioner.length - 1]["remote-exec"].inline[0]);
  return Object.fromEntries(
    Object.entries(each).map(([key, input]) => [key, script.replace("${self.output.input}", () => literal(input))]),
  );
}

/**
 * Runs a step's script locally with the given Python. `texts` replaces strings that are valid only on a real machine. The clock is fake
 * and advances only during pauses, each of which counts as 0.02 s. The extra time for elections shrinks by the same factor.
 */
export function runScript(script: string, python: string, texts: Readonly<Record<string, string>>): Promise<Ran> {
  const text = scriptHere(script, { "/usr/bin/python3": pythonPath(python), ...texts });
  return new Promise((resolve) => {
    const child = execFile(
      "/bin/sh",
      { encoding: "utf8", env: { PATH: process.env.PATH, ...ASCII_LOCALE } },
      (error, stdout, stderr) =>
        resolve({ status: typeof error?.code === "number" ? error.code : error === null ? 0 : 1, stdout, stderr }),
    );
    // Skip the part that becomes root, which a local run does not need.
    child.stdin?.end(text.slice(text.indexOf("\nexec ")));
  });
}

/** Runs the Python program of several steps locally and in sequence, and starts Python only once. */
export function runScripts(scripts: readonly string[], texts: Readonly<Record<string, string>>): Promise<Ran[]> {
  const parts = scripts.map((script) => scriptParts(scriptHere(script, texts)));
  return runEach(
    "python3",
    parts[0].program,
    parts.map(({ input }) => ({ input })),
  );
}

function scriptHere(script: string, texts: Readonly<Record<string, string>>): string {
  const all = { "PAUSE = 2\n": `PAUSE = 0.02\n${FAKE_CLOCK}`, "MAX_SPARE_SECONDS = 300": "MAX_SPARE_SECONDS = 3", ...texts };
  return Object.entries(all).reduce((text, [from, to]) => text.replaceAll(from, to), script);
}

/** The Python program of a step's script, and its input. */
export function scriptParts(script: string): { program: string; input: string } {
  const [, program, input] = /<<'PROGRAM' <<'INPUT'\n([^]*)\nPROGRAM\n(.*)\nINPUT\n$/.exec(script) as RegExpExecArray;
  return { program, input };
}

/** Unescapes a template without references, as Terraform does. */
function literal(template: string): string {
  return template.replaceAll("$${", "${").replaceAll("%%{", "%{");
}

/** Removes the functions that escape the values of references, so that the input of a step is JSON. */
export function withPlainReferences(input: string): string {
  return input.replace(/\$\{replace\(jsonencode\(tostring\((.*?)\)\), "[^"]*", ""\)\}/g, "${$1}");
}
