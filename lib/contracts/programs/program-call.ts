import { asciiJson } from "../../machine/files/formats";
import { OperatingSystem } from "../../machine/operating-system";

/** A run of a Python program on a machine. */
export interface ProgramCall {
  /** Text of the program, for Python 2.7 and 3. */
  readonly program: string;
  /** Arguments of letters, digits, dashes, dots, and slashes. */
  readonly args?: readonly string[];
  /** The value that the program reads as JSON from standard input, or a placeholder for that JSON. Called during synthesis. */
  readonly input: () => object | string;
  /** A file without which the call is a no-op. */
  readonly onlyWith?: string;
  /** Consecutive fields of the input that many calls have, such as the addresses of an API. */
  readonly common?: object;
  /** Whether references in the input can have values of any size. @default false */
  readonly canGrow?: boolean;
}

/** The shell script that runs a program. */
export function scriptFor({ program, args = [], input, onlyWith }: ProgramCall, { _facts: { python } }: OperatingSystem): string {
  const value = input();
  const guard = onlyWith === undefined ? "" : `[ -e ${onlyWith} ] || exit 0\n`;
  return `${guard}exec ${[python, "/dev/fd/3", ...args].join(" ")} 3<<'PROGRAM' <<'INPUT'
${program.trimEnd()}
PROGRAM
${typeof value === "string" ? value : asciiJson(value)}
INPUT
`;
}
