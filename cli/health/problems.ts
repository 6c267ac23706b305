import type { FrameworkManifest } from "../../lib/contracts/manifests/operations";
import { teamOf } from "../../lib/contracts/manifests/teams";
import { CHECK_CREDENTIALS } from "../aws/aws-cli";
import { ClusterMachine } from "../cluster/cluster-machine";
import { RESTORE_ACCESS } from "../cluster/fixes";
import { namesOf } from "../cluster/names";
import { awsCommand, connectionTest, MachineBusy, NoCredentials } from "../cluster/remote";
import { PoolMember } from "../cluster/scaling-pool";
import { unfinishedRestores } from "../cluster/unfinished-restores";
import { groupsOf } from "../collections";
import { Failure } from "../failure";
import { cdkCommand } from "../launcher";
import { minuteText } from "../terminal/formats";
import {
  Advice,
  commandFor,
  DISK_PERCENT,
  forDisk,
  forDrained,
  forSurvivor,
  fullDiskOf,
  inShell,
  isDown,
  isNeeded,
  MAX_ARGUMENTS,
  quorumsWork,
} from "./advice";
import { Answer, areServers, ClusterHealth } from "./cluster-health";
import { afterFailedBoot, bootFailureIn } from "./failed-boots";
import { dataLosses, describeLoss, subjectOf } from "./lost-data";
import { ifAnswered, NoAnswer } from "./reading";
import { describeReleases, ELECTION_RISK, FINISH_RELEASE } from "./releases";
import { OperatorDrain } from "./reports";

/** What can fail. Each can cause failures of the later ones. */
const LAYERS = ["data", "zone", "machine", "disk", "certificate", "ZooKeeper", "Masters", "service", "application"] as const;

export interface Problem {
  /** Only `failed` changes the exit status. */
  readonly severity: "failed" | "warning";
  /** A machine, or the name of something else. */
  readonly subject: ClusterMachine | string;
  readonly what: string;
  /** The next command. Machines of a group or pool with the same problem share it. */
  readonly next: Advice;
  /** The default is `service`. */
  readonly layer?: (typeof LAYERS)[number];
}

/** A problem of one or more subjects, as the user sees it. */
export interface ListedProblem extends Pick<Problem, "severity" | "what"> {
  readonly subject: string;
  readonly machines: readonly string[];
  readonly next: string;
}

/** Mesos' words for a leader that refuses all writes, which programs/update/checks/mesos_health.py reports. */
const CANNOT_WRITE = "Registrar aborting";

export const failed = (subject: Problem["subject"], what: string, next: Problem["next"], layer?: Problem["layer"]): Problem => ({
  severity: "failed",
  subject,
  what,
  next,
  layer,
});
export const warning = (subject: Problem["subject"], what: string, next: Problem["next"]): Problem => ({
  severity: "warning",
  subject,
  what,
  next,
});

/** A team repairs its own applications and jobs, so their failures leave the cluster healthy. */
export function forOwnerOf(id: string, { teams }: FrameworkManifest, problem: Problem): Problem {
  const team = teamOf(id, teams);
  return team === undefined ? problem : warning(problem.subject, `${problem.what}; it belongs to the team ${team}`, problem.next);
}

export function notChecked(subject: Problem["subject"], error: Error): Problem {
  const { what = error.message, fix = "run the command again" } = error as Partial<Failure>;
  return warning(subject, `not checked: ${what}`, () => fix);
}

/**
 * Returns an error if no running machine answers. The cause is then more likely on this computer.
 *
 * @param booting machines that need not answer yet
 */
export function connectionFailure({ reports }: ClusterHealth, booting: readonly ClusterMachine[] = []): Failure | undefined {
  const errors = [...reports].flatMap(([machine, report]) =>
    report instanceof NoAnswer && !(report.error instanceof MachineBusy) ? { machine, error: report.error } : [],
  );
  const first = errors.find(({ machine }) => !booting.includes(machine));
  if (first === undefined || errors.length < reports.size) {
    return undefined;
  }
  const { machine, error } = first;
  const advice = error instanceof NoCredentials ? CHECK_CREDENTIALS : `make this work: ${connectionTest(machine)}`;
  const { what = error.message, fix = advice } = error as Partial<Failure>;
  return new Failure(`cannot reach any machine, such as ${machine.hostname}: ${what}`, fix);
}

