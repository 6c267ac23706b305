// Every command that a message advises starts with a value of this file. Under `local run`, a plain command would reach the real cluster.
import { CdkAction, cdkWords } from "./project-scripts";
import { IS_REHEARSAL } from "./rehearsal";

/** This key of the context is `true` if the command `local` synthesizes the app. */
export const LOCAL_CONTEXT = "mesos-constructs:local";

/** The name of the library's command. Advice uses `SHORT_COMMAND` or `COMMAND` instead, unless `local run` refuses the command. */
export const PLAIN_COMMAND = "mesos-constructs";

/** The flag keeps npx from fetching a package of the same name outside the project. */
export const NPX = "npx --no-install mesos-constructs";

/** The starts of advised commands. `launcher` is a project's shorter way to start the library's command. */
export function commandStarts(launcher?: string) {
  const LOCAL = `${launcher ?? NPX} local`;
  const advised = (program: string) => (IS_REHEARSAL ? `${LOCAL} run -- ${program}` : program);
  const SHORT_COMMAND = advised(launcher ?? PLAIN_COMMAND);

  return {
    /** How users start the command `local`. */
    LOCAL,
    /** How users start a program so that it reaches the same cluster as this process. In a pipe or a list, each such program needs this. */
    advised,
    /** The library's command without npx, for short messages. */
    SHORT_COMMAND,
    /** How users start the library's command. */
    COMMAND: IS_REHEARSAL ? SHORT_COMMAND : (launcher ?? NPX),
    AWS: advised("aws"),
    /** How users run a subcommand of cdktn or cdktf. It depends on their project, so no deployed text may contain it. */
    cdkCommand: (action: CdkAction, ...args: string[]) => advised(cdkWords(action, args).join(" ")),
    /** How users start Terraform for a stack. They go to the stack's folder first, but `local run` works only in the project's folder. */
    terraformFor: (stackId: string) => (IS_REHEARSAL ? advised(`terraform -chdir=cdktf.out/stacks/${stackId}`) : "terraform"),
  };
}

// A stack must not depend on the project's launcher, because a changed text can restart services.
// The commands take their advice from cli/launcher.ts instead.
export const { advised, SHORT_COMMAND, COMMAND, AWS, cdkCommand, terraformFor } = commandStarts();

/** The forms in which the messages of `programs/` advise a command. */
const ADVICE_IN_PROGRAM = new RegExp(
  `${NPX}|(?<=(?:and|[,;]) run |(?:run|with): )(mesos-constructs|cdktn|terraform|aws|ssh)(?= )`,
  "g",
);

/** The source of a program, whose advice reaches the same cluster as this process. Real machines get the source unchanged. */
export function withAdvisedCommands(source: string): string {
  // Only shell programs on the user's computer advise Terraform, and they run in the stack's folder.
  const start = (_: string, program = "mesos-constructs") =>
    program === "terraform" ? terraformFor('$(basename "$PWD")') : advised(program);
  return IS_REHEARSAL ? source.replace(ADVICE_IN_PROGRAM, start) : source;
}
