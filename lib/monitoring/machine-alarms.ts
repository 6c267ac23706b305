import { Construct } from "constructs";
import { lastingPath } from "../core/lasting-path";
import { TerraformStack } from "../core/terraform";
import { isListToken } from "../core/tokens";
import { isUnresolved } from "../machine/unresolved";
import type { IMesosMasters } from "../mesos/cluster";
import { ClusterService, ClusterServices } from "../mesos/cluster-services";
import type { IClusterNetwork } from "../network/cluster-network";
import { NetworkLoadBalancer } from "../network/load-balancers/network-load-balancer";
import { hasVaryingMinimum } from "../nodes/auto-scaling/scaling-group";
import type { MachineSet } from "../nodes/machine-set";
import type { INamedNodes, INodes } from "../nodes/nodes";
import { followNetwork } from "../terraform/aws-provider";
import { escapeTemplate } from "../terraform/template-text";
import { watchBackup } from "./backup-alarms";
import { addRelay, AlarmPlace, watchGroupChecks, watchGroupSize, watchInstances } from "./machine-alarm-resources";
import { AlarmsModel } from "./mesos-metrics-model";
import { watchTraefikTargets } from "./traefik-alarms";

/**
 * Creates the alarms about what AWS knows of a cluster's machines: scheduled events, failed status checks, backups, Traefik's health
 * checks, and pools that do not wake. They also cover later pools and services.
 *
 * @param members the machines of ZooKeeper, unless a different cluster watches them
 */
export function watchMachines(
  metrics: Construct,
  masters: IMesosMasters,
  members: INodes | undefined,
  model: AlarmsModel,
): MachineAlarms {
  const alarms = new MachineAlarms(metrics, lastingPath(masters), masters._nodes as INamedNodes, model);
  alarms.watch(masters._nodes);
  alarms.watch(members);
  masters._pools.forEach(metrics, (_, pool) => alarms.watch(pool._nodes));
  ClusterServices.of(masters).forEach((service) => {
    alarms.watch(service.nodes);
    alarms.watchLoadBalancer(service);
  });
  return alarms;
}

export class MachineAlarms {
  private readonly watched = new Set<MachineSet>();
  private hasRelay = false;

  /** @param cluster construct path of the masters */
  public constructor(
    private readonly metrics: Construct,
    private readonly cluster: string,
    private readonly masters: INamedNodes,
    private readonly alarms: AlarmsModel,
  ) {}

  /** Existing hosts get no alarms, because their instances are unknown. */
  public watch(nodes: INodes | undefined): void {
    const machines = nodes?._machines.whole;
    if (nodes === undefined || machines?.aws === undefined || this.watched.has(machines)) {
      return;
    }
    this.watched.add(machines);
    const { aws, scaling } = machines;
    // The console of EC2 shows events and status checks too, so these alarms are useful only with actions.
    const notifies = this.alarms.alarmActions.length > 0;
    const watchesSize = scaling !== undefined && hasVaryingMinimum(scaling);
    if (!notifies && !watchesSize) {
      return;
    }
    const ofCluster = this.placeFor(machines.nodes, aws.network);
    const place = { ...ofCluster, heading: `${ofCluster.heading}, machines ${escapeTemplate(lastingPath(machines.nodes))}` };
    if (watchesSize) {
      watchGroupSize(place, scaling);
    }
    if (scaling === undefined) {
      watchInstances(place, aws.machines, machines.fqdns ?? [], this.alarms);
      aws.volumes.withBackup((backup) => watchBackup(place, String(machines.fqdns?.[0]), backup));
    } else if (notifies) {
      watchGroupChecks(place, scaling);
    }
  }

  /** Only a Traefik has a Network Load Balancer. */
  public watchLoadBalancer({ construct, nodes }: ClusterService): void {
    const balancer = construct.node.children.find((child): child is NetworkLoadBalancer => child instanceof NetworkLoadBalancer);
    const { network } = nodes._machines;
    if (balancer !== undefined && network !== undefined && this.alarms.alarmActions.length > 0) {
      watchTraefikTargets(this.placeFor(balancer, network), escapeTemplate(lastingPath(construct)), balancer, this.alarms);
    }
  }

  /**
   * The alarms are in the watched construct's stack, so that `replace` updates them. That stack must not refer to the stack of the metrics, which can
   * depend on it. So if the actions are references, the alarms in other stacks have none, and a relay notifies instead.
   */
  public placeFor(watched: Construct, network: IClusterNetwork): AlarmPlace {
    const { metrics, alarms } = this;
    const stack = TerraformStack.of(watched);
    const isOneStack = stack === TerraformStack.of(metrics);
    const id = (isOneStack ? "" : `${lastingPath(metrics)}/`) + lastingPath(watched);
    const scope = new Construct(isOneStack ? metrics : stack, id.replace(/\//g, "--"));
    followNetwork(scope, network);
    const hasReferences = [alarms.alarmActions, alarms.okActions].some((list) => isListToken(list) || list.some(isUnresolved));
    if (isOneStack || !hasReferences) {
      return this.notifyingPlace(scope, network);
    }
    if (!this.hasRelay) {
      this.hasRelay = true;
      const { network: own = network } = this.masters._machines.networkContext;
      addRelay(this.notifyingPlace(metrics, own), this.relayedPrefix(own), this.masters.fqdns[0]);
    }
    return {
      ...this.notifyingPlace(scope, network),
      nameOf: (kind, subject) => `${this.relayedPrefix(network)}${kind} ${subject}`,
      alarmActions: [],
      okActions: [],
    };
  }

  private notifyingPlace(scope: Construct, { vpcId }: IClusterNetwork): AlarmPlace {
    const { alarmActions, okActions } = this.alarms;
    const nameOf = (kind: string, subject: string) => `${this.prefix}-${kind} ${vpcId} ${subject}`;
    return { scope, heading: `Mesos cluster ${escapeTemplate(this.cluster)}`, nameOf, alarmActions, okActions };
  }

  private relayedPrefix({ vpcId }: IClusterNetwork): string {
    return `${this.prefix}-relayed ${vpcId} `;
  }

  private get prefix(): string {
    return escapeTemplate(lastingPath(this.metrics)).replace(/\//g, "-");
  }
}
