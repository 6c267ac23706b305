import { ClusterMachine } from "../cluster/cluster-machine";
import { areAsked, ClusterHealth } from "../health/cluster-health";
import { electionLines } from "../health/elections";
import { applicationOutageLines } from "./application-outages";
import { Impact } from "./impact";
import { Batch, LeadsOf, quorumsOf } from "./order";
import { pinnedTaskLines } from "./pinned-tasks";
import { releaseLines } from "./releases";
import { stopsOf } from "./stops";

/**
 * The lines of a plan that announce the elections and the outages of its steps. The guard refuses all other outages of services.
 *
 * @param renewed agents that leave after the steps, when their replacements are in service
 */
export function interruptionLines(
  health: ClusterHealth,
  batches: readonly Batch[],
  impactOn: (machine: ClusterMachine) => Impact,
  { leadsOf, renewed = [] }: { readonly leadsOf?: LeadsOf; readonly renewed?: Batch } = {},
): string[] {
  const outages = batches.flatMap((batch, index) => outagesIn(health, batch, batches.slice(0, index).flat(), impactOn(batch[0])));
  return [
    ...electionLines(stopsOf(health, batches.flat(), impactOn, leadsOf)),
    ...releaseLines(health, batches.flat(), impactOn),
    ...serviceOutageLines(outages),
    ...applicationOutageLines(health, batches, impactOn, renewed),
    ...pinnedTaskLines(health, [...batches.flat(), ...renewed], impactOn),
  ];
}

export function serviceOutageLines(services: readonly string[]): string[] {
  const down = [...new Set(services)].join(", ");
  return down === "" ? [] : [`INTERRUPTION: ${down} will be down, because no other machine can take over.`];
}

/**
 * The services that a step takes down completely. Such a service has no healthy instance outside the batch, or its quorum needs
 * every member.
 *
 * @param earlier the machines of earlier steps, which will be healthy by the time of this step
 */
export function outagesIn(health: ClusterHealth, batch: Batch, earlier: Batch, { restarts = [], replaced }: Impact): string[] {
  const [first] = batch;
  const needsAllMembers = (service: string) =>
    quorumsOf(health, first).some((quorum) => quorum.service === service && quorum.needed >= quorum.members.size);
  const runs = (other: ClusterMachine, service: string) =>
    areAsked(other.nodes) ? health.runs(other, service) : !health.isOff(other);
  const willRun = (other: ClusterMachine, service: string) =>
    other.started.includes(service) && (runs(other, service) || earlier.includes(other));
  const runsOnlyInBatch = (service: string) =>
    !health.machines.some((other) => other.nodes === first.nodes && !batch.includes(other) && willRun(other, service));
  return first.checks
    .filter(({ kind }) => kind !== "mesos-agent" && kind !== "process")
    .filter(({ service }) => replaced !== undefined || restarts.includes(service))
    .flatMap(({ service }) => (needsAllMembers(service) || runsOnlyInBatch(service) ? service : []));
}
