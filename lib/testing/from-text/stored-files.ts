import { SynthesizedFile } from "../machine-contents";
import { naturalCompare } from "../names";
import { readFile, splitShellWords, withOwners } from "./cloud-config";

/** A shell command with its here-document. */
interface Command {
  readonly words: readonly string[];
  readonly input: string;
}

/** Commands that write files: as text, as text without the last line break, or from base64. */
const PUT: Readonly<Record<string, (input: string) => { readonly content: string; readonly encoding?: "b64" }>> = {
  put: (content) => ({ content }),
  put_end: (input) => ({ content: input.replace(/\n$/, "") }),
  put_base64: (input) => ({ content: input.trimEnd(), encoding: "b64" }),
};

/** Reads the object with the files that are too large for user data. */
export function readStoredFiles(text: string): SynthesizedFile[] {
  const commands = readCommands(text);
  const files = commands
    .flatMap(({ words: [command, mode, path], input }) =>
      command in PUT ? readFile({ path, mode, ...PUT[command](input) }) : [],
    )
    .sort((a, b) => naturalCompare(a.path, b.path));
  return withOwners(
    files,
    commands.map(({ words }) => words),
  );
}

function readCommands(script: string): Command[] {
  const lines = script.split("\n");
  const commands: Command[] = [];
  for (let at = 0; at < lines.length; at++) {
    const document = /^(.*) <<'(END(?:_\d+)?)'$/.exec(lines[at]);
    const end = document === null ? at : lines.indexOf(document[2], at);
    const input = lines.slice(at + 1, end).map((line) => `${line}\n`);
    commands.push({ words: splitShellWords(document?.[1] ?? lines[at]), input: input.join("") });
    at = end;
  }
  return commands;
}
