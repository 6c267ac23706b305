import { readdirSync, readFileSync, rmSync } from "fs";
import { join } from "path";
import { deflateSync, gzipSync } from "zlib";
import { TerraformStack } from "cdktf";
import type { Status } from "../../../cli/commands/status/status";
import type { MachineReport } from "../../../cli/health/reports";
import type { ManifestLocal, NodesManifest } from "../../../lib/contracts/manifests/nodes";
import { agentsProgram } from "../../../lib/contracts/programs/masters-programs";
import { Ended, Project } from "../../support/projects/project";
import { FakeProgram, installFake, Invocation } from "../fake-programs";
import { FakeGroup } from "./fake-group";
import { FakeMachine } from "./fake-machine";
import { FakeParameters } from "./fake-parameters";
import { changeAgents, recordOperator, runPatchScript } from "./fake-patching";
import { FakeRecord } from "./fake-record";
import { machineReport, marathonReport, mesosReport, workloadReport } from "./fake-reports";
import { FakeRunCommand } from "./fake-run-command";
import { FakeSecrets } from "./fake-secrets";
import { FakeTerraform } from "./fake-terraform";
import { InProcess } from "./in-process";

const VOLUME_TAGS = ["Name", "mesos-constructs:backup"];
const CONSOLE = "-----BEGIN SSH HOST KEY KEYS-----\r\nssh-ed25519 AAAAnew root@host\r\n-----END SSH HOST KEY KEYS-----";

export const encodeReport = (report: object) => `report ${deflateSync(JSON.stringify(report)).toString("base64")}`;

/** A deployed cluster as the commands see it through Terraform, the AWS CLI, and SSH. */
export class FakeCluster {
  public static async start(): Promise<FakeCluster> {
    const cluster = new FakeCluster();
    const { folder } = cluster.project;
    cluster.stops = await Promise.all(Object.entries(cluster.programs).map(([name, fake]) => installFake(folder, name, fake)));
    return cluster;
  }

  public readonly project = new Project();
  /** The machines of the stacks, except for those of an Auto Scaling group. */
  public machines: FakeMachine[] = [];
  /** Agents that only the masters know. */
  public otherAgents: FakeMachine[] = [];
  public secrets = new FakeSecrets();
  public operation = new FakeRecord();
  public parameters = new FakeParameters();
  public terraform = this.newTerraform();
  /** The preferred leader of each service. */
  public leaders: Record<string, string> = {};
  /** The services whose members run, but have no leader. */
  public readonly servicesWithoutLeader = new Set<string>();
  /** The ID, and the healthy and the wanted instances of each application that `status` lists. */
  public listedApplications: Array<[string, number, number]> = [];
  /** The IDs of applications that have one healthy instance out of two. */
  public unhealthyApplications: string[] = [];
  /** Further applications by ID. `old` counts the healthy instances of an earlier version, and `agents` names the machines of the healthy ones. */
  public applications: Record<string, { healthy: number; wanted: number; old?: number; agents?: string[] }> = {};
  /** Returns changes to what a machine reports. */
  public amendReport: (report: MachineReport, hostname: string) => Partial<MachineReport> = () => ({});
  /** Whether a query of this source times out. */
  public losesAnswer: (of: "machine" | "masters" | "marathon") => boolean = () => false;
  public frameworks = [{ name: "marathon", id: "1", connected: true }];
  /** Frameworks that have tasks, and no checkpoints. */
  public withoutCheckpoints: string[] = [];
  /** The time of a snapshot of every volume. */
  public snapshot?: Date;
  /** The keys of the tags that these snapshots got from their volumes. */
  public snapshotTags = VOLUME_TAGS;
  /** Requests to AWS and to machines. */
  public requests: string[] = [];
  /** The changes to the cluster, in order. */
  public events: string[] = [];
  /** Runs after each event, and can make it fail. */
  public onEvent: (event: string) => void | Promise<void> = () => undefined;
  /** Runs each time that a command of `run()` sleeps. */
  public onPause: () => void = () => undefined;
  /** Runs the programs that query Mesos and Marathon. If unset, they return fake reports. */
  public runProgram?: (script: string) => Promise<string>;
  /** Runs the scripts of `rotate`. If unset, `secrets` fakes them. */
  public runScript?: (script: string) => Promise<string>;
  /** Sees each script first. Unless it returns `undefined`, it has run the script. */
  public onScript?: (machine: FakeMachine, script: string) => Promise<string> | undefined;
  /** Replaces the output of the AWS CLI, unless it returns `undefined`. */
  public awsOutput?: (args: readonly string[]) => string | Promise<string> | undefined;
  /** The last SSH configuration for each machine, with the contents of its known_hosts files. */
  public readonly sshConfigurations = new Map<string, string>();

