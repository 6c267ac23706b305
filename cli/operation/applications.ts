import { ClusterHealth } from "../health/cluster-health";
import { strandedInstances } from "../health/persistent-volumes";
import { failed, Problem } from "../health/problems";
import { NoAnswer } from "../health/reading";

/** The number of healthy instances of each application, by Marathon and by ID. A Marathon that did not answer has no entry. */
export type InstanceCounts = Readonly<Record<string, Readonly<Record<string, number>>>>;

const keyOf = ({ nodes, marathon }: ClusterHealth["marathons"][number]) => `${nodes.path} ${marathon.service}`;

export function instanceCounts({ marathons }: ClusterHealth): InstanceCounts {
  return Object.fromEntries(
    marathons.flatMap((answer) =>
      answer.report instanceof NoAnswer
        ? []
        : [[keyOf(answer), Object.fromEntries(answer.report.listed.map(([id, , , serving]) => [id, serving]))]],
    ),
  );
}

/**
 * The applications that have fewer healthy instances than before. An application that was scaled down needs only its new number,
 * and a new application needs all of its instances. `programs/api/draining/recovery.py` has the same rule for the drains of a deployment.
 * Instances whose persistent volumes are on agents that an operator has drained cannot return, so they do not count.
 */
export function missingInstances(before: InstanceCounts, health: ClusterHealth): Problem[] {
  const { cluster, marathons } = health;
  const status = () => cluster.command("status");
  return marathons.flatMap((answer) => {
    const counts = before[keyOf(answer)];
    if (counts === undefined) {
      return [];
    }
    if (answer.report instanceof NoAnswer) {
      return failed(answer.marathon.service, `no answer: ${answer.report.error.message}`, status, "application");
    }
    const stranded = strandedInstances(health, answer.marathon.masters);
    const { listed, waiting = {} } = answer.report;
    return listed.flatMap(([id, , wanted, serving]) => {
      const needed = Math.min(counts[id] ?? wanted, wanted - (stranded.get(id) ?? 0));
      const what = `${serving} of ${wanted} instances are healthy${needed < wanted ? `, and ${needed} were before` : ""}`;
      const reason = id in waiting ? `; ${waiting[id]}` : "";
      return serving < needed ? failed(`application ${id}`, what + reason, status, "application") : [];
    });
  });
}
