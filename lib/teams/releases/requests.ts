import { DeployApplication, DeployJob, RemoveApplication, RemoveJob } from "../../contracts/teams/request";
import { Deployment } from "../../workloads/framework-api";

/** Chooses the parts of a program's input that a team decides. The machine adds all others. */
export interface Requests {
  deploy(deployment: Deployment): DeployApplication | DeployJob;
  remove(deployment: Deployment): RemoveApplication | RemoveJob;
}

interface ApplicationInput extends Pick<DeployApplication, "path" | "definition" | "maxSeconds" | "rollback"> {
  readonly addresses: Readonly<Record<string, string[]>>;
  readonly autoscaled?: readonly string[];
}

export const APPLICATION_REQUESTS: Requests = {
  deploy({ id, seconds, spreads, input }) {
    const { path, definition, maxSeconds, rollback, addresses, autoscaled } = input() as ApplicationInput;
    return {
      action: "deploy-application",
      id,
      path,
      definition,
      seconds,
      maxSeconds,
      rollback,
      spreads,
      autoscaled: autoscaled?.includes(id),
      addresses: addresses[id],
    };
  },

  remove: ({ id, seconds }) => ({ action: "remove-application", id, seconds }),
};

export const JOB_REQUESTS: Requests = {
  deploy({ id, seconds, input }) {
    const { path, job, schedule } = input() as Pick<DeployJob, "path" | "job" | "schedule">;
    return { action: "deploy-job", id, path, job, schedule, seconds };
  },

  remove({ id, seconds, removal }) {
    const { stopCurrentJobRuns } = removal.input as Pick<RemoveJob, "stopCurrentJobRuns">;
    return { action: "remove-job", id, seconds, stopCurrentJobRuns };
  },
};
