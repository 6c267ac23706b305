import { Command } from "commander";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf, shortList } from "../../cluster/names";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { connectionFailure } from "../../health/problems";
import { ifAnswered } from "../../health/reading";
import { FailureSummary } from "../../rolling/failure-summary";
import { disturbsAgent } from "../../rolling/impact";
import { batchesOf, leadersOn } from "../../rolling/order";
import { StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { confirm, YES_OPTION } from "../../terminal/confirm";
import { columns, print, printError } from "../../terminal/output";
import { withReminders } from "../../terminal/progress";
import { Reports } from "./machine-secrets";
import { Fleet, replaceAuthority } from "./new-authority";
import { changedPasswords, checkChanges } from "./passwords";
import { interruptionBy, rollOut, servicesOf, staleMachines } from "./rollout";
import { RunningMachines } from "./running-machines";
import { checkComplete, checkNoNewAgents, checkPools, findScope } from "./scope";
import { StoredCertificates } from "./stored-certificates";

interface RotateOptions extends StackOptions {
  readonly certificates?: boolean;
  readonly authority?: boolean;
  readonly aclsChanged?: boolean;
  readonly yes?: boolean;
}

const WAITS_FOR_TASKS = 2;
const YEAR = 365 * 86_400_000;

export function rotateCommand(): Command {
  return new Command("rotate")
    .summary("renew certificates, and bring changed secrets to running machines")
    .description(
      "Renews the certificates of a closed cluster that expire within a year, and makes machines fetch their secrets again. Restarts the " +
        "services whose files changed: voters one at a time with the leader last, and agents in batches. Tasks keep running if their framework " +
        "uses checkpoints. The plan names the other frameworks, and says if a password needs an interruption. " +
        "Exits with 2 if running tasks still need the old authority. After an interruption, run it " +
        "again. Needs Terraform, the AWS CLI, openssl, and the machines' access.",
    )
    .argument(...STACKS_ARGUMENT)
    .option("--certificates", "renew all certificates now, with new keys for masters, agents, and schedulers")
    .option("--authority", "also replace the authority, with tls/authority-next and tls/authority-next-key if they exist")
    .option("--acls-changed", "confirm that the ACLs of the znodes allow a new ZooKeeper password")
    .option(...YES_OPTION)
    .action((names: string[], _, command: Command) => rotate(names, command.optsWithGlobals<RotateOptions>()));
}

async function rotate(
  names: readonly string[],
  { certificates = false, authority = false, aclsChanged = false, yes, ...options }: RotateOptions,
): Promise<void> {
  const { cluster, stored } = await findScope(options, names);
  cluster.requireAccess();
  await checkPools(cluster);
  if (stored === undefined && (certificates || authority)) {
    throw new Failure(
      `--${authority ? "authority" : "certificates"} needs a closed cluster`,
      "store your new certificates, and run the command without this option",
    );
  }
  const health = await ClusterHealth.of(cluster, { checkpoints: true });
  const changesAuthority = stored !== undefined && (authority || stored.isChanging);
  if (changesAuthority) {
    stored.checkNext();
    checkComplete(health, stored.hasExpired);
  }
  const renewed = (certificates && !changesAuthority ? stored?.all : stored?.due) ?? [];
  const changing = [...renewed, ...(changesAuthority ? [stored.authority] : [])];
  const machines = new RunningMachines(health);
  const running = await machines.inspect().catch((error: Error) => {
    const cause = connectionFailure(health) ?? error;
    throw cause instanceof Failure ? new Failure(`this run changed nothing: ${cause.what}`, cause.fix) : cause;
  });
  // After an interrupted run, a starting machine can be the last one with old values.
  const first = changing.length + staleMachines(running).length === 0 ? await machines.inspectLate() : running;
  checkChanges(first, aclsChanged);

  const skipped = cluster.machines.filter(
    (machine) => machine.nodes.access === undefined || (health.isOff(machine) && health.powerOf(machine) !== "pending"),
  );
  const notes = [
    ...(skipped.length > 0 ? [`${namesOf(skipped)}: not running or without \`access\`. The next boot fetches the secrets.`] : []),
    ...(stored !== undefined && !changesAuthority && Number(stored.authorityExpires) < Date.now() + YEAR
      ? [`The authority expires on ${stored.authorityExpires.toISOString().slice(0, 10)}. Replace it with --authority.`]
      : []),
  ];
  if (changing.length + staleMachines(first).length === 0) {
    print([...notes, "All machines have the current secrets, and no certificate is due."].join("\n"));
    return;
  }
  const goals = [
    ...(renewed.length > 0 ? [`Renews ${renewed.length} of ${stored?.all.length} certificates.`] : []),
    ...(changesAuthority ? authorityPlan(stored) : []),
  ];
  await confirm([...goals, ...restartPlan(health, first, new Set(changing)), ...notes].join("\n"), yes);

  await FailureSummary.keep(async (summary) => {
    const updated = new Set<ClusterMachine>();
    const install = async (reports: Reports) => {
      checkChanges(reports, aclsChanged);
      const planned = changedPasswords(first).all;
      const unplanned = changedPasswords(reports).all.filter((name) => !planned.includes(name));
      if (unplanned.length > 0) {
        throw new Failure(`${shortList(unplanned)} changed since the plan`, "run the command again");
      }
      (await rollOut(health, reports, summary)).forEach((machine) => updated.add(machine));
    };
    const fleet: Fleet = {
      inspect: () => machines.inspect(),
      update: async () => {
        await install(await machines.inspect());
        await install(await machines.inspectLate());
        if (changesAuthority) {
          checkNoNewAgents(await ClusterHealth.of(cluster));
        }
      },
    };
    if (renewed.length > 0) {
      summary.note("the stored certificates", "partly renewed; a machine that boots before the next run can get a wrong key");
      await withReminders("renewing the certificates", async () => stored?.renew(renewed, certificates));
      summary.note("the stored certificates", "renewed");
    }
    const onStep = (step: string) => {
      printError(step);
      summary.note("the new authority", `in ${step}`);
    };
    const waiting = changesAuthority ? await replaceAuthority(stored, fleet, onStep) : await fleet.update();
    print(`Updated ${updated.size} ${updated.size === 1 ? "machine" : "machines"}.`);
    if (waiting !== undefined && waiting.size > 0) {
      print("The cluster still trusts the old authority, because these executors started with it:");
      waiting.forEach((executors, { hostname }) => print(`  ${hostname}: ${shortList(executors)}`));
      print(`Restart their tasks when it suits you. Then run ${cluster.command(["rotate", ...names].join(" "))}`);
      process.exitCode = WAITS_FOR_TASKS;
    } else if (changesAuthority) {
      print("The cluster trusts only the new authority.");
    }
  });
}

function authorityPlan({ authority, isChanging, hasExpired }: StoredCertificates): string[] {
  const replaces = isChanging ? "Continues to replace" : "Replaces";
  return [
    ...(hasExpired
      ? [
          `${replaces} the expired authority in two rounds of restarts: install the new one with its certificates, remove the old one.`,
          "TASKS END: their executors cannot verify the restarted agents.",
        ]
      : [
          `${replaces} the authority in three rounds of restarts: trust both, install new certificates, remove the old one.`,
          "The last round waits until the tasks that run now have restarted.",
        ]),
    `Your tools, and components in other apps, must read ${authority} again after the first round.`,
  ];
}

/** @param changing parameters that the command is about to change */
function restartPlan(health: ClusterHealth, reports: Reports, changing: ReadonlySet<string>): string[] {
  const stale = new Set(staleMachines(reports));
  const filesOf = (machine: ClusterMachine) =>
    (reports.get(machine)?.files ?? []).filter(
      ({ changed, secrets }) => changed || secrets.some(({ name }) => changing.has(name)),
    );
  const machines = [...reports.keys()].filter((machine) => stale.has(machine) || filesOf(machine).length > 0);
  const planned: Reports = new Map(
    [...reports].map(([machine, report]) => [
      machine,
      { ...report, services: [...report.services, ...filesOf(machine).flatMap(({ readers }) => readers)] },
    ]),
  );
  const interruption = interruptionBy(health, reports);
  const rows = batchesOf(health, machines).map((batch, index) => {
    const led = leadersOn(health, batch[0]);
    const step = interruption === undefined ? index + 1 : 1;
    return [String(step), namesOf(batch), servicesOf(planned, batch), led.length > 0 ? `leader of ${led.join(", ")}` : ""];
  });
  const { all: passwords } = changedPasswords(reports);
  const drained = machines.filter((machine) => reports.get(machine)?.isDrained);
  const fragile = health.quorums.filter(
    ({ nodes, members, needed, service }) =>
      members.size === needed && planned.get(nodes.machines[0])?.services.includes(service),
  );
  return [
    ...(rows.length > 0 ? columns([["Step", "Machines", "Restarts", ""], ...rows]) : []),
    ...(drained.length > 0 ? [`Reactivates ${namesOf(drained)}, which an earlier run has drained.`] : []),
    ...taskLosses(health, planned),
    ...(passwords.length > 0 ? [`Changed: ${passwords.join(", ")}. Clients outside these machines need the new values.`] : []),
    ...(interruption === undefined
      ? fragile.map(({ name }) => `INTERRUPTION: the quorum of ${name} needs every member, so each restart interrupts it.`)
      : [`INTERRUPTION: these services restart together, because ${interruption}. They do not answer until all are back.`]),
  ];
}

/** Mesos ends the tasks of a framework without checkpoints when their agent restarts. */
function taskLosses(health: ClusterHealth, planned: Reports): string[] {
  const agents = [...planned].filter(([machine, { services }]) => disturbsAgent(machine, { restarts: services }));
  const reports = [...new Set(agents.map(([{ nodes }]) => ifAnswered(health.mastersOf(nodes)?.report)))];
  const names = reports.flatMap((report) => report?.withoutCheckpoints ?? []);
  return [
    ...(names.length > 0
      ? [`TASKS END when their agent restarts, because these frameworks use no checkpoints: ${names.join(", ")}.`]
      : []),
    ...(reports.includes(undefined)
      ? [
          "No master lists the frameworks. Those without checkpoints lose their tasks when an agent restarts. With `access`, agents wait for the masters.",
        ]
      : []),
  ];
}
