// An apply deletes resources, creates machines, runs the update steps, and then records the members.
import { ACCOUNT, interfaceIdOf } from "../programs/aws";
import { Computer } from "../runtime/computer";
import { ProgramFailure } from "../runtime/process";
import { Machine, Volume } from "../world/machine";
import { Actor, World } from "../world/world";
import { blockOf, isUpdated, PlannedMachine } from "./configuration";
import { Change, Plan } from "./plan";
import { Rollout } from "./rollout";

export class Apply {
  public constructor(
    private readonly world: World,
    private readonly actor: Actor,
    private readonly computer: Computer,
    private readonly plan: Plan,
  ) {}

  public async run(): Promise<void> {
    const { world, plan } = this;
    const { configuration, changes } = plan;
    if (changes.size === 0) {
      return;
    }
    world.backend.resources = new Map(plan.prior);
    world.backend.outputs = configuration.output;
    world.backend.serial++;
    changes.forEach((change, address) => this.destroy(address, change));
    this.writeRecords((address) => blockOf(configuration, address).depends_on === undefined);
    for (const machine of configuration.machines) {
      this.createVolumes(machine);
    }
    if (configuration.machines.some(({ instance = "" }) => changes.has(instance))) {
      await world.clock.sleep(world.random.between(10, 60));
    }
    for (const machine of configuration.machines) {
      this.createInstance(machine);
    }
    await this.runSteps();
    this.writeRecords(() => true);
  }

  /** The update steps are those of a deployment, also if a command has started Terraform. */
  private async runSteps(): Promise<void> {
    const { configuration, changes } = this.plan;
    const { name, kind } = this.actor;
    const actor = { name, kind: kind === "command" ? "deployment" : kind, isRunning: true, output: "" } as const;
    const machines = configuration.machines.filter(isUpdated).filter(({ step }) => changes.has(step));
    try {
      await new Rollout(this.world, actor, this.computer).run(machines, configuration);
    } finally {
      Object.assign(actor, { isRunning: false });
    }
  }

  private destroy(address: string, { action, before }: Change): void {
    const { world } = this;
    if (action !== "delete" && action !== "replace") {
      return;
    }
    const machine = world.machines.find(({ instanceId = "" }) => instanceId === before?.id);
    if (machine !== undefined) {
      if (action === "delete") {
        world.rules.checkDeletion(this.actor, machine, this.plan.configuration.code);
      }
      world.shutDown(this.actor, machine, "terminated");
    }
    world.cloud.volumes.delete(String(before?.id));
    world.backend.set(address);
  }

  private writeRecords(isDue: (address: string) => boolean): void {
    for (const [address, { after }] of this.plan.changes) {
      if (/^(aws_ssm_parameter|terraform_data)\./.test(address) && after !== undefined && isDue(address)) {
        this.world.backend.set(address, after);
      }
    }
  }

  private createVolumes({ networkInterface = "", volumes, hostname, address }: PlannedMachine): void {
    const { backend, cloud } = this.world;
    if (this.plan.changes.has(networkInterface)) {
      const id = interfaceIdOf(hostname);
      const arn = `arn:aws:ec2:eu-west-1:${ACCOUNT}:network-interface/${id}`;
      backend.set(networkInterface, { id, arn, private_ip: address, subnet_id: "subnet-1" });
    }
    for (const { volume: resource } of volumes) {
      const { action, before, after } = this.plan.changes.get(resource) ?? {};
      const tags = after?.tags as Volume["tags"];
      if (action === "update") {
        Object.assign(cloud.volumes.get(String(before?.id)) ?? {}, { tags: { ...tags } });
        backend.set(resource, { ...before, tags });
      } else if (action !== undefined) {
        const { id } = cloud.createVolume({ ...tags }, after?.snapshot_id as string | undefined);
        this.world.note(`${this.actor.name} creates the volume ${tags.Name} from ${after?.snapshot_id ?? "nothing"}`);
        backend.set(resource, { ...after, id, final_snapshot: true });
      }
    }
  }

  private createInstance(planned: PlannedMachine): void {
    const { world, plan } = this;
    const { backend, cloud } = world;
    const { instance = "", hostname, volumes } = planned;
    if (plan.changes.has(instance)) {
      if (world.machine(hostname) !== undefined) {
        throw new ProgramFailure(`Error: the network interface of ${hostname} is in use`);
      }
      const machine = new Machine(planned, world.clock.now, cloud.newId("i"));
      machine.units.forEach((unit) => (unit.isMasked = planned.isWithoutDaemons));
      world.change(this.actor, `creates ${hostname}`, () => world.machines.push(machine));
      world.boot(machine);
      backend.set(instance, { id: machine.instanceId, ami: "ami-1", instance_type: "t3.medium" });
    }
    for (const { name, volume: resource, attachment } of volumes.filter((each) => plan.changes.has(each.attachment))) {
      const machine = world.machine(hostname);
      const volume = cloud.volumes.get(String(backend.resources.get(resource)?.id));
      if (machine === undefined || volume === undefined || (machine.volumes.get(name) ?? volume) !== volume) {
        throw new ProgramFailure(`Error: cannot attach the volume ${name} to ${hostname}`);
      }
      machine.volumes.set(name, volume);
      backend.set(attachment, { instance_id: machine.instanceId, volume_id: volume.id });
    }
  }
}
