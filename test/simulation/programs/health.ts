// The probes and the health commands of `programs/update`, as one machine sees the cluster.
import type { HealthCheck, MesosMasterHealth, ZooKeeperHealth } from "../../../lib/machine/health-check";
import { ProgramFailure } from "../runtime/process";
import { HEALTH_SECONDS, hostnameIn, Machine, TRAEFIK, UnitSettings } from "../world/machine";
import { AGENT } from "../world/workload";
import { World } from "../world/world";
import { Session } from "./session";

export type VoterCheck = ZooKeeperHealth | MesosMasterHealth;

export function isVoterCheck(check: HealthCheck): check is VoterCheck {
  return "quorum" in check;
}

export function canReach(from: Machine, to: Machine | undefined): to is Machine {
  return to !== undefined && to.isUp && (from === to || !(from.isCutFromCluster || to.isCutFromCluster));
}

/** Like `state_of()`. */
export function memberState({ world, machine }: Session, service: string, member: Machine | undefined): string {
  if (!canReach(machine, member)) {
    return "unknown";
  }
  if (!member.isActive(service)) {
    return "down";
  }
  if (member.isSlow) {
    return "unknown";
  }
  const quorum = service === "zookeeper" ? world.zooKeeper : world.masters;
  if (!quorum.votes(member)) {
    return "waiting";
  }
  return quorum.leader === member ? "leader" : "follower";
}

export function isVoting(state: string): boolean {
  return state === "leader" || state === "follower";
}

export function statesOfOthers(session: Session, { service, others }: VoterCheck): string[] {
  return others.map((other) => memberState(session, service, session.world.machine(hostnameIn(other))));
}

/** Why the leading master does not answer a machine. */
export function problemOfMasters({ masters: { leader } }: World, machine: Machine): string | undefined {
  return canReach(machine, leader) && !leader.isSlow ? undefined : "no master leads";
}

/** Like `problem_of()`. An agent needs only its process. */
export function problemOf(session: Session, service: string): string | undefined {
  const { world, machine } = session;
  if (!machine.isActive(service)) {
    return "its unit is inactive (dead)";
  }
  if (service === AGENT) {
    return undefined;
  }
  if (machine.isSlow) {
    return "timed out";
  }
  if (service === TRAEFIK) {
    return machine.unit(service).state === "running" ? undefined : "connection refused";
  }
  if (service === "marathon") {
    return machine.isConnected(service) && world.marathonOn(machine).leader !== undefined ? undefined : "GET /v2/leader: 503";
  }
  if (!isVoting(memberState(session, service, machine))) {
    return "it is not serving requests";
  }
  return service === "zookeeper" ? undefined : problemOfMasters(world, machine);
}

/** The command `wait`. */
export async function waitUntilHealthy(session: Session, check: HealthCheck): Promise<void> {
  const { world, machine } = session;
  const ofAgent = () => {
    const isListed = machine.isConnected(AGENT) && world.workload.agents.get(machine.hostname)?.contact === "connected";
    return problemOfMasters(world, machine) ?? (isListed ? undefined : "it is not registered");
  };
  const problem = await session.problemAfter(
    () => problemOf(session, check.service) ?? (check.service === AGENT ? ofAgent() : undefined),
    HEALTH_SECONDS,
  );
  if (problem !== undefined && !(isVoterCheck(check) && needsStoppedMembers(session, check))) {
    throw new ProgramFailure(
      `${check.service} on ${machine.hostname} is not healthy after ${HEALTH_SECONDS} seconds: ${problem}`,
    );
  }
}

function needsStoppedMembers({ world, machine }: Session, { service, others, quorum }: VoterCheck): boolean {
  const reachable = others.map((other) => world.machine(hostnameIn(other))).filter((other) => canReach(machine, other));
  const running = reachable.filter((other) => other.isActive(service));
  return running.length < reachable.length && 1 + running.length < quorum;
}

/** Whether the others have a quorum without the member, or would have none with it. */
function isExpendable(session: Session, check: VoterCheck): boolean {
  const states = statesOfOthers(session, check);
  const voters = states.filter(isVoting).length;
  const unknown = states.filter((state) => state === "unknown").length;
  return 1 + voters + unknown < check.quorum || voters >= Math.min(check.quorum, states.length);
}

/** The command `can-restart`. */
export async function waitUntilSpare(session: Session, check: HealthCheck): Promise<void> {
  if (!isVoterCheck(check)) {
    return;
  }
  const { world, machine } = session;
  let failures = 0;
  let proofs = 0;
  const obstacle = () => {
    const own = memberState(session, check.service, machine);
    if (own === "down") {
      return undefined;
    }
    if (!isVoting(own)) {
      failures++;
      proofs = own === "waiting" ? proofs + 1 : 0;
      return proofs >= 3 || (failures >= 3 && isExpendable(session, check))
        ? undefined
        : "it does not answer, and can still vote";
    }
    failures = 0;
    proofs = 0;
    const others = statesOfOthers(session, check);
    if (others.filter(isVoting).length < Math.min(check.quorum, others.length)) {
      return `${check.service} on ${machine.hostname} must not be restarted now, because the quorum needs it`;
    }
    if (check.kind === "zookeeper") {
      return [own, ...others].includes("leader") ? problemOfPreviousQuorum(session, check) : "no member leads";
    }
    return problemOfMasters(world, machine);
  };
  await session.waitUntil(obstacle, HEALTH_SECONDS);
}

/** Like `check_previous_quorum()`. */
function problemOfPreviousQuorum(session: Session, check: ZooKeeperHealth): string | undefined {
  const before = session.machine.recordedChecks?.find((each): each is ZooKeeperHealth => each.kind === "zookeeper") ?? check;
  const [old, now] = [before, check].map(({ others, leaving = [] }) => others.filter((other) => !leaving.includes(other)));
  const hasGrown = old.length < now.length && old.every((other) => now.includes(other));
  const needed = Math.min(Math.floor((old.length + 1) / 2) + 1, old.length);
  const serving = statesOfOthers(session, { ...check, others: old }).filter(isVoting);
  return hasGrown && serving.length < needed ? "too few of the other previous members are serving" : undefined;
}

/** The shell function `restart`. */
export async function restart(session: Session, service: string, settings?: UnitSettings): Promise<void> {
  const { world, actor, machine } = session;
  const { check } = settings ?? machine.unit(service).settings;
  await waitUntilSpare(session, check);
  world.restartService(actor, machine, service, settings);
  await waitUntilHealthy(session, check);
}
