import { execFileSync } from "child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { basename, join, relative, resolve } from "path";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib/testing";
import { announce, setActivity } from "../embedded-aws/activity";
import { EmbeddedAws, withoutMachines } from "../embedded-aws/embedded-aws";
import { PROJECT, WORK } from "../embedded-aws/folders";
import { fallBackToProvider5 } from "../embedded-aws/provider-5";
import { Provider } from "../embedded-aws/providers";
import { pythonWithMoto } from "../embedded-aws/python";
import { missingFor } from "../embedded-aws/setup-error";
import { terraformProgram, UNATTENDED } from "../embedded-aws/terraform";
import { terraformEnvironment } from "../embedded-aws/terraform-environment";
import { CdkCli } from "./cdk-cli";
import { checkIsolation, isolated, Stack, stackTexts } from "./isolation";
import { keepRunning } from "./keep";
import { report } from "./report";
import { addSecretsProgram } from "./secrets-program";
import { State } from "./state";
import { completeCloudConfig } from "./stored-boot";

const EXAMPLE = process.argv[2];
const KEEP = process.argv[3] === "--keep";
const NAME = EXAMPLE === PROJECT ? "small-cluster" : basename(EXAMPLE);
const MACHINES = join(WORK, "demo", NAME);
const OUTPUTS = join(MACHINES, "outputs.txt");

/** The CLI runs here and not in the example's folder, whose state may be that of a real cluster. */
const DEPLOYMENT = join(WORK, "deployment", `${NAME}-${process.pid}`);

const cli = new CdkCli(DEPLOYMENT);

async function main(): Promise<void> {
  const first = await synthesize();
  const texts = needsProvider5(first.map((text) => JSON.parse(text) as Stack)) ? await synthesize() : first;
  const cluster = SynthesizedCluster.fromJson(...texts);
  const stacks = texts.map((text) => JSON.parse(text) as Stack);
  const [reason] = missingFor(() => setUp(stacks));
  if (reason === undefined) {
    await deploy(stacks, cluster);
    say("The emulated AWS has stopped, and its cluster is gone. To see the machines run: scripts/demo --boot");
  } else {
    cluster.writeTo(MACHINES);
    say(`The cluster, as it would be deployed:\n\n${cluster.table}`);
    showFiles(cluster, cluster.machines);
  }
  // A failure skips this, which keeps the log.
  rmSync(DEPLOYMENT, { recursive: true });
  if (reason !== undefined) {
    say(`Synthesized but not deployed: ${reason}`);
    process.exitCode = KEEP ? 1 : 0;
  }
}

