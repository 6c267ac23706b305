import { StdioOptions } from "node:child_process";
import { stripVTControlCharacters } from "node:util";
import { printable } from "./escape";
import { LineSplitter } from "./line-splitter";
import { writeText } from "./output";
import { Sink } from "./streams";

/** For a program that reads the user's answers itself. Pass its output to `dialogSink()`. */
export const DIALOG_STREAMS: StdioOptions = ["inherit", "pipe", "pipe"];

/** Inquirer, which asks the questions of cdktn, shows the cursor again after an answer. */
const SHOW_CURSOR = "\x1b[?25h";
const LINE_END = /(?<=\n|\p{Cc}\[\?25h)/u;

/** Bold, underline, and the colors of a plan. None of them hides text. */
// eslint-disable-next-line no-control-regex
const COLOR = /(\x1b\[(?:[014]|3[1-69]|90)m)/;

function hasQuestion(text: string): boolean {
  return process.stdin.isTTY && /^\? /m.test(stripVTControlCharacters(text));
}

/** Shows a program's questions at once and unchanged, because they redraw themselves. All other output goes to `onLine`. */
export function dialogSink(onLine: (line: string) => void): Sink {
  let isAsking = false;
  const route = (piece: string) => {
    if (isAsking || hasQuestion(piece)) {
      writeText("stdout", piece);
      isAsking = !piece.endsWith(SHOW_CURSOR);
    } else {
      onLine(piece.replace(/\r?\n$/, ""));
    }
  };

  const lines = new LineSplitter(route, Infinity, "utf8", LINE_END);
  return {
    write: (data) => {
      lines.write(data);
      // A question does not end with a line break.
      if (isAsking || hasQuestion(data.toString())) {
        lines.flush();
      }
    },
    flush: () => lines.flush(),
  };
}

/** Like `print()` for one line, but a terminal gets its colors. */
export function printColored(line: string): void {
  const keepsColors = process.stdout.isTTY && COLOR.test(line);
  const pieces = line.split(COLOR).map((piece) => (keepsColors && COLOR.test(piece) ? piece : printable(piece)));
  writeText("stdout", `${pieces.join("")}${keepsColors ? "\x1b[0m" : ""}\n`);
}
