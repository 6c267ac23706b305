// What must hold in a `FakeCluster`, whichever command runs, and whatever fails.
import { isSignedBy } from "../../../cli/secrets/certificates";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { FakeMachine } from "../../fakes/operations/fake-machine";

export const VOTERS = ["zookeeper", "mesos-master"];

/** The events that stop all processes of the machines that they name. */
const STOPPING_EVENTS = /^(replace|reboot) /;

/** The events after which the services of the named machines start again. */
export const RESTARTING_EVENTS = /^(replace|reboot|restart|repair) /;

/** The events that kill instances of applications. */
export const TASK_MOVING_EVENTS = /^(drain (?!nothing)|terminate )/;

export const namesOf = (machines: readonly FakeMachine[]) => machines.map(({ hostname }) => hostname);
export const machinesNamedIn = (event: string, machines: readonly FakeMachine[]) =>
  machines.filter(({ hostname }) => event.split(" ").includes(hostname));
export const runningMachines = ({ all }: FakeCluster) => all.filter(({ power }) => power === "running");

const verdicts = new Map<string, boolean>();

/** The scenarios share their certificates, and parsing them again would take most of the time. */
function verifies(certificate: string, authority: string): boolean {
  const verdict = verdicts.get(certificate + authority) ?? isSignedBy(certificate, authority);
  verdicts.set(certificate + authority, verdict);
  return verdict;
}

/** The machines of a hardened cluster that do not trust the first master, or that it does not trust. */
function lockedOut(cluster: FakeCluster): string[] {
  const { secrets, machines } = cluster;
  const master = machines.find(({ manifest }) => manifest.kind === "group") as FakeMachine;
  const trusts = (client: FakeMachine, server: FakeMachine) =>
    verifies(secrets.filesOf(server).certificate, secrets.filesOf(client).authority);
  const withFiles = secrets.parameters.size > 0 ? runningMachines(cluster) : [];
  return namesOf(withFiles.filter((each) => !trusts(each, master) || !trusts(master, each)));
}

function incompleteApplications({ applications }: FakeCluster): string[] {
  return Object.entries(applications).flatMap(([id, { healthy, wanted }]) => (healthy < wanted ? `${id} lacks instances` : []));
}

/**
 * The rules that an event breaks, at the moment when it happens.
 *
 * @param silent the name of a machine that has stopped answering. A command may replace it without a handover
 */
export function violationsAt(cluster: FakeCluster, event: string, silent?: string): string[] {
  const { machines, group, secrets, withoutCheckpoints } = cluster;
  const named = machinesNamedIn(event, machines);
  const voting = (service: string) => machines.filter((machine) => machine.runs(service) && !named.includes(machine));
  const stopping = STOPPING_EVENTS.test(event) ? named : [];
  const restarting = event.startsWith("restart") ? named.filter((machine) => !secrets.hadNothingToRestart.has(machine)) : [];
  const losingTasks = [...stopping, ...(withoutCheckpoints.length > 0 ? restarting : [])];
  const serving = group.members.filter(({ lifecycle }) => lifecycle === "InService");
  return [
    ...VOTERS.filter((service) => voting(service).length < 2).map((service) => `${service} has no quorum`),
    ...stopping
      .filter((each) => each.hostname !== silent && VOTERS.some((service) => each.runs(service)))
      .map(() => "no handover"),
    ...losingTasks.filter((machine) => machine.runs("mesos-agent") && machine.agent === "active").map(() => "no drain"),
    ...(serving.length < group.desired - 1 ? ["too few workers"] : []),
    ...(TASK_MOVING_EVENTS.test(event) ? incompleteApplications(cluster) : []),
    ...(event.startsWith("restart") ? lockedOut(cluster).map((name) => `${name} is locked out`) : []),
  ].map((violation) => `${violation} at ${event}`);
}

/** A run that fails must name the machines that it leaves drained or stopped. An operator's drain counts only if `drained` lists the agent. */
export function violationsAfterFailure({ machines }: FakeCluster, stderr: string, drained: readonly string[] = []): string[] {
  const [, state = ""] = stderr.split("This run leaves the cluster in this state:");
  const isDrained = ({ agent, isDrainedByOperator, hostname }: FakeMachine) =>
    agent === "drained" && (!isDrainedByOperator || drained.includes(hostname));
  const affected = machines.filter((machine) => machine.power === "running" && (isDrained(machine) || machine.stopped.size > 0));
  const isNamed = ({ hostname }: FakeMachine) => new RegExp(`${hostname}.*(drained|stopped|being replaced)`).test(state);
  return namesOf(affected.filter((machine) => !isNamed(machine))).map((name) => `no word about ${name}`);
}

/** The rules that the cluster breaks after a successful run. `drained` has the agents that the command must leave drained. */
export function violationsAfterSuccess(cluster: FakeCluster, drained: readonly string[]): string[] {
  const isWrong = ({ hostname, agent, stopped, broken }: FakeMachine) =>
    agent !== (drained.includes(hostname) ? "drained" : "active") || stopped.size + broken.size > 0;
  return [
    ...runningMachines(cluster)
      .filter(isWrong)
      .map(({ hostname, agent, stopped, broken }) => `${hostname} is ${agent}, and lacks [${[...stopped, ...broken]}]`),
    ...incompleteApplications(cluster),
    ...cluster.terraform.applied.filter((address) => address.includes("migrate")).map((address) => `${address} has run`),
  ];
}
