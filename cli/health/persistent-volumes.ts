import { ClusterMachine } from "../cluster/cluster-machine";
import { agentsOf, ClusterHealth } from "./cluster-health";
import { ifAnswered, NoAnswer } from "./reading";
import { PersistentVolume } from "./reports";

/** The persistent volumes that the masters report on a machine. */
export function persistentVolumesOn(health: ClusterHealth, { nodes, fqdn }: ClusterMachine): readonly PersistentVolume[] {
  return ifAnswered(health.mastersOf(nodes)?.report)?.volumes?.[fqdn] ?? [];
}

/** Whether the masters' ACLs hide reservations on a machine, which can be persistent volumes. */
export function hidesVolumesOn(health: ClusterHealth, { nodes, fqdn }: ClusterMachine): boolean {
  return ifAnswered(health.mastersOf(nodes)?.report)?.hiddenVolumes?.includes(fqdn) === true;
}

/** Whether the cluster of an agent uses persistent volumes, or has a Marathon that does not tell. */
export function mayUseVolumes(health: ClusterHealth, { nodes }: ClusterMachine): boolean {
  const { volumes = {}, frameworks = [] } = ifAnswered(health.mastersOf(nodes)?.report) ?? {};
  const marathons = health.marathons.filter(({ marathon }) => marathon.masters === agentsOf(nodes)?.masters);
  const isOfOtherApp = (name: string) =>
    /marathon/i.test(name) && !marathons.some(({ marathon }) => marathon.frameworkName === name);
  return (
    Object.values(volumes).some((listed) => listed.length > 0) ||
    marathons.some(({ report }) => report instanceof NoAnswer || report.usesVolumes === true) ||
    frameworks.some(({ name }) => isOfOtherApp(name))
  );
}

/** By the ID of an application, the number of its instances that cannot run, because an operator has drained the agents with their volumes. */
export function strandedInstances({ masters }: ClusterHealth, mastersPath: string | undefined): ReadonlyMap<string, number> {
  const report = ifAnswered(masters.find(({ nodes }) => nodes.path === mastersPath)?.report);
  const volumes = [...(report?.held ?? [])].flatMap((agent) => report?.volumes?.[agent] ?? []);
  // An instance can have several volumes, but only one with each name. The last part of an ID is unique.
  const nameOf = ({ id }: PersistentVolume) => id.replace(/#[^#]*$/, "");
  return new Map(
    volumes.flatMap((volume) =>
      volume.application === null
        ? []
        : [[volume.application, volumes.filter((other) => nameOf(other) === nameOf(volume)).length]],
    ),
  );
}
