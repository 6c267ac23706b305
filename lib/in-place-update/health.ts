import { pythonProgram } from "../bundler/program";
import { jsonText } from "../machine/files/reference-escapes";
import { MachineConfig } from "../machine/merge";
import type { MachineChecks } from "../machine/program-inputs";
import { heredoc } from "./commands";

/** The input of the last successful update. The program compares the members of clusters with it. */
export const HEALTH_RECORD = "/var/lib/mesos-constructs/health.json";

/** The program's input: the health checks of a machine, as JSON. */
export function healthChecks({ hostname, health }: Pick<MachineConfig, "hostname" | "health">): string {
  return jsonText({ hostname, checks: health } satisfies MachineChecks);
}

/**
 * Checks services of a machine and the other members of their clusters, with the checks on its standard input. Each command waits until:
 *
 * - `wait SERVICE [SECONDS [FILE]]`: the service is healthy, its `registration` differs from the file, or the time is over and stopped
 *   members are missing for a quorum
 * - `can-restart SERVICE [SECONDS [RECORD]]`: the cluster has a quorum without the service, or there is proof that the service does not contribute to one
 * - `started SERVICE [SECONDS]`: its program can run, and a voter keeps running, with or without a quorum
 * - `ready SERVICE [SECONDS]`: all members of the cluster are healthy
 * - `agents mesos-master [SECONDS]`: the leading master has all agents that the input names
 * - `change SERVICE SECONDS FILE`: the members of the cluster can change from those in the file to those in the input
 *
 * Otherwise, the commands fail after the seconds (by default 300), and print the last request and its response. During a long wait,
 * they print that four times a minute.
 *
 * `goes-last SERVICE 0 FILE` does not wait. It prints `yes` if the service leads, and the other members can be updated before its machine.
 * Likewise, `is-stuck mesos-master` prints `yes` if that master cannot write its registry until it restarts.
 */
export function healthProgram(): string {
  return pythonProgram("update.health");
}

/** The command that stages the program for the steps of an update. */
export function stageHealthProgram(): string {
  return heredoc('cat > "$NEW/health.py"', healthProgram());
}
