import { logGroupSuffix, STREAM_OF_TASK } from "../../../lib/contracts/stack/task-logs";
import { Cluster } from "../../cluster/cluster";
import { Task } from "../../tasks/task";
import { printError } from "../../terminal/output";

/** A task's definition must not put code into a command that the user pastes. */
const PLAIN_WORD = /^[\w/][\w./#-]*$/;

/** `aws logs tail` shows only ten minutes by default. This is CloudWatch's longest retention. */
const ALL_TIME = "3653d";

/** Says how to read a task's output without its agent, if Docker has sent it to CloudWatch Logs. */
export function printKeptOutput(task: Task): void {
  const [group = "", region = "", stream, tag] = ["awslogs-group", "awslogs-region", "awslogs-stream", "tag"].map((name) =>
    task.logOption(name),
  );
  if (task.wasNeverLaunched || ![group, region, task.id].every((word) => PLAIN_WORD.test(word))) {
    return;
  }
  const hasOwnStream = stream === undefined && tag === STREAM_OF_TASK;
  const lines = hasOwnStream ? `--log-stream-names ${task.id} --since ${ALL_TIME}` : "--since 1d";
  printError(`to read the output of ${task.name} in CloudWatch Logs, run: aws logs tail ${group} --region ${region} ${lines}`);
}

/** Says where to look if the masters do not answer, or have forgotten a task. */
export function printLogGroup({ nodes }: Cluster, id: string): void {
  for (const service of nodes.flatMap(({ services }) => services)) {
    if (service.kind === "masters" && service.logGroupPrefix !== undefined) {
      const command = `aws logs tail ${service.logGroupPrefix}${logGroupSuffix(id)} --since 1d`;
      printError(`if ${id} ran in Docker, CloudWatch Logs in the cluster's region has its earlier output: ${command}`);
    }
  }
}
