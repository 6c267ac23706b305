import { Failure } from "../failure";
import { MAX_LISTED, shortList } from "../terminal/formats";
import { ClusterMachine } from "./cluster-machine";

export const INSTANCE_ID = /^i-[\da-f]+$/;

/** Three or more neighbors in a pool form a group. Each other machine is alone. */
function groupsOf(machines: readonly ClusterMachine[]): ClusterMachine[][] {
  const runs: ClusterMachine[][] = [];
  const numberOf = ({ hostname }: ClusterMachine) => Number(hostname.slice(-4));
  for (const machine of machines) {
    const last = runs.at(-1)?.at(-1);
    if (last?.nodes === machine.nodes && machine.nodes.kind === "pool" && numberOf(last) + 1 === numberOf(machine)) {
      runs.at(-1)?.push(machine);
    } else {
      runs.push([machine]);
    }
  }
  return runs.flatMap((run) => (run.length < 3 ? run.map((machine) => [machine]) : [run]));
}

/** Host names. Three or more neighbors in a pool become a range, such as `agents-0001..agents-0100`. */
export function rangesOf(machines: readonly ClusterMachine[]): string[] {
  return groupsOf(machines).map(nameOf);
}

function nameOf(group: readonly ClusterMachine[]): string {
  return group.length === 1 ? group[0].hostname : `${group[0].hostname}..${group.at(-1)?.hostname}`;
}

export function namesOf(machines: readonly ClusterMachine[]): string {
  const groups = groupsOf(machines);
  return shortList(groups.map(nameOf), groups.slice(MAX_LISTED).flat().length);
}

export type MachineNames = Pick<ClusterMachine, "hostname" | "fqdn" | "instanceId">;

/** Whether the user means this machine. Every argument and option that takes a machine uses this rule. */
export function hasName({ hostname, fqdn, instanceId }: MachineNames, name: string): boolean {
  return name === hostname || name === fqdn || name === instanceId;
}

/**
 * The machines with these host names or instance IDs, or in these ranges.
 *
 * @param pools the names of autoscaling pools, whose machines the user can also choose
 */
export function machinesNamed(
  all: readonly ClusterMachine[],
  names: readonly string[],
  pools: readonly string[],
): ClusterMachine[] {
  const indexOf = (name: string) => {
    const found = all.filter((machine) => hasName(machine, name));
    if (found.length === 0) {
      const isSimilar = ({ hostname }: ClusterMachine) => Number(hostname.startsWith(name.slice(0, 3)));
      const choices = [
        ...(all.length > 0 ? [`one of ${namesOf([...all].sort((a, b) => isSimilar(b) - isSimilar(a)))}`] : []),
        ...(pools.length > 0 ? [`the host name or the instance ID of a machine in ${pools.join(" or ")}`] : []),
      ];
      const what = INSTANCE_ID.test(name)
        ? `no deployed machine has the instance ${name}, which may have been replaced already`
        : `no deployed machine is named ${name}`;
      throw new Failure(what, `use ${choices.join(", or ")}`);
    }
    if (found.length > 1) {
      throw new Failure(
        `${name} is in ${found.map(({ nodes }) => nodes.path).join(" and ")}`,
        "add its domain, or choose a stack with --stack",
      );
    }
    return all.indexOf(found[0]);
  };
  const chosen = names.flatMap((name) => {
    const [first, last = first, ...others] = name.split("..").map(indexOf);
    if (last < first || all[first].nodes !== all[last].nodes || others.length > 0) {
      throw new Failure(`a range must ascend within one group or pool, got ${name}`, "write it like agents-0001..agents-0010");
    }
    return all.slice(first, last + 1);
  });
  const set = new Set(chosen);
  return all.filter((machine) => set.has(machine));
}

/** A host name without its domain. An address stays as it is. */
export function shortHost(host: string): string {
  return host.replace(/^(?![\d.]+$)([^.]+).*/, "$1");
}
