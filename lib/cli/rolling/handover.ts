import { shellQuote } from "../../machine/formats";
import type { HealthCheck } from "../../machine/health-check";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runScript, systemOf } from "../cluster/remote";
import { Failure } from "../failure";
import { areAsked, Quorum, ClusterHealth } from "../health/cluster-health";
import { failed, Problem } from "../health/problems";
import { ifAnswered, NoAnswer, readingOf } from "../health/reading";
import { askMachine } from "../health/reports";
import { printError } from "../terminal/output";
import { withReminders } from "../terminal/progress";
import { leadersOn, quorumsOf } from "./order";
import { waitFor } from "./waiting";

/** systemd kills a service that has not stopped after 90 seconds. */
const SECONDS_TO_STOP = 300;

/** The cluster can be without a leader during this time, so it is much shorter than the time for a boot. */
const SECONDS_TO_ELECT = 180;

/**
 * Stops the services of a machine that is about to end, and waits until other machines lead. The clients of a machine that just disappears
 * notice that only after a timeout, which can cost the masters their session in ZooKeeper.
 *
 * @param onStop gets all stopped services before each further stop
 */
export async function handOver(
  before: ClusterHealth,
  machine: ClusterMachine,
  onStop: (services: string[]) => void,
): Promise<void> {
  const checks = areAsked(machine.nodes) && !before.isOff(machine) ? await runningChecks(before, machine) : [];
  const all = checks.filter(({ kind }) => kind !== "mesos-agent").map(({ service }) => service);
  const zooKeeper = checks.filter(({ kind }) => kind === "zookeeper").map(({ service }) => service);
  const clients = all.filter((service) => !zooKeeper.includes(service));
  const led = leadersOn(before, machine);
  // Masters and frameworks hold their elections in ZooKeeper, so it must not hold its own at the same time.
  const rounds = led.some((name) => name !== "ZooKeeper") ? [clients, zooKeeper] : [[...clients, ...zooKeeper]];
  const stopped: string[] = [];
  for (const services of rounds.filter(({ length }) => length > 0)) {
    stopped.push(...services);
    onStop([...stopped]);
    await control(machine, "stop", services).catch((error: Failure) => {
      // A broken machine must stay replaceable.
      if (led.length > 0) {
        throw error;
      }
      printError(`${error.what}; continuing, because it leads nothing`);
    });
    const problemsIn = (health: ClusterHealth) => {
      checkOtherMembers(before, health, machine);
      return missingLeaders(before, health, machine, stopped);
    };
    await waitFor(before, [machine], problemsIn, SECONDS_TO_ELECT);
  }
}

export function stopServices(machine: ClusterMachine, services: readonly string[]): Promise<void> {
  return control(machine, "stop", services);
}

/** Starts the services of an instance that was not replaced after all. */
export function startServices(machine: ClusterMachine, services: readonly string[]): Promise<void> {
  return control(machine, "start", [...services].reverse());
}

/** One lost answer must not cancel the handover, but a machine that stays silent must stay replaceable. */
async function runningChecks(before: ClusterHealth, machine: ClusterMachine): Promise<readonly HealthCheck[]> {
  const report = ifAnswered(before.reportOf(machine)) ?? (await readingOf(askMachine(machine)));
  if (report instanceof NoAnswer) {
    printError(`${machine.hostname} cannot hand over its services: ${report.error.message}`);
    return [];
  }
  return report.checks;
}

function canSpare({ leader, voting, needed }: Quorum, machine: ClusterMachine): boolean {
  return leader !== undefined && voting.filter((member) => member !== machine).length >= needed;
}

/** Throws an error if a quorum now needs the machine, so that the caller starts its services again at once. */
function checkOtherMembers(before: ClusterHealth, { cluster, quorums }: ClusterHealth, machine: ClusterMachine): void {
  quorums.forEach(({ name, members, needed }, index) => {
    const others = [...members.keys()].filter((member) => member !== machine);
    const down = others.filter((member) => members.get(member) === "down");
    if (members.has(machine) && canSpare(before.quorums[index], machine) && others.length - down.length < needed) {
      throw new Failure(
        `the quorum of ${name} needs ${machine.hostname}, because ${namesOf(down)} failed during the handover`,
        `repair the cluster with the help of ${cluster.command("status")}, and run this command again`,
      );
    }
  });
}

/** The services that the other machines could lead before, and do not lead now. */
function missingLeaders(
  before: ClusterHealth,
  health: ClusterHealth,
  machine: ClusterMachine,
  stopped: readonly string[],
): Problem[] {
  const status = () => health.cluster.command("status");
  const quorums = before.quorums.flatMap((old, index) => {
    const { name, service, needed, voting, leader } = health.quorums[index];
    const isLeaving = (member?: ClusterMachine) => member === machine && stopped.includes(service);
    // A master that has won the election still has to read the registry, and aborts after a minute if it cannot.
    const serves = (member: ClusterMachine) =>
      name === "ZooKeeper" || health.runs(member, service) || !before.runs(member, service);
    const hasLeader = leader !== undefined && !isLeaving(leader) && serves(leader);
    const leads = hasLeader && voting.filter((member) => !isLeaving(member)).length >= needed;
    return canSpare(old, machine) && !leads ? name : [];
  });
  const marathons = before.marathons.flatMap(({ nodes, marathon, report }, index) => {
    const couldLead =
      !(report instanceof NoAnswer) && nodes.machines.some((other) => other !== machine && before.runs(other, marathon.service));
    const leader = ifAnswered(health.marathons[index].report)?.leader;
    const isLeaving = [machine.fqdn, machine.address].includes(String(leader)) && stopped.includes(marathon.service);
    return couldLead && (leader === undefined || isLeaving) ? "Marathon" : [];
  });
  // Only stopping a voter or Marathon causes an election.
  const matters = quorumsOf(before, machine).length > 0 || before.marathons.some(({ nodes }) => nodes === machine.nodes);
  return matters ? [...quorums, ...marathons].map((name) => failed(name, `no leader without ${machine.hostname}`, status)) : [];
}

async function control(machine: ClusterMachine, action: "start" | "stop", services: readonly string[]): Promise<void> {
  const names = services.map(shellQuote);
  const goal = action === "start" ? "start/" : "stop/";
  const script = systemOf(machine)._hasUpstart
    ? names.map((name) => `/sbin/initctl status ${name} | grep -q ${goal} || /sbin/initctl ${action} ${name} || exit`).join("\n")
    : `systemctl ${action === "start" ? "start --no-block" : action} ${names.map((name) => `${name}.service`).join(" ")}`;
  const text = `${action === "start" ? "starting" : "stopping"} ${services.join(", ")} on ${machine.hostname}`;
  await withReminders(text, () => runScript(machine, script, { seconds: SECONDS_TO_STOP })).catch(({ message }: Error) => {
    throw new Failure(`${text} failed: ${message}`, "correct this, or stop its instance, and run the command again");
  });
}
