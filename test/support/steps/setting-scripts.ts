import { spawn } from "child_process";
import { once } from "events";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { text } from "stream/consumers";
import { TerraformStack } from "cdktf";
import { FAKE_CLOCK } from "../../fakes/fake-clock";
import { Synthesized } from "../cluster";
import { ASCII_LOCALE, pythonPath } from "../programs/pythons";
import { runEach } from "../programs/run-each";
import { scriptParts } from "./run-step";

/** The scripts that a stack uses to configure running clusters, as Terraform would send them. */
export interface SettingScripts {
  /** The scripts that apply settings, keyed by construct path below the stack. */
  readonly values: Record<string, string>;
  /** The scripts that remove settings, keyed by the name that plans show. */
  readonly removals: Record<string, string>;
  /** The values that a plan shows, keyed by construct path. */
  readonly triggers: Record<string, Record<string, string>>;
}

interface Step {
  readonly triggers: Record<string, string>;
  readonly provisioner: ReadonlyArray<{ readonly "remote-exec": { readonly inline: readonly string[] } }>;
  readonly for_each: Record<string, string>;
}

export function settingScripts(stack: TerraformStack): SettingScripts {
  const synthesized = Synthesized.of(stack);
  const steps = Object.entries(synthesized.resources("null_resource"))
    .map(([path, step]) => [/(.*)\/setting\/values\/Resource$/.exec(path)?.[1] ?? "", step as unknown as Step] as const)
    .filter(([path]) => path !== "");
  const settings = Object.entries(synthesized.resources("terraform_data")).flatMap(([path, step]) =>
    path.endsWith("/settings/Resource") ? [step as unknown as Step] : [],
  );
  const removals = settings.flatMap((step) =>
    Object.entries(step.for_each).map(([key, input]) => [
      unescaped(key),
      script(step).replace("${self.output.input}", () => unescaped(input)),
    ]),
  );
  return {
    values: Object.fromEntries(steps.map(([path, step]) => [path, script(step)])),
    triggers: Object.fromEntries(steps.map(([path, { triggers }]) => [path, triggers])),
    removals: Object.fromEntries(removals) as Record<string, string>,
  };
}

function script({ provisioner }: Step): string {
  return unescaped(provisioner[provisioner.length - 1]["remote-exec"].inline[0]);
}

function unescaped(template: string): string {
  return template.replace(/([$%])\1\{/g, "$1{");
}

/** Splits a script into its program and the program's input. */
export function partsOf(script: string): {
  program: string;
  input: Record<string, unknown> & { masters: Record<string, unknown> };
} {
  const { program, input } = scriptParts(script);
  return { program, input: JSON.parse(input) as { masters: Record<string, unknown> } };
}

export interface LocalRun {
  readonly status: number;
  /** The lines of output, without the prefix `mesos-constructs: `. */
  readonly lines: string[];
}

/** Overrides for a local run. `input` is merged into the program's input, and `masters` into its field `masters`. */
interface RunOptions {
  readonly input?: object;
  readonly masters?: object;
}

/** Returns a script's program and its input, redirected to local masters. */
function localPartsOf(
  script: string,
  port: number,
  { input: overrides, masters }: RunOptions,
): { program: string; input: string } {
  const { program, input } = partsOf(script);
  const localMasters = { ...input.masters, hosts: ["127.0.0.1"], port, ...masters };
  return { program, input: JSON.stringify({ ...input, masters: localMasters, seconds: 6, ...overrides }) };
}

function linesOf(output: string, reminders = false): string[] {
  return output
    .trim()
    .split("\n")
    .map((line) => line.replace(/^mesos-constructs: /, ""))
    .filter((line) => reminders || !line.startsWith("still waiting: "));
}

/**
 * Runs a script's program against local masters, with a fake clock unless `realTime` is set. `files` is a folder for the program's
 * files, so that several runs can share them. The reminders of a waiting program are omitted unless `reminders` is set.
 */
export async function runLocally(
  script: string,
  port: number,
  {
    python = "python3",
    realTime = false,
    reminders = false,
    files,
    args = [],
    ...options
  }: RunOptions & {
    readonly python?: string;
    readonly realTime?: boolean;
    readonly reminders?: boolean;
    readonly files?: string;
    readonly args?: string[];
  } = {},
): Promise<LocalRun> {
  const { program, input } = localPartsOf(script, port, options);
  const folder = mkdtempSync(join(tmpdir(), "setting-script-"));
  try {
    // Only root can create files in these folders.
    const moved = program.replace(/"\/(run|var\/lib\/mesos-constructs|etc\/mesos)\//g, `"${files ?? folder}/`);
    writeFileSync(join(folder, "program"), `${realTime ? "" : FAKE_CLOCK}${moved}`);
    const child = spawn(pythonPath(python), [join(folder, "program"), ...args], {
      stdio: "pipe",
      env: { ...process.env, ...ASCII_LOCALE },
    });
    child.stdin.end(input);
    const exit = once(child, "exit") as Promise<[number]>;
    const [out, error] = await Promise.all([text(child.stdout), text(child.stderr)]);
    const [status] = await exit;
    return { status, lines: linesOf(`${out}${error}`, reminders) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Like `runLocally`, but runs against several masters in sequence, and starts Python only once. */
export async function runEachLocally(
  script: string,
  runs: ReadonlyArray<{ readonly port: number; readonly input: object }>,
): Promise<LocalRun[]> {
  const { program } = partsOf(script);
  const inputs = runs.map(({ port, input }) => ({ input: localPartsOf(script, port, { input }).input }));
  const results = await runEach("python3", `${FAKE_CLOCK}${program}`, inputs);
  return results.map(({ status, stdout, stderr }) => ({ status, lines: linesOf(`${stdout}${stderr}`) }));
}