/** Merges the equal problems of a group or pool. Failures come first, and causes before their symptoms. */
export function listProblems(problems: readonly Problem[]): ListedProblem[] {
  const rankOf = ({ severity, layer = "service" }: Problem) => (severity === "failed" ? LAYERS.indexOf(layer) : LAYERS.length);
  const sorted = [...problems].sort((a, b) => rankOf(a) - rankOf(b));
  const keyOf = ({ severity, subject, what }: Problem) => [
    severity,
    typeof subject === "string" ? subject : subject.nodes.path,
    what,
  ];
  return groupsOf(sorted, keyOf).map((group) => {
    const [{ severity, subject, what, next }] = group;
    const machines = group.flatMap((each) => (typeof each.subject === "string" ? [] : each.subject));
    const names = machines.map(({ hostname }) => hostname);
    return {
      severity,
      subject: typeof subject === "string" ? subject : namesOf(machines),
      machines: names,
      what,
      next: next(machines),
    };
  });
}

/** The problems of machines, quorums, and services. `status` adds those of applications and jobs, and operations count their instances. */
export function healthProblems(health: ClusterHealth): Problem[] {
  return [
    ...health.machines.flatMap((machine) => machineProblems(health, machine)),
    ...quorumProblems(health),
    ...dataProblems(health),
    ...serviceProblems(health),
  ];
}

const followSteps = ({ cluster }: ClusterHealth) => `follow the numbered steps in the output of ${cluster.command("status")}`;

/** The command that replaces machines. For fixed machines, it needs `access`. */
export function replacing(health: ClusterHealth, machines: readonly ClusterMachine[]): string {
  const [{ nodes, resource }] = machines;
  // These members would start empty.
  const loss = dataLosses(health).find(({ quorum, survivors }) =>
    machines.some((machine) => quorum.members.has(machine) && !survivors.includes(machine)),
  );
  if (loss !== undefined) {
    return followSteps(health);
  }
  return nodes.access === undefined && nodes.kind !== "scaling"
    ? `${nodes.stack.terraform.command} apply -replace='${resource}'`
    : commandFor(health, "replace", machines);
}

export function machineProblems(health: ClusterHealth, machine: ClusterMachine, { allowsDrained = false } = {}): Problem[] {
  if (machine instanceof PoolMember && health.phaseOf(machine) !== "running") {
    return [];
  }
  const outage = outageOf(health, machine);
  if (outage !== undefined) {
    const [what, next] = outage;
    return [failed(machine, what, unlessAtRisk(health, next), "machine")];
  }
  const report = ifAnswered(health.reportOf(machine));
  const bootFailure = bootFailureIn(report);
  if (bootFailure !== undefined) {
    return [failed(machine, bootFailure, unlessAtRisk(health, afterFailedBoot(health)), "machine")];
  }
  const { services = [] } = report ?? {};
  return [
    ...services.flatMap(({ name, problem }) => (problem === null ? [] : unhealthyService(health, machine, name, problem))),
    ...agentProblems(health, machine, allowsDrained),
  ];
}

/** Replaces advice that starts a voter while its quorum has lost data, because empty members can overwrite a survivor that returns. */
function unlessAtRisk(health: ClusterHealth, next: Advice): Advice {
  const isAtRisk = (each: ClusterMachine) => dataLosses(health).some(({ quorum }) => quorum.members.has(each));
  return (machines) => (areServers(machines[0].nodes) && machines.some(isAtRisk) ? followSteps(health) : next(machines));
}

