import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { mkdirSync, renameSync, statSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { text } from "stream/consumers";
import { setTimeout } from "timers/promises";
import { installFake } from "../../fakes/fake-programs";
import { installAwsCli } from "../../support/aws/aws-cli";
import { Machine } from "../../support/machine";
import { INTERNET } from "../../support/machine/internet";
import { AppliedResource } from "../../support/plan/plan";
import { appliedVpc } from "../../support/plan/planned-vpc";
import { Ended, Project } from "../../support/projects/project";
import { RunningCluster } from "./running-cluster";

/** What a test does while Terraform replaces a machine. */
export interface ReplacementHooks {
  /** Runs when Terraform has destroyed the instance, before the machine loses power. */
  readonly onDestroy?: (machine: Machine) => void | Promise<void>;
  /** A shell script for the new machine. */
  readonly afterPowerOn?: string;
}

export type Run = (...args: readonly string[]) => Promise<Ended>;

/** For `beforeAws`. It sends requests for parameters to the AWS that the machines ask. */
export const PARAMETER_STORE = `case " $* " in *" ssm "*) export AWS_ACCESS_KEY_ID=setup; set -- --endpoint-url https://${INTERNET.aws} --no-verify-ssl "$@" ;; esac`;

/** The computer of an operator, with the command, real Terraform, and the real AWS CLI. The bench boots the instances that Terraform creates. */
export class Operator {
  /** The machines whose instances were destroyed, in order. */
  public readonly replaced: string[] = [];

  private readonly project = new Project();
  private readonly machinesById = new Map<string, Machine>();

  private readonly stacks: Record<string, object> = {};

  private command?: ChildProcess;

  /** @param beforeAws shell commands that can change the arguments and variables of the AWS CLI */
  public constructor(
    private readonly running: RunningCluster<never>,
    beforeAws = "",
  ) {
    const { folder } = this.project;
    mkdirSync(join(folder, "cdktf.out/stacks"), { recursive: true });
    this.addStack("mesos", running.folder);
    installAwsCli(folder);
    renameSync(join(folder, "aws"), join(folder, "real-aws"));
    // The emulated AWS knows neither the consoles of the bench, nor the content of its volumes.
    const aws = `case " $* " in
  *" get-console-output "*) exec ${folder}/console "$@" ;;
  *" create-snapshot "*) answer=$(${folder}/real-aws "$@") && printf %s "$answer" | ${folder}/snapshot "$@" ;;
  *) exec ${folder}/real-aws "$@" ;;
esac`;
    writeFileSync(join(folder, "aws"), `#!/bin/sh\n${beforeAws}\n${aws}\n`, { mode: 0o755 });
  }

  /** Lets the commands see a stack, such as that of `applySecondStack()`. */
  public addStack(name: string, directory = join(this.running.folder, name)): void {
    symlinkSync(directory, join(this.project.folder, "cdktf.out/stacks", name));
    this.stacks[name] = { workingDirectory: `stacks/${name}` };
    writeFileSync(join(this.project.folder, "cdktf.out/manifest.json"), JSON.stringify({ stacks: this.stacks }));
  }

  /** Lets an action run commands. The status of a killed command is -1. */
  public async work(action: (run: Run) => Promise<void>, hooks: ReplacementHooks = {}): Promise<void> {
    const { folder, program } = this.project;
    const stopConsole = await installFake(folder, "console", ({ args }) =>
      JSON.stringify({ Output: this.machinesById.get(args[args.indexOf("--instance-id") + 1])?.console }),
    );
    const stopSnapshots = await installFake(folder, "snapshot", async ({ args, input }) => {
      await this.snapshot(args[args.indexOf("--volume-id") + 1], String(/snap-\w+/.exec(input)));
      return input;
    });
    const done = new AbortController();
    const working = this.running.terraform.withEnvironment((env, prefix) =>
      action(async (...args) => {
        const [first, ...others] = [...prefix, process.execPath, program, ...args];
        const child = spawn(first, others, {
          cwd: folder,
          env: { ...env, PATH: `${folder}:${env.PATH}`, TMPDIR: this.project.environment.TMPDIR },
          detached: true,
        });
        this.command = child;
        const [[status], stdout, stderr] = await Promise.all([once(child, "exit"), text(child.stdout), text(child.stderr)]);
        return { status: status ?? -1, stdout, stderr };
      }),
    );
    const following = this.follow(done.signal, hooks);
    try {
      await Promise.race([working, following]);
    } finally {
      done.abort();
      stopConsole();
      stopSnapshots();
    }
    await following;
  }

  /** The process of the command that started last. */
  public get lastCommand(): ChildProcess {
    return this.command as ChildProcess;
  }

  /** Kills the running command with its whole process group, like a CI runner. */
  public kill(): void {
    process.kill(-Number(this.command?.pid), "SIGKILL");
  }

  public remove(): void {
    this.project.remove();
  }

  private async snapshot(volumeId: string, snapshotId: string): Promise<void> {
    const state = await this.running.terraform.resources();
    const owner = this.running.bench.machines.find((machine) => partsOf(state, machine).volumes.includes(volumeId));
    await owner?.snapshot(volumeId, snapshotId);
  }

  /** Does to the machines what Terraform's state says about their instances. */
  private async follow(done: AbortSignal, { onDestroy, afterPowerOn }: ReplacementHooks): Promise<void> {
    const { terraform, bench, aws, folder } = this.running;
    const booted = await terraform.resources();
    const current = new Map(bench.machines.map((machine) => [machine, partsOf(booted, machine)]));
    const off = new Set<Machine>();
    let seen = 0;
    while (!done.aborted) {
      await setTimeout(500);
      const written = statSync(join(folder, "terraform.tfstate")).mtimeMs;
      // Terraform can be in the middle of writing the file.
      const state = written === seen ? undefined : await terraform.resources().catch(() => undefined);
      seen = state === undefined ? seen : written;
      for (const [machine, old] of state === undefined ? [] : current) {
        const now = partsOf(state ?? [], machine);
        if (now.instance !== old.instance && !off.has(machine)) {
          off.add(machine);
          this.replaced.push(machine.hostname);
          await onDestroy?.(machine);
          await machine.cutPower();
        }
        if (off.has(machine) && now.instance !== undefined && now.volumes.length === old.volumes.length) {
          const { userData } =
            appliedVpc(state ?? [], aws.machines()).machines.find(({ hostname }) => hostname === machine.hostname) ?? {};
          const changed = old.volumes.flatMap((id, index) =>
            id === now.volumes[index] ? [] : [[id, volumeOf(state ?? [], now.volumes[index])]],
          );
          await machine.replace(userData, Object.fromEntries(changed));
          this.machinesById.set(now.instance, machine);
          await machine.run(afterPowerOn ?? ":");
          current.set(machine, now);
          off.delete(machine);
        }
      }
    }
  }
}

/** The IDs of a machine's instance and of the volumes that are attached to it. */
export function partsOf(state: readonly AppliedResource[], { privateIp }: Machine): { instance?: string; volumes: string[] } {
  const instance = state.find(({ type, values }) => type === "aws_instance" && values.private_ip === privateIp)?.values.id as
    string | undefined;
  const attachments = state.filter(({ type, values }) => type === "aws_volume_attachment" && values.instance_id === instance);
  return { instance, volumes: attachments.map(({ values }) => String(values.volume_id)) };
}

function volumeOf(state: readonly AppliedResource[], id: string): { id: string; snapshotId?: string } {
  const volume = state.find(({ type, values }) => type === "aws_ebs_volume" && values.id === id);
  return { id, snapshotId: (volume?.values.snapshot_id as string | null) || undefined };
}
