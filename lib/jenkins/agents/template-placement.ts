import { Findings } from "../../core/check-later";
import { ErrorDetails } from "../../core/errors";
import { Warning, WarningDetails, withId } from "../../core/warning-ids";
import { isDedicated } from "../../mesos/agents/offers/pool-selector";
import { IMesosAgentPool, IMesosMasters, canHaveAttribute, lacksDocker } from "../../mesos/cluster";
import { includesImage, parseRepository } from "../../mesos/containers/ecr-repositories";
import { dockerPrivilegeWarning, dockerRootWarning } from "../../mesos/security/docker-root";
import { INodes } from "../../nodes/nodes";
import { canEverRun } from "../../workloads/needs/task-needs";
import { gpuRequirements } from "../../workloads/placement/gpu-offers";
import { AgentRequirements, matchAgents } from "../../workloads/placement/matching-agents";
import { matchRoles, UsableRoles } from "../../workloads/placement/role-checks";
import { shareRole } from "../../workloads/secrets/framework-secrets";
import { JenkinsAgentNetworking } from "./agent-template";
import { AgentTemplate } from "./agent-template-model";

/** Reports templates whose agents cannot run on any of the pools. Imported pools can have everything. */
export function unplacedTemplates(
  templates: readonly AgentTemplate[],
  pools: readonly IMesosAgentPool[],
  masters: IMesosMasters,
): Findings {
  const errorsWith = (gpus: GpuAgents) =>
    pools.length === 0 ? [] : templates.map((template) => placementError(template, pools, gpus));
  const withGpuRule = errorsWith(jenkinsGpus(masters));
  // A template that gets no offers does not disturb the others, and imported masters can offer agents with GPUs to all frameworks.
  const errors = errorsWith({});
  return { errors, warnings: withGpuRule.filter((_, index) => !errors[index]).map((each) => withId("no-suitable-agent", each)) };
}

type GpuAgents = ReturnType<typeof gpuRequirements>;

/** No version of the plugin has the capability GPU_RESOURCES. */
function jenkinsGpus(masters: IMesosMasters): GpuAgents {
  return gpuRequirements(masters, { hasCapability: false });
}

/** Returns warnings about templates with an ECR image that some of their pools cannot pull. A machine image can contain credentials. */
export function ecrWarnings(templates: readonly AgentTemplate[], pools: readonly IMesosAgentPool[]): WarningDetails[] {
  return templates.flatMap((template) => {
    const { label, dockerImage = "" } = template;
    const image = parseRepository(dockerImage);
    const lacksAccess = ({ _offer }: IMesosAgentPool) =>
      image && _offer?.repositories?.some((url) => includesImage(url, image)) === false;
    return pools
      .filter((pool) => isOffered(template, pool) && !cannotRun(template, pool) && lacksAccess(pool))
      .map(({ node, _nodes }) => ({
        id: "no-ecr-access" as const,
        what: `${node.path} cannot pull ${dockerImage}, the ECR image of the template ${label}`,
        // Older systems lack the helper that logs in.
        fix: `add its repository to ecrRepositories of ${_nodes?.operatingSystem.cgroupVersion === 2 ? node.path : "a pool with Debian 12, or Ubuntu 22.04 or later"}`,
      }));
  });
}

/** The plugin can require an attribute, but cannot avoid one. So only the user can keep builds away from a dedicated pool. */
export function dedicatedPoolErrors(
  templates: readonly AgentTemplate[],
  pools: readonly IMesosAgentPool[],
  masters: IMesosMasters,
  role: string,
): ErrorDetails[] {
  const others = masters._pools.all.filter((pool) => isDedicated(pool) && !pools.includes(pool));
  return templates.flatMap((template) => {
    const needs = { ...requirementsOf(template), ...jenkinsGpus(masters), roles: rolesOf(role) };
    return others
      .filter((pool) => isOffered(template, pool) && canEverRun(pool, needs))
      .map(({ node }) => ({
        what: `agents of the template ${template.label} must not start on the dedicated pool ${node.path}, unless \`pools\` names it`,
        fix: "give the template `attributes` that only the pools for builds have, or add that pool to `pools`",
      }));
  });
}

function requirementsOf({ label, cpus, mem, disk }: AgentTemplate): AgentRequirements {
  return { subject: `the template ${label}`, resources: { cpus, mem, disk }, ignoresDedication: true };
}

function rolesOf(role: string): UsableRoles {
  return { names: ["*", role], fix: "set `role` of the JenkinsMesos" };
}

