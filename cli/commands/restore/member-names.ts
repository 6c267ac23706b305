import { SearchOptions } from "../../backups/find";
import { hasName, INSTANCE_ID, MachineNames } from "../../cluster/names";
import { State } from "../../cluster/state";
import { Failure } from "../../failure";
import { manifestsOf } from "../../stacks/manifests";
import { Stack } from "../../stacks/stacks";

/** The options with host names in `--member`, because snapshots have no instance IDs. The names of other clusters' machines stay as they are. */
export function withMemberHostnames<Options extends SearchOptions>(options: Options, deployed: readonly MachineNames[]): Options {
  const hostnameOf = (name: string) => {
    const machine = deployed.find((each) => hasName(each, name));
    // A repeated run ignores a name without snapshots, and would choose different ones.
    if (machine === undefined && INSTANCE_ID.test(name)) {
      throw new Failure(
        `--member must be a host name or the instance of a deployed machine, got ${name}`,
        "use the host name if that instance has been replaced, or belongs to a different cluster",
      );
    }
    return machine?.hostname ?? name;
  };
  return { ...options, member: options.member?.map(hostnameOf) };
}

/** The machines of a stack that need not be deployed. */
export function machinesIn(stack: Stack, state: State): MachineNames[] {
  return manifestsOf(stack).flatMap(({ resources, operations: { domainName, machines } }) =>
    machines.map(({ hostname }, index) => ({
      hostname,
      fqdn: `${hostname}.${domainName}`,
      instanceId: state.get(resources[index])?.id as string | undefined,
    })),
  );
}
