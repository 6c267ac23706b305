import { guardContainerRole } from "../../migrations/bridged-containers";
import { INodes } from "../../nodes/nodes";
import type { MesosAgentPoolProps } from "../agents/mesos-agent-pool-props";
import type { IMesosAgentPool, IMesosMasters } from "../cluster";
import { defaultTaskMetadata } from "./task-firewall";
import { TaskMetadata } from "./task-metadata";

/** Makes an explicit `TaskMetadata.ALLOWED` apply to containers behind a bridge, which is one more hop from the metadata service. */
export function openMetadataToContainers(nodes: INodes, props: MesosAgentPoolProps): void {
  const { taskMetadata, docker, cniNetworks = [], flags = {} } = props;
  const hasDocker = docker !== undefined || flags.containerizers?.includes("docker") === true;
  const hasCni = cniNetworks.length > 0 || flags.networkCniConfigDir !== undefined;
  const { aws } = nodes._machines;
  if (aws === undefined || taskMetadata !== TaskMetadata.ALLOWED || !(hasDocker || hasCni)) {
    return;
  }
  const formerLimit = aws.hopLimit;
  aws.setDefaultHopLimit(2);
  if (aws.hopLimit !== formerLimit && aws.spec.httpTokens === "required") {
    guardContainerRole(nodes);
  }
}

/** The tasks of a pool that can get the credentials of their machine. */
export function metadataReach(masters: IMesosMasters, pool: IMesosAgentPool): "no tasks" | "the machine's network" | "all tasks" {
  const taskMetadata = pool._facts?.taskMetadata ?? defaultTaskMetadata(masters._security);
  if (taskMetadata === TaskMetadata.BLOCKED) {
    return "no tasks";
  }
  // The limit applies only to the answer with a token.
  const aws = pool._nodes?._machines.aws;
  return aws?.hopLimit === 1 && aws.spec.httpTokens === "required" ? "the machine's network" : "all tasks";
}
