import { Account } from "./account";
import { Machines } from "./machines";
import { logFile, Options } from "./options";
import { Project } from "./project";
import { Shell } from "./shell";

/** The tools of one phase of a run. They all stop working when the phase's signal aborts. */
export interface Context {
  readonly options: Options;
  readonly shell: Shell;
  readonly project: Project;
  readonly account: Account;
  readonly machines: Machines;
}

export function contextOf(options: Options, signal: AbortSignal): Context {
  const shell = new Shell(logFile(options), signal);
  const project = new Project(options, shell);
  const account = new Account(options.run, options.region, shell, () => project.awsVariables());
  return { options, shell, project, account, machines: new Machines(account, shell) };
}
