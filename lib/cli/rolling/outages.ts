import { ClusterMachine } from "../cluster/cluster-machine";
import { areAsked, ClusterHealth } from "../health/cluster-health";
import { Impact } from "./impact";
import { Batch, quorumsOf } from "./order";

/**
 * The services that a step takes down completely: they have no healthy instance outside of its batch, or their quorum needs every member.
 *
 * @param earlier the machines that will be healthy by the time of the step
 */
export function outagesIn(health: ClusterHealth, batch: Batch, earlier: Batch, { restarts = [], replaced }: Impact): string[] {
  const [first] = batch;
  const needsAll = (service: string) =>
    quorumsOf(health, first).some((quorum) => quorum.service === service && quorum.needed >= quorum.members.size);
  const willRun = (other: ClusterMachine, service: string) =>
    other.started.includes(service) && (!areAsked(other.nodes) || health.runs(other, service) || earlier.includes(other));
  const isAlone = (service: string) => !first.nodes.machines.some((other) => !batch.includes(other) && willRun(other, service));
  return first.checks
    .filter(({ kind }) => kind !== "mesos-agent" && kind !== "process")
    .filter(({ service }) => replaced !== undefined || restarts.includes(service))
    .flatMap(({ service }) => (needsAll(service) || isAlone(service) ? service : []));
}
