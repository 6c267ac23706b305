import { ChildProcess, execFileSync, spawn } from "child_process";
import { once } from "events";
import { createWriteStream, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { join, relative } from "path";
import { createInterface } from "readline";
import { EmbeddedAws } from "../embedded-aws/embedded-aws";
import { PROJECT, WORK } from "../embedded-aws/folders";
import { findPython, PYTHON } from "../embedded-aws/python";
import { hasTerraform, TERRAFORM, terraformEnvironment } from "../embedded-aws/terraform-environment";
import { SynthesizedCluster, SynthesizedMachine } from "../lib/testing";
import { clusterTable } from "../lib/testing/cluster-table";

const MACHINES = join(WORK, "demo");

/** cdktf runs here and not in the example's folder, whose state may be that of a real cluster. */
const DEPLOYMENT = join(WORK, "deployment");
const LOG = join(DEPLOYMENT, "log");

let running: ChildProcess | undefined;
let interrupted = false;

async function main(example: string): Promise<void> {
  for (const folder of [MACHINES, DEPLOYMENT]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  const settings = JSON.parse(readFileSync(join(example, "cdktf.json"), "utf8")) as { app: string; projectId: string };
  const app = settings.app.replace(/\S+\.ts$/, (main) => JSON.stringify(join(example, main)));
  writeFileSync(join(DEPLOYMENT, "cdktf.json"), JSON.stringify({ ...settings, app }));

  const missing = [
    ...(hasTerraform() ? [] : ["Terraform"]),
    ...(findPython() === undefined ? [PYTHON] : []),
    ...((await hasTerminals()) ? [] : [TERMINALS]),
  ];
  if (missing.length > 0) {
    await synthesize(settings.projectId, missing);
  } else {
    await deploy(settings.projectId);
  }
}

async function deploy(example: string): Promise<void> {
  say("Starting an emulated AWS (the first start installs Python packages, which takes half a minute)");
  const aws = await EmbeddedAws.start();
  try {
    say(`Deploying ${example} to ${aws.endpoint}: cdktf deploy (log: ${relative(PROJECT, LOG)})`);
    const environment = aws.environment(terraformEnvironment());
    // Locking providers for other platforms needs the public registry; Terraform waits for AWS most of the time, so much can run at once.
    const options = ["*", "--auto-approve", "--skip-provider-lock", "--terraform-parallelism=50"];
    await cdktf(environment, "deploy", ...options);
    const machines = regions()
      .flatMap((region) => aws.machines(region))
      .map(({ userData, privateIp }) => SynthesizedMachine.fromUserData(userData, privateIp));
    machines.forEach((machine) => machine.writeTo(join(MACHINES, machine.name)));
    say(`The cluster, read back from the emulated AWS:\n\n${clusterTable(machines)}`);
    say(`Its outputs (the commands need real machines):\n\n${outputs()}`);
    say("Destroying the cluster: cdktf destroy");
    await cdktf(environment, "destroy", ...options, "--skip-synth");
    say(`Machines left: ${regions().flatMap((region) => aws.machines(region)).length}\n`);
    showFiles(SynthesizedCluster.fromJson(...synthesizedStacks()));
  } finally {
    await aws.stop();
  }
}

async function synthesize(example: string, missing: readonly string[]): Promise<void> {
  say(`${example} cannot be deployed here, only synthesized: cdktf synth`);
  await cdktf(terraformEnvironment(), "synth");
  const cluster = SynthesizedCluster.fromJson(...synthesizedStacks());
  cluster.writeTo(MACHINES);
  say(`The cluster, as it would be deployed:\n\n${cluster.table}`);
  showFiles(cluster);
  say(`To deploy it to an emulated AWS, install: ${missing.join("; ")}`);
}

/** The outputs of all stacks, without the line breaks that cdktf adds. */
function outputs(): string {
  const states = readdirSync(DEPLOYMENT).filter((file) => file.endsWith(".tfstate"));
  const options = { cwd: DEPLOYMENT, env: terraformEnvironment(), encoding: "utf8" } as const;
  return states.map((state) => execFileSync(TERRAFORM, ["output", "-no-color", `-state=${state}`], options)).join("\n");
}

function synthesizedStacks(): string[] {
  const folder = join(DEPLOYMENT, "cdktf.out", "stacks");
  return readdirSync(folder).map((stack) => readFileSync(join(folder, stack, "cdk.tf.json"), "utf8"));
}

/** Regions of the stacks' AWS providers; undefined for a provider that takes it from the environment. */
function regions(): Array<string | undefined> {
  const providers = synthesizedStacks().flatMap((text) => (JSON.parse(text) as SynthesizedStack).provider?.aws ?? []);
  return [...new Set(providers.map(({ region }) => region))];
}

interface SynthesizedStack {
  readonly provider?: { readonly aws?: ReadonlyArray<{ readonly region?: string }> };
}

/** cdktf gives Terraform a terminal, with a compiled module that must fit this Node. */
const TERMINALS = "Node 20 or 22 (or run: npm rebuild @cdktf/node-pty-prebuilt-multiarch, with a C++ compiler)";

async function hasTerminals(): Promise<boolean> {
  return import("@cdktf/node-pty-prebuilt-multiarch").then(
    () => true,
    () => false,
  );
}

/** Runs cdktf, shows its progress, and logs its output. */
async function cdktf(environment: NodeJS.ProcessEnv, ...args: string[]): Promise<void> {
  if (interrupted) {
    throw new Error("interrupted");
  }
  const log = createWriteStream(LOG, { flags: "a" });
  const child = spawn("npx", ["--no-install", "cdktf", ...args, "--no-color"], {
    cwd: DEPLOYMENT,
    // CI: lines instead of a screen that is painted again and again.
    env: { ...environment, CI: "true", DISABLE_VERSION_CHECK: "1" },
    stdio: ["ignore", "pipe", "pipe"],
    // A process group of its own, so that an interrupt reaches all of it, and only once.
    detached: true,
  });
  running = child;
  const exit = once(child, "exit") as Promise<[number | null]>;
  child.stderr.pipe(log, { end: false });
  const progress = new Progress();
  for await (const line of createInterface(child.stdout)) {
    log.write(`${line}\n`);
    progress.follow(line);
  }
  const [status] = await exit;
  await new Promise((done) => log.end(done));
  progress.end();
  if (status !== 0) {
    throw new Error(interrupted ? "interrupted" : `cdktf ${args[0]} failed:\n${tail(readFileSync(LOG, "utf8"))}`);
  }
}

function tail(text: string): string {
  return text.trimEnd().split("\n").slice(-40).join("\n");
}

/** One line that counts on a terminal; elsewhere a line for each tenth. */
class Progress {
  private total = 0;
  private completed = 0;

  public follow(line: string): void {
    const [, added = 0, destroyed = 0] = /Plan: (\d+) to add, \d+ to change, (\d+) to destroy/.exec(line) ?? [];
    this.total += Number(added) + Number(destroyed);
    const resource = /(\S+) \(\S+\)(\S*): (?:Creation|Destruction) complete/.exec(line);
    if (resource === null) {
      return;
    }
    this.completed++;
    const text = `  ${this.completed} of ${this.total} resources`;
    if (process.stdout.isTTY) {
      process.stdout.write(`\r\x1b[K${text}: ${resource[1]}${resource[2]}`.slice(0, process.stdout.columns || 80));
    } else if (Math.floor((this.completed * 10) / this.total) > Math.floor(((this.completed - 1) * 10) / this.total)) {
      process.stdout.write(`${text}\n`);
    }
  }

  public end(): void {
    if (process.stdout.isTTY) {
      process.stdout.write("\r\x1b[K");
    }
  }
}

function showFiles({ diagram }: SynthesizedCluster): void {
  const machine = readdirSync(MACHINES, { withFileTypes: true }).find((entry) => entry.isDirectory())?.name;
  const folder = relative(PROJECT, MACHINES);
  writeFileSync(join(MACHINES, "cluster.mmd"), diagram);
  say(`A Mermaid diagram of the cluster: ${folder}/cluster.mmd`);
  say(`The files of each machine: ${folder}/<machine>/rootfs/. For example: ls ${folder}/${machine}/rootfs/etc`);
}

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

for (const signal of ["SIGINT", "SIGTERM"] as const) {
  process.on(signal, () => {
    interrupted = true;
    if (running?.pid !== undefined && running.exitCode === null) {
      process.kill(-running.pid, "SIGTERM");
    }
  });
}

main(process.argv[2]).catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
});
