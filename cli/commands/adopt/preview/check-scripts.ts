import { textResolver } from "../../../../lib/contracts/stack/text-locals";
import { CHECK_MODE } from "../../../../lib/in-place-update/preamble";
import { DeployedStack } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { Failure } from "../../../failure";
import { cdkCommand } from "../../../launcher";
import { Stack } from "../../../stacks/stacks";

/** The check reads each application from Marathon. */
export const CHECK_SECONDS = 600;

/** An escape, or an expression of Terraform. */
const TEMPLATE = /\$\$\{|%%\{|\$\{((?:"(?:\\.|[^"\\])*"|[^"{}])*)\}/g;

interface CheckStep {
  readonly provisioner: ReadonlyArray<{ readonly "remote-exec": { readonly inline: readonly string[] } }>;
}

/** Returns the script with which the apply checks each host. Terraform runs only if a script has references, such as variables. */
export async function checkScripts(
  { json }: Stack,
  { terraform }: DeployedStack,
  hosts: readonly ClusterMachine[],
): Promise<(host: ClusterMachine) => string> {
  const withTexts = textResolver(json.locals);
  const templateOf = ({ resource }: ClusterMachine) => {
    const [type, name] = resource.split(".");
    return withTexts((json.resource?.[type][name] as unknown as CheckStep).provisioner[0]["remote-exec"].inline[0]);
  };
  const found = hosts.flatMap((host) => [...templateOf(host).matchAll(TEMPLATE)].flatMap(([, expression]) => expression ?? []));
  const references = [...new Set(found)];
  const values = references.length === 0 ? [] : await terraform.evaluate<unknown[]>(`[${references.join(", ")}]`);
  const render = (template: string): string =>
    template.replace(TEMPLATE, (match, expression?: string) =>
      expression === undefined ? match.slice(1) : String(values[references.indexOf(expression)]),
    );
  return (host) => withoutWrapper(render(templateOf(host)));
}

/** Makes a check print its findings as JSON, and succeed. The mode is the script's argument. */
export function previewScript(check: string): string {
  return `set -- preview\n${check}`;
}

/** Removes the lines with which Terraform's script becomes root, and deletes its own file. */
function withoutWrapper(script: string): string {
  const start = script.indexOf(CHECK_MODE);
  if (start < 0) {
    throw new Failure(
      "a different version of the library has synthesized the stack",
      `run ${cdkCommand("synth")}, and preview again`,
    );
  }
  return script.slice(start);
}
