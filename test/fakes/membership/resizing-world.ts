import { App, Testing } from "cdktf";
import { Change } from "../../../cli/cluster/plan";
import { resizeVoters } from "../../../cli/commands/reconfigure/resizing";
import { OperationOptions } from "../../../cli/operation/options";
import { manifestsOf, withoutEscapes } from "../../../cli/stacks/manifests";
import * as mesos from "../../../lib";
import { Stages, STAGES_CONTEXT } from "../../../lib/contracts/voters/stages";
import { newNetwork, newStack } from "../../support/cluster";
import { Check, FakePlan, VoterWorld } from "./voter-world";

/** The user's program. */
export interface Code {
  /** The voters are node-1, node-2, and so on. */
  readonly numbers: number[];
  /** Whether ZooKeeper has dedicated machines, so that only the masters change. */
  readonly hasSeparateZooKeeper?: boolean;
  readonly agentsLackAccess?: boolean;
  readonly hasMarathon?: boolean;
}

export const AGENT_ADDRESS = "10.20.2.1";

const DOMAIN = "mesos.example.internal";
const GROUPS = ["node", "zk", "agent"];

/** A machine of the last synthesis. */
interface PlannedMachine {
  readonly hostname: string;
  readonly instance: string;
  readonly networkInterface: string;
  /** The Terraform addresses of its volumes. */
  readonly volumes: readonly string[];
  readonly checks: readonly Check[];
}

const idOf = (volume: string) => `vol-${volume}`;

function addressOf(hostname: string): string {
  const [group, number] = hostname.split("-");
  return `10.20.${GROUPS.indexOf(group)}.${number}`;
}

/** A cluster in AWS whose voters change. */
export class ResizingWorld extends VoterWorld {
  /** The instances in EC2, by host name. */
  public readonly instances = new Map<string, PlannedMachine>();
  /** The host names of the instances that a plan shows as stopped. */
  public readonly stoppedInstances = new Set<string>();
  /** The machines whose volumes EC2 has lost. */
  public readonly withoutVolumes = new Set<string>();
  /** Whether EC2 fails to describe volumes. */
  public describeVolumesFails = false;

  public constructor(
    folder: string,
    public code: Code,
  ) {
    super(folder);
    this.synthesize();
    this.planned.forEach((machine) => this.boot(machine));
    this.writeParameters(() => true);
  }

  public reconfigure(options: OperationOptions = { yes: true }): Promise<void> {
    const goal = this.synthesize();
    return resizeVoters(this.app, goal, goal, options);
  }

  /** Terminates an instance behind Terraform's back. */
  public terminate(hostname: string): void {
    this.instances.get(hostname)?.checks.forEach(({ service }) => this.faults.set(`${hostname} ${service}`, "down"));
    this.instances.delete(hostname);
  }

