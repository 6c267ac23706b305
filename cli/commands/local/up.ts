import { realpathSync, statSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { Failure } from "../../failure";
import { BARE_COMMAND, LOCAL } from "../../launcher";
import { tryProcess } from "../../subprocess/subprocess";
import { confirm } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { withProgress, withReminders, withStateOnFailure } from "../../terminal/progress";
import { CACHE, Emulator } from "./emulator";
import { Engine, lastLines } from "./engine";
import { printOverview } from "./overview";
import { progressOf } from "./progress";
import { inGibibytes, lastSynthesis, Synthesis } from "./synthesize";
import { Workspace } from "./workspace";

export interface UpOptions {
  readonly packages?: string;
  readonly image?: string;
  readonly deploy: boolean;
  readonly ignoreMemory?: boolean;
  readonly yes?: boolean;
}

/** This file has the process ID of an `up` that has not finished. */
const UNFINISHED = "unfinished";
const BOOT_MINUTES = 30;

export async function up(options: UpOptions): Promise<void> {
  const workspace = new Workspace();
  if (workspace.hasJoined) {
    throw new Failure(
      `this project uses the local cluster of ${workspace.platform}`,
      `deploy with ${LOCAL} run -- npm run deploy, or leave that cluster with ${LOCAL} down`,
    );
  }

  const emulator = new Emulator(workspace);
  const cli = cdkOf(workspace);
  const saved = workspace.savedSettings;
  const chosen = { packages: options.packages && folderOf(options.packages), image: options.image };
  const engine = await Engine.find(saved?.engine);
  if (!(await wasInterrupted(workspace)) && saved !== undefined && (await emulator.isRunning(engine))) {
    const changed = (["packages", "image"] as const).find((name) => (chosen[name] ?? saved[name]) !== saved[name]);
    if (changed !== undefined) {
      throw new Failure(`the local cluster already runs without --${changed} ${options[changed]}`, `run ${LOCAL} down first`);
    }
    await synthesize(workspace, cli);
  } else {
    await emulator.remove(engine);
    await workspace.create({ ...chosen, ignoreMemory: options.ignoreMemory, engine: engine.words.join(" ") });
    workspace.write(UNFINISHED, String(process.pid));
    try {
      await start(workspace, engine, await synthesize(workspace, cli), options.yes);
    } catch (error) {
      await emulator.remove(engine);
      throw error;
    }
  }
  const state = `The local machines keep running. Look at them with \`${LOCAL} list\`, try again with \`local up\`, or remove them with \`local down\`.`;
  await withStateOnFailure(state, async () => options.deploy && deploy(workspace, cli)).finally(() =>
    workspace.write(UNFINISHED, ""),
  );
  await printOverview(workspace);
  print(`
Only commands after "local run --" reach this cluster. All others still reach your real one.
  ${LOCAL} run -- ${BARE_COMMAND} status
  ${LOCAL} run -- ${cli} deploy
  ${LOCAL} down`);
}

/** The state of an interrupted first deployment can lack resources, so the next `up` starts afresh. */
async function wasInterrupted(workspace: Workspace): Promise<boolean> {
  const id = workspace.read(UNFINISHED);
  if (id !== "" && /\blocal\b.* up\b/.test(String((await tryProcess("ps", () => ["-ww", "-o", "args=", "-p", id])).stdout))) {
    throw new Failure(`local up already runs for this project, as process ${id}`, "wait for it, or stop it");
  }
  return id !== "";
}

function folderOf(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true || realpathSync(path).includes(":")) {
    throw new Failure(
      `--packages must be an existing folder, without a colon in its path, got ${path}`,
      "name the one with your .deb files",
    );
  }
  return realpathSync(path);
}

function cdkOf(workspace: Workspace): string {
  const found = ["cdktn", "cdktf"].find((name) => workspace.find(name));
  if (found === undefined) {
    throw new Failure(
      `cdktn is not installed in ${workspace.project}`,
      "run the command in your project's folder, or install cdktn-cli there",
    );
  }
  return found;
}

