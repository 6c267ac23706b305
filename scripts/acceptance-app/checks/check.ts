import { Context } from "../context";
import { FailureWithOutput } from "../shell";

/** One row of the report. */
export interface Check {
  /** As in the option `--only`. */
  readonly name: string;
  /** The earlier check that must have worked. */
  readonly needs?: Check;
  /** An earlier check that `--only` can leave out, but whose failure prevents this one. */
  readonly blockedBy?: Check;
  /** Why the emulator cannot answer the check. With `local`, it then never passes. */
  readonly emulatorLacks?: string;
  /** Whether such a check still runs with `local`, where it can only fail. That tests the check itself. */
  readonly isRehearsed?: boolean;
  /** Whether the manual promises that no request fails meanwhile. Otherwise, failed requests are only counted. */
  readonly losesNoRequest?: boolean;
  /** Whether the cluster and its client exist only after the check, or only before it. */
  readonly cluster?: "creates" | "destroys";
  /** Returns what it has seen, or throws an error. */
  run(context: Context): Promise<string>;
}

/** A check can neither confirm nor refute its claim. The message says why. */
export class Unanswered extends Error {}

/** @param evidence what the report shows beside the failure */
export function ensure(condition: unknown, failure: string, evidence: unknown = ""): asserts condition {
  if (!condition) {
    throw new FailureWithOutput(failure, typeof evidence === "string" ? evidence : JSON.stringify(evidence, undefined, 2));
  }
}
