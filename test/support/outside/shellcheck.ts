import { spawnSync } from "child_process";
import { writeFileSync } from "fs";
import { join } from "path";
import { inFolder, missingTools } from "../tools";
import { Finding } from "./accepted";
import { once } from "./machines";
import { Script } from "./scripts";

export const missingShellcheck = missingTools("shellcheck");

/** ShellCheck does not judge the text of a quoted here-document, but reads it slowly. */
const withoutHereDocuments = (script: string) => script.replace(/(<<'(END(?:_\d+)?)'\n)[^]*?^\2$/gm, "$1$2");

/** The scripts of similar machines differ only in their numbers and digests, so they have the same findings. */
const withoutNumbers = (script: string) => script.replace(/\b[0-9a-f]{8,}\b|\d+/g, "0");

/** Runs ShellCheck on scripts, each of which must start with a shebang line. */
export function shellcheck(whole: readonly Script[]): Finding[] {
  const shortened = whole.map((script) => ({ ...script, text: withoutHereDocuments(script.text) }));
  const scripts = once(shortened, withoutNumbers);
  return inFolder((folder) => {
    scripts.forEach(({ text }, index) => writeFileSync(join(folder, String(index)), text));
    const files = scripts.map((_, index) => String(index));
    const { status, stdout, stderr } = spawnSync("shellcheck", ["--norc", "--format=json1", ...files], {
      cwd: folder,
      encoding: "utf8",
    });
    if (status !== 0 && status !== 1) {
      throw new Error(`shellcheck: ${stderr}`);
    }
    const { comments } = JSON.parse(stdout) as { comments: Comment[] };
    return comments.map(({ file, line, code, message }) => ({
      finding: `SC${code}`,
      at: scripts[Number(file)].place,
      says: `${message} ${scripts[Number(file)].text.split("\n")[line - 1].trim()}`,
    }));
  });
}

interface Comment {
  readonly file: string;
  readonly line: number;
  readonly code: number;
  readonly message: string;
}
