import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import type { StackRecord } from "../record/stack-record";
import type { IClusterNetwork } from "./cluster-network";

/** How the machines of an app use one network. */
export class NetworkUsage {
  public machineCount = 0;

  /** Whether a machine has a `privateIp`. */
  public hasChosenAddresses = false;

  /** The records that protect the machines' DNS names. Each stack has its own. */
  public readonly protectedBy = new Set<StackRecord>();
}

const STATE = Symbol("AppNetworks");

/** The networks of an app. Users can implement `IClusterNetwork`, so the library keeps nothing in a network's own object. */
export class AppNetworks {
  public static of(scope: IConstruct): AppNetworks {
    return attach(scope.node.root, STATE, () => new AppNetworks());
  }

  public static usageOf(network: IClusterNetwork): NetworkUsage {
    const { usages } = AppNetworks.of(network);
    const usage = usages.get(network) ?? new NetworkUsage();
    usages.set(network, usage);
    return usage;
  }

  /** IDs of the reverse zones that the app creates, by VPC and name. */
  public readonly reverseZones = new Map<string, string>();

  public readonly withWildcardRecords: IClusterNetwork[] = [];

  /** The stacks that contain the masters of a cluster on AWS. */
  public readonly stacksWithClusters = new Set<IConstruct>();

  private readonly usages = new Map<IClusterNetwork, NetworkUsage>();
}
