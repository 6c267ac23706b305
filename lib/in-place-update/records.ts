import { UpdateRecords } from "../contracts/manifests/operations";
import { namesOf } from "../machine/machine-contents";
import { MachineConfig } from "../machine/merge";
import { UNITS } from "../machine/services/restart-triggers";
import { table } from "./commands";

/** The records that `rotate` needs. */
export function updateRecords(machine: MachineConfig): UpdateRecords {
  return {
    services: [...inRestartOrder(namesOf(machine.services, "started")), ...namesOf(machine.services, "masked")],
    inputs: inputLines(machine).filter((line) => line.includes(" secret ") || line.includes(` ${UNITS}/`)),
  };
}

/** The commands that write these records and the health checks on a machine that no update reaches. */
export function writeRecords({ services, inputs }: UpdateRecords, health: string): string[] {
  return [table("$STATE/services", services), table("$STATE/inputs", inputs), table("$STATE/health.json", [health])];
}

/** Each line has a service, and one thing that restarts it. */
export function inputLines({ restartTriggers }: MachineConfig): string[] {
  return restartTriggers.flatMap(({ service, inputs }) => inputs.map((input) => `${service} ${input}`));
}

/** Services that other services need: containers before agents, ZooKeeper before masters, masters before frameworks. */
const RESTARTED_FIRST = ["kernel-headers", "docker", "zookeeper", "mesos-master", "mesos-agent", "mesos-slave"];

export function inRestartOrder(services: readonly string[]): string[] {
  const rank = (name: string) => (RESTARTED_FIRST.includes(name) ? RESTARTED_FIRST.indexOf(name) : RESTARTED_FIRST.length);
  return [...services].sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1));
}
