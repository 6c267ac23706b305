import { parseJson } from "../../../lib/core/parse-json";
import { HttpCall, Undo } from "../../tasks/relay-messages";
import { Answer, answerOf, Service } from "../../tasks/service";
import { Task } from "../../tasks/task";
import { UnknownResult } from "./result";

/** Work that `run` starts once: a run of a job, or a command beside an application. */
export interface Run {
  /** The framework that runs it. */
  readonly service: Service;
  /** For messages. It is complete after `start()`. */
  readonly name: string;
  /** How a relay stops it if the command disappears. It is complete after `start()`. */
  readonly undo: Pick<Undo, "method" | "path" | "statePath">;
  /** Returns an expression for the IDs of its tasks. */
  start(undo: Undo): Promise<string>;
  /** The tasks whose output the user wants. */
  shown(tasks: readonly Task[]): readonly Task[];
  /** The exit status, or `undefined` while it can go on. Call it if none of the shown tasks runs. */
  result(tasks: readonly Task[]): Promise<number | undefined>;
  /** Ends it, and removes what is left of it. It is safe to repeat. */
  stop(): Promise<void>;
}

/** Sends the request that starts a run. Without a clear answer, it can have succeeded. */
export async function requestStart({ service, name }: Run, path: string, call: HttpCall): Promise<Answer> {
  const unknown = (reason: string) => new UnknownResult(name, `${service.name} can have started it (${reason})`);
  const answer = await service
    .send(path, call)
    .then(answerOf)
    .catch(({ message }: Error) => Promise.reject(unknown(message)));
  if (answer.status >= 500) {
    throw unknown(`HTTP ${answer.status}`);
  }
  if (answer.status < 300 && parseJson(String(answer.body)) === undefined) {
    throw unknown("its answer is not valid JSON");
  }
  return answer;
}
