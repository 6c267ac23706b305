import { withoutLibraryCode } from "./library-programs";
import { machineText } from "./machine-text";
import { SynthesizedMachine } from "./synthesized-machine";
import { namedTexts } from "./yaml-text";

/** The parts of a cluster that its text shows. */
interface PrintedCluster {
  readonly machines: readonly SynthesizedMachine[];
  readonly settings: Readonly<Record<string, string>>;
  readonly edges: readonly string[];
  readonly resources: Readonly<Record<string, string>>;
}

/** Renders a whole cluster. The arguments of instances and the DNS records are among its resources. */
export function clusterText({ machines, settings, edges, resources }: PrintedCluster): string {
  const sections = [
    ...machines.map((machine) => [`machine ${machine.name}`, contentsText(machine)]),
    ["settings", namedTexts(settings)],
    ["connections", edges.map((edge) => `${edge}\n`).join("")],
    ["resources", namedTexts(resources)],
  ];
  return sections.flatMap(([title, text]) => (text === "" ? [] : `# ${title}\n\n${text}`)).join("\n");
}

function contentsText(machine: SynthesizedMachine): string {
  const files = machine.files.map((file) => (file.base64 ? file : { ...file, content: withoutLibraryCode(file.content) }));
  return machineText({ ...machine, files, resources: [] }, { withFiles: true });
}
