// The advice that an operator follows without a command of this project.
import { aws } from "../programs/aws";
import { configurationOf } from "../terraform/configuration";
import { Actor, World } from "../world/world";

const PERSON: Actor = { name: "the operator", kind: "person", isRunning: false, output: "" };

/** Runs a line with `aws`. After `ssh`, the operator finds the stopped services, and starts them. */
export async function runByHand(world: World, program: string, args: readonly string[]): Promise<void> {
  if (program === "aws") {
    // This advice is only for machines that hang. Here, a silent machine has a high load or a broken network.
    if (!args.includes("stop-instances")) {
      await aws(world, PERSON, args);
    }
    return;
  }
  const machine = world.machines.find(({ address, isUp }) => isUp && args[0].endsWith(`@${address}`));
  for (const service of machine?.units.keys() ?? []) {
    if (machine?.isEnabled(service) === true && !machine.isActive(service)) {
      world.restartService(PERSON, machine, service);
    }
  }
}

/** The result of the manual's steps for the lost volumes of a move, without a backup. */
export function recoverLostVolumes(world: World): void {
  const { backend, cloud, quorums } = world;
  const planned = configurationOf(world.code).machines.flatMap(({ volumes }) => volumes);
  const volumeAt = (address: string) => cloud.volumes.get(String(backend.resources.get(address)?.id));
  for (const { service, leader } of quorums) {
    const addresses = planned.filter(({ name }) => name === service).map(({ volume }) => volume);
    const lost = addresses.filter((address) => volumeAt(address) === undefined);
    const [survivor] = addresses.flatMap((address) => volumeAt(address) ?? []);
    const isNeeded = leader === undefined || 2 * lost.length > addresses.length;
    for (const address of isNeeded ? lost : []) {
      const tags = { Name: `${/node-\d/.exec(address)?.[0]} ${service}` };
      const { id } = cloud.createVolume(tags, survivor && cloud.createSnapshot(survivor, {}, 0).id);
      world.note(`${PERSON.name} creates the volume ${tags.Name} from ${survivor?.tags.Name ?? "nothing"}`);
      backend.set(address, { id, tags });
    }
  }
}
