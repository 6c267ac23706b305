// The shell scripts that commands run on machines. Each is recognized by its last lines.
import { ProgramFailure } from "../runtime/process";
import { hostnameIn, TRAEFIK } from "../world/machine";
import { AGENT } from "../world/workload";
import { restart, waitUntilHealthy } from "./health";
import { Session } from "./session";
import { STATE_FOLDER } from "./status";

/** Returns the output, or a report. */
type Script = (session: Session, match: RegExpExecArray) => Promise<string | object | undefined> | string | object | undefined;

const REBOOT_PENDING = "/run/mesos-constructs-reboot";
const SECRET_FILE = "/etc/secret.pem";

const SCRIPTS: ReadonlyArray<readonly [RegExp, Script]> = [
  [/^systemctl (start|stop) (.*)$/, control],
  [/^\[ -e \/run\/mesos-constructs-reboot \]/, reboot],
  [/echo canceled$/, cancelReboot],
  [/^awk .* \/proc\/net\/tcp/, listClients],
  [/^cd \/run\/cloud-init/, () => "booted\n"],
  [/^(sync|true)$/, () => ""],
  [/\nrestart '?([\w-]+)'?$/, withRecords(restartService)],
  [/\nwait_until_all_healthy$/, withRecords(waitForAll)],
  [/\nprint_updates$/, withRecords(({ machine }) => `updates ${machine.pendingUpdates} held end\n`)],
  [/\ninstall_updates$/, withRecords(installUpdates)],
  [/\nchanged_secrets$/, withRecords(compareSecrets)],
  [/\nrestart_marked$/, withRecords(installSecrets)],
  [/\nrepair$/, withRecords(repair)],
  [/\necho .* > \S+\/unfinished\/\S+$/, withRecords((session, { input }) => changeFiles(session, input))],
  [/^(touch|rm -f|echo) /, (session, { input }) => changeFiles(session, input)],
];

export function runShellScript(session: Session, script: string): ReturnType<Script> {
  const end = script.slice(-1000).trimEnd();
  for (const [pattern, run] of SCRIPTS) {
    const match = pattern.exec(end);
    if (match !== null) {
      return run(session, match);
    }
  }
  if (script.includes("\ndescribe_software\n")) {
    return compareFiles(session);
  }
  throw new Error(`the simulation does not know the script that ends with: ${end.slice(-300)}`);
}

/** Like `scriptWithRecords()`. */
function withRecords(run: Script): Script {
  return (session, match) =>
    session.locked(async () => {
      if (session.machine.recordedChecks === undefined || session.machine.hasUnfinishedUpdate) {
        throw new ProgramFailure("mesos-constructs: its last update did not finish; deploy the stack");
      }
      return run(session, match);
    });
}

/** Runs the lines that write or remove the files of the commands. */
function changeFiles(session: Session, script: string): string {
  for (const line of script.replaceAll("'", "").split("\n")) {
    const [, verb, words, path] = /^(touch|rm -f|: >>|echo (.*) >) (\/(?:run|var\/lib)\/mesos-constructs\S+)$/.exec(line) ?? [];
    if (verb === "rm -f") {
      session.machine.files.delete(path);
    } else if (verb !== undefined) {
      session.writeFile(path, words);
    }
  }
  return "";
}

