import { Construct } from "constructs";
import { poolHostname } from "../contracts/manifests/nodes";
import { NetworkInterface } from "../core/aws";
import { ConfigurationError } from "../core/errors";
import { Lazy, ref, TerraformIterator, Token } from "../core/terraform";
import { OperatingSystem } from "../machine/operating-system";
import { IClusterNetwork } from "../network/cluster-network";
import { checkPrefix, hostnamePrefixOf } from "../network/dns/host-names";
import { HOST_NAME } from "../network/names";
import { networkContextOf } from "../network/network-context";
import { takeAddresses } from "../network/placement";
import { registerHostnames } from "../network/unique-names";
import { checkProperties } from "../properties/check-properties";
import { MachineAccess } from "../remote/machine-access";
import { requireHostKeys } from "../remote/unknown-host-keys";
import { checkValue } from "../settings/check-value";
import { integer, literal } from "../settings/value-types";
import { eachItem, expression } from "../terraform/template";
import { AwsMachines } from "./aws/aws-machines";
import { zoneOf } from "./aws/location";
import { MachineResources } from "./aws/machine-resources";
import { machineSpec } from "./aws/machine-spec";
import { NodeRole } from "./aws/node-role";
import { checkInstanceType } from "./aws/plan-checks";
import { PolicyStatement } from "./aws/policy-statement";
import { withBuiltInDefaults } from "./defaults/built-in-defaults";
import { LargePools, MAX_SMALL_POOL } from "./large-pools";
import { MachineOptions } from "./machine-options";
import { MachineSet } from "./machine-set";
import { INodes } from "./nodes";
import { warnAboutParallelism } from "./updates/parallelism";
import { recordContents } from "./updates/pool-contents";
import { BATCH_SIZE, Rollout } from "./updates/rollout";

/** Properties of a pool of identical machines. */
export interface NodePoolProps extends MachineOptions {
  /** Network of the machines, which are spread over its zones in turn. */
  readonly network: IClusterNetwork;

  /** Number of machines, 1 to 9999. A smaller number removes the machines with the highest numbers. */
  readonly size: number;

  /**
   * Prefix for the host names. For example, `agent` results in agent-0001, agent-0002, and so on.
   *
   * @default - the ID of the construct in lowercase
   */
  readonly hostnamePrefix?: string;

  /**
   * Number of machines in each batch of a rolling update, which needs `access`. The next batch starts when these machines are healthy.
   * It must be 1 if the pool runs a service with a leader, such as Marathon.
   *
   * @default - a round number that results in at most ten batches
   */
  readonly batchSize?: number;
}

const MAX_POOL_SIZE = 9999;
const SIZE = literal(integer({ min: 1, max: MAX_POOL_SIZE, example: 50 }));

/** Default batch sizes. Batches are named after their first machine, so a pool that grows a little must keep its batch size. */
const BATCH_SIZES = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];
const MAX_BATCHES = 10;

/**
 * A pool of identical machines. Each keeps its IP address, data volumes, and DNS records when you replace its instance.
 *
 * For agents, most users want `MesosAgentPool` with `size`, which creates such a pool itself. For voters, use a `NodeGroup`.
 *
 * The pool has one Terraform resource of each kind with `for_each`, so the size of the synthesized stack does not depend on the number of machines.
 * @example
 * new NodePool(stack, "Workers", { network, size: 10 });
 */
export class NodePool extends Construct implements INodes {
  /** Network of the machines. */
  public readonly network: IClusterNetwork;

  public readonly operatingSystem: OperatingSystem;

  /** @internal */
  public readonly _machines: MachineSet;

  private readonly size: number;
  private readonly prefix: string;

  public constructor(scope: Construct, id: string, props: NodePoolProps) {
    super(scope, id);
    const own = checkProperties(this, "NodePoolProps", props);
    props = withBuiltInDefaults(this, own);
    const { path } = this.node;
    const { access, network, size, hostnamePrefix: prefix = hostnamePrefixOf(this) } = props;
    checkPrefix(path, prefix);
    checkValue(path, { size }, SIZE);
    const spec = machineSpec(path, props);

    this.network = network;
    const networkContext = networkContextOf(network);
    this.size = size;
    this.prefix = prefix;
    this.operatingSystem = spec.operatingSystem;

    checkInstanceType(this, spec.instanceType, network.availabilityZones.slice(0, size));
    checkValue(path, { hostname: poolHostname(prefix, MAX_POOL_SIZE) }, HOST_NAME);
    registerHostnames(this, networkContext, prefix, size);
    takeAddresses(this, network, size);
    const aws = new AwsMachines(this, network, spec, own);

    // Subnets by host name. All other resources of the machines iterate over the interfaces.
    const subnets = `[${network.subnetIds.map(expression).join(", ")}]`;
    const map = `{for i in ${range(1, size + 1)} : format("${prefix}-%04d", i) => element(${subnets}, i - 1)}`;
    const machines = TerraformIterator.fromMap(Token.asAnyMap(ref(map)));
    const fqdn = `${eachItem("key")}.${network.domainName}`;
    const tags = { ...props.tags, Name: fqdn };
    const networkInterface = new NetworkInterface(this, "interface", {
      forEach: machines,
      subnetId: eachItem("value"),
      securityGroups: Lazy.listValue({ produce: () => aws.security.groupIds }),
      description: fqdn,
      tags,
      // New zones in the network must not move existing machines.
      lifecycle: { ignoreChanges: ["subnet_id"] },
    });

    const each = TerraformIterator.fromResources(networkInterface);
    const isLargePool = size > MAX_SMALL_POOL;
    if (isLargePool) {
      LargePools.of(this).add(this, each);
    }
    const privateIp = eachItem("value.private_ip");
    aws.setMachines([
      new MachineResources(this, { aws, networkInterface, hostname: prefix, privateIp, tags, each, isLargePool }),
    ]);

    if (access === undefined && props.batchSize !== undefined) {
      throw new ConfigurationError(path, {
        what: "batchSize has no effect without access",
        fix: "remove batchSize, or remove DefaultSetting.ACCESS from ignoreDefaults",
      });
    }

    const { batchSize = defaultBatchSize(size) } = props;
    this._machines = new MachineSet(this, {
      kind: "pool",
      pool: { prefix, size },
      machines: aws.machines,
      networkContext,
      architecture: spec.architecture,
      fqdns: () => this.fqdns,
      privateIps: Token.asList(ref(`[for machine in ${networkInterface.fqn} : machine.private_ip]`)),
      aws,
      ...(access && { rollout: this.roll(access, aws, networkInterface, batchSize), batchSize: Math.min(batchSize, size) }),
    });
  }

