import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const directories: string[] = [];
afterAll(() => directories.forEach((directory) => rmSync(directory, { recursive: true })));

/** Creates a directory with these files. It is deleted after the last test of the test file. */
export function savedDirectory(files: Readonly<Record<string, string | Buffer>>): string {
  const directory = mkdtempSync(join(tmpdir(), "user-files-"));
  directories.push(directory);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
  return directory;
}

export function savedFile(name: string, content: string | Buffer): string {
  return join(savedDirectory({ [name]: content }), name);
}

/** How editors and shells save text. */
export const ENCODINGS: ReadonlyArray<[string, (text: string) => Buffer]> = [
  ["UTF-8", (text) => Buffer.from(text)],
  ["UTF-8 with a byte-order mark", (text) => Buffer.from(`\uFEFF${text}`)],
  ["UTF-8 with Windows line ends", (text) => Buffer.from(text.replace(/\n/g, "\r\n"))],
  ["UTF-8 with carriage returns as line ends", (text) => Buffer.from(text.replace(/\n/g, "\r"))],
  ["UTF-16 from PowerShell", (text) => Buffer.from(`\uFEFF${text.replace(/\n/g, "\r\n")}`, "utf16le")],
  ["UTF-16BE with a byte-order mark", (text) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
];
