import { shellQuote } from "../machine/files/formats";
import { MachineDownload } from "../machine/machine-fragment";
import { DCOS_FUNCTIONS, dcosFiles, fetchArguments, isFromDcos, unpackArguments } from "../machine/software/dcos-packages";

/** Commands for `runcmd` that install packages of DC/OS. They work in /var/cache, because /tmp can be in memory. */
export function dcosCommands(downloads: readonly MachineDownload[]): string[] {
  const directories = downloads.filter(isFromDcos);
  if (directories.length === 0) {
    return [];
  }
  return [
    "dcos=/var/cache/dcos",
    DCOS_FUNCTIONS,
    ...dcosFiles(downloads).map((file) => `dcos_fetch ${fetchArguments(file)}`),
    ...directories.map((directory) => `dcos_unpack ${unpackArguments(directory)}`),
    'rm -r "$dcos"',
    ...directories.flatMap(({ path, check }) => (check === undefined ? [] : checkCommand(path, check))),
  ];
}

/** The command that stops the boot if the check of an unpacked directory fails. */
export function checkCommand(path: string, check: string): string {
  return `why=$(sh -c ${shellQuote(check)} check ${shellQuote(path)} 2>&1) || { step=${shellQuote(`checking the archive in ${path}: `)}$why; exit 1; }`;
}
