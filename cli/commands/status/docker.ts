import { ClusterMachine } from "../../cluster/cluster-machine";
import { inShell } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { failed, Problem } from "../../health/problems";
import { ifAnswered } from "../../health/reading";
import { MachineReport } from "../../health/reports";

const REPAIR = inShell("sudo journalctl -u docker -n 50; sudo systemctl restart docker");

/**
 * An agent without Docker stays active, so the masters do not notice it.
 *
 * @param sample the reports of agents
 */
export function dockerProblems(health: ClusterHealth, sample: ReadonlyMap<ClusterMachine, MachineReport>): Problem[] {
  return [...health.reports, ...sample].flatMap(([machine, report]) => {
    const { dockerProblem, bootFailure } = ifAnswered(report) ?? {};
    return dockerProblem && !bootFailure ? failed(machine, `Docker is down: ${dockerProblem}`, REPAIR) : [];
  });
}
