import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { ClusterHealth } from "../../health/cluster-health";
import { postponedElectionLines } from "../../health/elections";
import { ifAnswered } from "../../health/reading";
import { disturbsAgent } from "../../rolling/impact";
import { batchesOf, servicesLedBy } from "../../rolling/order";
import { interruptionLines } from "../../rolling/outages";
import { releaseLines } from "../../rolling/releases";
import { checkRepairs } from "../../rolling/repair-plan";
import { stopsOf } from "../../rolling/stops";
import { columns } from "../../terminal/output";
import { Reports } from "./machine-secrets";
import { changedPasswords } from "./passwords";
import { reasonToRestartTogether, servicesOf, staleMachines } from "./rollout";
import { StoredCertificates } from "./stored-certificates";

export function authorityPlan({ authority, isChanging, hasExpired }: StoredCertificates): string[] {
  const replaces = isChanging ? "Continues to replace" : "Replaces";
  return [
    ...(hasExpired
      ? [
          `${replaces} the expired CA in two rounds of restarts: install the new one with its certificates, remove the old one.`,
          "TASKS END: their executors cannot verify the restarted agents.",
        ]
      : [
          `${replaces} the CA in three rounds of restarts: trust both, install new certificates, remove the old one.`,
          "The last round waits until the tasks that run now have restarted.",
        ]),
    "Each round has the steps and the elections below.",
    `Your tools, and components in other apps, must read ${authority} again after the first round.`,
  ];
}

/**
 * The restarts in words. Throws an error if the guard would refuse one.
 *
 * @param changing parameters that the command is about to change
 */
export async function restartPlan(health: ClusterHealth, reports: Reports, changing: ReadonlySet<string>): Promise<string[]> {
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

  const interruption = reasonToRestartTogether(health, reports);
  const impactOn = (machine: ClusterMachine) => ({ restarts: planned.get(machine)?.services });
  if (interruption === undefined) {
    await checkRepairs(health, machines, impactOn);
  }

  const rows = batchesOf(health, machines).map((batch, index) => {
    const ledServices = servicesLedBy(health, batch[0]);
    const step = interruption === undefined ? index + 1 : 1;
    return [
      String(step),
      namesOf(batch),
      servicesOf(planned, batch),
      ledServices.length > 0 ? `leader of ${ledServices.join(", ")}` : "",
    ];
  });

  const { all: passwords } = changedPasswords(reports);
  return [
    ...(rows.length > 0 ? columns([["Step", "Machines", "Restarts", ""], ...rows]) : []),
    ...taskLosses(health, planned),
    ...(passwords.length > 0 ? [`Changed: ${passwords.join(", ")}. Clients outside these machines need the new values.`] : []),
    ...(interruption === undefined
      ? interruptionLines(health, batchesOf(health, machines), impactOn)
      : [
          `INTERRUPTION: these services restart together, because ${interruption}. They do not answer until all are back.`,
          ...postponedElectionLines(stopsOf(health, machines, impactOn), "the restart has ended"),
          ...releaseLines(health, machines, impactOn),
        ]),
  ];
}

/** Mesos kills the tasks of a framework without checkpoints when their agent restarts. */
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
