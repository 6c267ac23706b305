import { DockerEngine } from "../../packages/docker-engine";
import type { MesosAgentPoolProps } from "./mesos-agent-pool-props";

/** Defaults of all agent pools of a cluster. A pool's own value takes precedence. */
export interface AgentPoolDefaults {
  /**
   * EC2 instance type of pools without `nodes` and `capacity`.
   *
   * @default "t3.medium"
   */
  readonly instanceType?: string;

  /**
   * Whether agents in AWS have their availability zone as the attribute `zone`.
   *
   * @default true
   */
  readonly zoneAware?: boolean;

  /**
   * Docker engine of the agents. A pool with `flags: { containerizers: ["mesos"] }` gets none.
   *
   * Anyone who can deploy a Docker container can become root on its agent. In a hardened cluster, synthesis warns about each application and job
   * whose container has such privileges.
   *
   * @default - none
   */
  readonly docker?: DockerEngine;
}

/** Completes the properties of a pool with the `agentDefaults` of its masters. */
export function withAgentDefaults(props: MesosAgentPoolProps): MesosAgentPoolProps {
  const { masters, nodes, capacity, flags } = props;
  if (masters._facts?.agentDefaults === undefined) {
    return props;
  }
  const { instanceType, zoneAware, docker } = masters._facts.agentDefaults;

  const choosesType = nodes === undefined && capacity === undefined;
  const isInAws = nodes === undefined || nodes._machines.isInAws;
  const allowsDocker = flags?.containerizers?.includes("docker") ?? true;
  return { ...(choosesType && { instanceType }), ...(isInAws && { zoneAware }), ...(allowsDocker && { docker }), ...props };
}
