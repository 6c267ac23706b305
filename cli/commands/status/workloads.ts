import type { FrameworkManifest, MetronomeManifest } from "../../../lib/contracts/manifests/operations";
import { frameworksOf } from "../../cluster/frameworks";
import { Answer, ClusterHealth } from "../../health/cluster-health";
import { ifAnswered } from "../../health/reading";
import { askForCrashes, askMetronome } from "../../health/reports";
import { Crash, CrashesReport, MetronomeReport } from "../../health/workload-reports";

/** The jobs of a cluster, and the crashes of its tasks. Other commands do not depend on them, so they are not in `ClusterHealth`. */
export interface Workloads {
  readonly crashes: ReadonlyArray<Answer<CrashesReport>>;
  readonly metronomes: ReadonlyArray<Answer<MetronomeReport> & { readonly metronome: MetronomeManifest }>;
}

export async function readWorkloads(health: ClusterHealth): Promise<Workloads> {
  const frameworks = frameworksOf(health.cluster);
  const masters = health.masters.filter(
    ({ nodes, report }) => ifAnswered(report) !== undefined && frameworks.some((each) => each.masters === nodes.path),
  );
  const [crashes, metronomes] = await Promise.all([
    Promise.all(
      masters.map(({ nodes }) => health.ask(nodes, "mesos-master", (master) => askForCrashes(master, health.checksOf(master)))),
    ),
    Promise.all(
      frameworks
        .filter((framework) => framework.kind === "metronome")
        .map(async (metronome) => ({
          ...(await health.ask(metronome.nodes, metronome.service, (machine) =>
            askMetronome(machine, health.withRunningInstances(metronome.nodes, metronome)),
          )),
          metronome,
        })),
    ),
  ]);
  return { crashes, metronomes };
}

/** The crashes of one framework's applications or jobs, by ID. Several frameworks can use the same IDs. */
export function crashesIn(health: ClusterHealth, workloads: Workloads, framework: FrameworkManifest): Map<string, Crash> {
  const isOwn = ({ nodes }: Answer<unknown>) => nodes.path === framework.masters;
  const { frameworks = [] } = ifAnswered(health.masters.find(isOwn)?.report) ?? {};
  const { crashes = [] } = ifAnswered(workloads.crashes.find(isOwn)?.report) ?? {};
  const ids = frameworks.filter(({ name }) => name === framework.frameworkName).map(({ id }) => id);
  return new Map(crashes.filter((crash) => ids.includes(crash.framework)).map((crash) => [crash.id, crash]));
}
