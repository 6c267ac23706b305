import { runInThisContext } from "node:vm";

/** Calls a function with a consent. The library runs outside of jest's sandbox, which has its own `process.env`. */
export function accepting<T>(names: readonly string[], action: () => T): T {
  const { env } = runInThisContext("process") as NodeJS.Process;
  env.MESOS_CONSTRUCTS_ACCEPT_LOSS = names.join();
  try {
    return action();
  } finally {
    delete env.MESOS_CONSTRUCTS_ACCEPT_LOSS;
  }
}
