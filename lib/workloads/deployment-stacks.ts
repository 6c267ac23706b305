import { Construct, IConstruct } from "constructs";
import { lastingPath } from "../core/lasting-path";
import { Lazy, propertyAccess, ref, TerraformLocal, TerraformStack, Token } from "../core/terraform";
import { isUnresolved } from "../machine/unresolved";
import { IMesosMasters } from "../mesos/cluster";
import { behindBarrier } from "../mesos/operator-api/cluster-barrier";
import { MachineSet } from "../nodes/machine-set";
import { awsCredentials } from "../remote/aws-credentials";
import { MachineAccess } from "../remote/machine-access";
import { ManagementHost } from "../remote/management-host";
import { CleanupProgram, SettingsCleanup } from "../remote/settings-cleanup";
import { forLaterStacks, orderStacks, preferStackOrder } from "../terraform/stack-order";

/** The machine that runs the steps of a framework. */
export interface DeploymentMachine {
  readonly host: ManagementHost;
  /** ID of its network interface in AWS, which stays the same when the instance is replaced. */
  readonly networkInterfaceId?: string;
  /** IDs of the network interfaces of all candidates, in their order. */
  readonly networkInterfaceIds?: readonly string[];
  /** Whether the service runs outside this app. No stack then waits for it. */
  readonly isImported?: boolean;
  /** Whether the app of an imported service has dedicated pools. */
  readonly hasDedicatedPools?: boolean;
  /** The service's machines, if they are adopted hosts. */
  readonly adopted?: MachineSet;
}

/** What the deployments of one stack share. */
export interface StackDeployments {
  readonly host: ManagementHost;
  readonly cleanup: SettingsCleanup;
}

/** The stacks that deploy to one framework. Each has its own barrier, and removes its own definitions. */
export class DeploymentStacks {
  private readonly stacks = new Map<TerraformStack, StackDeployments>();

  /** The machine for stacks other than the service's. */
  private readonly sharedHost: ManagementHost;

  public constructor(
    private readonly service: Construct,
    private readonly masters: IMesosMasters,
    private readonly machine: DeploymentMachine,
    private readonly removalProgram: CleanupProgram,
  ) {
    this.add(service, machine.host);
    this.sharedHost = machine.isImported === true ? machine.host : shareHost(service, machine);
    // Terraform runs no provisioner of a removed block, so a stack needs its cleanup even after its last definition is gone. An empty one has no
    // instances and no references.
    forLaterStacks(service, (stack) => {
      if (!this.stacks.has(stack)) {
        const { access, target } = this.sharedHost;
        const candidates = target.candidates && { ...target.candidates, list: "" };
        const unknown = { ...target, candidates, host: "", instance: target.instance && { id: "", region: "" } };
        const host = { access: access._ssh === undefined ? MachineAccess._withCredentials(() => ({})) : access, target: unknown };
        const cleanup = new SettingsCleanup(this.scopeIn(stack), CLEANUP, { ...host, dependsOn: [] }, removalProgram);
        this.stacks.set(stack, { host: this.sharedHost, cleanup });
      }
    });
  }

  /** The host and the cleanup in the stack of a definition. */
  public of(definition: IConstruct): StackDeployments {
    const stack = TerraformStack.of(definition);
    const { service, machine } = this;
    if (!this.stacks.has(stack) && machine.isImported !== true) {
      orderStacks(definition, service, "create it in a stack that the service does not need");
    }
    return this.stacks.get(stack) ?? this.add(this.scopeIn(stack), this.sharedHost);
  }

  private add(scope: Construct, machine: ManagementHost): StackDeployments {
    const { masters } = this;
    const host = behindBarrier(scope, machine, masters);
    const added = { host, cleanup: new SettingsCleanup(scope, CLEANUP, host, this.removalProgram) };
    if (scope !== this.service || this.machine.isImported === true) {
      preferStackOrder(host.dependsOn[0], () => masters._pools.all.flatMap(({ _nodes }) => _nodes ?? []));
    }
    this.stacks.set(TerraformStack.of(scope), added);
    return added;
  }

  private scopeIn(stack: TerraformStack): Construct {
    return new Construct(stack, `deployments to ${lastingPath(this.service)}`);
  }
}

/** Part of the addresses in Terraform's state. */
const CLEANUP = "Told";

/**
 * Lets other stacks read the machine from the state of the service's stack. The output always exists, so that the first application does not change
 * this stack. Steps get the network interface in place of the instance, because a removal only has the values of its stack's last apply.
 */
function shareHost(
  service: Construct,
  { host: { access, target }, networkInterfaceId, networkInterfaceIds }: DeploymentMachine,
): ManagementHost {
  const stack = TerraformStack.of(service);
  const { instance, candidates } = target;
  // The other stack can have a provider for a different account, or none.
  const credentials = () => (instance === undefined ? {} : awsCredentials(service, access, instance.resource));
  const values = () => ({
    host: target.host,
    ...(candidates && { candidates: instance === undefined ? candidates.list : networkInterfaceIds?.join(" ") }),
    ...(instance && { interface: networkInterfaceId, region: instance.region }),
    ...Object.fromEntries(Object.entries(credentials()).filter(([, value]) => isUnresolved(value))),
  });
  const local = `local.${new TerraformLocal(service, "machine", Lazy.anyValue({ produce: values })).friendlyUniqueId}`;
  stack.registerOutgoingCrossStackReference(local);
  const output = ref(local, stack);
  const [host, id, region, profile, roleArn, list] = ["host", "interface", "region", "profile", "roleArn", "candidates"].map(
    (name) => Token.asString(propertyAccess(output, [name])),
  );
  const sharedCredentials = () => {
    const own = credentials();
    return {
      profile: isUnresolved(own.profile) ? profile : own.profile,
      roleArn: isUnresolved(own.roleArn) ? roleArn : own.roleArn,
    };
  };
  return {
    access: instance === undefined ? access : MachineAccess._withCredentials(sharedCredentials),
    target: { ...target, host, instance: instance && { id, region }, candidates: candidates && { ...candidates, list } },
    dependsOn: [],
  };
}
