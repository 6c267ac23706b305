import { GENERATED } from "../../machine/files/formats";
import { deploymentOptions } from "../deployment-options";
import { enclosingPath, sortEntries } from "../internals";
import { pathOf, StackEntry, textsOf } from "../resources";
import { SynthesizedMachine } from "../synthesized-machine";
import { checksumOf } from "./checksum";
import { withoutInstalledCode } from "./library-programs";
import { machineText } from "./machine-text";
import { namedTexts, yamlText } from "./yaml-text";

/** The parts of a cluster that its text shows. */
interface PrintedCluster {
  readonly machines: readonly SynthesizedMachine[];
  readonly settings: Readonly<Record<string, string>>;
  readonly edges: readonly string[];
}

/** The command that downloads the key of a repository, with its URL and its path. */
const KEY_DOWNLOAD = /^cloud-init-per instance key-of-.* download-file (\S+) (\S+)'$/;

/** Renders a whole cluster. The arguments of instances and the DNS records are among its resources. */
export function clusterText({ machines, settings, edges }: PrintedCluster, entries: readonly StackEntry[]): string {
  const nodes = new Set(entries.filter(({ type }) => type === "operations").map(pathOf));
  const { shown, steps, checks } = sortEntries(entries, nodes);
  const workloads = new Set(Object.keys(settings));
  const isOfWorkload = (entry: StackEntry) => enclosingPath(pathOf(entry), workloads) !== undefined;
  const sections = [
    ["settings", namedTexts(settings)],
    ["resources of applications and jobs", namedTexts(textsOf(shown.filter(isOfWorkload)))],
    ["deployment options", namedTexts(deploymentOptions(steps, nodes))],
    ["connections", edges.map((edge) => `${edge}\n`).join("")],
    ...machines.map((machine) => [`machine ${machine.name}`, contentsText(machine)]),
    ["resources", namedTexts(textsOf(shown.filter((entry) => !isOfWorkload(entry))))],
    ["the library's checks and lookups", checks.length === 0 ? "" : `${checksumOf(yamlText(checks))}\n`],
  ];
  return sections.flatMap(([title, text]) => (text === "" ? [] : `# ${title}\n\n${text}`)).join("\n");
}

function contentsText(machine: SynthesizedMachine): string {
  const files = machine.files.map((file) =>
    file.base64 ? file : { ...file, content: withoutNotice(withoutInstalledCode(file)) },
  );
  const commands = machine.commands.map(commandText);
  const downloads = [...machine.downloads, ...machine._archiveChecks];
  return machineText({ ...machine, files, commands, downloads, resources: [] }, { withFiles: true });
}

function commandText(command: string): string {
  // The machine's files have the same settings and certificates.
  if (command.startsWith("cloud-init-per instance outbound ")) {
    return `set up the proxy and the CAs (${checksumOf(command)})`;
  }
  return command.replace(KEY_DOWNLOAD, "download the signing key $1 to $2").replace(/\n(?=.)/g, "\n    ");
}

function withoutNotice(content: string): string {
  const notice = `# ${GENERATED}\n`;
  return content.startsWith(notice) && content !== notice ? content.slice(notice.length).replace(/^\n/, "") : content;
}
