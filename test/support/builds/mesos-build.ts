import { mkdirSync, readFileSync, writeFileSync } from "fs";
import { dirname, join } from "path";
import { output } from "../tools";

/** Writes an executable file and its directories. */
export function putProgram(folder: string, path: string, content: string | Buffer): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content, { mode: 0o755 });
}

/** Replaces a name in an ELF file, which works if the new name has the same length. */
function renamed(file: string, from: string, to: string): Buffer {
  return Buffer.from(readFileSync(file, "latin1").replaceAll(from, to), "latin1");
}

/** A real program that needs libmissing.so.1. */
export function programWithLibrary(): Buffer {
  return renamed("/bin/ls", "libselinux.so.1", "libmissing.so.1");
}

/** A real shared library, renamed to libmissing.so.1. */
export function missingLibrary(): Buffer {
  const [file] = /\/\S+\/libselinux\.so\.1/.exec(output("ldd", ["/bin/ls"])) as RegExpExecArray;
  return renamed(file, "libselinux.so.1", "libmissing.so.1");
}
