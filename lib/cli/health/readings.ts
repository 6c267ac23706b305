import { ClusterMachine } from "../cluster/cluster-machine";
import { Survey } from "./survey";

export interface Disk {
  readonly machine: ClusterMachine;
  readonly path: string;
  readonly percent: number;
}

export interface Certificate {
  readonly machine: ClusterMachine;
  readonly path: string;
  readonly expires: Date;
}

/** What the masters report of agents that the survey did not ask. */
export function ofAgents(survey: Survey, field: "disks" | "certificates"): Array<{ machine: ClusterMachine; value: number }> {
  const values = new Map(survey.masters.map(({ nodes, report }) => [nodes, new Map(report?.[field])]));
  return survey.machines.flatMap((machine) => {
    const masters = survey.mastersOf(machine.nodes);
    const value = masters && values.get(masters.nodes)?.get(machine.fqdn);
    return value === undefined || survey.reportOf(machine) !== undefined ? [] : { machine, value };
  });
}

export function disksOf(survey: Survey): Disk[] {
  return [
    ...[...survey.reports.keys()].flatMap(
      (machine) => survey.reportOf(machine)?.disks.map((disk) => ({ machine, ...disk })) ?? [],
    ),
    ...ofAgents(survey, "disks").map(({ machine, value }) => ({ machine, path: "workDir", percent: value })),
  ];
}

export function certificatesOf(survey: Survey): Certificate[] {
  return [
    ...[...survey.reports.keys()].flatMap(
      (machine) => survey.reportOf(machine)?.certificates.map((each) => ({ machine, ...each })) ?? [],
    ),
    ...ofAgents(survey, "certificates").map(({ machine, value }) => ({ machine, path: "the agent", expires: value })),
  ].map((certificate) => ({ ...certificate, expires: new Date(certificate.expires * 1000) }));
}
