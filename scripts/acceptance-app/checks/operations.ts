/** The daily work with a running cluster. */
import { Context } from "../context";
import { BROKEN_RELEASE, FIXED_AGENTS, hostnameOf, machineNameOf, TRAEFIKS, VOTERS, WORKERS } from "../platform/settings";
import { waitForRelease } from "../requests";
import { Check, ensure } from "./check";
import { deployment } from "./setup";

const WITHOUT_OUTAGE = { needs: deployment, losesNoRequest: true };

const AGENTS = FIXED_AGENTS.length + WORKERS;

const hostnamesOf = ({ options }: Context, names: string[]): string[] => names.map((name) => hostnameOf(options.run, name));

export const status: Check = {
  ...WITHOUT_OUTAGE,
  name: "status",
  async run({ project }) {
    const { quorums, agents, frameworks = [], marathons } = await project.healthyStatus();
    const connected = frameworks.flatMap((framework) => (framework.connected ? [framework.name] : [])).sort();
    ensure(quorums.filter(({ voting }) => voting === VOTERS.length).length === 2, "a quorum lacks a voter", quorums);
    ensure(agents.active === AGENTS, `${agents.active} of ${AGENTS} agents are active`);
    ensure(connected.join() === "marathon,metronome", "a framework is not connected", frameworks);
    ensure(marathons[0]?.applications === 1, "status does not list the application", marathons);
    return "all voters, agents, and frameworks are healthy";
  },
};

export const emptyPlan: Check = {
  ...WITHOUT_OUTAGE,
  name: "empty-plan",
  async run({ project }) {
    const { status: exitStatus, output } = await project.attempt("cdktn", "diff", "--skip-provider-lock");
    ensure(exitStatus === 0, "the second plan has failed", output);
    ensure(output.includes("No changes."), "the second plan is not empty", output);
    return "the second plan has no changes";
  },
};

export const logs: Check = {
  ...WITHOUT_OUTAGE,
  name: "logs",
  async run(context) {
    const { project } = context;
    const ofTasks = await project.run("mesos-constructs", "logs", "/web");
    const count = ofTasks.match(/^\S+ +\| serving release /gm)?.length ?? 0;
    ensure(count === 2, `logs shows the output of ${count} of 2 tasks`, ofTasks);
    const output = await project.run("mesos-constructs", "logs", "mesos-master", "--tail=3");
    const missing = hostnamesOf(context, VOTERS).filter((name) => !new RegExp(`^${name} `, "m").test(output));
    ensure(missing.length === 0, `logs lacks the master of ${missing.join(", ")}`, output);
    return "it shows both tasks of the application, and all masters";
  },
};

export async function runJob({ project }: Context, version: string): Promise<void> {
  const output = await project.run("mesos-constructs", "run", "report");
  ensure(output.split("\n").includes(`report ${version}`), `the job has not printed "report ${version}"`, output);
}

export const job: Check = {
  ...WITHOUT_OUTAGE,
  name: "job",
  async run(context) {
    await runJob(context, "first");
    return "run has started the job, and printed its output";
  },
};

/** The IDs of the application's processes on each agent. */
async function webProcesses({ machines }: Context): Promise<string> {
  const agents = [...FIXED_AGENTS, ...(await machines.named("workers"))];
  const found = await Promise.all(agents.map((agent) => machines.run(agent, "pgrep -f '^python3 -u -c' || true")));
  ensure(found.filter(Boolean).length === 2, "the application does not run on two agents");
  return found.sort().join(" ");
}

export const rollingUpdate: Check = {
  ...WITHOUT_OUTAGE,
  name: "rolling-update",
  async run(context) {
    const { project, machines } = context;
    const before = await webProcesses(context);
    await project.deploy({ maxCompletedFrameworks: 77 });
    const script = "grep -aho 'max_completed_frameworks=[0-9]*' /proc/$(pgrep -ox mesos-master)/cmdline || true";
    for (const name of VOTERS) {
      const flag = await machines.run(name, script);
      ensure(flag === "max_completed_frameworks=77", `the master on ${name} runs without the new flag`, flag);
    }
    await project.healthyStatus();
    ensure((await webProcesses(context)) === before, "the update has restarted a task of the application");
    return "all masters run with a new flag, and the tasks have kept their processes";
  },
};

