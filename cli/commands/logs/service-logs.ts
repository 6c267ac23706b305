import type { MachineManifest } from "../../../lib/contracts/manifests/operations";
import { shellQuote } from "../../../lib/machine/files/formats";
import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { findMachine, poolMembers } from "../../tasks/machines";
import { ErrorLog, pause } from "../../tasks/polling";
import { Relays } from "../../tasks/relays";
import { printError } from "../../terminal/output";
import { labeledSink } from "../../terminal/streams";

/** Each machine needs its own connection. */
const MAX_MACHINES = 10;

/** These services send only a part of their log to the journal. */
const LOG_FILES: Readonly<Record<string, readonly string[]>> = {
  "mesos-master": ["/var/log/mesos/mesos-master.INFO"],
  "mesos-agent": ["/var/log/mesos/mesos-agent.INFO", "/var/log/mesos/mesos-slave.INFO"],
  zookeeper: ["/var/log/zookeeper/zookeeper.log"],
};

export interface ServiceLogOptions {
  readonly tail: number;
  readonly follow?: boolean;
  readonly previous?: boolean;
  readonly machine?: string;
}

type Checked = Pick<MachineManifest, "checks">;

/** Packages have different names for the units of agents, so the kind of a check counts too. */
function checkOf({ checks }: Checked, name: string): Checked["checks"][number] | undefined {
  return checks.find(({ service, kind }) => service === name || (kind === name && name in LOG_FILES));
}

export function isService({ machines, pools }: Cluster, name: string): boolean {
  return [...machines, ...pools.map(({ machine }) => machine)].some((machine) => checkOf(machine, name));
}

/** Prints the log of a service on all of its machines. */
export async function printServiceLogs(
  cluster: Cluster,
  relays: Relays,
  name: string,
  options: ServiceLogOptions,
): Promise<void> {
  const machines = await machinesWith(cluster, name, options.machine);
  const errors = new ErrorLog();

  const printFrom = async (machine: ClusterMachine) => {
    let { tail } = options;
    const copy = async () => {
      const relay = await relays.on([machine]);
      const { body } = await relay.send({ script: scriptFor(machine, name, { ...options, tail }) });
      // After a lost connection, the same lines would appear again.
      tail = 0;
      const lines = labeledSink(machine.hostname);
      try {
        for await (const data of body) {
          lines.write(data);
        }
      } finally {
        lines.flush();
        if (options.follow === true) {
          printError(`lines of ${machine.hostname} can be missing until the command has reconnected`);
          process.exitCode = 1;
        }
      }
      return true;
    };

    const attempt = () => errors.catchAndPrintOnce(`the log on ${machine.hostname}`, copy);
    const isRead = await attempt();
    while (options.follow === true && tail === 0) {
      await pause();
      await attempt();
    }
    if (isRead === undefined) {
      process.exitCode = 1;
    }
  };

  await Promise.all(machines.map(printFrom));
}

async function machinesWith(cluster: Cluster, name: string, chosen?: string): Promise<ClusterMachine[]> {
  const pools = cluster.pools.filter(({ machine }) => checkOf(machine, name));
  const all =
    chosen === undefined ? [...cluster.machines, ...(await poolMembers({ pools }))] : [await findMachine(cluster, chosen)];
  const machines = all.filter((machine) => checkOf(machine, name));
  if (machines.length === 0) {
    throw new Failure(`${name} does not run on ${chosen ?? "any machine"}`, "run the command status to see where it runs");
  }
  if (machines.length > MAX_MACHINES) {
    throw new Failure(`${name} runs on ${machines.length} machines`, `add --machine with one of ${namesOf(machines)}`);
  }
  return machines;
}

/** The reason why a service does not start is only in the journal. */
function scriptFor(machine: ClusterMachine, name: string, { tail, follow, previous }: ServiceLogOptions): string {
  const { kind, service } = checkOf(machine, name) as Checked["checks"][number];
  const unit = shellQuote(service);
  const last = `tail -n ${tail === Infinity ? "+1" : tail}${follow ? " -F" : ""}`;
  const journal = `journalctl --no-pager -q -o short-iso -u ${unit} -n ${tail === Infinity ? "all" : tail}`;
  const withoutJournal = `command -v journalctl > /dev/null || exec ${last} /var/log/upstart/${unit}.log`;
  if (previous) {
    // Mesos begins a new file at each start. journalctl counts back from --until only in reverse order.
    return [
      "command -v journalctl > /dev/null || echo 'This machine has no journal, so these lines include the current run.'",
      withoutJournal,
      `systemctl -q is-active ${unit} || exec ${journal}`,
      `started=$(systemctl show -p ExecMainStartTimestamp ${unit} | cut -d ' ' -f 2,3)`,
      `lines=$(${journal} -r --until "$started") || exit`,
      `printf '%s\\n' "\${lines:-The journal has no lines before the last start.}" | tac`,
    ].join("\n");
  }
  return [
    "command -v journalctl > /dev/null && active='systemctl -q is-active' || active=true",
    ...(LOG_FILES[kind] ?? []).map((file) => `[ -s ${file} ] && $active ${unit} && exec ${last} ${file}`),
    withoutJournal,
    `exec ${journal}${follow ? " -f" : ""}`,
  ].join("\n");
}
