import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { Failure } from "../../failure";
import { findMachine } from "../../tasks/machines";
import { Mesos } from "../../tasks/mesos";
import { Relays } from "../../tasks/relays";
import { pythonWords } from "../../tasks/session";
import { isChosenTask, Task, taskPattern } from "../../tasks/task";
import { shortList } from "../../terminal/formats";
import { printError } from "../../terminal/output";

const BEST_SHELL = "[ -x /bin/bash ] && exec /bin/bash; exec /bin/sh";

/**
 * The machine of a running task, and the command with which root gets a shell in the task.
 *
 * @param chosen the task's ID, or the start of its name in `logs`
 */
export async function taskShell(
  cluster: Cluster,
  id: string,
  chosen = "",
): Promise<{ machine: ClusterMachine; words: string[] }> {
  const { task, agent, user } = await Relays.during(async (relays) => {
    const mesos = new Mesos(cluster, relays);
    const running = (await mesos.tasks(taskPattern(id))).filter(({ state }) => state === "TASK_RUNNING");
    const task = running.find((each) => isChosenTask(each.id, chosen));
    if (task === undefined) {
      throw running.length === 0
        ? new Failure(`${id} has no running task`, `see why with ${cluster.command(`logs ${id}`)}`)
        : new Failure(`${id} has no running task ${chosen}`, `use one of ${shortList(running.map(({ name }) => name))}`);
    }
    return { task, agent: await mesos.agentOf(task), user: await mesos.userOf(task) };
  });
  const machine = await findMachine(cluster, agent.hostname);
  printError(`opening a shell in ${task.name} on ${machine.hostname}`);
  return { machine, words: wordsFor(task, machine, user) };
}

/** The API of a closed agent starts no processes, so the shell starts from the machine. */
function wordsFor({ id, name, isInDocker, container }: Task, machine: ClusterMachine, user?: string): string[] {
  const { container_id: containerId, executor_pid: pid } = container;
  if (isInDocker && containerId !== undefined) {
    return ["docker", "exec", process.stdin.isTTY ? "-it" : "-i", `mesos-${containerId.value}`, "/bin/sh", "-c", BEST_SHELL];
  }
  if (isInDocker || pid === undefined || user === undefined) {
    throw new Failure(
      `Mesos does not report the container or the user of ${name}`,
      `open a shell on ${machine.hostname} instead`,
    );
  }
  return pythonWords(machine, "cli.shell.enter", [String(pid), id, user]);
}
