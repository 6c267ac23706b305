import { pythonProgram } from "../../../lib/bundler/program";
import { heredoc } from "../../../lib/in-place-update/commands";
import { stageHealthProgram } from "../../../lib/in-place-update/health";
import { ScriptOptions } from "../../../lib/in-place-update/preamble";
import { shellQuote } from "../../../lib/machine/files/formats";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { connectionTest, runScript } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { healthSecondsOf, preambleOf, recording, SKIPPED } from "../../cluster/update-script";
import { Failure } from "../../failure";
import { parseReport } from "../../health/reports";
import { onStayingMachines } from "./staying-machines";

/** This covers the waits for a running update of the machine, and for AWS. */
const SECONDS_TO_FETCH = 900;

export interface FileReport {
  readonly path: string;
  readonly readers: readonly string[];
  readonly changed: boolean;
  /** Whether the new content has none of the file's certificates. */
  readonly disjoint: boolean;
  /** The kind is `pem`, or the format that the value is escaped for. */
  readonly secrets: ReadonlyArray<{ readonly name: string; readonly kind: string | null; readonly changed: boolean }>;
}

/** How a machine differs from the secrets in AWS. */
export interface SecretsReport {
  readonly files: readonly FileReport[];
  /** The services that need a restart. */
  readonly services: readonly string[];
  /** Whether an earlier run has begun to restart all services together, which is a confirmed outage. */
  readonly isInterrupted: boolean;
  /** IDs of executors that started before the last change of their CA, or of their certificate. */
  readonly withOldAuthority: readonly string[];
  readonly withOldCertificate: readonly string[];
}

/**
 * The reports by machine. Machines without secrets have no entry, and neither do machines that are leaving their Auto Scaling
 * group.
 */
export type Reports = ReadonlyMap<ClusterMachine, SecretsReport>;

/** Compares machines with AWS. The values stay on the machines. */
export async function inspect(machines: readonly ClusterMachine[]): Promise<Reports> {
  const outputs = await onStayingMachines(machines, (machine) => runRotateScript(machine, ["changed_secrets"]));
  return new Map([...outputs].map(([machine, output]) => [machine, reportOf(machine, output)]));
}

function reportOf(machine: ClusterMachine, output: string): SecretsReport {
  try {
    return parseReport(output);
  } catch (error) {
    throw new Failure(
      `cannot compare the secrets of ${machine.hostname}: ${(error as Error).message}`,
      `run the command again to continue. If that fails too, make this work: ${connectionTest(machine)}`,
    );
  }
}

/**
 * Writes the changed files, and restarts their services as a rolling update does. It checks the quorum before each restart, and
 * the health afterwards. Returns the machines that are not leaving their group.
 */
export async function update(machines: readonly ClusterMachine[], reports: Reports): Promise<ClusterMachine[]> {
  const updateOne = (machine: ClusterMachine) => {
    const report = reports.get(machine) as SecretsReport;
    return runRotateScript(machine, ["export MARK=", writeCommand(report), "restart_marked"], report.services.length);
  };
  const outputs = await onStayingMachines(machines, updateOne, { isBatch: true });
  return [...outputs.keys()];
}

/** Writes the changed files, and leaves the restarts to `restartAtOnce()`. */
export async function writeFiles(machines: readonly ClusterMachine[], reports: Reports): Promise<void> {
  await onStayingMachines(machines, (machine) =>
    runRotateScript(machine, ["export MARK=together", writeCommand(reports.get(machine) as SecretsReport)]),
  );
}

/**
 * Restarts services without checks, because they cannot become healthy before the other machines have restarted. It continues
 * after a failure, because a machine with the old secrets cannot work with the restarted machines.
 */
export async function restartAtOnce(machines: readonly ClusterMachine[]): Promise<void> {
  await onStayingMachines(machines, (machine) => runRotateScript(machine, ["restart_marked"], 0, { isFirstSetup: true }), {
    triesAll: true,
  });
}

function writeCommand({ files }: SecretsReport): string {
  // Without any path, the program would only report.
  return ["changed_secrets /dev/null", ...files.filter(({ changed }) => changed).map(({ path }) => shellQuote(path))].join(" ");
}

function runRotateScript(
  machine: ClusterMachine,
  commands: readonly string[],
  restarts = 0,
  options: ScriptOptions = {},
): Promise<string> {
  const begin = ["first_boot", `[ -e "$SECRETS" ] || { echo ${SKIPPED}; exit; }`, "begin"];
  const { services, inputs } = (machine instanceof PoolMember && machine.pool.manifest.records) || {};
  const script = [
    ...preambleOf(machine, { ...options, mode: "rotate", programs: ["cli/rotate/rotate.sh"], begin }),
    ...(machine instanceof PoolMember ? recording(machine, services, inputs) : []),
    "require_update",
    heredoc('cat > "$NEW/changed-secrets.py"', pythonProgram("cli.rotate.changed_secrets")),
    restarts > 0 ? stageHealthProgram() : "",
    ...commands,
  ].join("\n");
  // A restart waits for the quorum, for systemd, and for health.
  return runScript(machine, script, {
    seconds: SECONDS_TO_FETCH + 3 * restarts * healthSecondsOf(machine),
    awaits: "the secrets of",
  });
}
