import { STREAM_OF_TASK } from "../../contracts/stack/task-logs";
import { checkLater, warnOnce } from "../../core/check-later";
import { ErrorDetails } from "../../core/errors";
import { WarningDetails } from "../../core/warning-ids";
import { isUnresolved } from "../../machine/unresolved";
import { IMesosAgentPool } from "../../mesos/cluster";
import { WRITE_LOGS } from "../../mesos/masters/task-log-groups";
import { TaskNeeds } from "./task-needs";

const DRIVER_OPTIONS = {
  tag: STREAM_OF_TASK,
  // In the default mode, a container can neither start nor write while CloudWatch is unreachable.
  mode: "non-blocking",
  // Docker cannot clean up a stopped container while this queue is full, and its default is 4,096 lines (moby/moby#53143).
  "awslogs-max-buffered-events": "100000",
};

/** Docker refuses to start a container with an option that its driver does not know. */
const OPTION_OF_DRIVER = /^(awslogs-[\w-]+|cache-[\w-]+|tag|mode|max-buffer-size)=/;

/** With `taskLogs`, lets Docker send the output of an application or a job to its log group. The sandbox still gets a copy. */
export function sendLogs(needs: TaskNeeds): void {
  const { scope, masters, dockerTask } = needs;
  const groups = masters._taskLogs;
  const hasOwnDriver = dockerTask?.parameters?.some(({ key }) => key === "log-driver") === true;
  if (groups === undefined || hasOwnDriver) {
    return;
  }

  const obstacle = obstacleOf(needs);
  if (obstacle !== undefined) {
    checkLater(scope, () => ({ warnings: [{ id: "task-logs-not-sent", ...obstacle }] }));
    return;
  }

  const { name, region, resource } = groups.groupOf(scope, needs.id);
  needs.addDockerParameter("log-driver", "awslogs");
  for (const [option, value] of Object.entries({ "awslogs-region": region, "awslogs-group": name, ...DRIVER_OPTIONS })) {
    needs.addDockerParameter("log-opt", `${option}=${value}`);
  }
  needs.deployAfter(resource);

  checkLater(scope, () => ({ errors: needs.pools.map((pool) => oldEngine(needs, pool)) }));
  needs.forEachPool((_, pool) => {
    if (pool._nodes?._machines.aws === undefined) {
      warnOnce(scope, pool, () => missingPermission(pool, groups.prefix));
    }
  });
}

function obstacleOf({ id, kind, dockerTask }: TaskNeeds): ErrorDetails | undefined {
  if (isUnresolved(id)) {
    return {
      what: `taskLogs cannot name a log group for this ${kind}, because its id is known only after apply`,
      fix: "use a literal id",
    };
  }
  const problem = `taskLogs cannot keep the output of the ${kind} ${id}`;
  if (dockerTask === undefined) {
    return {
      what: `${problem}, because it does not run in the Docker engine`,
      fix: `${kind === "pod" ? "use applications with Docker images" : "give it a Docker image"}, or accept that its output is lost with its agent`,
    };
  }
  const foreign = dockerTask.parameters?.find(
    ({ key, value }) => key === "log-opt" && !isUnresolved(value.split("=")[0]) && !OPTION_OF_DRIVER.test(value),
  );
  return (
    foreign && {
      what: `${problem}, because the driver awslogs does not accept one of its log-opt parameters`,
      got: foreign.value.split("=")[0],
      fix: "remove that parameter, or choose a driver with the parameter log-driver",
    }
  );
}

function oldEngine({ id }: TaskNeeds, pool: IMesosAgentPool): ErrorDetails | undefined {
  const system = pool._nodes?.operatingSystem;
  if (system?._facts.mesosVendor !== "mesosphere") {
    return undefined;
  }
  return {
    what: `taskLogs requires a system whose distribution has Docker 20.10 or later, such as Ubuntu 22.04, but ${id} can run on ${pool.node.path}`,
    got: system.toString(),
    fix: "set `pool` to a pool with a newer system, or choose a driver with the Docker parameter log-driver, such as json-file",
  };
}

function missingPermission(pool: IMesosAgentPool, prefix: string): WarningDetails {
  return {
    id: "task-logs-need-permission",
    what: `taskLogs cannot grant permissions to ${pool.node.path}, because this app does not create its machines`,
    fix: `give Docker 20.10 or later on them credentials that allow ${WRITE_LOGS.join(" and ")} on the log groups ${prefix}/*`,
  };
}
