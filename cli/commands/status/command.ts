import { setTimeout } from "node:timers/promises";
import { Command, InvalidArgumentError } from "commander";
import { Cluster } from "../../cluster/cluster";
import { withoutOverduePickups } from "../../cluster/pickup-times";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { connectionFailure, healthProblems, listProblems, Problem } from "../../health/problems";
import { required } from "../../health/reading";
import { Stack, StackReader, stackReader, UnknownStack } from "../../stacks/stacks";
import { ClusterOptions, STACK_OPTION } from "../../tasks/cluster-option";
import { isApplication } from "../../tasks/task";
import { visibleJson } from "../../terminal/escape";
import { shortList } from "../../terminal/formats";
import { print, printError } from "../../terminal/output";
import { failedBootsOfAgents } from "./agent-boots";
import { sampleAgents } from "./agent-sample";
import { refuseInTeam, showApplication } from "./application";
import { dockerProblems } from "./docker";
import { instanceWarnings, readInstanceStatuses } from "./instance-events";
import { moveScreen, moveStatusOf } from "./move";
import { operationsOf, withAdviceOfOperations } from "./operation";
import { PendingChanges, stageProblemsOf } from "./pending-changes";
import { pendingRestarts } from "./pending-restarts";
import { capacityProblems, groupWarnings } from "./pool-problems";
import { isLostInEc2, recoveryOf } from "./recovery";
import { pendingScreen, problemScreen, screen, screenWithoutMachines, uncheckedIn } from "./screen";
import { statusOf } from "./status";
import { lastBackup, upkeepProblems } from "./upkeep";
import { workloadProblems } from "./workload-problems";
import { readWorkloads, Workloads } from "./workloads";
import { withLostZones, zoneWarnings } from "./zones";

const NOT_HEALTHY = 2;
const PAUSE_MILLISECONDS = 5000;

interface StatusOptions extends ClusterOptions {
  readonly json?: boolean;
  readonly allAgents?: boolean;
  readonly wait?: boolean;
  readonly timeout: number;
  readonly planTimeout: number;
}

export function statusCommand(): Command {
  return new Command("status")
    .summary("show the health of a running cluster, and the next command for each problem")
    .description(
      "Shows the machines, zones, quorums, agents, frameworks, and applications of a running cluster, with their images and addresses, and its disks, pending changes and reboots, backups, and " +
        "certificates. Names failing applications and jobs, with the cause. Those of teams cause only warnings. Warns about EC2's scheduled events and failed status checks. For a lost quorum, it lists the steps of the recovery. Exits with 0 if it is healthy, even with warnings, with 2 if it is not, and with 1 if the command cannot tell. " +
        "Changes nothing in the cluster or its state, but initializes Terraform if a stack's folder needs it. Needs Terraform, the AWS CLI, and the machines' access. " +
        "With an application's ID, it shows only that application, also for a team: its release, its requests and 5xx in Traefik, and each instance's CPU, throttling, and memory. It then exits with 2 if healthy instances are missing.",
    )
    .argument("[names...]", "names of stacks (default: all), or one application or pod, such as /web")
    .option("--json", "print JSON instead of text")
    .option(
      "--all-agents",
      "ask every agent for its disks, its Docker, and pending reboots, instead of ten of each group or pool",
    )
    .option("--wait", "wait until the cluster is healthy, but not for the next run of a failed job")
    .option(
      "--timeout <minutes>",
      "end --wait with the first check that finishes after this time; a check can take minutes if AWS does not answer",
      number,
      15,
    )
    .option(
      "--plan-timeout <seconds>",
      "once the health is known, wait this long for the plan that finds pending changes and outdated machines; 0 skips the plan",
      number,
      20,
    )
    .option(...STACK_OPTION)
    .action(async (words: string[], _, command: Command) => {
      const { json, allAgents, wait, timeout, planTimeout, stack, ...options } = command.optsWithGlobals<StatusOptions>();
      if (words.some(isApplication)) {
        process.exitCode = (await showApplication(words, { ...options, stack, json, allAgents, wait })) ? 0 : NOT_HEALTHY;
        return;
      }
      const [read, names] = [stackReader(options), stack === undefined ? words : [...words, stack]];
      refuseInTeam(stack === undefined ? namedStacks(read, names) : read(names));
      const cluster = await Cluster.find(options, names, read);
      cluster.requireAccess();
      const moving = await moveStatusOf(cluster, read, wait === true ? timeout : 0);
      if (moving !== undefined) {
        print(json === true ? visibleJson(moving, 2) : moveScreen(moving, cluster));
        process.exitCode = moving.healthy ? 0 : NOT_HEALTHY;
        return;
      }
      const pending = new PendingChanges(cluster, planTimeout);
      const show = () => showStatus(cluster, read([], {}), pending, { json, allAgents, wait, timeout });
      await withoutOverduePickups(show).finally(() => pending.stop());
    });
}

