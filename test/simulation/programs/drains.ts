// The programs in `programs/api` that drain and reactivate agents. Commands and deployments run them on a master.
import { HEALTH_SECONDS, hostnameIn } from "../world/machine";
import { Agent, Application } from "../world/workload";
import { problemOfMasters } from "./health";
import { AgentClaim, withSharedRecord } from "./lock";
import { Session } from "./session";

const RECOVERY_RECORD = "recovering-applications.json";
export const HELD_RECORD = "drained-agents.json";

const SECONDS_TO_REGISTER = 600;

/** By application: its healthy instances before the drains, the drained agents, and those of them that are back. */
type RecoveryRecord = Record<string, { wanted: number; drained: string[]; back: string[] }>;

export type HeldRecord = Record<string, { by: string; time: number; isConfirmed: boolean }>;

export interface DrainInput {
  /** Host names with the domain, separated by spaces. */
  readonly agents: string;
  readonly held?: boolean;
  readonly isCommand?: boolean;
  /** The applications that need not recover. */
  readonly accepted?: readonly string[];
}

export function drain(session: Session, input: DrainInput): Promise<void> {
  const { world, actor } = session;
  const { agents: names, held = false } = input;
  return withClaim(session, input, async (claim, waitUntil) => {
    const missed = new Set(names.split(" "));
    const attempt = async () => {
      if (agentsNamed(session, names).some(({ drain }) => drain?.isHeld !== true)) {
        await claim.take(names);
      }
      const agents = agentsNamed(session, names);
      const waiting: string[] = [];
      for (const agent of agents.filter(({ drain }) => drain === undefined || (held && !drain.isHeld))) {
        const obstacle =
          agent.drain === undefined ? await withRecovery(session, (record) => admit(session, record, agent)) : undefined;
        if (obstacle === undefined) {
          world.workload.drain(agent, actor, held);
        } else {
          waiting.push(obstacle);
        }
      }
      agents.filter(({ drain }) => drain?.isHeld === true).forEach(({ machine }) => missed.delete(machine.fqdn));
      return waiting.at(0) ?? (agents.some(({ tasks }) => tasks.length > 0) ? "tasks are still draining" : undefined);
    };
    await waitUntil(attempt, HEALTH_SECONDS);
    if (held) {
      await waitUntil(() => checkRecovery(session, names, []), HEALTH_SECONDS);
      await waitUntil(
        () => (missed.size > 0 ? `the masters have lost ${[...missed].join(", ")} before its drain` : undefined),
        0,
      );
    }
  });
}

export function undrain(session: Session, input: DrainInput): Promise<void> {
  const { world, actor } = session;
  const { agents: names, held = false } = input;
  return withClaim(session, input, async (claim, waitUntil) => {
    const staysDrained = ({ drain, machine }: Agent) => (drain?.isHeld === true && !held) || claim.belongsToCommand(machine.fqdn);
    const attempt = async () => {
      if (agentsNamed(session, names).some(({ drain }) => drain?.isHeld === false)) {
        await claim.take();
      }
      const agents = agentsNamed(session, names);
      for (const agent of agents.filter((each) => each.drain !== undefined && each.tasks.length === 0 && !staysDrained(each))) {
        world.workload.reactivate(agent, actor, held);
      }
      const back = agents.filter((agent) => (agent.drain === undefined ? agent.contact === "connected" : staysDrained(agent)));
      return back.length < names.split(" ").length ? `${names} is not active on the leading master` : undefined;
    };
    await waitUntil(attempt, SECONDS_TO_REGISTER);
    const active = agentsNamed(session, names).filter(({ drain }) => drain === undefined);
    await waitUntil(() => checkRecovery(session, names, active), HEALTH_SECONDS);
  });
}

type WaitUntil = (attempt: () => string | undefined | Promise<string | undefined>, seconds: number) => Promise<void>;