  protected programOf(stages?: Stages): string {
    const { numbers, hasSeparateZooKeeper, agentsLackAccess, hasMarathon } = this.code;
    const stack = newStack("mesos", new App({ stackTraces: false, context: { [STAGES_CONTEXT]: stages } }));
    const network = newNetwork(stack);
    const access = mesos.MachineAccess.ssh({
      hostCertificateAuthority: "ssh-ed25519 AAAA",
      healthTimeout: mesos.Duration.seconds(5),
    });
    const groupOf = (id: string, own: number[]) =>
      new mesos.NodeGroup(stack, id, {
        network,
        access: id === "agent" && agentsLackAccess ? undefined : access,
        ignoreDefaults: [mesos.DefaultSetting.ACCESS, mesos.DefaultSetting.BACKUP],
        members: own.map((number) => ({ hostname: `${id}-${number}` })),
      });
    const nodes = groupOf("node", numbers);
    const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", {
      nodes: hasSeparateZooKeeper ? groupOf("zk", [1, 2, 3]) : nodes,
      myIds: hasSeparateZooKeeper ? undefined : numbers,
    });
    const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security: mesos.ClusterSecurity.open() });
    new mesos.MesosAgentPool(stack, "Agents", { masters, nodes: groupOf("agent", [1]) });
    if (hasMarathon === true) {
      new mesos.MarathonService(stack, "Marathon", { masters });
    }
    return Testing.synth(stack);
  }

  protected plan(targets: readonly string[]): FakePlan {
    const { planned } = this;
    const isTarget = (address: string) => targets.length === 0 || targets.includes(address);
    const deleted = [...this.instances.values()].filter(
      ({ hostname, instance }) => isTarget(instance) && !planned.some((each) => each.hostname === hostname),
    );
    const created = planned.filter(({ hostname, instance }) => isTarget(instance) && !this.instances.has(hostname));
    const changeOf =
      (action: string, before = {}) =>
      (address: string): Change => ({
        address,
        type: address.split(".")[0],
        change: { actions: [action], before, after: {} },
      });
    const changes = [
      ...deleted.map(({ instance, hostname }) => {
        const state = this.stoppedInstances.has(hostname) ? "stopped" : "running";
        return changeOf("delete", { tags: { Name: `${hostname}.${DOMAIN}` }, instance_state: state })(instance);
      }),
      ...created
        .flatMap(({ hostname, instance, volumes }) => [instance, ...(this.withoutVolumes.has(hostname) ? volumes : [])])
        .map(changeOf("create")),
    ];
    const apply = () => {
      deleted.forEach((machine) => this.change(`delete ${machine.hostname}`, () => this.destroy(machine)));
      created.forEach((machine) => this.change(`create ${machine.hostname}`, () => this.boot(machine)));
      if (targets.length === 0) {
        planned.forEach((machine) => this.update(machine));
      }
      if (targets.every((address) => address.startsWith("aws_ssm_parameter."))) {
        this.change("record", () => this.writeParameters(isTarget));
      }
    };
    return { changes, apply };
  }

  protected programReport(address: string, [program]: readonly string[]): unknown {
    if (program === "releases") {
      return { releasing: this.releasing };
    }
    if (program === "mesos") {
      return { agents: { [`agent-1.${DOMAIN}`]: "active" }, held: [], frameworks: [], disks: [], certificates: [], silent: 0 };
    }
    const own = [...this.running].filter(([key]) => addressOf(key.split(" ")[0]) === address);
    const services = own.map(([key, check]) => {
      const names = [key.split(" ")[0], ...check.others.map((other) => /\w+-\d+/.exec(other)?.[0] ?? "")];
      const members = Object.fromEntries(names.map((name) => [`${name}.${DOMAIN}`, this.stateOf(name, check.service)]));
      const data = { isMounted: true, position: [5, 5, 100] };
      return { name: check.service, problem: this.faults.get(key) ?? null, members, data };
    });
    const restarts = { reboot: null, services: [], runs: {}, isUpdated: true };
    return {
      checks: own.map(([, check]) => check),
      services,
      disks: [],
      certificates: [],
      restarts,
      drains: {},
      bootFailure: null,
    };
  }

  protected awsOutput([, operation]: readonly string[]): unknown {
    if (operation === "describe-volumes") {
      if (this.describeVolumesFails) {
        throw new Error("An error occurred (RequestLimitExceeded)");
      }
      return this.planned.flatMap(({ hostname, volumes }) => (this.withoutVolumes.has(hostname) ? [] : volumes.map(idOf)));
    }
    const instances = [...this.instances.keys()].map((name) => ({
      id: `i-${name}`,
      state: "running",
      interfaces: [`eni-${name}`],
    }));
    return operation === "describe-instances" ? instances : [];
  }

  private get planned(): PlannedMachine[] {
    return manifestsOf(this.stack).flatMap(({ resources, operations }) =>
      operations.machines.map(({ hostname, networkInterface = "", checks, volumes }, index) => ({
        volumes: volumes.map(({ volume }) => volume),
        hostname,
        instance: resources[index],
        networkInterface,
        checks: checks.filter((check) => "quorum" in check),
      })),
    );
  }

  private boot(machine: PlannedMachine): void {
    const { hostname, instance, networkInterface, checks } = machine;
    const arn = `arn:aws:ec2:eu-west-1:123456789012:network-interface/eni-${hostname}`;
    this.instances.set(hostname, machine);
    this.withoutVolumes.delete(hostname);
    machine.volumes.forEach((volume) => this.state.set(volume, { id: idOf(volume) }));
    this.state.set(instance, { id: `i-${hostname}` });
    this.state.set(networkInterface, { id: `eni-${hostname}`, arn, private_ip: addressOf(hostname) });
    for (const check of checks) {
      this.running.set(`${hostname} ${check.service}`, check);
      this.faults.delete(`${hostname} ${check.service}`);
    }
  }

  private destroy({ hostname, instance, networkInterface, checks }: PlannedMachine): void {
    this.instances.delete(hostname);
    this.state.delete(instance);
    this.state.delete(networkInterface);
    checks.forEach(({ service }) => this.running.delete(`${hostname} ${service}`));
  }

  /** Runs a machine's step of the rolling update. It fails if a service has a fault. */
  private update({ hostname, checks }: PlannedMachine): void {
    for (const check of checks) {
      const key = `${hostname} ${check.service}`;
      if (this.faults.has(key)) {
        throw new Error(`${key} is not healthy`);
      }
      if (JSON.stringify(check) !== JSON.stringify(this.running.get(key))) {
        this.change(`update ${key}`, () => this.running.set(key, check));
      }
    }
  }

  private writeParameters(isTarget: (address: string) => boolean): void {
    [...this.state.keys()]
      .filter((each) => each.startsWith("aws_ssm_parameter.") && isTarget(each))
      .forEach((each) => this.state.delete(each));
    for (const [id, { name, value }] of Object.entries(this.stack.json.resource?.aws_ssm_parameter ?? {})) {
      if (isTarget(`aws_ssm_parameter.${id}`)) {
        this.state.set(`aws_ssm_parameter.${id}`, { name, value: withoutEscapes(String(value)) });
      }
    }
  }
}
