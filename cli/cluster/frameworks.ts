import type { FrameworkManifest, ServiceManifest } from "../../lib/contracts/manifests/operations";
import { Cluster, Nodes } from "./cluster";
import { ClusterMachine } from "./cluster-machine";

/** A Marathon or a Metronome, with its machines. */
export type Framework = FrameworkManifest & { readonly nodes: Nodes };

export function frameworksOf({ nodes: all }: Cluster): Framework[] {
  return all.flatMap((nodes) =>
    nodes.services.flatMap((service) => ("client" in service ? { ...service, nodes: nodesWith(service, nodes) } : [])),
  );
}

/** The nodes with only the machines that run a service. */
export function nodesWith({ hostnames }: ServiceManifest, nodes: Nodes): Nodes {
  return hostnames === undefined
    ? nodes
    : { ...nodes, machines: nodes.machines.filter(({ hostname }) => hostnames.includes(hostname)) };
}

const isOn = (url: string, { fqdn }: ClusterMachine) => url.includes(`//${fqdn}:`);

/** The client of a program on one of the framework's machines. An instance on a machine that is down would use up its time. */
export function clientOn<Client extends FrameworkManifest["client"]>(machine: ClusterMachine, client: Client): Client {
  const isOwn = (url: string) => isOn(url, machine);
  return { ...client, endpoints: [...client.endpoints.filter(isOwn), ...client.endpoints.filter((url) => !isOwn(url))] };
}

/** A framework whose client does not try the instances on these machines. */
export function withoutInstancesOn<Manifest extends FrameworkManifest>(
  machines: readonly ClusterMachine[],
  framework: Manifest,
): Manifest {
  const endpoints = framework.client.endpoints.filter((url) => !machines.some((machine) => isOn(url, machine)));
  return { ...framework, client: { ...framework.client, endpoints } };
}

/** Tries machines in turn, and throws the first error if all fail. The action must be safe to repeat. */
export async function onAnyMachine<Result>(
  machines: readonly ClusterMachine[],
  action: (machine: ClusterMachine) => Promise<Result>,
): Promise<Result> {
  const errors: unknown[] = [];
  for (const machine of machines) {
    try {
      return await action(machine);
    } catch (error) {
      errors.push(error);
    }
  }
  throw errors[0] ?? new Error("none of its machines is running");
}