/** Returns warnings about pools whose builds run beside Jenkins, or can fetch its secrets from AWS. */
export function sharedSecretsWarnings(jenkins: INodes, pools: readonly IMesosAgentPool[]): WarningDetails[] {
  return pools
    .filter(
      ({ _nodes }) =>
        shareRole(jenkins, _nodes) ||
        (_nodes?._machines.whole === jenkins._machines.whole && _nodes.fqdns.includes(jenkins.fqdns[0])),
    )
    .map(({ node }) => ({
      id: "agents-can-read-secrets",
      what: `builds on ${node.path} can read the secrets of Jenkins, because these agents share its machine or role`,
      fix: "give Jenkins a dedicated machine with a separate role",
    }));
}

/** Returns warnings about templates whose containers pass the firewall of a hardened cluster, or can control their agent. */
export function firewallWarnings(templates: readonly AgentTemplate[], masters: IMesosMasters): WarningDetails[] {
  return templates.flatMap(({ label, dockerImage, networking, privileged, volumes }) => {
    const subject = `the template ${label}`;
    const hasOwnNetwork = networking !== JenkinsAgentNetworking.HOST;
    const task = dockerImage === undefined ? undefined : { hasOwnNetwork, privileged, volumes };
    return [
      dockerRootWarning(masters._security, subject, task, "remove `networking` to use a bridge") ?? [],
      dockerPrivilegeWarning(masters, subject, task) ?? [],
    ].flat();
  });
}

/** Returns warnings about templates whose pools have the required resources only in roles other than `role` and `*`. */
export function roleWarnings(
  templates: readonly AgentTemplate[],
  pools: readonly IMesosAgentPool[],
  { _pools: { reservations } }: IMesosMasters,
  role: string,
): WarningDetails[] {
  return templates.flatMap((template) => {
    const needs = { ...requirementsOf(template), roles: rolesOf(role) };
    const able = pools.filter((pool) => isOffered(template, pool) && !cannotRun(template, pool));
    return withId("no-resources-in-role", matchRoles(matchAgents(able, needs).agents, reservations, needs).mismatch) ?? [];
  });
}

function placementError(template: AgentTemplate, pools: readonly IMesosAgentPool[], gpus: GpuAgents): ErrorDetails | undefined {
  const { label, attributes } = template;
  const matching = pools.filter((pool) => isOffered(template, pool));
  if (matching.length === 0) {
    return {
      what: `no agent pool has the attributes of the template ${label}, so its jobs would wait forever`,
      got: Object.entries(attributes)
        .map((attribute) => attribute.join(":"))
        .join(";"),
      fix: "add them to a pool, or change the template",
    };
  }
  const able = matching.filter((pool) => !cannotRun(template, pool));
  const { mismatch } = matchAgents(able, { ...requirementsOf(template), ...gpus });
  return able.length === 0
    ? {
        what: `the template ${label} has a dockerImage, but no pool with its attributes has the Docker containerizer`,
        got: matching.map(({ node }) => node.path),
        fix: "set docker: DockerEngine.vendor() on a pool, select one that has it by `attributes`, or remove dockerImage",
      }
    : mismatch;
}

/**
 * Returns warnings about templates whose agents would fail on a pool. The plugin accepts every offer with matching attributes, whatever
 * containerizers and users the machine has.
 */
export function templateWarnings(
  templates: readonly AgentTemplate[],
  pool: IMesosAgentPool,
  isConfigured: boolean,
  masters: IMesosMasters,
): Warning[] {
  if (pool._offer?.hasGpus === true && masters._facts?.filtersGpus === true) {
    return [];
  }
  return templates
    .filter((template) => pool._attributes !== undefined && isOffered(template, pool))
    .flatMap((template) => {
      const reason = cannotRun(template, pool) ? "has no Docker containerizer" : isConfigured ? undefined : "is not in `pools`";
      return reason === undefined
        ? []
        : {
            id: "template-on-wrong-pool",
            text: `agents of the template ${template.label} can start on ${pool.node.path} and fail, because it ${reason}; add an attribute to the template that only the other pools have`,
          };
    });
}

function isOffered({ attributes }: AgentTemplate, pool: IMesosAgentPool): boolean {
  return Object.entries(attributes).every(([name, value]) => canHaveAttribute(pool, name, value));
}

function cannotRun({ dockerImage }: AgentTemplate, pool: IMesosAgentPool): boolean {
  return dockerImage !== undefined && lacksDocker(pool);
}
