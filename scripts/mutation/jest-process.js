/** Starts worker.js on demand, and replaces it after it hangs, crashes, or grows too large. */
const { fork } = require("node:child_process");
const { join } = require("node:path");
const { COPY } = require("./project-copy");

const MOST_MEMORY = 1.5 * 2 ** 30;

/**
 * A test is its position in its file. A request without `tests` runs all of them, and records what they reach. `sources`
 * are the TypeScript files with switches, except entry points.
 *
 * @typedef {{ file: string, sources: string[], tests?: number[], key?: string, hitLimit?: number }} Request
 *
 * @typedef {object} Run
 * @property {number[]} passed
 * @property {{ name: string, tests?: number[] }} [failure] the first one
 * @property {string} [problem] why the run proves nothing
 * @property {Record<string, { hits: number, tests: number[] }>} reach by switch
 * @property {string[]} loadKeys the switches that decide while their module loads
 * @property {number} seconds of CPU time
 * @property {number} duration in milliseconds
 * @property {number} memory in bytes
 */

class JestProcess {
  /** @type {import("node:child_process").ChildProcess | undefined} */
  #child;

  constructor() {
    process.on("exit", () => this.stop());
  }

  /** @type {(request: Request, milliseconds: number) => Promise<Run>} */
  async run(request, milliseconds) {
    if (!this.#child?.connected) {
      const env = { ...process.env, CI: "1", NODE_ENV: "test" };
      this.#child = fork(join(COPY, "scripts/mutation/worker.js"), { cwd: COPY, env, detached: true, stdio: "ignore" });
    }

    let timer;
    const run = await new Promise((resolve) => {
      const giveUp = (problem) => resolve({ problem, passed: [], reach: {}, loadKeys: [], seconds: 0, duration: 0, memory: 0 });
      timer = setTimeout(giveUp, milliseconds, "the file ran out of time");
      this.#child.once("exit", () => giveUp("jest crashed"));
      this.#child.once("message", resolve).send(request);
    });
    clearTimeout(timer);
    this.#child.removeAllListeners("exit");

    if (run.problem !== undefined || run.memory > MOST_MEMORY) {
      this.stop();
    }
    return run;
  }

  /** Also ends the programs that tests have started. */
  stop() {
    if (this.#child?.exitCode === null && this.#child.signalCode === null) {
      process.kill(-this.#child.pid, "SIGKILL");
    }
    this.#child = undefined;
  }
}

module.exports = { JestProcess };
