import { execFileSync } from "child_process";
import { built } from "../package/build";
import { blocks, code, section } from "./markdown";

const MAIN = built("build/cli/main.js");

const help = (...command: string[]) => execFileSync(process.execPath, [MAIN, ...command, "--help"], { encoding: "utf8" });

/** The names in the lists of a help text, except in those that list no commands. */
function subcommandsIn(text: string): string[] {
  return text
    .split("\n\n")
    .filter((paragraph) => /^(?!(Global )?Options|Arguments|Examples|To type)[A-Z].*:\n/.test(paragraph))
    .flatMap((list) => [...list.matchAll(/^ {2}(?!help )([a-z-]+)/gm)].map(([, name]) => name));
}

/** The sections of a command's subcommands, and of theirs. */
function sectionsBelow(words: readonly string[], text: string): string[] {
  return subcommandsIn(text).flatMap((name) => {
    const own = help(...words, name);
    return [
      section([...words, name].join(" "), code("text", own.replace(/^Global Options:\n( .*\n)+\n/m, ""))),
      ...sectionsBelow([...words, name], own),
    ];
  });
}

/** The help of `mesos-constructs` and of each of its commands. */
export function commandsPage(): string {
  const overview = help();
  return blocks(
    "# Commands",
    "In your project, type `./mesos` in place of `mesos-constructs`. The end of this overview says what to type without that file.",
    code("text", overview),
    ...sectionsBelow([], overview),
  );
}
