import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { existsSync, mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { Readable, Writable } from "stream";

const PROGRAM = "/usr/bin/chromium";

export const MISSING_CHROMIUM = existsSync(PROGRAM) ? [] : ["chromium"];

const OPTIONS = [
  ...["--headless", "--disable-gpu", "--disable-quic", "--no-first-run"],
  ...["--disable-background-networking", "--disable-component-update", "--disable-sync"],
  ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
];

interface Result {
  readonly targetId: string;
  readonly sessionId: string;
  readonly result?: { readonly value: unknown };
}

/** Evaluates JavaScript in a tab, and waits for its promise. */
export type Tab = (expression: string) => Promise<unknown>;

/** A headless browser with an empty profile. Tests control it through pipes, so it opens no port. */
export class Chromium {
  private readonly profile = mkdtempSync(join(tmpdir(), "chromium-"));
  private readonly child: ChildProcess;
  private readonly pending: Array<(result: Result) => void> = [];

  /** @param prefix a command that starts the browser, for example in a different network */
  public constructor(prefix: readonly string[] = []) {
    const [program, ...args] = [
      ...prefix,
      PROGRAM,
      ...OPTIONS,
      `--user-data-dir=${this.profile}`,
      "--remote-debugging-pipe",
      "about:blank",
    ];
    this.child = spawn(program, args, { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
    let rest = "";
    (this.child.stdio[4] as Readable).setEncoding("utf8").on("data", (data) => {
      const messages = (rest + data).split("\0");
      rest = messages.pop() ?? "";
      messages.map((text) => JSON.parse(text)).forEach(({ id, result = {} }) => this.pending[id]?.(result));
    });
  }

  public async open(url: string): Promise<Tab> {
    const { targetId } = await this.call("Target.createTarget", { url });
    const { sessionId } = await this.call("Target.attachToTarget", { targetId, flatten: true });
    return async (expression) =>
      (await this.call("Runtime.evaluate", { expression, awaitPromise: true, returnByValue: true, userGesture: true }, sessionId))
        .result?.value;
  }

  public async stop(): Promise<void> {
    void this.call("Browser.close", {});
    await once(this.child, "exit");
    rmSync(this.profile, { recursive: true, force: true, maxRetries: 5 });
  }

  private call(method: string, params: object, sessionId?: string): Promise<Result> {
    return new Promise((resolve) => {
      const id = this.pending.push(resolve) - 1;
      (this.child.stdio[3] as Writable).write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
  }
}
