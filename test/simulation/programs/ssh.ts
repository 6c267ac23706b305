import { deflateSync } from "zlib";
import { pythonProgram } from "../../../lib/bundler/program";
import { checked } from "../../contracts/check";
import { Computer } from "../runtime/computer";
import { Call, ProgramFailure } from "../runtime/process";
import { remembering } from "../runtime/remembering";
import { Machine } from "../world/machine";
import { Actor, World } from "../world/world";
import { drain, recordOperator, undrain } from "./drains";
import { exchangeRecord } from "./lock";
import { daemons, network, progress, survey, voter, workload } from "./move";
import { Session } from "./session";
import { runShellScript } from "./shell-scripts";
import { reportMachine, reportMarathon, reportMesos, reportReleases } from "./status";

/** Returns its report, if it has one. */
type PythonProgram = (session: Session, input: never, args: readonly string[]) => unknown;

const noDrift = () => ({ changes: {}, errors: {}, unmanaged: [] });

const PROGRAMS: Record<string, PythonProgram> = {
  "api.drain": drain,
  "api.record_operator": recordOperator,
  "api.undrain": undrain,
  "cli.drift.marathon": noDrift,
  "cli.drift.masters": noDrift,
  "cli.move.daemons": daemons,
  "cli.move.network": network,
  "cli.move.progress": progress,
  "cli.move.survey": survey,
  "cli.move.voter": voter,
  "cli.move.workload": workload,
  "cli.operation.record": exchangeRecord,
  "cli.status.crashes": () => ({ crashes: [] }),
  "cli.status.machine": reportMachine,
  "cli.status.marathon": reportMarathon,
  "cli.status.mesos": reportMesos,
  "cli.status.releases": reportReleases,
};

const SOURCES = Object.entries(PROGRAMS).map(([name, run]) => ({ name, source: pythonProgram(name).trimEnd(), run }));

const PROGRAM_START = " 3<<'PROGRAM' <<'INPUT'\n";
const PROGRAM_END = "\nPROGRAM\n";

const encoded = remembering((json) => `report ${deflateSync(json, { level: 1, memLevel: 1 }).toString("base64")}\n`);

export function canConnect(computer: Computer, machine: Machine | undefined): machine is Machine {
  return machine !== undefined && machine.isUp && !machine.isCutFromOperators && !computer.isOffline;
}

export async function ssh(world: World, actor: Actor, computer: Computer, call: Call): Promise<string> {
  const { clock, random } = world;
  const [, address] = /HostName "(.*)"/.exec(computer.read(call.args[1]) ?? "") ?? [];
  await clock.sleep(random.between(0.2, 2));
  const machine = world.machines.find((each) => each.address === address);
  if (!canConnect(computer, machine)) {
    await clock.sleep(10);
    throw new ProgramFailure(`ssh: connect to host ${address} port 22: Connection timed out`);
  }
  // A script without a terminal ends only if it writes to the closed connection.
  const endsWithConnection = random.chance(0.5);
  const session = new Session(world, actor, machine, () => endsWithConnection && call.isAbandoned);
  if (machine.isSlow) {
    await session.pause(random.between(3, 40));
  }
  const result = await runScript(session, call.input.slice("{\n".length, -"\n} < /dev/null\n".length));
  await clock.sleep(random.between(0.05, 1));
  if (computer.isOffline || machine.isCutFromOperators) {
    await clock.sleep(30);
    throw new ProgramFailure(`Timeout, server ${address} not responding`);
  }
  return typeof result === "object" ? encoded(JSON.stringify(result)) : String(result ?? "");
}

function runScript(session: Session, script: string): unknown {
  if (!script.endsWith("\nINPUT\n")) {
    return runShellScript(session, script);
  }
  const start = script.indexOf(PROGRAM_START);
  const end = script.lastIndexOf(PROGRAM_END);
  const text = script.slice(start + PROGRAM_START.length, end);
  const program = SOURCES.find(({ source }) => source === text);
  if (program === undefined) {
    throw new Error(`the simulation does not know the program that ends with: ${text.slice(-300)}`);
  }
  const args = script.slice(script.lastIndexOf("/dev/fd/3", start), start).split(" ").slice(1);
  const input = JSON.parse(script.slice(end + PROGRAM_END.length, -"\nINPUT\n".length));
  session.world.onProgram?.(program.name);
  const result = program.run(session, checked(program.name, "input", input) as never, args);
  const withCheck = (report: unknown) => (typeof report === "object" ? checked(program.name, "report", report) : report);
  return result instanceof Promise ? result.then(withCheck) : withCheck(result);
}
