import { readFileSync } from "fs";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { shellQuote } from "../../../lib/machine/files/formats";
import { eventually } from "../../support/eventually";
import { HOSTNAME, WORK_DIR } from "./stack";
import { VirtualMachine } from "./virtual-machine";

/** Waits for something that takes a moment on a real machine. Attempts are rare, because they slow the machine down. */
export function soon<T>(attempt: () => Promise<T>): Promise<T> {
  return eventually(600, () =>
    attempt().catch(async (error: unknown) => {
      await setTimeout(3000);
      throw error;
    }),
  );
}

/** Starts a registry on the machine, because it can reach no other. */
export async function startRegistry(machine: VirtualMachine): Promise<void> {
  const program = shellQuote(readFileSync(join(__dirname, "registry.py"), "utf8"));
  await machine.run(`printf %s ${program} > /run/registry.py; systemd-run --quiet --unit=registry python3 /run/registry.py`);
  await soon(() => machine.run("curl -fsS http://127.0.0.1:5000/v2/"));
}

/** The registry has an image for every name. */
export const imageOf = (name: string): string => `127.0.0.1:5000/${name}:1`;

/** Fields of Mesos' TaskInfo. */
export type TaskInfo = Record<string, unknown>;

export const scalars = (values: Record<string, number>) =>
  Object.entries(values).map(([name, value]) => ({ name, type: "SCALAR", scalar: { value } }));

export const command = (value: string, mem = 128): TaskInfo => ({ command: { value }, resources: scalars({ cpus: 1, mem }) });

export const inDocker = (value: string, image = "worker"): TaskInfo => ({
  ...command(value),
  container: { type: "DOCKER", docker: { image: imageOf(image) } },
});

export interface Status {
  readonly state?: string;
  readonly message?: string;
  readonly reason?: string;
  /** "1" or "0", once a health check has a result. */
  readonly healthy?: string;
}

/** A task, as its framework mesos-execute sees it. */
export class Task {
  public static launch(machine: VirtualMachine, name: string, info: TaskInfo): Promise<Task> {
    return new Task(machine, name, "").execute("task", named(name, info));
  }

  /** Launches a task group with one task. */
  public static launchGroup(machine: VirtualMachine, name: string, info: TaskInfo): Promise<Task> {
    return new Task(machine, name, `/tasks/${name}`).execute("task_group", { tasks: [named(name, info)] });
  }

  /** @param subfolder the task's sandbox in that of its executor */
  private constructor(
    private readonly machine: VirtualMachine,
    private readonly name: string,
    private readonly subfolder: string,
  ) {}

  /** The latest status. */
  public async status(): Promise<Status> {
    const [, state, details = ""] = /^[^]*Received status update (\w+)([^]*)/.exec(await this.frameworkLog()) ?? [];
    const field = (label: string) => new RegExp(`^  ${label}: (.*)`, "m").exec(details)?.[1];
    return { state, message: field("message"), reason: field("reason"), healthy: field("healthy[?]") };
  }

  /** Waits until the task has ended, and returns its last status. */
  public async ended(): Promise<Status> {
    await soon(async () => expect(await this.frameworkLog()).toMatch(/^exited$/m));
    return this.status();
  }

  /** Waits until the task has started, and checks that it still runs. */
  public async runs(): Promise<void> {
    await soon(async () => expect(await this.frameworkLog()).toMatch(/update TASK_RUNNING|^exited$/m));
    expect(await this.status()).toMatchObject({ state: "TASK_RUNNING" });
  }

  /** Waits until the task has finished, and returns its output. */
  public async output(): Promise<string> {
    expect(await this.ended()).toMatchObject({ state: "TASK_FINISHED" });
    return this.file("stdout");
  }

  /** The path of its sandbox. */
  public async sandbox(): Promise<string> {
    return (await this.executorSandbox()) + this.subfolder;
  }

  public async file(name: string): Promise<string> {
    return this.machine.run(`cat ${await this.sandbox()}/${name}`);
  }

  public async executorLog(): Promise<string> {
    return this.machine.run(`cat ${await this.executorSandbox()}/stderr`);
  }

  private async execute(flag: string, json: object): Promise<Task> {
    const path = `/run/task-${this.name}`;
    const framework = `mesos-execute --checkpoint --master=${HOSTNAME}:5050 --${flag}=file://${path}.json; echo exited`;
    await this.machine.run(`printf %s ${shellQuote(JSON.stringify(json))} > ${path}.json
      systemd-run --quiet --property=StandardOutput=append:${path}.log --property=StandardError=journal sh -c '${framework}'`);
    return this;
  }

  private frameworkLog(): Promise<string> {
    return this.machine.run(`cat /run/task-${this.name}.log`);
  }

  private executorSandbox(): Promise<string> {
    const framework = `$(sed -n 's/^Subscribed with ID //p' /run/task-${this.name}.log | head -1)`;
    return this.machine.run(`ls -d ${WORK_DIR}/slaves/*/frameworks/${framework}/executors/*/runs/latest`);
  }
}

const named = (name: string, info: TaskInfo): TaskInfo => ({ name, task_id: { value: name }, agent_id: { value: "" }, ...info });
