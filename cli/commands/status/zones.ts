import { crowdedZones } from "../../../lib/contracts/voters/crowded-zones";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { ClusterHealth } from "../../health/cluster-health";
import { failed, Problem, warning } from "../../health/problems";
import { ifAnswered } from "../../health/reading";
import { Zone, zonesOf } from "../../health/zones";

/** Replaces the problems that a lost zone explains with one for the zone. */
export function withLostZones(health: ClusterHealth, problems: readonly Problem[]): Problem[] {
  const lost = zonesOf(health).filter(({ isLost }) => isLost);
  const silent = new Set(lost.flatMap((zone) => zone.silent));
  const applications = new Set(applicationsWaitingFor(health, silent).map((id) => `application ${id}`));
  const isExplained = ({ subject }: Problem) => (typeof subject === "string" ? applications.has(subject) : silent.has(subject));
  return [...lost.map((zone) => lostZoneProblem(health, zone)), ...problems.filter((problem) => !isExplained(problem))];
}

export function describeLostZone({ silent }: Zone): string {
  return `none of its running machines answers: ${namesOf(silent)}`;
}

function lostZoneProblem({ cluster }: ClusterHealth, zone: Zone): Problem {
  const next = () =>
    "check AWS Health and the zone's network. Do not replace its machines meanwhile, because their new instances would be in the same zone. " +
    `To wait for their return, run ${cluster.command("status --wait")}`;
  return failed(`zone ${zone.name}`, describeLostZone(zone), next, "zone");
}

/** The IDs of the applications that lack only the instances on these machines. */
function applicationsWaitingFor(health: ClusterHealth, machines: ReadonlySet<ClusterMachine>): string[] {
  const names = new Set([...machines].map(({ fqdn }) => fqdn));
  return health.marathons
    .flatMap(({ report }) => ifAnswered(report)?.unhealthy ?? [])
    .filter(({ healthy, wanted, missing = [] }) => healthy + missing.filter((host) => names.has(host)).length >= wanted)
    .map(({ id }) => id);
}

/** Warns about each zone whose loss would cost a quorum, or all of a Traefik. A single Traefik machine, as in a trial, cannot be spread. */
export function zoneWarnings(health: ClusterHealth): Problem[] {
  const zonesOfMachines = (machines: Iterable<ClusterMachine>) => [...machines].map(({ zone }) => zone);
  const risks = [
    ...health.quorums.map(({ name, members, needed }) => ({
      loss: name === "Masters" ? "the quorum of the masters" : "the quorum of ZooKeeper",
      zones: crowdedZones(zonesOfMachines(members.keys()), needed),
    })),
    ...health.cluster.nodes
      .filter(({ services, machines }) => machines.length > 1 && services.some(({ kind }) => kind === "traefik"))
      .map(({ machines }) => ({ loss: "all of Traefik", zones: crowdedZones(zonesOfMachines(machines), 1) })),
  ];
  return [...new Set(risks.flatMap(({ zones }) => zones))].sort().map((zone) => {
    const losses = new Set(risks.filter(({ zones }) => zones.includes(zone)).map(({ loss }) => loss));
    const what = `its loss would cost ${new Intl.ListFormat("en").format(losses)}`;
    return warning(`zone ${zone}`, what, () => "spread the machines, as in docs/zones.md#spread-the-machines");
  });
}
