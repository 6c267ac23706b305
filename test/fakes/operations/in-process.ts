import childProcess from "child_process";
import crypto, { KeyObject } from "crypto";
import { EventEmitter } from "events";
import { existsSync, readFileSync, writeSync } from "fs";
import os from "os";
import { PassThrough } from "stream";
import { text } from "stream/consumers";
import timers from "timers/promises";
import { runInThisContext } from "vm";
import { Command } from "commander";
import { createSecretsCommand } from "../../../cli/commands/create-secrets/command";
import { drainCommand } from "../../../cli/commands/drain/command";
import { driftCommand } from "../../../cli/commands/drift/command";
import { mirrorCommand } from "../../../cli/commands/mirror/command";
import { rebootCommand } from "../../../cli/commands/reboot/command";
import { reconfigureCommand } from "../../../cli/commands/reconfigure/command";
import { replaceCommand } from "../../../cli/commands/replace/command";
import { restartCommand } from "../../../cli/commands/restart/command";
import { restoreCommand } from "../../../cli/commands/restore/command";
import { rotateCommand } from "../../../cli/commands/rotate/command";
import { statusCommand } from "../../../cli/commands/status/command";
import { DEFAULT_OUTPUT } from "../../../cli/stacks/stacks";
import { Ended } from "../../support/projects/project";
import { FakeProgram, Invocation } from "../fake-programs";

/** The library runs outside of jest's sandbox, which has its own `process` and `Date`. */
const realGlobals: typeof globalThis = runInThisContext("globalThis");
const { spawnSync } = childProcess;
const { createPrivateKey, X509Certificate } = crypto;

/** The commands that `InProcess` can run. A test can add its own. */
export const COMMANDS = [
  createSecretsCommand,
  drainCommand,
  driftCommand,
  mirrorCommand,
  rebootCommand,
  reconfigureCommand,
  replaceCommand,
  restartCommand,
  restoreCommand,
  rotateCommand,
  statusCommand,
];

const parseCertificate = memoized((pem) => new X509Certificate(pem));
const parseKey = memoized(createPrivateKey);
const keys: KeyObject[] = [];
const opensslOutputs = new Map<string, string>();

/**
 * Runs commands without starting processes for them or for their programs. Pauses take no time, and move the clock instead.
 * Each instance gets the same sequence of cheap keys, so that openssl signs each certificate only once.
 */
export class InProcess {
  /** Runs while a command pauses between two readings of the cluster. */
  public onPause: () => void = () => undefined;

  private usedKeys = 0;
  private runningPrograms = 0;
  private isInterrupted = false;
  private otherListeners: readonly unknown[] = [];

  public constructor(
    private readonly folder: string,
    private readonly programs: Readonly<Record<string, FakeProgram>>,
  ) {}

  /** Like Ctrl-C. The command's listeners for `exit` run, and nothing that it does afterwards reaches a program or the user. */
  public interrupt(): void {
    realGlobals.process
      .listeners("exit")
      .filter((listener) => !this.otherListeners.includes(listener))
      .forEach((listener) => listener(1));
    this.isInterrupted = true;
  }

