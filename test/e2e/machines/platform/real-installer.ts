import { createHash } from "crypto";
import { readFileSync, statSync, symlinkSync } from "fs";
import { join, resolve } from "path";
import { DCOS_INSTALLER } from "../../../../lib/packages/dcos-installer";

const NAME = "dcos_generate_config.sh";

/**
 * Links the file that DCOS_INSTALLER names into the vendor's folder, and returns its address in the bench. Until `jest.restoreAllMocks()`, the
 * library expects the SHA-1 of this file, so it can be a build of your own. Machines still verify it.
 */
export function useRealInstaller(folder: string, selected = process.env.DCOS_INSTALLER ?? ""): string {
  if (statSync(selected, { throwIfNoEntry: false })?.isFile() !== true) {
    throw new Error(`DCOS_INSTALLER must name ${NAME} or a file in its layout, got "${selected}"`);
  }
  if (!process.env.MESOS_DEBS) {
    throw new Error("DCOS_INSTALLER requires MESOS_DEBS, because the real frameworks cannot register with the simulated Mesos");
  }
  symlinkSync(resolve(selected), join(folder, NAME));
  jest.replaceProperty(DCOS_INSTALLER, "sha1", createHash("sha1").update(readFileSync(selected)).digest("hex"));
  return `http://packages.example.com/vendor/${NAME}`;
}
