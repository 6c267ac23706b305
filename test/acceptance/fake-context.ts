import { Account } from "../../scripts/acceptance-app/account";
import { Context } from "../../scripts/acceptance-app/context";
import { Options } from "../../scripts/acceptance-app/options";
import { RUN_TAG } from "../../scripts/acceptance-app/platform/settings";
import { FailureWithOutput } from "../../scripts/acceptance-app/shell";

export const RUN = "run-0123456789";
export const ACCOUNT = "123456789012";
export const OWN_TAGS = [{ Key: RUN_TAG, Value: RUN }];
export const PLACE = {
  run: RUN,
  account: ACCOUNT,
  region: "eu-west-1",
  zones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
  usesDebian: false,
};

export interface Fakes {
  readonly options?: Partial<Options>;
  /** The answer to each operation of the AWS CLI, or a function that gets its input. All other operations are denied. */
  readonly aws?: Record<string, unknown>;
  readonly project?: object;
  readonly machines?: object;
  readonly signal?: AbortSignal;
}

/** A context without programs and without pauses. A wait times out after three readings. */
export function fakeContext({ options, aws = {}, project, machines, signal = new AbortController().signal }: Fakes): Context {
  const shell = {
    signal,
    pause: async () => undefined,
    async run([, service, operation, ...rest]: readonly string[]) {
      const answer = aws[`${service} ${operation}`];
      if (answer === undefined) {
        throw new FailureWithOutput(`aws ${service} ${operation} exited with 254`, "AccessDenied");
      }
      return JSON.stringify((typeof answer === "function" ? answer(JSON.parse(String(rest.at(-1)))) : answer) ?? {});
    },
    async waitFor(goal: string, _: number, read: () => Promise<unknown>) {
      return (
        (await read()) || (await read()) || (await read()) || Promise.reject(new Error(`timed out while waiting for ${goal}`))
      );
    },
  };
  return {
    options: { run: RUN, account: ACCOUNT, region: "eu-west-1", isLocal: false, timeLimit: 1, ...options },
    account: new Account(RUN, "eu-west-1", shell, async () => ({})),
    project: { deploy: async () => undefined, healthyStatus: async () => ({}), ...project },
    shell,
    machines,
  } as unknown as Context;
}
