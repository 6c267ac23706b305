import { read, withoutCode } from "../manual";

/** The words of each command that a page prints, in a block for the shell or in a sentence. */
export function commandsOf(page: string): string[][] {
  const text = read(page);
  const linesOf = (language: string) =>
    [...text.matchAll(new RegExp(`^ *\`\`\`${language}\\b.*\n([^]*?)^ *\`\`\`$`, "gm"))].flatMap(([, block]) =>
      block.replaceAll("\\\n", "").split("\n"),
    );

  const typed = linesOf("console").flatMap((line) => /^ *\$ (.*)/.exec(line)?.[1] ?? []);
  const inSentences = [...withoutCode(text).matchAll(/`([^`]+)`/g)].map(([, code]) => code);
  return [...linesOf("sh"), ...typed, ...inSentences].flatMap(commandsIn).flatMap(withRehearsed);
}

/** Splits a line at the shell's operators. Omits comments, and the variables before a program. */
function commandsIn(line: string): string[][] {
  const commands: string[][] = [[]];
  for (const word of line.match(/#.*|(?:'[^']*'|"[^"]*"|[^\s;])+|;/g) ?? []) {
    const current = commands[commands.length - 1];
    if (/^([&|;<>]+$|2>|#)/.test(word)) {
      commands.push([]);
    } else if (current.length > 0 || !/^\w+=/.test(word)) {
      current.push(word.replace(/^(['"])(.*)\1$/, "$2"));
    }
  }
  return commands;
}

/** `local run` starts a further command. */
function withRehearsed(words: string[]): string[][] {
  return words.join(" ").includes("local run -- ") ? [words, words.slice(words.indexOf("--") + 1)] : [words];
}
