import { DeployedStack } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { Stack } from "../../../stacks/stacks";

/** An escape, or an expression of Terraform. */
const TEMPLATE = /\$\$\{|%%\{|\$\{((?:"(?:\\.|[^"\\])*"|[^"{}])*)\}/g;
const SHARED_LOCAL = /^local\.(mesos_text_\w+)$/;

/** The lines with which Terraform's script becomes root, and deletes its own file. */
const BECOMING_ROOT = /^[^]*?\n(?=: "\$\{CHECK:=)/;

interface CheckStep {
  readonly provisioner: ReadonlyArray<{ readonly "remote-exec": { readonly inline: readonly string[] } }>;
}

/** Returns the script with which the apply checks each host. Terraform runs only if a script has references, such as variables. */
export async function checkScripts(
  { json }: Stack,
  { terraform }: DeployedStack,
  hosts: readonly ClusterMachine[],
): Promise<(host: ClusterMachine) => string> {
  const templateOf = ({ resource }: ClusterMachine) => {
    const [type, name] = resource.split(".");
    return (json.resource?.[type][name] as unknown as CheckStep).provisioner[0]["remote-exec"].inline[0];
  };
  const found = hosts.flatMap((host) => [...templateOf(host).matchAll(TEMPLATE)].flatMap(([, expression]) => expression ?? []));
  const references = [...new Set(found)].filter((expression) => !SHARED_LOCAL.test(expression));
  const values = references.length === 0 ? [] : await terraform.evaluate<unknown[]>(`[${references.join(", ")}]`);
  const render = (template: string): string =>
    template.replace(TEMPLATE, (match, expression?: string) => {
      if (expression === undefined) {
        return match.slice(1);
      }
      const [, local] = SHARED_LOCAL.exec(expression) ?? [];
      return local === undefined ? String(values[references.indexOf(expression)]) : render(json.locals?.[local] as string);
    });
  return (host) => render(templateOf(host)).replace(BECOMING_ROOT, "");
}