  /** The fake programs, by name. If a test replaces one, `run()` uses the replacement, but `project.run()` does not. */
  public readonly programs: Record<string, FakeProgram> = {
    terraform: (invocation) => this.terraform.run(invocation),
    aws: (invocation) => this.awsOutput?.(invocation.args) ?? this.parameters.output(invocation.args) ?? this.aws(invocation),
    ssh: (invocation) => this.ssh(invocation),
  };

  private stops: Array<() => void> = [];
  private runner?: InProcess;
  private manifests: Array<[stack: string, manifests: NodesManifest[]]> = [];
  private readonly longOutputs: string[] = [];
  private readonly runCommand = new FakeRunCommand();

  /** Synthesizes a stack, and sets up a healthy fake cluster from it. */
  public deploy(fill: (stack: TerraformStack) => void): TerraformStack {
    rmSync(join(this.project.folder, "cdktf.out"), { recursive: true, force: true });
    const synthesized = this.project.synthesize(fill);
    const folder = join(this.project.folder, "cdktf.out/stacks");
    this.manifests = readdirSync(folder).map((stack) => {
      const { locals = {} } = JSON.parse(readFileSync(join(folder, stack, "cdk.tf.json"), "utf8"));
      return [stack, Object.values<Partial<ManifestLocal>>(locals).flatMap((local) => local.mesosConstructsNodes ?? [])];
    });
    this.reset();
    return synthesized;
  }

  /** Sets up a healthy fake cluster from the last synthesis again. */
  public reset(): void {
    let number = 10;
    this.servicesWithoutLeader.clear();
    this.terraform = this.newTerraform();
    this.machines = this.manifests.flatMap(([stack, manifests]) => {
      return manifests.flatMap((manifest) => {
        const { pool, operations } = manifest;
        if (manifest.kind === "scaling") {
          this.terraform.group = new FakeGroup(stack, manifest);
          return [];
        }
        const hostname = (index: number) => `${pool?.prefix}-${String(index + 1).padStart(4, "0")}`;
        return pool === undefined
          ? operations.machines.map((machine, index) => new FakeMachine(stack, manifest, machine.hostname, index, number++))
          : Array.from({ length: pool.size }, (_, index) => new FakeMachine(stack, manifest, hostname(index), 0, number++));
      });
    });
    Object.assign(this, {
      otherAgents: [],
      secrets: new FakeSecrets(),
      operation: new FakeRecord(),
      parameters: new FakeParameters(),
      leaders: {},
      listedApplications: [],
      unhealthyApplications: [],
      applications: {},
      losesAnswer: () => false,
      withoutCheckpoints: [],
      snapshot: undefined,
      snapshotTags: VOLUME_TAGS,
      awsOutput: undefined,
      requests: [],
      events: [],
      onEvent: () => undefined,
      onPause: () => undefined,
      runner: undefined,
    });
  }

  /** Runs a command that changes the cluster. This is much cheaper than `project.run()`, but works only with SSH. */
  public async run(...args: readonly string[]): Promise<Ended> {
    this.runner ??= Object.assign(new InProcess(this.project.folder, this.programs), { onPause: () => this.onPause() });
    return this.runner.run(args);
  }

  /** Interrupts the command of `run()`. */
  public interrupt(): void {
    this.runner?.interrupt();
  }

  /** The machine that leads a service, if one runs it. */
  public leaderOf(service: string, among = this.machines): FakeMachine | undefined {
    const running = among.filter((machine) => machine.runs(service));
    return running.find(({ hostname }) => hostname === this.leaders[service]) ?? running[0];
  }

  /** The Auto Scaling group of the stack's pool with `scaling`. */
  public get group(): FakeGroup {
    return this.terraform.group as FakeGroup;
  }

  /** Sets what the group's image lookup finds in new plans. */
  public findImage(id: string): void {
    this.terraform.lookups.set(this.group.manifest.operations.newInstance?.ami?.slice(2, -".id}".length) ?? "", { id });
  }

  public machine(hostname: string): FakeMachine {
    return this.machines.find((machine) => machine.hostname === hostname) as FakeMachine;
  }

  /** Runs `status --json`, and checks its exit status. */
  public async status(...args: readonly string[]): Promise<Status> {
    const { status, stdout, stderr } = await this.project.run("status", "--json", ...args);
    expect(status === 1 ? stderr : "").toBe("");
    const found: Status = JSON.parse(stdout);
    expect(status).toBe(found.healthy ? 0 : 2);
    return found;
  }

