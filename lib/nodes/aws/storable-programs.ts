import { beforeStoredFiles } from "../../cloud-init/render";
import { hasToken } from "../../core/tokens";
import { machineFiles } from "../../machine/machine-contents";
import { MachineFile } from "../../machine/machine-fragment";
import { MachineConfig } from "../../machine/merge";
import { fillPlaceholders } from "../../machine/placeholders";

/** Shorter scripts are mostly settings, which stay readable in the user data. */
const MIN_LENGTH = 1000;

/** The library's programs that can move from the user data to S3. All machines have them, and the first boot needs them only later. */
export function storablePrograms([first, ...others]: readonly MachineConfig[]): MachineFile[] {
  const contents = others.map((machine) => new Map(machineFiles(machine).map(({ path, content }) => [path, content])));
  const early = beforeStoredFiles(first);
  return machineFiles(first)
    .filter(isProgram)
    .filter(({ path, content }) => !early.includes(path) && contents.every((other) => other.get(path) === content));
}

function isProgram({ path, content }: MachineFile): boolean {
  const isCode = content.startsWith("#!") || path.endsWith(".py");
  return isCode && content.length >= MIN_LENGTH && !hasToken(content) && fillPlaceholders(content, () => "") === content;
}
