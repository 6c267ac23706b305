// The boundary between a command and its computer. Code outside of a `SimulatedProcess` keeps the real functions.
import childProcess from "child_process";
import fs from "fs";
import os from "os";
import readline from "readline";
import timers from "timers/promises";
import zlib from "zlib";
import { ROOT } from "./computer";
import { current, SimulatedProcess } from "./process";
import { remembering } from "./remembering";

/** Changes the real process for good, so the simulation needs one of its own. */
export function installBoundary(): void {
  const realProcess = process;
  Object.defineProperty(globalThis, "process", { get: () => current.getStore()?.global ?? realProcess });
  redirect(childProcess, "spawn", (own, ...call: Parameters<SimulatedProcess["spawn"]>) => own.spawn(...call));
  redirect(childProcess, "spawnSync", () => ({ stdout: "" }));
  redirect(os, "tmpdir", () => `${ROOT}/tmp`);
  redirect(os, "hostname", ({ computer }) => computer.name);
  redirect(os, "userInfo", () => ({ username: "operator" }));
  redirect(readline, "createInterface", (own) => {
    const terminal = {
      on: () => terminal,
      close: () => undefined,
      question: (_: string, answer: (text: string) => void) => void own.ask().then(answer, () => answer("")),
    };
    return terminal;
  });
  installTime();
  installFiles();
  rememberReports();
}

function redirect<Args extends unknown[]>(
  module: object,
  name: string,
  simulated: (own: SimulatedProcess, ...args: Args) => unknown,
  applies: (...args: Args) => boolean = () => true,
): void {
  const real = Reflect.get(module, name);
  Reflect.set(module, name, (...args: Args) => {
    const own = current.getStore();
    return own !== undefined && applies(...args) ? simulated(own, ...args) : real(...args);
  });
}

function installTime(): void {
  const clear = (_: SimulatedProcess, timer?: { clear(): void }) => timer?.clear();
  redirect(globalThis, "setTimeout", (own, action: () => void, delay: number) => own.startTimer(delay, action, false));
  redirect(globalThis, "setInterval", (own, action: () => void, delay: number) => own.startTimer(delay, action, true));
  redirect(globalThis, "clearTimeout", clear);
  redirect(globalThis, "clearInterval", clear);
  redirect(timers, "setTimeout", (own, delay: number) => own.pause(delay));
  redirect(Date, "now", ({ now }) => Math.floor(now * 1000));
  globalThis.Date = new Proxy(Date, {
    construct: (RealDate, args) => Reflect.construct(RealDate, args.length === 0 ? [Date.now()] : args),
  });
}

function installFiles(): void {
  const isSimulated = (path: unknown) => typeof path === "string" && (path.startsWith(ROOT) || !path.startsWith("/"));
  const onFiles = <Rest extends unknown[]>(
    name: string,
    simulated: (own: SimulatedProcess, path: string, ...rest: Rest) => unknown,
  ) => redirect<[string, ...Rest]>(fs, name, simulated, (...args) => isSimulated(args[0]));
  const read = ({ computer }: SimulatedProcess, path: string, encoding?: string) => {
    const content = computer.read(path);
    if (content === undefined) {
      throw Object.assign(new Error(`ENOENT: no such file or directory, open '${path}'`), { code: "ENOENT" });
    }
    return encoding === undefined ? Buffer.from(content) : content;
  };
  const write = (own: SimulatedProcess, path: string, content: unknown) => {
    if (!own.hasEnded) {
      own.computer.write(path, String(content));
    }
  };
  const remove = (own: SimulatedProcess, path: string) => {
    if (!own.hasEnded) {
      own.computer.remove(path);
    }
  };
  let folders = 0;
  rememberPrograms();
  onFiles("readFileSync", read);
  onFiles("writeFileSync", write);
  onFiles("rmSync", remove);
  onFiles("renameSync", (own, from, to: string) => {
    write(own, to, own.computer.read(from));
    remove(own, from);
  });
  onFiles("existsSync", ({ computer }, path) => computer.read(path) !== undefined);
  onFiles("statSync", ({ computer }, path) => (computer.read(path) === undefined ? undefined : { mtimeMs: 1 }));
  onFiles("mkdtempSync", (_, prefix) => `${prefix}${++folders}`);
  onFiles("mkdirSync", () => undefined);
  onFiles("openSync", (_, path) => path);
  onFiles("closeSync", () => undefined);
}

/** The commands read the same shell programs for each script. */
function rememberPrograms(): void {
  const { readFileSync } = fs;
  const read = remembering((path) => readFileSync(path, "utf8"));
  redirect(
    fs,
    "readFileSync",
    (_, path: string) => read(path),
    (path) => String(path).endsWith(".sh"),
  );
}

/** Most reports repeat, and zlib is slow to start. */
function rememberReports(): void {
  const { inflateSync } = zlib;
  const inflated = remembering((text) => inflateSync(Buffer.from(text, "latin1")).toString());
  redirect(zlib, "inflateSync", (_, data: Buffer) => Buffer.from(inflated(data.toString("latin1"))));
}