/** Why a machine has no report. */
function outageOf(health: ClusterHealth, machine: ClusterMachine): [what: string, next: Advice] | undefined {
  const ec2 = (action: string) => (machines: readonly ClusterMachine[]) => {
    const ids = machines.slice(0, MAX_ARGUMENTS).map((each) => health.instanceOf(each)?.id);
    return awsCommand(machine, `ec2 ${action}-instances --instance-ids ${ids.join(" ")}`);
  };
  const wait = () => health.cluster.command("status --wait");
  if (isStray(health, machine)) {
    return ["has an instance that is not in Terraform's state", ec2("terminate")];
  }
  if (health.isOff(machine) && unfinishedRestores(machine.nodes).length > 0) {
    return ["the restore is not finished", () => cdkCommand("deploy", machine.nodes.stack.name)];
  }
  if (health.isOff(machine)) {
    const power = health.powerOf(machine);
    const replace: Advice = (machines) => replacing(health, machines);
    const drain = health.operatorDrainOf(machine);
    const what = `the instance is ${power}${drain === undefined ? "" : `, and ${describeDrain(drain, false)}`}`;
    return [what, { stopped: ec2("start"), terminated: replace }[String(power)] ?? wait];
  }
  const report = health.reports.get(machine);
  if (!(report instanceof NoAnswer)) {
    return undefined;
  }
  return report.error instanceof MachineBusy
    ? [`is busy: ${report.error.message}`, wait]
    : [`cannot be reached: ${report.error.message}`, orReplace(health, "systemctl --failed")];
}

/** Runs a command on the first machine, or replaces those that their quorums can spare. */
function orReplace(health: ClusterHealth, command: string, volume?: string): Advice {
  return (machines) => {
    const spare = machines.filter((machine) => machine.nodes.kind !== "hosts" && !isNeeded(health, machine));
    return [
      inShell(command)(machines),
      ...(spare.length === 0 ? [] : [`if the machine is broken: ${replacing(health, spare)}`]),
      ...(spare.length === 1 && volume !== undefined ? [`if its data is damaged, add --volume ${volume}`] : []),
    ].join("; ");
  };
}

function unhealthyService(health: ClusterHealth, machine: ClusterMachine, service: string, problem: string): Problem {
  const what = `${service} is not healthy: ${problem}`;
  const disk = fullDiskOf(health, machine);
  if (disk !== undefined) {
    // A new instance would get the same data volumes.
    return failed(machine, `${what}, and ${disk} is at least ${DISK_PERCENT.failed}% full`, forDisk(disk));
  }
  if (problem.includes(CANNOT_WRITE)) {
    const restart: Advice = (machines) => commandFor(health, `restart ${service}`, machines);
    return failed(machine, what, forSurvivor(health, machine) ?? restart, "Masters");
  }
  const log = `sudo journalctl -u ${service}`;
  const quorum = health.quorums.find((each) => each.service === service && each.members.has(machine));
  const volume = quorum && machine.volumes.find(({ name }) => name === service)?.name;
  if (isDown(health, machine, service)) {
    return failed(machine, what, quorumsWork(health) ? orReplace(health, log, volume) : inShell(log), quorum?.name);
  }
  return failed(machine, what, forSurvivor(health, machine) ?? orReplace(health, log, volume));
}

function agentProblems(health: ClusterHealth, machine: ClusterMachine, allowsDrained: boolean): Problem[] {
  const state = health.agentState(machine);
  const isHeld = health.isHeld(machine);
  const drain = health.operatorDrainOf(machine);
  if (state === "active" && drain !== undefined && !allowsDrained) {
    const next: Advice = (machines) => `${commandFor(health, "drain", machines)}, or accept that with --undo`;
    return [warning(machine, `${describeDrain(drain, false)}, but it is active again, for example with a new ID`, next)];
  }
  if (!health.lacksAgent(machine) || ((state === "drained" || isHeld) && allowsDrained)) {
    return [];
  }
  if (state === "drained" || isHeld) {
    const isDraining = health.isDraining(machine);
    const what = `the agent is ${isDraining ? "draining" : state === "drained" ? state : "deactivated"}`;
    const next = forDrained(health, isHeld);
    // Only the command's record shows that a drain is intended.
    return [
      drain === undefined || !isHeld ? failed(machine, what, next) : warning(machine, describeDrain(drain, isDraining), next),
    ];
  }
  const disk = fullDiskOf(health, machine);
  const log = `sudo journalctl -u ${machine.checks.find(({ kind }) => kind === "mesos-agent")?.service}`;
  const repair: Advice = machine.nodes.access === undefined ? (machines) => replacing(health, machines) : orReplace(health, log);
  // All agents register again after an election.
  return [
    failed(machine, `the agent is ${state}`, disk === undefined ? (forSurvivor(health, machine) ?? repair) : forDisk(disk)),
  ];
}

