import { execFileSync } from "child_process";
import { built } from "../build";
import { blocks, code, section } from "./markdown";

const MAIN = built("build/cli/main.js");

const help = (...command: string[]) => execFileSync(process.execPath, [MAIN, ...command, "--help"], { encoding: "utf8" });

/** The sections of a command's subcommands, and of theirs. */
function sectionsBelow(words: readonly string[], text: string): string[] {
  const names = [...(text.split("\nCommands:")[1] ?? "").matchAll(/^ {2}(?!help )([a-z-]+)/gm)].map(([, name]) => name);
  return names.flatMap((name) => {
    const own = help(...words, name);
    return [
      section([...words, name].join(" "), code("text", own.split("Global Options:")[0])),
      ...sectionsBelow([...words, name], own),
    ];
  });
}

/** The help of `mesos-constructs` and of each of its commands. */
export function commandsPage(): string {
  const overview = help();
  return blocks(
    "# Commands",
    "Run them in your project with `npx --no-install mesos-constructs`.",
    code("text", overview),
    ...sectionsBelow([], overview),
  );
}
