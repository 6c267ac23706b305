import { WarningDetails } from "../../core/warning-ids";
import { MachineFragment } from "../../machine/machine-fragment";
import { INodes } from "../../nodes/nodes";
import type { MesosAgentModel } from "./mesos-agent-model";

/** Programs that isolators look for when the agent starts. The packages bring those of port mapping, and GPUs have their own warning. */
const PROGRAMS = [
  { program: "dvdcli", isolators: ["docker/volume"], source: /dvdcli/ },
  { program: "perf", isolators: ["cgroups/perf_event", "cgroups/all"], flag: "perf_events", source: /\bperf\b|^linux-tools/ },
];

/** An image can have the programs, so these are no errors. Call it during synthesis, when the machines have all their content. */
export function missingPrograms(nodes: INodes, { offer, flags, containerizers }: MesosAgentModel): WarningDetails[] {
  // Adopted agents already run with their isolators.
  if (nodes.operatingSystem._isAdopted || !containerizers.includes("mesos")) {
    return [];
  }

  return PROGRAMS.flatMap(({ program, isolators, flag, source }) => {
    const isolator = isolators.find((name) => offer.isolators?.includes(name));
    const isNeeded = isolator !== undefined && (flag === undefined || flags.some(({ name }) => name === flag));
    if (!isNeeded || nodes._machines.builders.every(({ original }) => softwareOf(original).some((text) => source.test(text)))) {
      return [];
    }

    return {
      id: "no-isolator-program",
      what: `agents with the isolator ${isolator}${flag === undefined ? "" : ` and the flag ${flag}`} do not start without ${program}, which nothing in this app installs`,
      fix: "install it with a MachineContent that has this pool in `before`, or acknowledge this warning if the machines have it",
    };
  });
}

/** The texts that show which programs a machine gets. */
function softwareOf({ packages = [], downloads = [], files = [] }: MachineFragment): string[] {
  return [
    ...packages.map(({ name }) => name),
    ...[...downloads, ...files].map(({ path }) => path),
    ...downloads.flatMap((download) => ("url" in download ? download.url : [])),
  ];
}
