/** All that differs between a trial and production. Each value can grow without the loss of a machine or a volume. */
export interface ClusterSize {
  readonly instanceType: string;
  readonly agents: number;
  readonly traefikMachines: number;
  readonly traefikInstanceType: string;
  readonly hasLoadBalancer: boolean;
  /** Undefined for one in each zone. */
  readonly natGateways?: number;
}

export const PRODUCTION: ClusterSize = {
  instanceType: "m6i.large",
  agents: 3,
  traefikMachines: 2,
  traefikInstanceType: "t3.medium",
  hasLoadBalancer: true,
};

export const TRIAL: ClusterSize = {
  instanceType: "t3.medium",
  agents: 1,
  traefikMachines: 1,
  traefikInstanceType: "t3.small",
  hasLoadBalancer: false,
  natGateways: 1,
};
