import { Construct } from "constructs";
import satisfies from "semver/functions/satisfies";
import { checkLater } from "../../core/check-later";
import { warn } from "../../core/warnings";
import { isUnresolved } from "../../machine/unresolved";
import { IMesosMasters } from "../../mesos/cluster";
import { dockerPrivilegeWarning, dockerRootWarning } from "../../mesos/security/docker-root";
import { requires } from "../../settings/check-value";
import { dcosNetworkWarning } from "../../workloads/dcos-network";
import { JsonObject } from "../../workloads/definitions/definition-catalogue";
import { TaskNeeds } from "../../workloads/needs/task-needs";
import { gpuRequirements } from "../../workloads/placement/gpu-offers";
import { poolsFor } from "../../workloads/placement/matching-agents";
import { validatePlacement } from "../../workloads/placement/placement-checks";
import { closedPortWarnings } from "../../workloads/tcp-servers";
import type { MetronomeApi } from "../metronome-api";
import { jobRequirements, jobTexts } from "./job-model";
import { MetronomeJobOptions } from "./job-options";
import { hasExpired } from "./schedule-model";

/** Refuses a job with GPUs that Metronome would never get. */
export function checkGpus(job: Construct, api: MetronomeApi, props: MetronomeJobOptions): void {
  if (props.gpus && !hasGpuFeature(api)) {
    const error = requires(job.node.path, "gpus", "options.gpuSchedulingBehavior of the MetronomeService");
    // The options of an imported service can be newer than this app knows.
    if (!api.isImported) {
      throw error;
    }
    warn(job, "gpus-not-enabled", error.text);
  }
}

export function warnAboutSchedule(job: Construct, schedule: JsonObject | undefined): void {
  if (schedule !== undefined && hasExpired(schedule.cron as string)) {
    warn(
      job,
      "expired-schedule",
      "schedule.cron has no run in the future, which Metronome refuses; remove the schedule, or change its year",
    );
  }
}

/** What the tasks of a job require of agents, with the options of its Metronome. */
export function describeTasks(
  masters: IMesosMasters,
  api: MetronomeApi,
  props: MetronomeJobOptions,
): Pick<TaskNeeds, "requirements" | "dockerTask"> {
  const { version, options, isImported } = api;
  const roles = { names: ["*", options.mesosRole ?? "*"], fix: "set options.mesosRole of the MetronomeService" };
  const gpus = gpuRequirements(masters, {
    hasCapability: isImported || api.keepsFeatures === true ? undefined : hasGpuFeature(api),
    keepsGpusFree: options.gpuSchedulingBehavior === "restricted" && !props.gpus,
    fix: satisfies(version, ">=0.6.10") ? "set options.gpuSchedulingBehavior of the MetronomeService to UNRESTRICTED" : undefined,
  });
  const requirements = { ...jobRequirements(props, options.mesosUser), ...gpus, roles: isImported ? undefined : roles };

  const hasOwnNetwork = (props.networks?.[0]?._mode ?? "host") !== "host";
  const dockerTask = props.docker && { ...props.docker, hasOwnNetwork, volumes: props.volumes };
  return { requirements, dockerTask };
}

/** Checks that agents can run the job, and warns about what its tasks can or cannot reach. */
export function checkTasks(
  { scope: job, masters, requirements, dockerTask }: TaskNeeds,
  api: MetronomeApi,
  props: MetronomeJobOptions,
): void {
  validatePlacement(job, masters, requirements, api.principal);
  checkLater(job, () => ({
    warnings: [
      dockerRootWarning(masters._security, requirements.subject, dockerTask),
      dockerPrivilegeWarning(masters, requirements.subject, dockerTask),
      ...closedPortWarnings(job, requirements.subject, jobTexts(props), () => poolsFor(masters, requirements)),
      dcosNetworkWarning(masters, {
        subject: requirements.subject,
        dockerNetwork: props.docker && props.networks?.[0]?._name,
        networkClass: "MetronomeNetwork",
        texts: jobTexts(props),
      }),
    ],
  }));
}

function hasGpuFeature({ options }: MetronomeApi): boolean {
  return (
    options.gpuSchedulingBehavior !== undefined ||
    options.featuresEnable?.some((feature) => feature === "gpu_resources" || isUnresolved(feature)) === true
  );
}
