import { Check, ensure, Unanswered } from "./checks/check";
import { Context } from "./context";
import { Log } from "./machine-logs";
import { TRAEFIKS } from "./platform/settings";
import { readRequests, Requests, requestsBetween } from "./requests";
import { explanationOf, FailureWithOutput, Interruption } from "./shell";

/** An `unanswered` check cannot be decided in this kind of run. A check is `not run` if the run has not reached it, or if Ctrl-C has stopped it. */
export const OUTCOMES = ["passed", "failed", "unanswered", "not run"] as const;

/** Terraform's progress would displace its errors, and names every machine. */
const PROGRESS_LINE =
  /^.*: (Still \w+\.{3}|\w+ing( state)?\.{3}|\w+ complete after|Provisioning with|Executing: Suppressed).*$/gm;

export interface Result {
  readonly name: string;
  readonly outcome: (typeof OUTCOMES)[number];
  readonly detail: string;
  readonly seconds?: number;
  readonly requests?: Requests;
  readonly logs?: readonly Log[];
}

export interface Observer {
  /** An error fails the check. */
  onStart(check: Check): Promise<void>;
  onResult(result: Result): void;
  /** The logs of the machines, for the text of a failure. */
  logsFor(failure: string): Promise<Log[]>;
}

/** Runs checks in their order. After a failure, it continues as long as the cluster is healthy, so that one run finds several faults. */
export class Scenario {
  private readonly results = new Map<Check, Result>();
  private cluster: "absent" | "healthy" | "broken" = "absent";
  private requests?: Requests;

  public constructor(
    private readonly checks: readonly Check[],
    private readonly context: Context,
    private readonly observer: Observer,
  ) {}

  public async run(): Promise<Result[]> {
    for (const check of this.checks) {
      const result = this.resultWithoutRunning(check) ?? (await this.runCheck(check));
      this.results.set(check, result);
      this.observer.onResult(result);
      if (result.outcome === "failed" && this.cluster === "healthy") {
        await this.context.project.healthyStatus(5).catch(() => (this.cluster = "broken"));
        // The requests that fail until the recovery must not fail the next check too.
        this.requests = await readRequests(this.context).catch(() => this.requests);
      }
    }
    return [...this.results.values()];
  }

  private resultWithoutRunning(check: Check): Result | undefined {
    const { name, needs, blockedBy, emulatorLacks, isRehearsed } = check;
    const { options, shell } = this.context;
    const notRun = (detail: string): Result => ({ name, outcome: "not run", detail });
    if (!this.isSelected(check)) {
      return notRun("--only leaves it out");
    }
    if (shell.signal.aborted) {
      return notRun(shell.signal.reason.message);
    }
    const needed = needs && this.results.get(needs);
    if (needed?.outcome === "failed" || needed?.outcome === "not run") {
      return notRun(`it needs the check "${needed.name}"`);
    }
    if (blockedBy !== undefined && this.results.get(blockedBy)?.outcome === "failed") {
      return notRun(`the check "${blockedBy.name}" has failed`);
    }
    if (options.isLocal && emulatorLacks !== undefined && !isRehearsed) {
      return { name, outcome: "unanswered", detail: `the emulator cannot answer, because ${emulatorLacks}` };
    }
    if (this.cluster === "broken" && check.cluster !== "destroys") {
      return notRun("the cluster has not recovered from an earlier failure");
    }
    return undefined;
  }

  private isSelected(check: Check): boolean {
    const { only } = this.context.options;
    const isNeeded = () => this.checks.some((other) => other.needs === check && this.isSelected(other));
    return only === undefined || only.includes(check.name) || isNeeded();
  }

  private async runCheck(check: Check): Promise<Result> {
    const { name, emulatorLacks } = check;
    const start = Date.now();
    let requests: Requests | undefined;
    const resultOf = (outcome: Result["outcome"], detail: string): Result => {
      return { name, outcome, detail, requests, seconds: (Date.now() - start) / 1000 };
    };
    try {
      await this.observer.onStart(check);
      if (check.cluster === "destroys") {
        this.cluster = "absent";
      }
      const seen = await check.run(this.context);
      if (check.cluster === "creates") {
        this.cluster = "healthy";
      }
      requests = await this.newRequests();
      if (check.losesNoRequest) {
        ensure(
          requests?.failed === 0,
          `requests through ${TRAEFIKS.join(" or ")} have failed`,
          requests?.lastFailures.join("\n"),
        );
      }
      if (this.context.options.isLocal && emulatorLacks !== undefined) {
        return resultOf("unanswered", `it works in the emulator, but ${emulatorLacks}`);
      }
      return resultOf("passed", seen);
    } catch (error) {
      const outcome = this.context.shell.signal.reason instanceof Interruption ? "not run" : "failed";
      requests ??= await this.newRequests().catch(() => undefined);
      const { message } = error as Error;
      if (error instanceof Unanswered) {
        return resultOf("unanswered", message);
      }
      return { ...resultOf(outcome, message), logs: await this.logsOf(error) };
    }
  }

  /** The requests since the last reading, if the client exists. */
  private async newRequests(): Promise<Requests | undefined> {
    if (this.cluster === "absent") {
      return undefined;
    }
    const before = this.requests;
    this.requests = await readRequests(this.context);
    return requestsBetween(before, this.requests);
  }

  private async logsOf(error: unknown): Promise<Log[]> {
    const output = error instanceof FailureWithOutput ? error.output.replace(PROGRESS_LINE, "").trim() : "";
    // The machines that the message names come first, because they are mentioned last.
    const ofMachines = await this.observer
      .logsFor(`${output}\n${(error as Error).message}`)
      .catch((reason) => [{ title: "The machines' logs are unavailable", text: explanationOf(reason) }]);
    return [...(output === "" ? [] : [{ title: "Output", text: output }]), ...ofMachines];
  }
}