/** Returns the JSON of each stack. */
async function synthesize(): Promise<string[]> {
  for (const folder of [MACHINES, DEPLOYMENT]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  const settings = JSON.parse(readFileSync(join(EXAMPLE, "cdktf.json"), "utf8")) as { app: string };
  // The app runs in a different folder, so its files, such as main.ts or .venv/bin/python, need absolute paths.
  const app = settings.app.replace(/\S*[./]\S+/g, (word) =>
    existsSync(resolve(EXAMPLE, word)) ? JSON.stringify(resolve(EXAMPLE, word)) : word,
  );
  const hasTerraform = missingFor(terraformProgram).length === 0;
  writeFileSync(join(DEPLOYMENT, "cdktf.json"), JSON.stringify({ ...settings, app, output: undefined }));
  announce(`Synthesizing ${NAME}: cdktn synth`, process.stdout);
  const terraform = hasTerraform ? terraformEnvironment([]) : process.env;
  await cli.run({ ...terraform, ...UNATTENDED }, "synth");
  return stackTexts(DEPLOYMENT);
}

/** Downloads the AWS provider only for stacks that the demo would deploy. */
function needsProvider5(stacks: readonly Stack[]): boolean {
  const isIsolated = missingFor(() => checkIsolation(stacks, DEPLOYMENT)).length === 0;
  return isIsolated && providersOf(stacks).some(({ type }) => type === "aws") && fallBackToProvider5();
}

/** @throws SetupError if the stacks cannot be deployed on this computer */
function setUp(stacks: readonly Stack[]): void {
  checkIsolation(stacks, DEPLOYMENT);
  terraformEnvironment(providersOf(stacks));
  pythonWithMoto();
}

async function deploy(stacks: readonly Stack[], cluster: SynthesizedCluster): Promise<void> {
  setActivity("Starting the emulated AWS");
  addSecretsProgram(DEPLOYMENT);
  const aws = await EmbeddedAws.start();
  try {
    const environment = isolated(withoutMachines(aws.environment(terraformEnvironment(providersOf(stacks)))));
    const regions = new Set(stacks.flatMap(({ provider }) => provider?.aws ?? []).map(({ region }) => region));
    const running = () => [...regions].flatMap((region) => aws.machines(region));
    // Locking providers for other platforms needs the registry. High parallelism helps because Terraform mostly waits for AWS.
    const options = ["*", "--auto-approve", "--skip-synth", "--skip-provider-lock", "--terraform-parallelism=50"];
    announce(
      `Deploying ${NAME} to an emulated AWS, whose machines do not boot: cdktn deploy (log: ${relative(PROJECT, cli.log)})`,
      process.stdout,
    );
    try {
      await cli.run(environment, "deploy", ...options);
    } catch (error) {
      // An app can fail because its VPC or its zone does not exist yet.
      if (KEEP && !cli.wasInterrupted) {
        say(`${(error as Error).message}\n`);
        await keepRunning(cli, environment, EXAMPLE);
        throw new Error(`The first deployment failed; see ${cli.log}`, { cause: error });
      }
      throw error;
    }
    setActivity("Reading the cluster from the emulated AWS");
    const state = new State(DEPLOYMENT);
    const objects = state.all("aws_s3_object").flatMap(({ content }) => content ?? []);
    const machines = running().map(({ userData, privateIp }) =>
      SynthesizedMachine.fromUserData(completeCloudConfig(userData, objects), privateIp),
    );
    machines.forEach((machine) => machine.writeTo(join(MACHINES, machine.name)));
    writeFileSync(OUTPUTS, outputs(state, environment));
    say(`\nThe cluster, read back from the emulated AWS and Terraform's state:\n${report(state, machines)}`);
    say(`The outputs, with the addresses of the services: ${relative(PROJECT, OUTPUTS)}`);
    showFiles(cluster, machines);
    if (KEEP) {
      await keepRunning(cli, environment, EXAMPLE);
    }
  } finally {
    // The cluster exists only in the emulator's memory, so it needs no destroy.
    await aws.stop();
  }
}

function providersOf(stacks: readonly Stack[]): Provider[] {
  const required = new Map(stacks.flatMap(({ terraform }) => Object.entries(terraform?.required_providers ?? {})));
  return [...required].map(([type, { version }]) => ({ type, version }));
}

/** The outputs of all stacks, without the line breaks that the CLI adds. */
function outputs({ files }: State, env: NodeJS.ProcessEnv): string {
  const options = { cwd: DEPLOYMENT, env, encoding: "utf8" } as const;
  return files
    .map((state) => execFileSync(terraformProgram().command, ["output", "-no-color", `-state=${state}`], options))
    .join("\n");
}

function showFiles({ diagram }: SynthesizedCluster, machines: readonly SynthesizedMachine[]): void {
  const [machine] = machines.map(({ name }) => name).sort();
  const folder = relative(PROJECT, MACHINES);
  writeFileSync(join(MACHINES, "cluster.mmd"), diagram);
  say(`A Mermaid diagram of the cluster: ${folder}/cluster.mmd`);
  say(`The cloud-config of each machine in AWS: ${folder}/<machine>/cloud-config.yaml`);
  say(`The files of each machine: ${folder}/<machine>/rootfs/. For example: ls ${folder}/${machine}/rootfs/etc\n`);
}

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

main().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
});
