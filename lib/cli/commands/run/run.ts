import { Service } from "../../tasks/service";
import { Task } from "../../tasks/task";

/** Work that `run` starts once: a run of a job, or a command beside an application. */
export interface Run {
  /** The framework that runs it. */
  readonly service: Service;
  /** For messages. It is complete after `start()`. */
  readonly name: string;
  /** Returns an expression for the IDs of its tasks. If the command then disappears, the relay stops the run. */
  start(): Promise<string>;
  /** The tasks whose output the user wants. */
  shown(tasks: readonly Task[]): readonly Task[];
  /** The exit status, or `undefined` while it goes on. */
  result(tasks: readonly Task[]): Promise<number | undefined>;
  /** Ends it, and removes what is left of it. It is safe to repeat. */
  stop(): Promise<void>;
}