  public async run(args: readonly string[]): Promise<Ended> {
    // Node.js prints its warnings on the next tick. Those of earlier code, such as a synthesis, are not the command's output.
    await timers.setImmediate();
    const { process } = realGlobals;
    const ended = { status: 0, stdout: "", stderr: "" };
    const [cwd, exitCode] = [process.cwd(), process.exitCode];
    const capture = (name: "stdout" | "stderr") => (data: unknown) => Boolean((ended[name] += this.isInterrupted ? "" : data));
    let now = Date.now();
    const restorers = [
      replaceProperty(childProcess, "spawn", this.spawn.bind(this)),
      replaceProperty(childProcess, "spawnSync", (...call: Parameters<typeof spawnSync>) =>
        call[0] in this.programs ? {} : spawnSync(...call),
      ),
      replaceProperty(crypto, "generateKeyPair", (_type: string, _options: object, done: (error: null, pair: object) => void) =>
        done(null, {
          privateKey: (keys[this.usedKeys++] ??= crypto.generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey),
        }),
      ),
      replaceProperty(crypto, "X509Certificate", parseCertificate),
      replaceProperty(crypto, "createPrivateKey", parseKey),
      replaceProperty(timers, "setTimeout", async () => {
        this.throwIfInterrupted();
        now += 60_000;
        this.onPause();
      }),
      replaceProperty(realGlobals.Date, "now", () => now),
      // Many programs get a private folder, and removing one from a disk can take milliseconds.
      replaceProperty(os, "tmpdir", () => (existsSync("/dev/shm") ? "/dev/shm" : this.folder)),
      // Each program gets a copy of the environment, and the real one is slow to read.
      replaceProperty(process, "env", { ...process.env }),
      replaceProperty(process.stdin, "isTTY", false),
      replaceProperty(process.stdout, "write", capture("stdout")),
      replaceProperty(process.stderr, "write", capture("stderr")),
    ];
    Object.assign(this, { isInterrupted: false, otherListeners: process.listeners("exit") });
    process.chdir(this.folder);
    process.exitCode = 0;
    try {
      const main = new Command().option("--output <folder>", "", DEFAULT_OUTPUT);
      COMMANDS.forEach((command) => main.addCommand(command().exitOverride()));
      await main.parseAsync(args, { from: "user" });
      ended.status = Number(process.exitCode);
    } catch (error) {
      process.stderr.write(`mesos-constructs: ${(error as Error).message}\n`);
      ended.status = 1;
    } finally {
      // After a failure, concurrent actions can still start programs.
      do {
        await timers.setImmediate();
      } while (this.runningPrograms > 0);
      restorers.forEach((restore) => restore());
      process.chdir(cwd);
      process.exitCode = exitCode;
    }
    return this.isInterrupted ? { ...ended, status: 1 } : ended;
  }

  private throwIfInterrupted(): void {
    if (this.isInterrupted) {
      throw new Error("interrupted");
    }
  }

  private spawn(
    name: string,
    args: string[],
    { cwd = this.folder, stdio, env }: Partial<Invocation> & { stdio?: number[] },
  ): EventEmitter {
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
    const child = Object.assign(new EventEmitter(), { stdin, stdout, stderr });
    const run = async () => {
      const input = stdio === undefined ? await text(stdin) : "";
      this.throwIfInterrupted();
      const program = { ...this.programs, openssl }[name] ?? (() => Promise.reject(new Error(`${name} has no fake`)));
      const output = await program({ args, cwd, input, env });
      this.throwIfInterrupted();
      return output;
    };
    const end = async (status: number, stream: PassThrough, output: string) => {
      if (stdio === undefined) {
        stream.write(output);
      } else {
        writeSync(stdio[1], output);
      }
      [stdout, stderr].forEach((each) => each.end());
      await timers.setImmediate();
      ["exit", "close"].forEach((event) => child.emit(event, status));
      this.runningPrograms--;
    };
    this.runningPrograms++;
    void run().then(
      (output) => end(0, stdout, output),
      ({ message }: Error) => end(1, stderr, message),
    );
    return child;
  }
}

const openssl: FakeProgram = ({ args }) => {
  const contents = args.map((arg) => (arg.startsWith("/") && existsSync(arg) ? readFileSync(arg, "utf8") : arg));
  const key = contents.join(" ").replace(/-set_serial \S+|Mesos cluster \w+/g, "");
  if (!opensslOutputs.has(key)) {
    const { status, stdout, stderr } = spawnSync("openssl", args, { encoding: "utf8" });
    if (status !== 0) {
      throw new Error(stderr);
    }
    opensslOutputs.set(key, stdout);
  }
  return String(opensslOutputs.get(key));
};

/** Caches the results of a parser. The returned function also works with `new`. */
function memoized(parse: (pem: string) => object): (pem: string) => object {
  const known = new Map<string, object>();
  return function (pem) {
    return known.set(pem, known.get(pem) ?? parse(pem)).get(pem) as object;
  };
}

/** Replaces a property, and returns a function that restores it. */
function replaceProperty<Target extends object>(target: Target, name: keyof Target, value: unknown): () => void {
  const before = target[name];
  Object.assign(target, { [name]: value });
  return () => Object.assign(target, { [name]: before });
}
