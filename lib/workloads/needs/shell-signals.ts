/** Finds a `cmd` whose shell stays the first process of its container. That process ignores SIGTERM, and passes it to no child. */
import { WarningDetails } from "../../core/warning-ids";
import { DefinitionEditor } from "./definition-editor";

/** In these images, `/bin/sh` is BusyBox or Bash, which replace themselves with the last command. The Dash of Debian and Ubuntu does not. */
const WITHOUT_DASH =
  /(^|[/:-])(alpine|busybox|almalinux|amazoncorretto|amazonlinux|centos|fedora|oraclelinux|rockylinux|ubi)(?![a-z])/;

const ESCAPES_QUOTES_AND_COMMENTS = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|(?<=^|\s)#.*/g;
/** Keywords and assignments. */
const BEFORE_PROGRAM = /^(?:\s*(?:if|then|else|elif|do|while|until|command|[{!]|\w+=\S*)(?=\s|$))*\s*/;
const REDIRECTION = /\d*[<>]+&?\s*[^\s;&|()]+/g;
/** A handler of signals, or a command that can hide `exec`, such as a variable or a value that is known after apply. */
const CAN_HANDLE_SIGNALS = /^(trap|eval|source|\.|\$\w+|\$\{\S*\})(\s|$)/;
/** `exec` can run neither `cd` nor an assignment. */
const EXEC_OF_PROGRAM = /^exec\s+(?!cd\s|export\s|\w+=)\S/;

interface Command {
  /** Its words, from the program on. */
  readonly text: string;
  /** Whether it is in a pipeline, or in the background. */
  readonly isForked: boolean;
  /** Whether a further command needs its success. */
  readonly isCondition: boolean;
}

/** Only for the Docker engine. Mesos' own executor sends SIGTERM to all processes of a task. */
export function shellSignalWarning(subject: string, definition: DefinitionEditor): WarningDetails | undefined {
  const { cmd = "", images, dockerParameters } = definition;
  const hasOtherFirstProcess = dockerParameters.some(({ key, value }) => (key === "init" && value !== "false") || key === "pid");
  return hasOtherFirstProcess || !keepsShell(cmd, images[0] ?? "")
    ? undefined
    : {
        id: "cmd-without-exec",
        what: `cmd of ${subject} leaves a shell as the container's first process, so its program gets no SIGTERM and is killed in each release`,
        fix: 'write exec directly before the last program, as in "cd app && A=1 exec serve", or use args',
      };
}

export function keepsShell(cmd: string, image: string): boolean {
  const commands = commandsOf(cmd);
  const last = commands.at(-1);
  // The text of a here-document has its own syntax.
  if (last === undefined || cmd.includes("<<") || commands.some(({ text }) => CAN_HANDLE_SIGNALS.test(text))) {
    return false;
  }
  const hasExec = commands.some(({ text, isForked, isCondition }) => EXEC_OF_PROGRAM.test(text) && !isForked && !isCondition);
  const isReplaced = WITHOUT_DASH.test(image) && !last.isForked && !/^(done|wait)\b/.test(last.text);
  return !hasExec && !isReplaced;
}

function commandsOf(cmd: string): Command[] {
  const plain = cmd
    .replace(ESCAPES_QUOTES_AND_COMMENTS, (text) => (text === "\\\n" || text.startsWith("#") ? "" : "_"))
    .replace(REDIRECTION, "");
  // The separators are at the odd positions.
  const parts = plain.split(/(&&|\|\||[;&|()\n])/);
  return parts.flatMap((part, index) => {
    const text = part.replace(BEFORE_PROGRAM, "");
    const isForked = parts[index - 1] === "|" || ["|", "&"].includes(parts[index + 1]);
    return index % 2 === 1 || text === "" ? [] : { text, isForked, isCondition: parts[index + 1] === "&&" };
  });
}
