import { Construct } from "constructs";
import { INodes } from "../../../nodes/nodes";
import { usesOwnClient } from "../../containers/docker-feature";
import { flagValue } from "../../flags/resolve-flags";
import { GuardedPort } from "../../security/local-firewall";
import { TaskMetadata } from "../../security/task-metadata";
import { PoolImages } from "../images/pool-images";
import type { MesosAgentPoolProps } from "../mesos-agent-pool-props";
import { PoolSettings } from "../pool-settings";
import { PoolSelector, selectPool } from "./pool-selector";

/** What other constructs need of agents that this app defines, besides their offer and their attributes. */
export interface PoolFacts {
  readonly containerizers: readonly string[];
  readonly hasSecretResolver: boolean;
  /** Ports that the firewall of a hardened cluster keeps from tasks. Refresh the nodes after you add one. */
  readonly guardedPorts: GuardedPort[];
  /** Why an apply that replaces the machines of this autoscaling pool cannot wait for applications. */
  readonly whyReplacementsCannotWait?: string;
  readonly workDir: string;
  /** The flag `docker_socket`, if it is set. */
  readonly dockerSocket?: string;
  /** Whether its flags bypass the library's Docker client. */
  readonly hasOwnDockerClient: boolean;
  /** The property, without its default. */
  readonly taskMetadata?: TaskMetadata;
  readonly isDedicated: boolean;
  readonly isOnExistingHosts: boolean;
  readonly images: PoolImages;
  /** Returns the constraint for the pool. An autoscaling pool gets an attribute for it. */
  select(): PoolSelector;
}

export function describePool(
  pool: Construct,
  nodes: INodes,
  settings: PoolSettings,
  props: MesosAgentPoolProps,
  whyReplacementsCannotWait: string | undefined,
): PoolFacts {
  const { model, guardedPorts } = settings;
  return {
    containerizers: model.containerizers,
    hasSecretResolver: model.flags.some(({ name }) => name === "secret_resolver"),
    guardedPorts,
    whyReplacementsCannotWait,
    workDir: model.workDir,
    dockerSocket: flagValue(model.flags, "docker_socket"),
    hasOwnDockerClient: usesOwnClient(props.flags ?? {}),
    taskMetadata: props.taskMetadata,
    isDedicated: props.dedicated === true,
    isOnExistingHosts: nodes._machines.aws === undefined,
    images: new PoolImages(pool, nodes, settings, props),
    select: () => selectPool(pool, nodes, settings, props),
  };
}
