import { CREDENTIALS_VARIABLE } from "../../contracts/stack/task-identity";
import { ErrorDetails } from "../../core/errors";
import { TerraformStack } from "../../core/terraform";
import { WarningDetails } from "../../core/warning-ids";
import { OperatingSystem } from "../../machine/operating-system";
import { HIDDEN_BY_SANDBOX } from "../../machine/services/sandbox";
import { isUnresolved } from "../../machine/unresolved";
import { IMesosAgentPool } from "../../mesos/cluster";
import { metadataReach } from "../../mesos/security/container-metadata";
import { dockerNetworkOf } from "../../mesos/security/docker-root";
import type { TaskNeeds } from "./task-needs";

const OTHER_POOL = "set `pool` to a different pool";

/** The name of a variable with which SDKs would not use a role. */
export function otherCredentialsIn(names: readonly string[]): string | undefined {
  return ["AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE", CREDENTIALS_VARIABLE].find((name) => names.includes(name));
}

/** Why an agent could not recognize the tasks of a workload, or why they would not use their role. */
export function workloadError({
  id,
  dockerTask,
  env,
  frameworkName,
  checkpoints,
  teamName,
}: TaskNeeds): ErrorDetails | undefined {
  if (teamName !== undefined) {
    return {
      what: `taskRole is not available to the team ${teamName}, which cannot create IAM roles`,
      fix: "ask the platform to call addTaskRole() of its team, and set taskRoleName",
    };
  }
  if (dockerTask === undefined) {
    return {
      what: "taskRole requires a container of the Docker engine, because an agent cannot tell other tasks apart",
      fix: "run an image with Docker, in a bridge network",
    };
  }
  const network = dockerNetworkOf(dockerTask);
  if (/^(host$|none$|container:)/.test(network)) {
    return {
      what: "taskRole requires a container with its own address, by which its agent recognizes it",
      got: network,
      fix: "set `networks` to a bridge network",
    };
  }

  const variable = otherCredentialsIn(env);
  if (variable !== undefined) {
    return {
      what: `taskRole cannot be combined with the variable ${variable}, because SDKs would ignore the role`,
      fix: "remove the variable",
    };
  }

  if (frameworkName === undefined || isUnresolved(frameworkName) || isUnresolved(id)) {
    return {
      what: "taskRole requires a known `id` and a known `frameworkName` of the service, because the role trusts only these",
      fix: "set both to literal values",
    };
  }
  if (!checkpoints) {
    return {
      what: "taskRole requires a framework with checkpointing, because an agent recognizes tasks by their checkpoints",
      fix: "remove the service's option that disables `checkpoint`",
    };
  }
  return undefined;
}

/** Why a pool cannot give a role to the workload's tasks, and only to them. */
export function poolError({ scope, masters }: TaskNeeds, pool: IMesosAgentPool): ErrorDetails | undefined {
  const { _nodes: nodes, _facts: facts } = pool;
  const subject = `taskRole is not available on the pool ${pool.node.path}`;
  if (nodes?._machines.isInAws !== true || facts === undefined) {
    return { what: `${subject}, because this app does not create its machines`, fix: OTHER_POOL };
  }

  // The systems with cgroup v1 predate the features of nftables and systemd that the service uses.
  if (nodes.operatingSystem.cgroupVersion !== 2) {
    return {
      what: `${subject}, whose operatingSystem must be one of ${OperatingSystem._namesWith(({ cgroupVersion }) => cgroupVersion === 2)}`,
      got: nodes.operatingSystem.toString(),
      fix: `change it, or ${OTHER_POOL}`,
    };
  }

  const hidden = [facts.workDir, facts.dockerSocket ?? ""].find((path) => HIDDEN_BY_SANDBOX.test(path));
  if (hidden !== undefined) {
    return {
      what: `${subject}, whose workDir and flags.dockerSocket must not be in a home or a temporary directory`,
      got: hidden,
      fix: `use a path below /var/lib, or ${OTHER_POOL}`,
    };
  }

  if (metadataReach(masters, pool) === "all tasks") {
    return {
      what: `${subject}, because every container there can use the machine's role, and through it each task role`,
      fix: `remove TaskMetadata.ALLOWED, httpPutResponseHopLimit, and httpTokens from that pool, or ${OTHER_POOL}`,
    };
  }

  const [stack, poolStack] = [TerraformStack.of(scope), TerraformStack.of(nodes)];
  const needsMasters =
    masters._nodes !== undefined && stack === TerraformStack.of(masters) && poolStack === TerraformStack.of(pool);
  if (poolStack !== stack && (needsMasters || poolStack.dependsOn(stack))) {
    return {
      what: `${subject}, because the role must name the pool's role, and the stack ${poolStack.node.path} is deployed later`,
      fix: `move this construct to that stack or a later one, or ${OTHER_POOL}`,
    };
  }
  return undefined;
}

/** Warns if other tasks can take the role from their machine. */
export function exposureWarning({ masters }: TaskNeeds, pool: IMesosAgentPool): WarningDetails | undefined {
  if (metadataReach(masters, pool) === "no tasks") {
    return undefined;
  }
  return {
    id: "task-role-exposed",
    what: `tasks in the machine's network on the pool ${pool.node.path} can use the machine's role, and through it each task role of that pool`,
    fix: "harden the cluster, or set taskMetadata of the pool to TaskMetadata.BLOCKED",
  };
}
