import { shellQuote } from "../../lib/machine/files/formats";

/** The end of a shell script. It runs the script's arguments as root, whoever has logged in. */
export const EXEC_AS_ROOT = '[ "$(id -u)" -eq 0 ] && exec "$@"; exec sudo -n "$@"';

/** A command line that runs a command as root. */
export function asRoot(words: readonly string[]): string {
  return ["sh", "-c", EXEC_AS_ROOT, "sh", ...words].map(shellQuote).join(" ");
}
