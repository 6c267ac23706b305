import { program } from "../../../lib/bundler/program";
import { shellQuote } from "../../../lib/machine/files/formats";
import { usesApt } from "../../../lib/machine/software/repository-files";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { runScript, systemOf } from "../../cluster/remote";
import { CONNECTIONS, machineFailure, scriptWithRecords } from "../../cluster/update-script";
import { Batch } from "../../rolling/order";
import { mapConcurrently } from "../../subprocess/subprocess";
import { withReminders } from "../../terminal/progress";

/** This covers the installation, and the waits for a running update, for the package lock, and for the repositories. */
const SECONDS_TO_INSTALL = 3600;

/** The updates that a machine's repositories offer. */
export interface Updates {
  /** The number of packages that `--upgrade` installs. */
  readonly count: number;
  /** The packages that have updates, but keep their versions because the stack controls them. */
  readonly pinned: readonly string[];
  /** The stack's repositories that are left out, because their keys have expired and could not be renewed. */
  readonly expired: readonly string[];
}

/**
 * Asks machines for their updates. This changes only their lists of packages, and the expired keys of the stack's repositories.
 */
export async function findUpdates(machines: Batch): Promise<Map<ClusterMachine, Updates>> {
  const find = async (machine: ClusterMachine) => {
    const output = await runUpgradeScript(machine, "print_updates");
    const [, count, pinned] = /^updates (\d+) held (.*)end\s*$/m.exec(output) ?? [];
    if (count === undefined) {
      throw machineFailure(machine, new Error("its list of updates is incomplete"));
    }
    const expired = [...output.matchAll(/^expired (\S+)/gm)].map(([, name]) => name);
    return [machine, { count: Number(count), pinned: pinned.split(" ").filter(Boolean), expired }] as const;
  };
  const text = `looking for updates on ${namesOf(machines)}`;
  return new Map(machines.length === 0 ? [] : await withReminders(text, () => mapConcurrently(machines, find, CONNECTIONS)));
}

export async function installUpdates(machine: ClusterMachine): Promise<void> {
  await runUpgradeScript(machine, "install_updates");
}

function runUpgradeScript(machine: ClusterMachine, command: string): Promise<string> {
  return runScript(machine, upgradeScript(machine, command), {
    seconds: SECONDS_TO_INSTALL,
    awaits: "the package updates of",
  }).catch((error: Error) => {
    throw machineFailure(machine, error);
  });
}

function upgradeScript(machine: ClusterMachine, command: string): string {
  return scriptWithRecords(machine, 0, [
    program("cli/reboot/upgrade.sh", `cli/reboot/${usesApt(systemOf(machine)) ? "apt" : "yum"}.sh`),
    `CONTROLLED=${shellQuote(machine.controlledPackages.join(" "))}`,
    command,
  ]);
}
