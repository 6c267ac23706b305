import { BACKUP_TAG } from "../../core/backup-tag";
import { AwsCli } from "../aws-cli";
import { clusterOf, listSnapshots, Snapshot, timeText, UNTAGGED } from "../cluster/snapshots";
import { State } from "../cluster/state";
import { Terraform } from "../cluster/terraform";
import { Failure } from "../failure";
import { withReminders } from "../progress";
import { literal } from "../stacks";
import { Choice, Component, timesOf } from "./components";
import { ONE_RUN, spanOf } from "./matching";

/** `aws ec2 wait` gives up after ten minutes. */
const WAIT_SECONDS = 720;

/** Looks up the snapshots in a component's `snapshotIds`. Throws an error unless they match. */
export async function checkedChoice(aws: AwsCli, component: Component): Promise<Choice> {
  const { path, name, snapshotIds = {}, gibibytes } = component;
  const refuse = (what: string, fix = "remove snapshotIds, synthesize, and run this command to find a set") =>
    new Failure(`snapshotIds of ${path} ${what}`, fix);
  const ids = Object.values(snapshotIds);
  if (!ids.every((id) => /^snap-\w+$/.test(literal(id) ?? ""))) {
    throw refuse("has Terraform references, which this command cannot check", "write the IDs out");
  }
  const found = await listSnapshots(aws, "snapshot-id", ids);
  const missing = ids.find((id) => !found.some((snapshot) => snapshot.id === id));
  if (missing !== undefined) {
    throw refuse(`names ${missing}, which is incomplete or does not exist`);
  }
  const foreign = found.find((snapshot) => ![name, ""].includes(snapshot.name));
  if (foreign !== undefined) {
    throw refuse(`names ${foreign.id}, which has the data of ${foreign.name}`);
  }
  if (spanOf(found) > ONE_RUN || new Set(found.map(({ cluster }) => cluster)).size > 1) {
    throw refuse("mixes different times or clusters, so the members would disagree");
  }
  const largest = Math.max(...found.map((snapshot) => snapshot.gibibytes));
  if (largest > gibibytes) {
    throw refuse(`needs volumes of ${largest} GiB, got ${gibibytes}`, `set size: Size.gibibytes(${largest})`);
  }
  const snapshotOf = (id: string) => found.find((snapshot) => snapshot.id === id) as Snapshot;
  return { component, snapshots: new Map(Object.entries(snapshotIds).map(([hostname, id]) => [hostname, snapshotOf(id)])) };
}

/** Throws an error if the snapshots would replace the data of a different cluster. One program can define staging and production. */
export function checkOrigin({ component, snapshots }: Choice, state: State): void {
  const deployed = Object.values(component.resources).flatMap<Record<string, string>>(
    (address) => (state.get(address)?.tags as Record<string, string>) ?? [],
  );
  const domainOf = (name = "") => /\.(\S+)/.exec(name)?.[1];
  const isOwn = ({ fqdn, cluster }: Snapshot) =>
    deployed.every((tags) => {
      const clusters = [cluster, clusterOf(tags)];
      return domainOf(tags.Name) === domainOf(fqdn) && (clusters.includes(UNTAGGED) || clusters[0] === clusters[1]);
    });
  const foreign = [...snapshots.values()].find((snapshot) => !isOwn(snapshot));
  if (foreign !== undefined) {
    throw new Failure(
      `snapshotIds of ${component.path} names ${foreign.id}, which is from ${foreign.fqdn || "an unknown machine"} of a different cluster (${foreign.cluster})`,
      "name only the stack that you want to restore, or add --force",
    );
  }
}

/** Whether the state has all volumes of a component, and they come from its `snapshotIds`. */
export function isRestored({ resources, snapshotIds = {} }: Component, state: State): boolean {
  return Object.entries(resources).every(([hostname, address]) => state.get(address)?.snapshot_id === snapshotIds[hostname]);
}

/** The machines and volumes that keep an apply from restoring components. */
export class Obstacles {
  public static async of(aws: AwsCli, choices: readonly Choice[], state: State): Promise<Obstacles> {
    const idsOf = (addresses: readonly string[]) =>
      [...new Set(addresses)].flatMap((address) => (state.get(address)?.id as string) ?? []);
    // The state can name instances and volumes that no longer exist.
    const existing = async (command: string, filter: string, query: string, ids: readonly string[]): Promise<string[]> =>
      ids.length === 0 ? [] : aws.json(["ec2", command, "--filters", `Name=${filter},Values=${ids.join(",")}`, "--query", query]);
    const addresses = choices
      .flatMap(({ component }) => Object.values(component.resources))
      .filter((address) => state.has(address));
    const instanceIds = idsOf(choices.flatMap(({ component }) => component.instances));
    const living = "Reservations[].Instances[?State.Name != 'terminated'].InstanceId[]";
    const instances = await existing("describe-instances", "instance-id", living, instanceIds);
    const volumeIds = await existing("describe-volumes", "volume-id", "Volumes[].VolumeId", idsOf(addresses));
    const nameOf = (address: string) => (state.get(address)?.tags as Record<string, string> | undefined)?.Name ?? address;
    const volumes = addresses.map((address) => ({ id: String(state.get(address)?.id), name: nameOf(address) }));
    return new Obstacles(
      aws,
      choices,
      instances,
      volumes.filter(({ id }) => volumeIds.includes(id)),
      addresses,
    );
  }

  private constructor(
    private readonly aws: AwsCli,
    private readonly choices: readonly Choice[],
    private readonly instances: readonly string[],
    private readonly volumes: ReadonlyArray<{ readonly id: string; readonly name: string }>,
    private readonly addresses: readonly string[],
  ) {}

  public get exist(): boolean {
    return this.instances.length + this.addresses.length > 0;
  }

  public get plan(): string[] {
    const hostnames = new Set(this.choices.flatMap(({ component }) => component.hostnames));
    return [
      ...this.choices.map(
        (choice) => `${choice.component.path} returns to ${timeText(timesOf(choice).first)}, without the later changes.`,
      ),
      `This terminates ${[...hostnames].join(", ")} together. All their services are down until you deploy the stack.`,
      ...(this.volumes.length === 0 ? [] : ["These volumes leave the stack, and stay in your account until you delete them:"]),
      ...this.volumes.map(({ id, name }) => `  ${id}  ${name}`),
    ];
  }

  /** The state changes last, so that a second run completes an interrupted one. */
  public async remove(terraform: Terraform): Promise<void> {
    const ec2 = (...args: string[]) => this.aws.run(() => ["ec2", ...args]);
    if (this.instances.length > 0) {
      // A restored member would copy the data of a member that still runs.
      await withReminders("terminating the machines", async () => {
        await ec2("terminate-instances", "--instance-ids", ...this.instances);
        await this.aws.run(() => ["ec2", "wait", "instance-terminated", "--instance-ids", ...this.instances], {
          seconds: WAIT_SECONDS,
        });
      });
    }
    for (const { id, name } of this.volumes) {
      const tags = [{ Key: "Name", Value: `${name}, replaced ${timeText(Date.now())}` }];
      await ec2("create-tags", "--resources", id, "--tags", JSON.stringify(tags));
      await ec2("delete-tags", "--resources", id, "--tags", `Key=${BACKUP_TAG}`);
    }
    if (this.addresses.length > 0) {
      await terraform.forget(this.addresses);
    }
  }
}
