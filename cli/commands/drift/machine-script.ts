import { pythonProgram } from "../../../lib/bundler/program";
import { heredoc, putFile, table } from "../../../lib/in-place-update/commands";
import { stageHealthProgram } from "../../../lib/in-place-update/health";
import { inRestartOrder } from "../../../lib/in-place-update/records";
import { asciiJson } from "../../../lib/machine/files/formats";
import { PROXY_FILE } from "../../../lib/machine/outbound";
import { SECRETS_FILE } from "../../../lib/machine/secrets/secret-files";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { PoolMember } from "../../cluster/scaling-pool";
import { preambleOf, recording } from "../../cluster/update-script";
import { MachineComparisonInput } from "./contracts";
import { DeployedFile, DeployedMachine } from "./deployed-machines";

/**
 * The script that compares a machine with its deployment.
 *
 * @param shown paths of the files whose different lines the report lists. Of the others, the script has only digests
 */
export function comparingScript(machine: ClusterMachine, deployed: DeployedMachine, shown: readonly string[]): string {
  const { files, places, exclusive } = deployed;
  const input: MachineComparisonInput = {
    files: files.map(({ content, ...file }) => ({ ...file, text: shown.includes(file.path) ? content?.toString() : undefined })),
    places,
    exclusive,
    secrets: SECRETS_FILE,
    inputs: machine instanceof PoolMember ? machine.pool.manifest.inputs : undefined,
  };
  return [
    ...beginning(machine, deployed, { begin: ["begin_comparison"] }),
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
  const services = [...inRestartOrder(deployed.started), ...deployed.masked];
  return [
    ...beginning(machine, deployed, { isDrained }),
    ...(machine instanceof PoolMember ? recording(machine, services, machine.pool.manifest.inputs) : []),
    ...files.flatMap(({ content, ...file }) =>
      content === undefined ? [] : putFile({ ...file, content: content.toString("base64"), encoding: "b64" }),
    ),
    stageHealthProgram(),
    "repair",
  ].join("\n");
}

function beginning(
  machine: ClusterMachine,
  { started, masked, packages }: DeployedMachine,
  options: { readonly begin?: readonly string[]; readonly isDrained?: boolean },
): string[] {
  return [
    ...preambleOf(machine, {
      ...options,
      mode: "repair",
      started: inRestartOrder(started),
      masked,
      programs: ["cli/drift/machine.sh"],
    }),
    `PROXY=${PROXY_FILE}`,
    heredoc("list_packages", [...packages].map(([name, version]) => `${name} ${version}\n`).join("")),
  ];
}