/** Each attempt of `waitUntil` renews the claim, and needs the leading master. */
async function withClaim(
  session: Session,
  { isCommand = false, accepted = [] }: DrainInput,
  action: (claim: AgentClaim, waitUntil: WaitUntil) => Promise<void>,
): Promise<void> {
  const claim = new AgentClaim(session, isCommand);
  await withRecovery(session, (record) => accepted.forEach((id) => Reflect.deleteProperty(record, id)));
  const waitUntil: WaitUntil = (attempt, seconds) =>
    session.waitUntil(async () => {
      await claim.renew();
      return problemOfMasters(session.world, session.machine) ?? attempt();
    }, seconds);
  try {
    await action(claim, waitUntil);
  } finally {
    await claim.release();
  }
}

export async function recordOperator(session: Session, { agents: names, by }: { agents: string; by?: string }): Promise<void> {
  const record = session.readRecord<HeldRecord>(HELD_RECORD);
  if (by === undefined) {
    names.split(" ").forEach((name) => Reflect.deleteProperty(record, name));
  } else {
    await session.waitUntil(() => problemOfMasters(session.world, session.machine), 0);
    for (const { machine, drain } of agentsNamed(session, names)) {
      record[machine.fqdn] = { by, time: session.world.clock.now, isConfirmed: drain?.isHeld === true };
    }
  }
  session.writeRecord(HELD_RECORD, record);
}

function agentsNamed({ world }: Session, names: string): Agent[] {
  return world.workload.registered.filter(({ machine }) => names.split(" ").includes(machine.fqdn));
}

/** The host name of each instance that the masters take for healthy, and that no drain will end. */
function serving({ world: { workload } }: Session, application: Application, entry?: RecoveryRecord[string]): string[] {
  return workload.registered.flatMap((agent) => {
    const { hostname } = agent.machine;
    if (entry?.drained.includes(hostname) === true && !entry.back.includes(hostname)) {
      return [];
    }
    return workload
      .instancesOf(application, [agent])
      .filter(({ health }) => health === "healthy" || (health === "failing" && application.checkedBy === "marathon"))
      .map(() => hostname);
  });
}

function withRecovery<Result>(session: Session, change: (record: Partial<RecoveryRecord>) => Result): Promise<Result> {
  return withSharedRecord<RecoveryRecord, Result>(session, RECOVERY_RECORD, change);
}

function forgetRecovered(session: Session, record: Partial<RecoveryRecord>): void {
  for (const [id, entry] of Object.entries(record as RecoveryRecord)) {
    const application = session.world.workload.applications.find((each) => each.id === id);
    if (application === undefined || serving(session, application, entry).length >= entry.wanted) {
      Reflect.deleteProperty(record, id);
    }
  }
}

/** Records the applications that lose instances, or returns why the agent must wait. */
function admit(session: Session, stored: Partial<RecoveryRecord>, { machine: { hostname } }: Agent): string | undefined {
  const record = { ...stored };
  forgetRecovered(session, record);
  for (const application of session.world.workload.applications) {
    const { wanted = 0, drained = [], back = [] } = record[application.id] ?? {};
    const places = serving(session, application, record[application.id]);
    if (places.includes(hostname)) {
      if (places.every((name) => name === hostname) && places.length < wanted) {
        return `${application.id} has ${places.length} of ${wanted} healthy instances`;
      }
      record[application.id] = {
        wanted: Math.max(wanted, places.length),
        drained: [...drained, hostname],
        back: back.filter((name) => name !== hostname),
      };
    }
  }
  forgetRecovered(session, stored);
  Object.assign(stored, record);
  return undefined;
}

function checkRecovery(session: Session, names: string, active: readonly Agent[]): Promise<string | undefined> {
  const hostnames = names.split(" ").map(hostnameIn);
  return withRecovery(session, (record) => {
    for (const entry of Object.values(record) as Array<RecoveryRecord[string]>) {
      entry.back = [...new Set([...entry.back, ...active.map(({ machine }) => machine.hostname)])];
    }
    forgetRecovered(session, record);
    const id = Object.keys(record).find((key) => record[key]?.drained.some((name) => hostnames.includes(name)));
    return id === undefined ? undefined : `${id} lacks healthy instances; repair it, or add --accept-loss ${id}`;
  });
}