  public get hostnames(): string[] {
    return Array.from({ length: this.size }, (_, index) => poolHostname(this.prefix, index + 1));
  }

  public get fqdns(): string[] {
    return this.hostnames.map((hostname) => `${hostname}.${this.network.domainName}`);
  }

  /** IAM role of the machines. Throws an error if they have `instanceProfileName`. */
  public get role(): NodeRole {
    return NodeRole.of(this);
  }

  /**
   * Adds a statement to the IAM role of the machines.
   *
   * @param statement actions and their resources
   */
  public addToRolePolicy(statement: PolicyStatement): void {
    this.role.addToPolicy(statement);
  }

  /** Updates the machines in batches. The stack contains their configuration only once. Its digest triggers the step of each machine. */
  private roll(access: MachineAccess, aws: AwsMachines, interfaces: NetworkInterface, batchSize: number): Rollout {
    requireHostKeys(this, access);
    checkValue(this.node.path, { batchSize }, BATCH_SIZE);
    const { prefix, size } = this;
    warnAboutParallelism(this, Math.min(batchSize, size));
    const [resources] = aws.machines;
    const { builder, resource: instance } = resources;
    const instanceId = Token.asString(ref(`${instance.fqn}[each.key].id`));
    const target = {
      host: eachItem("value.private_ip"),
      operatingSystem: this.operatingSystem,
      instance: aws.targetFor(instance, instanceId),
    };
    // All machines boot from the same text, so the first one stands for the others. Their update steps check their own boots.
    const firstName = JSON.stringify(poolHostname(prefix, 1));
    const firstMachine = TerraformIterator.fromMap(Token.asAnyMap(ref(`{${firstName} = ${interfaces.fqn}[${firstName}]}`)));
    const rollout = new Rollout(access, [resources.addBootStep({ access, target, instanceId, forEach: firstMachine })]);
    const configuration = recordContents(this, {
      builder,
      descriptionTrigger: resources.descriptionTrigger,
      machine: () => ({ ...builder.triggersWith((name) => `<${name}>`), ...resources.sizeTriggers }),
      impact: () => rollout.impactOn(builder.config, `${prefix}-*`),
    });
    for (let first = 1; first <= size; first += batchSize) {
      const name = `format("${prefix}-%04d", i)`;
      const numbers = `for i in ${range(first, Math.min(first + batchSize, size + 1))}`;
      const machines = ref(`{${numbers} : ${name} => ${interfaces.fqn}[${name}]}`);
      rollout.add(this, `rollout-${String(first).padStart(4, "0")}`, {
        target,
        script: (options) => resources.updateScript(target, options),
        triggers: () => ({ instance: instanceId, configuration }),
        dependsOn: [instance],
        fqdns: Token.asString(ref(`join(" ", [${numbers} : format("${prefix}-%04d.${this.network.domainName}", i)])`)),
        zones: Token.asString(ref(`join(" ", [${numbers} : ${zoneOf(this.network, `${interfaces.fqn}[${name}].subnet_id`)}])`)),
        forEach: TerraformIterator.fromMap(Token.asAnyMap(machines)),
      });
    }
    return rollout;
  }
}

/** Terraform's `range()` returns at most this many numbers. */
const MAX_RANGE = 1024;

/** A Terraform expression for the numbers from `first` to before `end`. */
function range(first: number, end: number): string {
  return end - first <= MAX_RANGE
    ? `range(${first}, ${end})`
    : `flatten([for start in range(${first}, ${end}, ${MAX_RANGE}) : range(start, min(start + ${MAX_RANGE}, ${end}))])`;
}

function defaultBatchSize(size: number): number {
  return BATCH_SIZES.find((batchSize) => batchSize * MAX_BATCHES >= size) ?? BATCH_SIZES[BATCH_SIZES.length - 1];
}
