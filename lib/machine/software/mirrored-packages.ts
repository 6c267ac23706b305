import { program } from "../../bundler/program";
import { MachineFile, Package } from "../machine-fragment";
import { MachineConfig } from "../merge";
import { OperatingSystem } from "../operating-system";
import { usesApt } from "./repository-files";

/** The program that downloads packages from the user's bucket. */
export const MIRRORED_PACKAGES = "/usr/local/sbin/mirrored-packages";

/** Has the downloaded packages during an installation. */
export const MIRRORED_FOLDER = "/var/cache/mirrored-packages";

const FETCH = program("installed/software/mirrored-packages.sh");
const APT_SOURCE = program("installed/software/mirrored-source.sh");

export function mirroredPackages({ packages }: MachineConfig): Package[] {
  return packages.filter(({ isMirrored }) => isMirrored === true);
}

/** @param files for each package, its own file followed by those of its dependencies */
export function mirroredPackagesFile(
  os: OperatingSystem,
  location: string,
  files: ReadonlyMap<string, ReadonlyArray<{ readonly sha256: string; readonly file: string }>>,
): MachineFile {
  const lines = [...files].flatMap(([name, own]) => own.map(({ sha256, file }) => `${name} ${sha256} ${file}`));
  const variables = `location=${location}\nfolder=${MIRRORED_FOLDER}\nfiles='${lines.join("\n")}'\n`;
  return { path: MIRRORED_PACKAGES, mode: "0755", content: `#!/bin/sh\n${variables}${FETCH}${usesApt(os) ? APT_SOURCE : ""}` };
}
