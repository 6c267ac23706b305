import { IConstruct } from "constructs";
import { constructAt, lastingPath } from "../../core/lasting-path";
import { Asset } from "../../record/asset";
import { StackRecord } from "../../record/stack-record";
import { terraformAddress } from "../../terraform/dependencies";
import type { MachineSet } from "../machine-set";
import { VolumeName, VolumeRequest } from "./data-volumes";
import { isPlanned } from "./lost-volumes";

/** More names make a refusal hard to read. */
const MAX_NAMES = 5;

/** The machines of a set in a few words. They stay the same if a pool changes its size. */
export function describeMachines({ pool, builders }: MachineSet): string {
  const names = pool === undefined ? builders.map(({ original }) => original.hostname).sort() : [`${pool.prefix}-*`];
  return names.length > MAX_NAMES ? `${names[0]} and ${names.length - 1} more` : names.join(", ");
}

/**
 * Keeps a plan from losing the volumes of a component. The disks of agents have their own rule.
 *
 * @param path construct path of the component
 */
export function protectVolumes(path: string, machines: MachineSet, volumes: readonly VolumeRequest[]): void {
  const { nodes, aws } = machines;
  for (const { name } of volumes.filter((volume) => aws?.volumes.ofAgents.has(volume.name) === false)) {
    StackRecord.of(nodes).protect(() => volumeAsset(constructAt(nodes, path) ?? nodes, machines, name));
  }
}

/** The volumes of one name on all machines of a group or a pool. Empty if the machines have no such volume in AWS. */
export function volumeAsset(owner: IConstruct, machines: MachineSet, name: VolumeName): Asset[] {
  const { aws, pool, networkContext } = machines;
  const volumes = aws?.machines.flatMap((machine) => machine.volumes.get(name)?.volume ?? []) ?? [];
  if (volumes.length === 0) {
    return [];
  }
  const names = describeMachines(machines);
  return [
    {
      // Even if Terraform only forgets the volumes of voters, their cluster is gone.
      rule: aws?.volumes.membersRecords.has(owner.node.path) === true ? "leavesStack" : "losesVolumes",
      kind: `volume ${name}`,
      owner,
      place: machines.nodes,
      hint: `${names} ${networkContext.domainName}`,
      loss: `lose the data of ${lastingPath(owner)} on ${names}`,
      parts: volumes.map((resource) => ({ resource, isPlanned: pool ? undefined : isPlanned(terraformAddress(resource)) })),
      // The keys of a pool's resources contain its prefix.
      value: pool?.prefix,
    },
  ];
}
