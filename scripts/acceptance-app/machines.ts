import { Account, Tags, tagValue } from "./account";
import { machineNameOf } from "./platform/settings";
import { explanationOf, FailureWithOutput, Shell } from "./shell";

export interface Machine {
  readonly id: string;
  /** The host name without the run's ID. All machines of a pool with `scaling` have the pool's name instead. */
  readonly name: string;
  readonly address: string;
  readonly ec2Name: string;
  readonly zone: string;
  readonly subnetId: string;
  readonly isSpot: boolean;
  readonly isRunning: boolean;
}

interface Instance {
  readonly InstanceId: string;
  readonly PrivateIpAddress: string;
  readonly PrivateDnsName: string;
  readonly SubnetId: string;
  readonly Placement: { readonly AvailabilityZone: string };
  readonly InstanceLifecycle?: string;
  readonly State: { readonly Name: string };
  readonly Tags?: Tags;
}

interface Invocation {
  readonly Status: string;
  readonly StandardOutputContent: string;
  readonly StandardErrorContent: string;
}

const SCRIPT_MINUTES = 3;

/** The run's instances that are not terminated. */
export async function listMachines(account: Account): Promise<Machine[]> {
  const input = { Filters: account.filters };
  const reservations = await account.list<{ Instances: Instance[] }>("ec2 describe-instances", "Reservations", input);
  return reservations
    .flatMap(({ Instances }) => Instances)
    .filter(({ State, Tags: tags }) => account.isOwn(tags) && State.Name !== "terminated")
    .map((instance) => ({
      id: instance.InstanceId,
      name: machineNameOf(account.run, tagValue(instance.Tags, "Name")?.split(".")[0] ?? instance.InstanceId),
      address: instance.PrivateIpAddress,
      ec2Name: instance.PrivateDnsName,
      zone: instance.Placement.AvailabilityZone,
      subnetId: instance.SubnetId,
      isSpot: instance.InstanceLifecycle === "spot",
      isRunning: instance.State.Name === "running",
    }));
}

/** Looks at the run's machines without the library, so that a check need not believe a command's own report. */
export class Machines {
  public constructor(
    private readonly account: Account,
    private readonly shell: Shell,
  ) {}

  /** The running machines with a name. There is at least one. */
  public async named(name: string): Promise<Machine[]> {
    const found = (await listMachines(this.account)).filter((machine) => machine.name === name && machine.isRunning);
    if (found.length === 0) {
      throw new Error(`no machine with the name ${name} is running`);
    }
    return found;
  }

  /** Runs a script as root with Systems Manager, and returns its output. The script must succeed. */
  public async run(target: string | Machine, script: string): Promise<string> {
    const [{ id, name }] = typeof target === "string" ? await this.named(target) : [target];
    const request = {
      DocumentName: "AWS-RunShellScript",
      InstanceIds: [id],
      Parameters: { commands: [script], executionTimeout: [String(SCRIPT_MINUTES * 60)] },
    };
    const { Command } = await this.shell.waitFor(`Systems Manager to reach ${name}`, 1, () =>
      this.account.call<{ Command: { CommandId: string } }>("ssm send-command", request).catch(ignoreIfTooEarly),
    );
    await this.shell.pause(1);
    const ended = await this.shell.waitFor(`a script on ${name}`, SCRIPT_MINUTES, async () => {
      const input = { CommandId: Command.CommandId, InstanceId: id };
      const invocation = await this.account.call<Invocation>("ssm get-command-invocation", input).catch(ignoreIfTooEarly);
      return invocation && !["Pending", "InProgress", "Delayed"].includes(invocation.Status) && invocation;
    });
    if (ended.Status !== "Success") {
      const output = `$ ${script}\n${ended.StandardOutputContent}${ended.StandardErrorContent}`;
      throw new FailureWithOutput(`a script on ${name} has the status ${ended.Status}`, output);
    }
    return ended.StandardOutputContent.trim();
  }
}

/** Systems Manager needs a moment to list a new instance, or a new command. */
function ignoreIfTooEarly(error: unknown): undefined {
  if (!/InvalidInstanceId|InvocationDoesNotExist/.test(explanationOf(error))) {
    throw error;
  }
}