export const rollback: Check = {
  ...WITHOUT_OUTAGE,
  name: "rollback",
  async run(context) {
    const { project } = context;
    const broken = await project.attemptDeployment({ release: BROKEN_RELEASE });
    const afterward = await project.attempt("mesos-constructs", "status", "--plan-timeout=0");
    // The repair comes before the verdict, because later checks need a healthy application.
    await project.deploy({ release: "repaired" });
    ensure(broken.status !== 0, "the deployment of a broken release has succeeded", broken.output);
    ensure(broken.output.includes("rolled back /web"), "the deployment has not rolled the release back", broken.output);
    ensure(afterward.status === 0, "the cluster was not healthy after the rollback", afterward.output);
    await waitForRelease(context, "repaired");
    return "a broken release was rolled back, and its repair answers";
  },
};

async function leadingMaster({ options, project }: Context): Promise<string> {
  const { quorums } = await project.healthyStatus();
  const leader = quorums.find(({ name }) => name === "Masters")?.leader;
  ensure(leader, "status names no leading master", quorums);
  return machineNameOf(options.run, leader);
}

export const reboot: Check = {
  ...WITHOUT_OUTAGE,
  name: "reboot",
  async run(context) {
    const { project, machines } = context;
    const names = [await leadingMaster(context), ...FIXED_AGENTS, ...TRAEFIKS];
    const bootIds = () => Promise.all(names.map((name) => machines.run(name, "cat /proc/sys/kernel/random/boot_id")));
    const before = await bootIds();
    const output = await project.run("mesos-constructs", "reboot", ...hostnamesOf(context, names), "--yes");
    for (const [index, id] of (await bootIds()).entries()) {
      ensure(id !== before[index], `${names[index]} has not rebooted`, output);
    }
    await project.healthyStatus();
    return "the leading master, the fixed agents, and Traefik have rebooted";
  },
};

/** Prints apt's errors, and the packages that are installed only in part. A simulation needs no lock, which automatic updates can hold. */
const APT_PROBLEMS = "apt-get -qq --simulate check 2>&1 | grep '^E: '; dpkg --audit";

export const upgrade: Check = {
  ...WITHOUT_OUTAGE,
  name: "upgrade",
  emulatorLacks: "its machines do not have the packages of an image from AWS",
  async run(context) {
    const { project, machines } = context;
    const names = [VOTERS[0], FIXED_AGENTS[0]];
    await project.run("mesos-constructs", "reboot", ...hostnamesOf(context, names), "--upgrade", "--yes");
    for (const name of names) {
      const problems = await machines.run(name, APT_PROBLEMS);
      ensure(problems === "", `apt is broken on ${name}`, problems);
    }
    await project.healthyStatus();
    return "a voter and an agent have installed the system's updates, and apt still works";
  },
};

export const replacement: Check = {
  ...WITHOUT_OUTAGE,
  name: "replace",
  async run(context) {
    const { project, machines } = context;
    const name = await leadingMaster(context);
    const [before] = await machines.named(name);
    await machines.run(before, `echo ${before.id} > /var/lib/zookeeper/acceptance && sync`);
    const output = await project.run("mesos-constructs", "replace", hostnameOf(context.options.run, name), "--yes");
    const [after] = await machines.named(name);
    ensure(after.id !== before.id, `${name} still has its old instance`, output);
    ensure(after.address === before.address, `${name} has lost its address`, output);
    const mark = await machines.run(after, "cat /var/lib/zookeeper/acceptance || true");
    ensure(mark === before.id, `${name} has lost the data of its volume`, output);
    await project.healthyStatus();
    return "the leading master has a new instance, with its old address and data";
  },
};