function describeDrain({ by, time }: OperatorDrain, isDraining: boolean): string {
  return `the agent was drained by ${by} at ${minuteText(time)}${isDraining ? ", and its tasks are still ending" : ""}`;
}

/** Whether Terraform lost the instance that has the machine's interface, because it was killed. */
export function isStray(health: ClusterHealth, machine: ClusterMachine): boolean {
  const instance = health.instanceOf(machine);
  return instance?.state === "running" && instance.id !== machine.instanceId;
}

function quorumProblems(health: ClusterHealth): Problem[] {
  const wait = () => `repair its members, and run ${health.cluster.command("status --wait")}`;
  return health.quorums.flatMap(({ name, nodes, needed, voting, leader }) => {
    const problem =
      voting.length < needed
        ? `no quorum: ${voting.length} of the ${needed} needed members vote`
        : leader === undefined
          ? "no leader"
          : undefined;
    return problem === undefined || nodes.access === undefined ? [] : [failed(`${name} on ${nodes.path}`, problem, wait, name)];
  });
}

function dataProblems(health: ClusterHealth): Problem[] {
  const { volumeTimes } = health;
  return [
    ...dataLosses(health).map((loss) => failed(subjectOf(loss.quorum), describeLoss(loss), () => followSteps(health), "data")),
    ...(volumeTimes instanceof NoAnswer ? [notChecked("the age of ZooKeeper's volumes", volumeTimes.error)] : []),
  ];
}

function serviceProblems(health: ClusterHealth): Problem[] {
  const log = (from: ClusterMachine, service: string) => () => inShell(`sudo journalctl -u ${service}`)([from]);
  const unanswered = (name: string, service: string, { nodes, from }: Answer<unknown>, { error }: NoAnswer) => {
    if (nodes.access === undefined) {
      return [warning(`${name} on ${nodes.path}`, `not checked: ${error.message}`, () => RESTORE_ACCESS)];
    }
    // Without a healthy machine, the machines have their own problems.
    return from === undefined ? [] : [failed(`${name} on ${nodes.path}`, `no answer: ${error.message}`, log(from, service))];
  };

  return [
    ...health.masters.flatMap((answer) =>
      answer.report instanceof NoAnswer
        ? unanswered("Masters", "mesos-master", answer, answer.report)
        : answer.report.frameworks
            .filter(({ connected }) => !connected)
            .map(({ name, id }) =>
              warning(
                `framework ${name} (${id})`,
                "is not connected",
                () => `start it, or remove it and its tasks with POST /master/teardown and frameworkId=${id}`,
              ),
            ),
    ),
    ...health.marathons.flatMap((answer) => {
      const { service } = answer.marathon;
      if (answer.report instanceof NoAnswer) {
        return unanswered("Marathon", service, answer, answer.report);
      }

      const { leader: host, deployments = [], releasing = [] } = answer.report;
      const leader =
        answer.nodes.machines.find(({ fqdn, address }) => [fqdn, address].includes(host)) ?? (answer.from as ClusterMachine);
      const inLog = (id: string) => log(leader, `${service} | grep ${id}`);
      return [
        ...deployments.map(({ first, count, minutes, isStuck }) => {
          const subject = `deployment of ${first}${count > 1 ? ` and ${count - 1} more` : ""}`;
          const goBack = () => `to go back, deploy the last good definition; for the cause, run ${inLog(first)()}`;
          return isStuck
            ? forOwnerOf(
                first,
                answer.marathon,
                failed(subject, `has not finished after ${minutes} minutes`, goBack, "application"),
              )
            : warning(subject, "is running", () => health.cluster.command("status --wait"));
        }),
        ...(releasing.length === 0
          ? []
          : [warning(describeReleases(releasing), `still open, and ${ELECTION_RISK}`, () => FINISH_RELEASE)]),
      ];
    }),
  ];
}
