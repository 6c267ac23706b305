import { setTimeout } from "timers/promises";
import { EmbeddedAws, RunningMachine } from "../../../../scripts/embedded-aws/embedded-aws";
import { connect } from "../../../fakes/secrets/aws-on-bench";
import { FakeAws } from "../../../fakes/secrets/fake-aws";
import { VENDOR_HOSTS } from "../../../fakes/vendors/default-addresses";
import { VendorServers } from "../../../fakes/vendors/vendor-servers";
import { Bench, Machine, Vpc } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { AppliedResource } from "../../../support/plan/plan";
import { appliedRoles } from "../../../support/plan/planned-roles";
import { appliedVpc } from "../../../support/plan/planned-vpc";
import { Terraform } from "../../../support/terraform/terraform";
import { partsOf } from "../operator";

export interface Surroundings {
  readonly aws: EmbeddedAws;
  /** The AWS that the machines reach. It checks their roles. */
  readonly awsOfMachines: FakeAws;
  readonly vendors: VendorServers;
  /** Reads the values that the machines find in the Parameter Store. */
  readonly parameters: () => Record<string, string>;
  /** The layers of the machines' image. */
  readonly image: string;
  /** The file with the certificate and the key of AWS. */
  readonly certificate: string;
}

/** Boots the instances of a stack while Terraform creates them, as EC2 does. */
export class Instances {
  public bench?: Bench;

  private readonly byId = new Map<string, Machine>();
  private created: readonly RunningMachine[] = [];
  private parameters?: Record<string, string>;

  public constructor(private readonly around: Surroundings) {}

  public withId(instanceId: string): Machine | undefined {
    return this.byId.get(instanceId);
  }

  /** Follows Terraform's state until the apply has ended. */
  public async follow<Result>(terraform: Terraform, apply: Promise<Result>): Promise<Result> {
    const ended = apply.then(() => true);
    this.parameters = undefined;
    for (let seen = "", hasEnded = false; !hasEnded;) {
      hasEnded = await Promise.race([ended, setTimeout(1000, false)]);
      // Terraform can be in the middle of writing the file.
      const state = await terraform.resources().catch(() => []);
      const inAws = state.filter(({ type }) => type.startsWith("aws_"));
      const text = JSON.stringify(inAws);
      if (text !== seen && inAws.some(({ type }) => type === "aws_instance")) {
        await this.update(state);
        seen = text;
      }
    }
    return apply;
  }

  private async update(state: readonly AppliedResource[]): Promise<void> {
    const { aws, awsOfMachines } = this.around;
    const instances = state.filter(({ type }) => type === "aws_instance");
    if (instances.some(({ values }) => !this.created.some(({ privateIp }) => privateIp === values.private_ip))) {
      this.created = aws.machines();
    }
    // Instances wait for the step that creates their secrets.
    this.parameters ??= this.around.parameters();
    await awsOfMachines.setUp({ parameters: this.parameters, instances: appliedRoles(state), s3: { endpoint: aws.endpoint } });
    const { records, machines, ...network } = appliedVpc(state, this.created);
    const vendors = VENDOR_HOSTS.map((name) => ({ name, type: "A", values: [INTERNET.webServer] }));
    const vpc = { ...network, records: [...records, ...vendors] };
    this.bench ??= await this.start({ ...vpc, machines: [] });
    // A machine of a bench gets its volumes at its start.
    const volumeIds = state.flatMap(({ type, values }) => (type === "aws_ebs_volume" ? String(values.id) : []));
    const complete = machines.filter(({ userData, volumes }) =>
      volumeIds.every((id) => !userData.includes(id.replace("-", "")) || volumes.some((volume) => volume.id === id)),
    );
    const added = this.bench.connect({ ...vpc, machines: complete });
    // The tests check the machines after their repair.
    added.forEach((machine) => machine.expectBrokenBoot());
    await Promise.all(added.map((machine) => machine.powerOn()));
    added.forEach((machine) => this.byId.set(String(partsOf(state, machine).instance), machine));
  }

  private async start(vpc: Vpc): Promise<Bench> {
    const { awsOfMachines, vendors, image, certificate } = this.around;
    const bench = await Bench.start(vpc, { image });
    await connect(awsOfMachines, bench, certificate);
    await vendors.listenIn(bench.namespaces.internet, INTERNET.webServer);
    return bench;
  }
}
