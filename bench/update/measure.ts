import { execFile } from "child_process";
import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { MachineAccess } from "../../lib";
import { hostKey, RunningCluster } from "../../test/e2e/machines/running-cluster";
import { vendorRepository } from "../../test/support/machine";
import { profileOf } from "./profile";
import { MEMBERS, stackWith } from "./stack";

/** The time of each round, in milliseconds. */
export interface Updates {
  readonly ours: number[];
  readonly byHand: number[];
  /** The times of the steps in each apply, as text. */
  readonly profiles: string[];
}

/** Its setting is the value of both flags, in minutes. */
type Running = RunningCluster<number>;

/** Changes the flags of one cluster with Terraform and with the script, alternately. */
export async function updatesByTurns(rounds: number): Promise<Updates> {
  const vendor = await vendorRepository();
  const stack = stackWith(vendor);
  let minutes = 10;
  const running = await RunningCluster.start({ stack, settings: minutes, members: MEMBERS, vendor });
  try {
    const { privateKeyPath, terraform } = running;
    const publicKey = readFileSync(`${privateKeyPath}.pub`, "utf8").trim();
    const access = MachineAccess.ssh({ strictHostKeyChecking: false, privateKeyPath, hostKeys: await running.hostKeys() });
    const plan = async () => {
      terraform.write(stack(minutes, { publicKey, access }));
      await terraform.run("plan", "-refresh=false", "-out=plan");
      return () => terraform.run("apply", "-json", "plan");
    };
    // The first update only records what the machines have.
    const recordMachines = await plan();
    await recordMachines();
    const updates: Updates = { ours: [], byHand: [], profiles: [] };
    for (let round = 0; round < rounds; round++) {
      minutes++;
      const apply = await timed(running, await plan());
      updates.ours.push(apply.time);
      updates.profiles.push(profileOf(apply.result, apply.time));

      minutes++;
      const script = await timed(running, await scriptFor(running, minutes));
      updates.byHand.push(script.time);
    }
    return updates;
  } finally {
    await running.stop();
  }
}

async function scriptFor({ cluster, bench, folder, privateKeyPath }: Running, minutes: number): Promise<() => Promise<unknown>> {
  const knownHosts = join(folder, "known_hosts");
  const keys = await Promise.all(bench.machines.map(async (machine) => `${machine.privateIp} ${await hostKey(machine)}\n`));
  writeFileSync(knownHosts, keys.join(""));
  const leader = await cluster.leadingMaster();
  const masters = [...cluster.masters].sort((a, b) => Number(a === leader) - Number(b === leader));
  const [MASTERS, AGENTS] = [masters, cluster.agents].map((machines) => machines.map(({ privateIp }) => privateIp).join(" "));
  const env = { ...process.env, KEY: privateKeyPath, KNOWN_HOSTS: knownHosts, MASTERS, AGENTS, MINUTES: String(minutes) };
  const args = [`--net=${bench.namespaces.internet}`, "sh", join(__dirname, "by-hand.sh")];
  return () => promisify(execFile)("nsenter", args, { env });
}

/** Throws an error unless the change has restarted all six daemons, because the times would not be comparable. */
async function timed<Result>(
  { cluster, bench }: Running,
  change: () => Promise<Result>,
): Promise<{ time: number; result: Result }> {
  const startTimes = () =>
    Promise.all(
      bench.machines.map((machine) => {
        const service = cluster.masters.includes(machine) ? "mesos-master" : "mesos-agent";
        return machine.run(`systemctl show -p ExecMainStartTimestampMonotonic ${service}`);
      }),
    );
  const before = await startTimes();
  const start = performance.now();
  const result = await bench.keepingLogs("update", change);
  const time = performance.now() - start;
  const after = await startTimes();
  const skipped = bench.machines.filter((_, index) => before[index] === after[index]);
  if (skipped.length > 0) {
    throw new Error(`the change has not restarted ${skipped.map(({ hostname }) => hostname).join(", ")}`);
  }
  await cluster.formed(300);
  return { time, result };
}