/** As text, the health appears before the command waits for EC2's events, or for a plan. */
async function showStatus(
  cluster: Cluster,
  stacks: readonly Stack[],
  pending: PendingChanges,
  { json, allAgents = false, wait, timeout }: Pick<StatusOptions, "json" | "allAgents" | "wait" | "timeout">,
): Promise<void> {
  // After a wait, an early answer would be out of date.
  const early = wait === true ? undefined : readInstanceStatuses(cluster);
  const [{ health, workloads, found }, backup] = await Promise.all([
    waitUntilHealthy(cluster, wait === true ? timeout : 0),
    lastBackup(cluster),
  ]);

  const statuses = early ?? readInstanceStatuses(cluster);
  const showInstanceWarnings = async () => {
    const warnings = instanceWarnings(health, await statuses);
    if (json !== true && warnings.length > 0) {
      print(`\n${problemScreen({ problems: listProblems(warnings) })}`);
    }
    return warnings;
  };

  const unchecked = uncheckedIn(health, backup.isUnknown === true);
  const unreached = connectionFailure(health);
  if (unreached !== undefined && !isLostInEc2(health)) {
    if (json !== true) {
      const off = found.filter(({ subject }) => typeof subject !== "string" && health.isOff(subject));
      print(
        screenWithoutMachines(
          statusOf(health, workloads, [...off, ...backup.problems], [], { lastBackup: backup.time }),
          unchecked,
        ),
      );
      await showInstanceWarnings();
    }
    throw unreached;
  }

  const [ofGroups, sample, ofBoots, held] = await Promise.all([
    groupWarnings(health),
    sampleAgents(health, allAgents),
    failedBootsOfAgents(health),
    operationsOf(health),
  ]);
  const restarts = pendingRestarts(health, sample.reports, held.operations);
  const { disks } = sample;
  const stages = cluster.stacks.flatMap((stack) => stageProblemsOf(cluster, stack));
  const others = {
    operations: held.operations.length > 0 ? held.operations : undefined,
    pendingRestarts: restarts.summary,
    lastBackup: backup.time,
    recovery: await recoveryOf(health, stacks),
  };

  const problemsWith = (late: readonly Problem[]) => [
    ...ofBoots,
    ...dockerProblems(health, sample.reports),
    ...found
      .filter(({ subject }) => !ofBoots.some((cause) => cause.subject === subject))
      .map((problem) => withAdviceOfOperations(health, held.operations, problem)),
    ...[...held.problems, ...upkeepProblems(health, disks), ...sample.problems, ...ofGroups],
    ...[...stages, ...late, ...restarts.problems, ...backup.problems, ...zoneWarnings(health)],
  ];

  const status = statusOf(health, workloads, problemsWith([]), disks, others, stacks);
  if (status.healthy) {
    // Without a group's machines, nobody has checked their agents.
    cluster.pools.forEach((pool) => required(health.groupOf(pool)));
  }
  if (json !== true) {
    print(screen(status, unchecked));
  }

  // Both add only warnings.
  const [ofInstances, { changes: pendingChanges, problems }] = await Promise.all([showInstanceWarnings(), pending.read(health)]);
  print(
    json === true
      ? visibleJson({ ...status, pendingChanges, problems: listProblems(problemsWith([...ofInstances, ...problems])) }, 2)
      : `\n${pendingScreen({ pendingChanges, problems: listProblems(problems) })}`,
  );
  process.exitCode = status.healthy ? 0 : NOT_HEALTHY;
}

function number(text: string): number {
  if (!/^\d+(\.\d+)?$/.test(text)) {
    throw new InvalidArgumentError("Use a number, such as 30.");
  }
  return Number(text);
}

/** The first state without failures, or the last one within the time. */
async function waitUntilHealthy(
  cluster: Cluster,
  timeout: number,
): Promise<{ health: ClusterHealth; workloads: Workloads; found: Problem[] }> {
  const end = Date.now() + timeout * 60_000;
  for (let printed = ""; ; await setTimeout(PAUSE_MILLISECONDS)) {
    const health = await ClusterHealth.of(cluster, { inspect: true });
    const [workloads, ofPools] = await Promise.all([readWorkloads(health), capacityProblems(health)]);
    const found = withLostZones(health, [...healthProblems(health), ...workloadProblems(health, workloads), ...ofPools]);
    // The next run of a failed job can be weeks away.
    const failures = listProblems(found).filter(({ severity, subject }) => severity === "failed" && !subject.startsWith("job "));
    if (failures.length === 0 || Date.now() >= end) {
      return { health, workloads, found };
    }
    const names = failures.flatMap(({ subject, machines }) => (machines.length > 0 ? machines : subject));
    const text = `waiting for ${shortList([...new Set(names)])}`;
    if (text !== printed) {
      printError((printed = text));
    }
    // An apply can replace instances in the meantime.
    await Promise.all(cluster.stacks.map((stack) => stack.readState()));
  }
}

/** Without its slash, the ID of an application looks like the name of a stack. */
function namedStacks(read: StackReader, names: readonly string[]): Stack[] {
  try {
    return read(names);
  } catch (error) {
    throw error instanceof UnknownStack ? new Failure(error.what, `${error.fix}, or start an application's ID with /`) : error;
  }
}
