import { program, pythonProgram } from "../../../core/program";
import { heredoc, putFile, table } from "../../../in-place-update/commands";
import { healthChecks, stageHealthProgram } from "../../../in-place-update/health";
import { ScriptOptions, scriptVariables, updateLibrary, upstartCommands } from "../../../in-place-update/preamble";
import { inRestartOrder, writeRecords } from "../../../in-place-update/records";
import { asciiJson } from "../../../machine/formats";
import { PROXY_FILE } from "../../../machine/outbound";
import { UNITS } from "../../../machine/restart-triggers";
import { SECRETS_FILE } from "../../../machine/secret-files";
import { leavingDropIn } from "../../../nodes/auto-scaling/scaling-group";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { systemOf } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { TRY_AGAIN } from "../../failure";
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
    table("$NEW/input.json", [asciiJson(input)]),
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
    ...beginning(machine, deployed, "first_boot\nbegin", { isDrained, healthSeconds: healthSecondsOf(machine) }),
    ...(machine instanceof PoolMember ? recording(machine, deployed) : []),
    ...files.flatMap(({ content, ...file }) =>
      content === undefined ? [] : putFile({ ...file, content: content.toString("base64"), encoding: "b64" }),
    ),
    stageHealthProgram(),
    "repair",
  ].join("\n");
}

export function healthSecondsOf({ nodes }: ClusterMachine): number {
  return nodes.access?.healthSeconds ?? 300;
}

function beginning(machine: ClusterMachine, deployed: DeployedMachine, begin: string, options: ScriptOptions = {}): string[] {
  const { started, masked, packages } = deployed;
  const operatingSystem = systemOf(machine);
  return [
    scriptVariables(
      { hostname: machine.hostname, operatingSystem, started: inRestartOrder(started), masked },
      { ...options, mode: "repair", again: TRY_AGAIN },
    ),
    `UNITS=${UNITS} PROXY=${PROXY_FILE}`,
    `! ls ${leavingDropIn("*")} > /dev/null 2>&1 || { echo ${LEAVING}; exit; }`,
    ...updateLibrary(operatingSystem),
    program("cli/records.sh", "cli/drift/machine.sh"),
    begin,
    ...upstartCommands(operatingSystem),
    heredoc("list_packages", [...packages].map(([name, version]) => `${name} ${version}\n`).join("")),
  ];
}

/** No update runs on these machines, so they lack its records. */
function recording({ pool, hostname, checks }: PoolMember, { started, masked }: DeployedMachine): string[] {
  const records = { services: [...inRestartOrder(started), ...masked], inputs: pool.manifest.inputs ?? [] };
  return writeRecords(records, healthChecks({ hostname, health: checks }));
}
