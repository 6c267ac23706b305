import { Findings } from "../core/check-later";
import { ErrorDetails } from "../core/errors";
import { Warning, WarningDetails, withId } from "../core/warning-ids";
import { IMesosAgentPool, IMesosMasters, canHaveAttribute, lacksDocker } from "../mesos/cluster";
import { dockerRootWarning } from "../mesos/security/docker-root";
import { INodes } from "../nodes/nodes";
import { shareRole } from "../workloads/framework-secrets";
import { gpuRequirements } from "../workloads/gpu-offers";
import { matchAgents } from "../workloads/matching-agents";
import { missingEcrAccess } from "../workloads/placement-checks";
import { matchRoles } from "../workloads/role-checks";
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

/** Returns warnings about templates with an ECR image that none of their pools can pull. */
export function ecrWarnings(templates: readonly AgentTemplate[], pools: readonly IMesosAgentPool[]): WarningDetails[] {
  return templates.flatMap((template) => {
    const agents = pools.filter((pool) => isOffered(template, pool)).map((pool) => ({ pool }));
    const imageNames = template.dockerImage === undefined ? [] : [template.dockerImage];
    return missingEcrAccess(agents, { subject: `the template ${template.label}`, resources: {}, imageNames }) ?? [];
  });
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

/** Returns warnings about templates whose containers pass the firewall of a closed cluster. */
export function firewallWarnings(templates: readonly AgentTemplate[], { _security }: IMesosMasters): WarningDetails[] {
  return templates.flatMap(({ label, dockerImage, networking }) => {
    const task = dockerImage === undefined ? undefined : { hasOwnNetwork: networking !== JenkinsAgentNetworking.HOST };
    return dockerRootWarning(_security, `the template ${label}`, task, "remove `networking` to use a bridge") ?? [];
  });
}

/** Returns warnings about templates whose pools have the required resources only in roles other than `role` and `*`. */
export function roleWarnings(
  templates: readonly AgentTemplate[],
  pools: readonly IMesosAgentPool[],
  { _pools: { reservations } }: IMesosMasters,
  role: string,
): WarningDetails[] {
  const roles = { names: ["*", role], fix: "set `role` of the JenkinsMesos" };
  return templates.flatMap((template) => {
    const { label, cpus, mem, disk } = template;
    const needs = { subject: `the template ${label}`, resources: { cpus, mem, disk }, roles };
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
  const { cpus, mem, disk } = template;
  const able = matching.filter((pool) => !cannotRun(template, pool));
  const { mismatch } = matchAgents(able, { subject: `the template ${label}`, resources: { cpus, mem, disk }, ...gpus });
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