async function control(session: Session, [, action, units]: RegExpExecArray): Promise<string> {
  const { world, actor, machine } = session;
  for (const service of units.match(/[\w-]+(?='?\.service)/g) ?? []) {
    if (action === "stop") {
      world.stopService(actor, machine, service);
    } else if (machine.unit(service).isMasked) {
      throw new ProgramFailure(`Unit ${service}.service is masked`);
    } else if (!machine.isActive(service)) {
      world.restartService(actor, machine, service);
    }
  }
  await session.pause(world.random.between(0.5, 5));
  return "";
}

function reboot({ world, actor, machine }: Session): string {
  if (!machine.files.has(REBOOT_PENDING)) {
    return "rebooted\n";
  }
  const { outages } = machine;
  world.clock.after(2, () => {
    if (machine.outages === outages && !machine.ignoresReboots) {
      world.shutDown(actor, machine, "running");
    }
  });
  return "";
}

function cancelReboot(session: Session): string {
  const { files } = session.machine;
  if (!files.delete(REBOOT_PENDING)) {
    return "";
  }
  files.delete(`${STATE_FOLDER}/unfinished/reboot`);
  return "canceled\n";
}

/** Each client is connected to the first of its servers that works. */
function listClients({ world, machine }: Session): string {
  const isConnected = (servers: readonly string[] = []) =>
    servers.find((name) => world.zooKeeper.synchronized.some(({ hostname }) => hostname === hostnameIn(name))) ===
    machine.hostname;
  const daemons = world.machines.filter(({ units }) =>
    [...units].some(
      ([service, { state, settings }]) => service !== "zookeeper" && state === "running" && isConnected(settings.servers),
    ),
  );
  const agents = world.workload.registered.filter(({ tasks }) => tasks.length > 0 && isConnected(world.rules.serversOfTasks));
  const inHex = (address: string) => Buffer.from(address.split(".").map(Number).reverse()).toString("hex").toUpperCase();
  return [...daemons, ...agents.map((agent) => agent.machine)].map(({ address }) => `${inHex(address)}\n`).join("");
}

async function restartService(session: Session, { input, 1: service }: RegExpExecArray): Promise<string> {
  changeFiles(session, input);
  await restart(session, service);
  session.machine.files.delete(`${STATE_FOLDER}/restart/${service}`);
  return "";
}

async function waitForAll(session: Session): Promise<string> {
  for (const { settings, isMasked } of session.machine.units.values()) {
    if (!isMasked) {
      await waitUntilHealthy(session, settings.check);
    }
  }
  return "";
}

async function installUpdates(session: Session): Promise<string> {
  const { world, machine } = session;
  await session.pause(world.random.between(20, 900));
  machine.needsReboot ||= machine.pendingUpdates > 0;
  machine.pendingUpdates = 0;
  return "";
}

/** The daemon that reads the secret, and the file that an edit changes. */
function mainDaemonOf({ machine }: Session): string {
  return [AGENT, "mesos-master", "zookeeper", TRAEFIK].find((service) => machine.units.has(service)) as string;
}

function compareSecrets(session: Session): object {
  const { hasOldSecret: changed, files } = session.machine;
  const service = mainDaemonOf(session);
  return {
    files: [
      { path: SECRET_FILE, readers: [service], changed, disjoint: false, secrets: [{ name: "/secret", kind: "pem", changed }] },
    ],
    services: changed || files.has(`${STATE_FOLDER}/restart/${service}`) ? [service] : [],
    isInterrupted: false,
    withOldAuthority: [],
    withOldCertificate: [],
  };
}

/** Like `restart_marked`. The mark makes the next run restart the service if this one fails. */
async function restartIfMarked(session: Session, service: string, hasChanged: boolean): Promise<string> {
  const mark = `${STATE_FOLDER}/restart/${service}`;
  if (hasChanged || session.machine.files.has(mark)) {
    session.writeFile(mark);
    await restart(session, service);
    session.machine.files.delete(mark);
  }
  return "";
}

function installSecrets(session: Session, { input }: RegExpExecArray): Promise<string> {
  const { machine } = session;
  const hasChanged = machine.hasOldSecret && input.includes(SECRET_FILE);
  machine.hasOldSecret &&= !hasChanged;
  return restartIfMarked(session, mainDaemonOf(session), hasChanged);
}

function compareFiles({ machine }: Session): object {
  const stopped = [...machine.units.keys()].filter((service) => machine.isEnabled(service) && !machine.isActive(service));
  const edited = machine.drifted === undefined ? [] : [machine.drifted];
  return {
    differences: [
      ...edited.map((service) => ({ kind: "file", name: "/etc/flag", changes: ["edited"], restarts: [service] })),
      ...stopped.map((service) => ({ kind: "service", name: service, changes: ["stopped -> started"], restarts: [service] })),
    ],
    added: [],
  };
}

async function repair(session: Session): Promise<string> {
  const { machine } = session;
  for (const service of machine.units.keys()) {
    if (service === machine.drifted || (machine.isEnabled(service) && !machine.isActive(service))) {
      await restart(session, service);
    }
  }
  machine.drifted = undefined;
  return "";
}
