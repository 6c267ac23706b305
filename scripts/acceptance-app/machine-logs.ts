import { Context } from "./context";
import { listMachines, Machine } from "./machines";
import { VOTERS } from "./platform/settings";
import { explanationOf } from "./shell";

export interface Log {
  readonly title: string;
  readonly text: string;
}

const MAX_MACHINES = 3;

/** Requests, offers, port probes, and Java's stack frames would displace everything else. */
const NOISE = `HTTP (GET|POST)|"GET /|Authorizing principal|Proxying request|[Oo]ffer|ssm-|unexpected eof|:[[:space:]]+at `;

/** Mesos' fatal messages, and systemd's notes. A command can fail minutes after the crash that has caused it. */
const CRASH = ": F[0-9]{4,8} |Main process exited";

const READ_LOG = `journalctl --no-pager --no-hostname -n 3000 | grep -avE '${NOISE}' | tail -n 30
echo 'Exits of services in the last 30 minutes:'
journalctl --no-pager --no-hostname --since=-30min | grep -aE '${CRASH}' | grep -av ssm- | tail -n 10
systemctl --failed --no-legend
cloud-init status | grep -q done || tail -n 25 /var/log/cloud-init-output.log`;

/** The logs of the machines that the text of a failure names last. If it names none, those of the voters. */
export async function machineLogs(context: Context, failure: string): Promise<Log[]> {
  const all = await listMachines(context.account);
  const lastMention = ({ id, name, ec2Name }: Machine) =>
    Math.max(...[id, name, ec2Name].filter(Boolean).map((word) => failure.lastIndexOf(word)));
  const named = all.filter((machine) => lastMention(machine) >= 0).sort((a, b) => lastMention(b) - lastMention(a));
  const chosen = named.length > 0 ? named : all.filter(({ name }) => VOTERS.includes(name));
  return Promise.all(chosen.slice(0, MAX_MACHINES).map((machine) => logOf(context, machine)));
}

async function logOf({ machines, account }: Context, machine: Machine): Promise<Log> {
  const name = `${machine.name} (${machine.id})`;
  try {
    return { title: `Log of ${name}`, text: await machines.run(machine, READ_LOG) };
  } catch {
    const text = await account
      .call<{ Output?: string }>("ec2 get-console-output", { InstanceId: machine.id, Latest: true })
      .then(({ Output }) => Output || "The console is empty.", explanationOf);
    return { title: `Console of ${name}, which Systems Manager does not reach`, text };
  }
}
