import { program } from "../../lib/bundler/program";
import { leavingDropIn } from "../../lib/contracts/manifests/scaling-group";
import { healthChecks, stageHealthProgram } from "../../lib/in-place-update/health";
import {
  ScriptMachine,
  ScriptOptions,
  scriptVariables,
  updateLibrary,
  upstartCommands,
} from "../../lib/in-place-update/preamble";
import { writeRecords } from "../../lib/in-place-update/records";
import { UNITS } from "../../lib/machine/services/restart-triggers";
import { Failure, TRY_AGAIN } from "../failure";
import { ClusterMachine } from "./cluster-machine";
import { systemOf } from "./remote";
import { PoolMember } from "./scaling-pool";

/** The number of machines on which a command runs short scripts at once. */
export const CONNECTIONS = 10;

/** The longest wait for an update of the machine that is still running. */
export const SECONDS_TO_LOCK = 660;

/** The output of a script that has left its machine alone. */
export const SKIPPED = "skipped";

/** A restart would kill the tasks of a machine that is leaving its Auto Scaling group at once. */
export const SKIP_IF_LEAVING = `! ls ${leavingDropIn("*")} > /dev/null 2>&1 || { echo ${SKIPPED}; exit; }`;

export function isSkipped(output: string): boolean {
  return output.split(/\r?\n/).includes(SKIPPED);
}

export function healthSecondsOf({ nodes }: ClusterMachine): number {
  return nodes.access?.healthSeconds ?? 300;
}

export function machineFailure({ hostname }: ClusterMachine, { message }: Error): Failure {
  return new Failure(
    `${hostname}: ${message.replaceAll(`${hostname}: `, "")}`,
    "correct this, and run the command again to continue",
  );
}

interface Preamble extends ScriptOptions, Pick<ScriptMachine, "started" | "masked"> {
  /** The shell programs with the command's own functions. */
  readonly programs?: readonly string[];
  /** The commands that create the working folder. The default also locks the machine. */
  readonly begin?: readonly string[];
}

/** The first lines of a script that uses the functions of a rolling update. */
export function preambleOf(
  machine: ClusterMachine,
  { started, masked, programs = [], begin = ["first_boot", "begin"], ...options }: Preamble,
): string[] {
  const operatingSystem = systemOf(machine);
  return [
    scriptVariables(
      { hostname: machine.hostname, operatingSystem, started, masked },
      { healthSeconds: healthSecondsOf(machine), again: TRY_AGAIN, ...options },
    ),
    `UNITS=${UNITS}`,
    SKIP_IF_LEAVING,
    ...updateLibrary(operatingSystem),
    program("cli/records.sh", ...programs),
    ...begin,
    ...upstartCommands(operatingSystem),
  ];
}

/** The commands that write the records of an update, which never runs on the machines of an Auto Scaling group. */
export function recording(
  { hostname, checks }: ClusterMachine,
  services: readonly string[] = [],
  inputs: readonly string[] = [],
): string[] {
  return writeRecords({ services, inputs }, healthChecks({ hostname, health: checks }));
}

/** A script that locks the machine, and runs commands with the functions and the records of its last update. */
export function scriptWithRecords(machine: ClusterMachine, healthSeconds: number, commands: readonly string[]): string {
  const inputs = machine instanceof PoolMember ? machine.pool.manifest.inputs : undefined;
  return [
    ...preambleOf(machine, { mode: "restart", healthSeconds }),
    ...(inputs === undefined ? [] : recording(machine, machine.started, inputs)),
    "require_update",
    "only_started_services",
    stageHealthProgram(),
    ...commands,
  ].join("\n");
}