  public stop(): void {
    this.stops.forEach((stop) => stop());
    this.project.remove();
  }

  /** The fixed machines, the members of the Auto Scaling group, and `otherAgents`. */
  public get all(): FakeMachine[] {
    return [...this.machines, ...(this.terraform.group?.members ?? []), ...this.otherAgents];
  }

  /** Whether ZooKeeper has a quorum. An imported ensemble always has one. */
  private get hasZooKeeper(): boolean {
    const members = this.machines.filter(({ checks }) => checks.some(({ kind }) => kind === "zookeeper"));
    const running = members.filter((member) => member.runs("zookeeper"));
    return members.length === 0 || (running.length > members.length / 2 && !this.servicesWithoutLeader.has("zookeeper"));
  }

  private get snapshots() {
    return (this.snapshot === undefined ? [] : this.machines).flatMap(({ fqdn, volumeIds }) =>
      Object.entries(volumeIds).map(([name, VolumeId]) => ({
        VolumeId,
        StartTime: this.snapshot,
        Tags: this.snapshotTags.map((Key) => ({ Key, Value: Key === "Name" ? `${fqdn} ${name}` : "Z1/group" })),
      })),
    );
  }

  private newTerraform(): FakeTerraform {
    return new FakeTerraform(
      () => this.machines,
      (replaced, changes) => {
        replaced.forEach(({ broken }) => broken.clear());
        const { configuration, steps = [] } = this.terraform.group?.addresses ?? {};
        if (changes.some(({ address }) => steps.includes(address))) {
          return this.recordEvent(
            changes.some(({ address }) => address === configuration) ? "renew the image of workers" : "refresh workers",
          );
        }
        const volumes = changes.some(({ type }) => type === "aws_ebs_volume") ? " with a volume" : "";
        return this.recordEvent(
          replaced.length === 0 ? "update" : `replace ${replaced.map(({ hostname }) => hostname).join(" ")}${volumes}`,
        );
      },
    );
  }

  public async recordEvent(event: string): Promise<void> {
    this.events.push(event);
    await this.onEvent(event);
  }

  private async aws({ args }: Invocation): Promise<string> {
    const value = (flag: string) => args[args.indexOf(flag) + 1];
    this.requests.push(`aws ${args[1]}${args.includes("--profile") ? ` as ${value("--profile")}` : ""}`);
    const answer = this.terraform.group?.awsResponse(args) ?? this.secrets.awsResponse(args);
    if (answer !== undefined) {
      if (["put-parameter", "delete-parameters"].some((operation) => args.includes(operation))) {
        await this.recordEvent("store");
      }
      return JSON.stringify(answer);
    }
    switch (args[1]) {
      case "terminate-instance-in-auto-scaling-group": {
        const [member] = this.group.members.filter(({ instanceId }) => instanceId === value("--instance-id"));
        member.lifecycle = "Terminating:Wait";
        this.group.desired -= args.includes("--no-should-decrement-desired-capacity") ? 0 : 1;
        await this.recordEvent(`terminate ${member.hostname}`);
        return "{}";
      }
      case "describe-instances":
        return JSON.stringify(
          this.machines.flatMap(({ instanceId, instanceIdInEc2: id = instanceId, power, launched, interfaceId }) =>
            id === undefined ? [] : { id, state: power, launched, interfaces: [interfaceId] },
          ),
        );
      case "describe-instance-status":
        return JSON.stringify(this.all.flatMap(({ ec2Status }) => ec2Status ?? []));
      case "describe-volumes":
        return JSON.stringify(this.machines.flatMap(({ volumeIds }) => Object.values(volumeIds)));
      case "describe-snapshots":
        return JSON.stringify({ Snapshots: this.snapshots.filter(({ VolumeId }) => value("--filters").includes(VolumeId)) });
      case "get-console-output":
        return JSON.stringify({ Output: CONSOLE });
      case "send-command": {
        const machine = this.all.find(({ instanceId }) => instanceId === value("--instance-ids")) as FakeMachine;
        return this.runCommand.send(value("--parameters"), (script) => this.runInParts(machine, script));
      }
      case "get-command-invocation":
        return this.runCommand.invocation(value("--command-id"));
      default:
        return JSON.stringify({ Account: "123456789012" });
    }
  }

