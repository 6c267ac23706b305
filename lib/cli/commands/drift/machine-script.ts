import { program, pythonProgram } from "../../../core/program";
import { healthChecks, healthProgram } from "../../../in-place-update/health";
import {
  heredoc,
  inRestartOrder,
  packageManagerOf,
  putFile,
  updateLibrary,
  UPSTART,
} from "../../../in-place-update/render-script";
import { asciiJson, shellQuote } from "../../../machine/formats";
import { PROXY_FILE } from "../../../machine/outbound";
import { UNITS } from "../../../machine/restart-triggers";
import { SECRETS_FILE } from "../../../machine/secret-files";
import { leavingDropIn } from "../../../nodes/auto-scaling/scaling-group";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { systemOf } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { DeployedFile, DeployedMachine } from "./deployed-machines";

/** The output on a machine that is leaving its Auto Scaling group. A restart would end its tasks at once. */
export const LEAVING = "leaving its group";

/**
 * The script that compares a machine with its deployment.
 *
 * @param shown paths of the files whose different lines the report lists. Of the others, the script has only digests
 */
export function comparingScript(machine: ClusterMachine, deployed: DeployedMachine, shown: readonly string[]): string {
  const { files, places, exclusive } = deployed;
  const input = {
    files: files.map(({ content, ...file }) => ({ ...file, text: shown.includes(file.path) ? content?.toString() : undefined })),
    places,
    exclusive,
    secrets: SECRETS_FILE,
    inputs: machine instanceof PoolMember ? machine.pool.manifest.inputs : undefined,
  };
  return [
    ...beginning(machine, deployed, "begin_comparison"),
    "describe_software",
    heredoc('cat > "$NEW/input.json"', asciiJson(input)),
    heredoc('"$PYTHON" - "$NEW" "$STATE"', pythonProgram("cli.drift.machine")),
  ].join("\n");
}

/**
 * The script that restores files, packages, and services, and restarts what uses them.
 *
 * @param isDrained whether the agent has no tasks
 */
export function repairingScript(
  machine: ClusterMachine,
  deployed: DeployedMachine,
  files: readonly DeployedFile[],
  isDrained: boolean,
): string {
  return [
    `HEALTH_SECONDS=${healthSecondsOf(machine)} FIRST= DRAINED=${isDrained ? "yes" : ""} UNITS=${UNITS} PROXY=${PROXY_FILE}`,
    ...beginning(machine, deployed, "first_boot\nbegin"),
    ...(machine instanceof PoolMember ? recording(machine, deployed) : []),
    ...files.flatMap(({ content, ...file }) =>
      content === undefined ? [] : putFile({ ...file, content: content.toString("base64"), encoding: "b64" }),
    ),
    heredoc('cat > "$NEW/health.py"', healthProgram()),
    "repair",
  ].join("\n");
}

export function healthSecondsOf({ nodes }: ClusterMachine): number {
  return nodes.access?.healthSeconds ?? 300;
}

function beginning(machine: ClusterMachine, { started, masked, packages }: DeployedMachine, begin: string): string[] {
  const system = systemOf(machine);
  const words = (names: readonly string[]) => shellQuote(names.join(" "));
  return [
    `HOST=${shellQuote(machine.hostname)}`,
    `PYTHON=${system._facts.python}`,
    `SERVICES=${words(inRestartOrder(started))} MASKED=${words(masked)} SECRETS=${SECRETS_FILE}`,
    `! ls ${leavingDropIn("*")} > /dev/null 2>&1 || { echo ${LEAVING}; exit; }`,
    updateLibrary(),
    packageManagerOf(system),
    program("update/mirrored-packages.sh", "cli/rotate/rotate.sh", "cli/drift/machine.sh"),
    begin,
    system._hasUpstart ? UPSTART : "",
    heredoc("list_packages", [...packages].map(([name, version]) => `${name} ${version}\n`).join("")),
  ];
}

/** No update runs on these machines, so they lack its records. */
function recording({ pool, hostname, checks }: PoolMember, { started, masked }: DeployedMachine): string[] {
  const records = {
    services: [...inRestartOrder(started), ...masked],
    inputs: pool.manifest.inputs ?? [],
    "health.json": [healthChecks({ hostname, health: checks })],
  };
  return Object.entries(records).map(([name, lines]) => heredoc(`cat > "$STATE/${name}"`, lines.join("\n")));
}
