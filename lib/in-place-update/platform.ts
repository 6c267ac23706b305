import { COMMAND } from "../core/command";
import { shellQuote } from "../machine/files/formats";
import { OperatingSystem } from "../machine/operating-system";
import { Architecture } from "../machine/placeholders";
import { shellLibrary } from "./preamble";

/** What the stack says about the machine that a script will find, besides its operating system. */
export interface ExpectedMachine {
  readonly architecture: Architecture;
  readonly isInstance: boolean;
}

export const PLATFORM_FUNCTIONS = shellLibrary("update/platform.sh");

const PROCESSORS: Readonly<Record<Architecture, string>> = { amd64: "x86_64", arm64: "aarch64" };

/** The commands that begin an update, unless the machine cannot run the stack's software. */
export function beginOnPlatform({ name, version }: OperatingSystem, { architecture, isInstance }: ExpectedMachine): string[] {
  const fix = isInstance ? `set a matching image and run ${COMMAND} replace` : "upgrade or reinstall the host";
  return [
    `SYSTEM=${name.toLowerCase()}-${version}`,
    `PROCESSOR=${PROCESSORS[architecture]}`,
    `PLATFORM_FIX=${shellQuote(fix)}`,
    PLATFORM_FUNCTIONS,
    // The check of an adopted host can exit in `begin`.
    "check_platform",
    "begin",
    "record_platform",
  ];
}