async function synthesize(workspace: Workspace, cli: string): Promise<Synthesis> {
  await step(workspace, [cli, "synth"]);
  const synthesis = lastSynthesis(workspace) as Synthesis;
  const { size, differences } = synthesis;
  print(`Machines: ${size.count}, with about ${inGibibytes(size.bytes)} of memory before any tasks. Unlike on AWS:`);
  differences.forEach((each) => print(`- ${each}`));
  return synthesis;
}

async function start(workspace: Workspace, engine: Engine, { needs }: Synthesis, yes?: boolean): Promise<void> {
  const isKnown = (await engine.try("volume", "inspect", CACHE)).status === 0;
  const notice =
    "The machines run in a privileged container, so their software can become root on this computer. Run only stacks that you trust.";
  await confirm([notice, engine.warning ?? []].flat().join("\n"), yes || isKnown);
  const emulator = new Emulator(workspace);
  await emulator.start(engine);
  await withReminders("fetching the machines' software", () => emulator.configure(engine, needs));
}

async function deploy(workspace: Workspace, cli: string): Promise<void> {
  const emulator = new Emulator(workspace);
  try {
    print(`The log of the deployment: ${workspace.path("deploy.log")}`);
    // Terraform mostly waits for AWS.
    await step(workspace, [cli, "deploy", "*", "--auto-approve", "--skip-synth", "--terraform-parallelism=30"]);
    await withReminders("checking the boot of each machine", () => waitForBoots(emulator, lastSynthesis(workspace) as Synthesis));
  } catch (error) {
    const failedBoots = (await emulator.machines()).flatMap(({ hostname, problem }) =>
      problem === null ? [] : `${hostname}:\n${problem}`,
    );
    const causes = [(error as Error).message, failedBoots[0], (await emulator.failedDownloads())?.message];
    throw new Error(causes.filter(Boolean).join("\n\n"), { cause: error });
  }
}

/** Terraform waits only for machines with `access`. */
async function waitForBoots(emulator: Emulator, { size }: Synthesis): Promise<void> {
  for (const end = Date.now() + BOOT_MINUTES * 60_000; ; await setTimeout(1000)) {
    const machines = await emulator.machines();
    const [failed, booting] = ["failed", "booting"].map((state) => machines.find((each) => each.state === state));
    if (failed !== undefined) {
      throw new Error(`the boot of ${failed.hostname} has failed`);
    }
    if (machines.length < size.count) {
      throw new Failure(`only ${machines.length} of ${size.count} machines exist`, "remove overrides of the instances' tag Name");
    }
    if (booting === undefined) {
      return;
    }
    if (Date.now() > end) {
      throw new Error(`${booting.hostname} has not booted after ${BOOT_MINUTES} minutes`);
    }
  }
}

/** Runs a command in the workspace. Its output goes to a log, and to the user only after a failure. */
async function step(workspace: Workspace, words: readonly string[]): Promise<void> {
  const { cwd, env } = workspace.prepare();
  const [name, log] = [`${words[0]} ${words[1]}`, `${words[1]}.log`];
  const progress = (seconds: number) => progressOf(workspace.read(log), seconds);
  // With CI, the CLI prints lines instead of repainting the screen.
  const options = { cwd, env: { ...env, CI: "true", FORCE_COLOR: "0", DISABLE_VERSION_CHECK: "1" }, seconds: Infinity };
  const logged = () => ["-c", 'exec "$@" > "$0" 2>&1', workspace.path(log), ...words];
  const { status } = await withProgress(`running ${name}`, 20, progress, () => tryProcess("sh", logged, options));
  if (status !== 0) {
    const text = stripVTControlCharacters(workspace.read(log));
    // The CLI repeats the error of `local synthesize` between texts of its own.
    const [, own] = /mesos-constructs: (?!the app has failed)(.*)/.exec(words[1] === "synth" ? text : "") ?? [];
    throw new Error(
      own ?? `${name} failed:\n${lastLines(text, 40)}${words[1] === "synth" ? "" : `\nAll output: ${workspace.path(log)}`}`,
    );
  }
}
