import { spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { basename } from "node:path";
import { setTimeout } from "node:timers/promises";
import { manifestsOf } from "../../stacks/manifests";
import { readStacks, Stack } from "../../stacks/stacks";
import { columns, print } from "../../terminal/output";
import { Emulator } from "./emulator";
import { lastLines } from "./engine";
import { Needs } from "./needs";
import { tcpRoutesOf } from "./sites";
import { lastSynthesis } from "./synthesize";
import { Workspace } from "./workspace";

/** The arguments of the command `ui`, by the service of systemd. */
const SITES: Readonly<Record<string, string>> = {
  "mesos-master": "mesos",
  marathon: "marathon",
  jenkins: "jenkins",
  traefik: "traefik",
};

/** Runs a command until it ends, or the emulator closes an idle connection to its port. `$0` is Node.js. */
const IDLE = 'net.connect(new URL(process.env.AWS_ENDPOINT_URL).port, "127.0.0.1").setKeepAlive(true, 2000).resume()';
const WHILE_EMULATOR_RUNS = `{ "$0" -e '${IDLE}'; kill 0; } & "$@"; kill 0`;

/** Prints the machines, and the addresses on localhost. */
export async function printOverview(workspace: Workspace): Promise<void> {
  const emulator = new Emulator(workspace);
  const machines = await emulator.machines();
  const rows = machines.map(({ hostname, id, address, zone, state, isCutOff }) => [
    hostname,
    id,
    address,
    zone,
    isCutOff ? `${state}, cut off` : state,
  ]);
  print(columns([["Machine", "Instance", "Address", "Zone", "State"], ...rows]).join("\n"));
  if (machines.every(({ state }) => state !== "running")) {
    return print("\nThe addresses appear when a machine has booted.");
  }
  const stacks = readStacks({ output: workspace.output }, []);
  const listening = await emulator.call<Record<string, string>>("applications");
  const addresses = [
    ...(await webUis(workspace, stacks)),
    ...applicationRows(stacks, lastSynthesis(workspace)?.needs, listening, workspace.settings.port),
  ];
  if (addresses.length > 0) {
    print(`\n${columns(addresses).join("\n")}`);
  }
}

/** @param listening the host names of the applications that accept connections, by ID */
export function applicationRows(
  stacks: readonly Stack[],
  needs: Needs | undefined,
  listening: Readonly<Record<string, string>>,
  port: number,
): string[][] {
  const { routes = [], sites = [] } = needs ?? {};
  const tcpRoutes = stacks.flatMap(tcpRoutesOf);
  const hasRoute = (id: string) => [...routes, ...tcpRoutes].some(({ application }) => application === id);
  const local = (host: string, path = "/") => `http://${host}.localhost:${port}${path}`;

  return [
    ...routes.map(({ application, host, path }) => [application, local(host, path)]),
    ...tcpRoutes.map(({ application, url }) => [application, `${url} (only from the machines)`]),
    ...Object.entries(listening).flatMap(([id, host]) => (hasRoute(id) ? [] : [[id, local(host)]])),
    ...sites.flatMap(({ team, host }) => (team === undefined ? [] : [[`routes of the team ${team}`, local(host)]])),
  ];
}

function webUis(workspace: Workspace, stacks: readonly Stack[]): Promise<string[][]> {
  const sites = stacks.flatMap((stack) =>
    manifestsOf(stack).flatMap(({ operations }) => {
      const services = operations.machines.flatMap(({ started }) => started).filter((service) => service in SITES);
      return services.map((service) => `${SITES[service]} ${basename(String(stack.directory))}`);
    }),
  );
  return Promise.all(
    [...new Set(sites)].map(async (each) => {
      const [site, stack] = each.split(" ");
      return [
        `UI of ${site}${sites.some((other) => other !== each && other.startsWith(site)) ? ` in ${stack}` : ""}`,
        await addressOfUi(workspace, site, stack),
      ];
    }),
  );
}

/** Starts the command `ui` in the background, unless it still runs. Returns its address, or its error. */
async function addressOfUi(workspace: Workspace, site: string, stack: string): Promise<string> {
  const log = `ui-${stack}-${site}.log`;
  const address = () => /^http\S+$/m.exec(workspace.read(log))?.[0];
  const known = address();
  // Browsers resolve the names under localhost, but not every system does.
  if (known !== undefined && (await fetch(`http://127.0.0.1:${new URL(known).port}`, { method: "HEAD" }).catch(() => false))) {
    return known;
  }
  const { cwd, env } = workspace.prepare();
  const output = openSync(workspace.path(log), "w", 0o600);
  const words = ["-c", WHILE_EMULATOR_RUNS, process.execPath, "mesos-constructs", "ui", site, "--no-open", "--stack", stack];
  const child = spawn("sh", words, { cwd, env: { ...process.env, ...env }, detached: true, stdio: ["ignore", output, output] });
  closeSync(output);
  child.unref();
  while (address() === undefined && child.exitCode === null && child.signalCode === null) {
    await setTimeout(200);
  }
  return address() ?? lastLines(workspace.read(log), 1).replace("mesos-constructs: ", "unavailable: ");
}