  /** Answers the scripts of `long-output.ts`, which has its own test with a real shell. */
  private async runInParts(machine: FakeMachine, script: string): Promise<string> {
    const [, start, file, length] = /^tail -c \+(\d+) \/run\/(\d+) \| head -c (\d+)/m.exec(script)?.map(Number) ?? [];
    if (start !== undefined) {
      return this.longOutputs[file].slice(start - 1, start - 1 + length);
    }
    const [, inner, limit] = /^\(\n([^]*)\n\) > "\$output"\n[^]*%\.(\d+)s/m.exec(script) ?? [];
    if (inner === undefined) {
      return this.runOn(machine, script);
    }
    const output = gzipSync(await this.runOn(machine, inner)).toString("base64");
    return `output /run/${this.longOutputs.push(output) - 1} ${output.length} ${output.slice(0, Number(limit))}\n`;
  }

  private ssh({ args, input }: Invocation): Promise<string> {
    const configuration = readFileSync(args[1], "utf8").replace(/UserKnownHostsFile "(.*)"\n/g, (_, file) =>
      readFileSync(file, "utf8"),
    );
    const machine = this.all.find(({ address }) => configuration.includes(`"${address}"`)) as FakeMachine;
    this.sshConfigurations.set(machine.hostname, configuration);
    return this.runOn(machine, input);
  }

  /** Recognizes a script by its text, applies its effect to the fake machine, and returns its output. */
  private async runOn(machine: FakeMachine, script: string): Promise<string> {
    this.requests.push(`run on ${machine.hostname}`);
    if (!machine.isReachable || machine.power !== "running") {
      throw new Error("Connection timed out");
    }
    machine.patches.connect();
    const answer = this.onScript?.(machine, script);
    if (answer !== undefined) {
      return answer;
    }
    const [, action, units] = /^(?:\{\n)?systemctl (start|stop) (.*)/.exec(script) ?? [];
    if (action !== undefined) {
      return this.startOrStop(machine, action, units.match(/[\w-]+(?='?\.service)/g) ?? []);
    }
    if (!script.includes("\nINPUT")) {
      return this.runScript?.(script) ?? runPatchScript(this, machine, script) ?? this.rotateOn(machine, script);
    }
    const input = JSON.parse(/^PROGRAM\n(.*)\nINPUT/m.exec(script)?.[1] ?? "");
    if ("healthRecord" in input) {
      return encodeReport(this.operation.answer(input, this.hasZooKeeper));
    }
    const command = (["drain", "undrain"] as const).find((each) => script.includes(agentsProgram(each)));
    if (command !== undefined) {
      return changeAgents(this, command, input);
    }
    if (script.includes(agentsProgram("record_operator"))) {
      return recordOperator(this, machine, input);
    }
    const ofWorkloads = workloadReport(this, script);
    if (ofWorkloads !== undefined) {
      return encodeReport(ofWorkloads);
    }
    const subject = "checks" in input ? "machine" : "masters" in input ? "masters" : "marathon";
    if (this.losesAnswer(subject)) {
      throw new Error("Connection timed out");
    }
    if (this.runProgram !== undefined && subject !== "machine") {
      return this.runProgram(script);
    }
    const report =
      subject === "machine"
        ? machineReport(this, machine)
        : subject === "masters"
          ? mesosReport(this, input)
          : marathonReport(this, machine, input);
    return encodeReport({ ...report, ...(subject === "machine" && this.amendReport(report as MachineReport, machine.hostname)) });
  }

  /** If this machine leads the service, passes the lead to the machine that has run for the longest time, as masters do. */
  public handOverLeadership(machine: FakeMachine, service: string): void {
    const others = this.machines.filter((other) => other !== machine && other.runs(service));
    const [oldest] = others.sort((a, b) => Number(a.launched) - Number(b.launched));
    const leader = this.leaderOf(service);
    this.leaders[service] = (leader === machine ? oldest : leader)?.hostname ?? "";
  }

  private async startOrStop(machine: FakeMachine, action: string, services: readonly string[]): Promise<string> {
    for (const service of services) {
      this.leaders[service] = this.leaderOf(service)?.hostname ?? "";
      if (action === "stop") {
        this.handOverLeadership(machine, service);
        machine.stopped.add(service);
      } else {
        machine.stopped.delete(service);
      }
    }
    await this.recordEvent(`${action} ${services.join(" ")} on ${machine.hostname}`);
    return "";
  }

  private async rotateOn(machine: FakeMachine, script: string): Promise<string> {
    if (/^restart_marked$/m.test(script)) {
      this.secrets.restart(machine);
      await this.recordEvent(`restart ${machine.hostname}`);
    }
    return encodeReport(this.secrets.report(machine));
  }
}
