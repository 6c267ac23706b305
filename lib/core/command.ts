// Every command that a message advises starts with a value of this file. Under `local run`, a plain command would reach the real cluster.
import { CdkAction, cdkWords } from "./project-scripts";
import { IS_REHEARSAL } from "./rehearsal";

/** This key of the context is `true` if the command `local` synthesizes the app. */
export const LOCAL_CONTEXT = "mesos-constructs:local";

/** The name of the library's command. Advice uses `SHORT_COMMAND` or `COMMAND` instead, unless `local run` refuses the command. */
export const PLAIN_COMMAND = "mesos-constructs";

/** The flag keeps npx from fetching a package of the same name outside the project. */
const NPX = "npx --no-install mesos-constructs";

/** The line for a user's shell that makes `PLAIN_COMMAND` work in every project. */
export const ALIAS = `alias ${PLAIN_COMMAND}='${NPX}'`;

/** How users start the command `local`. */
export const LOCAL = `${NPX} local`;

/** How users start a program so that it reaches the same cluster as this process. In a pipe or a list, each such program needs this. */
export function advised(program: string): string {
  return IS_REHEARSAL ? `${LOCAL} run -- ${program}` : program;
}

/** The library's command without npx, for short messages. */
export const SHORT_COMMAND = advised(PLAIN_COMMAND);

/** How users start the library's command. */
export const COMMAND = IS_REHEARSAL ? SHORT_COMMAND : NPX;

/** How users run a subcommand of cdktn or cdktf. It depends on their project, so no deployed text may contain it. */
export function cdkCommand(action: CdkAction, ...args: string[]): string {
  return advised(cdkWords(action, args).join(" "));
}

export const AWS = advised("aws");

/** How users start Terraform for a stack. They go to the stack's folder first, but `local run` works only in the project's folder. */
export function terraformFor(stackId: string): string {
  return IS_REHEARSAL ? advised(`terraform -chdir=cdktf.out/stacks/${stackId}`) : "terraform";
}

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
