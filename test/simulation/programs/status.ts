// The programs in `programs/cli/status`.
import type { HealthCheck } from "../../../lib/machine/health-check";
import { ProgramFailure } from "../runtime/process";
import { hostnameIn, Machine } from "../world/machine";
import { Agent } from "../world/workload";
import { HELD_RECORD, HeldRecord } from "./drains";
import { isVoterCheck, isVoting, memberState, problemOf, problemOfMasters } from "./health";
import { Session } from "./session";

export const STATE_FOLDER = "/var/lib/mesos-constructs";

export function reportMachine(session: Session, input: { checks: readonly HealthCheck[] }): object {
  const { machine } = session;
  const checks = machine.recordedChecks ?? input.checks;
  const drains = Object.entries(session.readRecord<HeldRecord>(HELD_RECORD));
  return {
    checks,
    services: checks.map((check) => stateOfService(session, check)),
    disks: [{ path: "/", percent: 10 }],
    certificates: [],
    restarts: {
      reboot: machine.needsReboot ? "a new kernel" : null,
      services: [],
      runs: progressOfRuns(session),
      isUpdated: machine.recordedChecks !== undefined && !machine.hasUnfinishedUpdate,
    },
    drains: Object.fromEntries(drains),
    bootFailure: null,
  };
}

function stateOfService(session: Session, check: HealthCheck): object {
  const { world, machine } = session;
  const { service } = check;
  const problem = problemOf(session, service) ?? null;
  if (!isVoterCheck(check)) {
    return { name: service, problem, members: {} };
  }
  const members = { [machine.address]: memberState(session, service, machine) };
  for (const other of check.others) {
    members[other.replace(/^\w+:\/\/|:\d+$/g, "")] = memberState(session, service, world.machine(hostnameIn(other)));
  }
  return { name: service, problem, members, data: Object.values(members).every(isVoting) ? undefined : dataOf(machine, service) };
}

function dataOf({ volumes, instanceId }: Machine, service: string): object {
  const { data } = volumes.get(service) ?? {};
  const isMounted = instanceId !== undefined && volumes.has(service);
  if (data === undefined) {
    return { isMounted, position: null };
  }
  const { epoch, lastWrite, written, began } = data;
  if (service !== "zookeeper") {
    return { isMounted, position: [lastWrite], written: Math.floor(written * 1000) };
  }
  return {
    isMounted,
    position: [epoch, epoch, lastWrite],
    written: Math.floor(written * 1000),
    began: began && Math.floor(began * 1000),
  };
}

function progressOfRuns({ machine: { files } }: Session): object {
  const runs: Record<string, object> = {};
  for (const [path, { text }] of files) {
    if (path.startsWith(`${STATE_FOLDER}/unfinished/`)) {
      const [request, pending] = text.split(" ");
      runs[path.replace(/.*\//, "")] = { request, stage: files.has(pending) ? "begun" : "done" };
    }
  }
  return runs;
}

export function requireMasters({ world, machine }: Session): void {
  const problem = problemOfMasters(world, machine);
  if (problem !== undefined) {
    throw new ProgramFailure(problem);
  }
}

export function reportMesos(session: Session, input: { checkpoints: boolean; new: string }): object {
  requireMasters(session);
  const { workload, marathons, hasCheckpoints } = session.world;
  const agents = workload.registered.filter(
    ({ machine, contact }) => contact === "connected" || !input.new.includes(machine.fqdn),
  );
  return {
    agents: Object.fromEntries(agents.map((agent) => [agent.machine.fqdn, stateOfAgent(agent)])),
    held: agents.filter(({ drain }) => drain?.isHeld).map(({ machine }) => machine.fqdn),
    frameworks: marathons
      .filter((each) => each.hasRegistered)
      .map(({ id, isConnected }) => ({ name: "marathon", id, connected: isConnected })),
    disks: [],
    certificates: [],
    silent: 0,
    ...(input.checkpoints && { withoutCheckpoints: hasCheckpoints ? [] : ["marathon"] }),
  };
}

function stateOfAgent({ drain, tasks, contact }: Agent): string {
  if (drain !== undefined) {
    return tasks.length > 0 ? "draining" : "drained";
  }
  return contact === "connected" ? "active" : "inactive";
}

export function reportMarathon(session: Session): object {
  const { world, machine } = session;
  const { leader } = world.marathonOn(machine);
  if (leader === undefined || leader.isSlow || problemOf(session, "marathon") !== undefined) {
    throw new ProgramFailure("Marathon has no leader");
  }
  const applications = world.hasWrongZkPath(machine) ? [] : world.workload.applications;
  const all = applications.map((each) => ({ id: each.id, healthy: world.workload.healthyCountOf(each), wanted: each.wanted }));
  const unhealthy = all.filter(({ healthy, wanted }) => healthy < wanted);
  return {
    leader: leader.fqdn,
    applications: all.length,
    listed: all.map(({ id, healthy, wanted }) => [id, healthy, wanted, healthy]),
    unhealthy,
    unhealthyCount: unhealthy.length,
    deployments: [],
  };
}

/** The world has no releases, but the program fails in the same cases as the whole report. */
export function reportReleases(session: Session): object {
  reportMarathon(session);
  return { releasing: [] };
}
