import { program, pythonProgram } from "../../../core/program";
import { heredoc } from "../../../in-place-update/commands";
import { healthChecks, stageHealthProgram } from "../../../in-place-update/health";
import { ScriptOptions, scriptVariables, updateLibrary, upstartCommands } from "../../../in-place-update/preamble";
import { writeRecords } from "../../../in-place-update/records";
import { shellQuote } from "../../../machine/formats";
import { UNITS } from "../../../machine/restart-triggers";
import { leavingDropIn } from "../../../nodes/auto-scaling/scaling-group";
import { describeGroup } from "../../cluster/auto-scaling";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { connectionTest, runScript, systemOf } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { Failure, TRY_AGAIN } from "../../failure";
import { parseReport } from "../../health/reports";
import { mapConcurrently } from "../../subprocess/subprocess";

export const CONNECTIONS = 10;

/** The wait for a different update of the machine, and for AWS. */
const SECONDS_TO_FETCH = 900;

/** The answer of a machine that needs no secrets. */
const SKIPPED = "skipped";

/** A restart would end the tasks of a leaving agent at once. */
const SKIP_IF_LEAVING = `! ls ${leavingDropIn("*")} > /dev/null 2>&1 || { echo ${SKIPPED}; exit; }`;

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
  /** Whether an earlier run has started to restart all services together. */
  readonly isInterrupted: boolean;
  /** Whether an earlier run can have drained its agent without reactivating it. */
  readonly isDrained: boolean;
  /** IDs of executors that started before the last change of their authority, or of their certificate. */
  readonly withOldAuthority: readonly string[];
  readonly withOldCertificate: readonly string[];
}

/** Only machines that have secrets, and that stay, have an entry. */
export type Reports = ReadonlyMap<ClusterMachine, SecretsReport>;

/** Compares machines with AWS. The values stay on the machines. */
export async function inspect(machines: readonly ClusterMachine[]): Promise<Reports> {
  const outputs = await mapConcurrently(machines, (machine) => run(machine, ["changed_secrets"]), CONNECTIONS);
  return new Map(
    machines.flatMap((machine, index) =>
      isSkipped(outputs[index]) ? [] : [[machine, reportOf(machine, outputs[index])] as const],
    ),
  );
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
 * Writes the changed files, and restarts their services like a rolling update: with a check of the quorum before, and of health after.
 * Returns false if the machine has begun to leave.
 */
export async function update(machine: ClusterMachine, report: SecretsReport): Promise<boolean> {
  return !isSkipped(await run(machine, ["export MARK=", writing(report), "restart_marked"], report.services.length));
}

/** Writes the changed files, and leaves the restarts to `restartAtOnce()`. */
export async function writeFiles(machine: ClusterMachine, report: SecretsReport): Promise<void> {
  await run(machine, ["export MARK=together", writing(report)]);
}

/** Restarts services without checks, because they cannot become healthy before the other machines have restarted. */
export async function restartAtOnce(machine: ClusterMachine): Promise<void> {
  await run(machine, ["restart_marked"], 0, { isFirstSetup: true });
}

function writing({ files }: SecretsReport): string {
  // Without any path, the program would only report.
  return ["changed_secrets /dev/null", ...files.filter(({ changed }) => changed).map(({ path }) => shellQuote(path))].join(" ");
}

async function run(
  machine: ClusterMachine,
  commands: readonly string[],
  restarts = 0,
  options: ScriptOptions = {},
): Promise<string> {
  const operatingSystem = systemOf(machine);
  const healthSeconds = machine.nodes.access?.healthSeconds ?? 300;
  const script = [
    scriptVariables(
      { hostname: machine.hostname, operatingSystem },
      { ...options, mode: "rotate", healthSeconds, again: TRY_AGAIN },
    ),
    `UNITS=${UNITS}`,
    ...updateLibrary(operatingSystem),
    program("cli/records.sh", "cli/rotate/rotate.sh"),
    "first_boot",
    `[ -e "$SECRETS" ] || { echo ${SKIPPED}; exit; }`,
    "begin",
    ...upstartCommands(operatingSystem),
    ...(machine instanceof PoolMember ? [SKIP_IF_LEAVING, ...recording(machine)] : []),
    "require_update",
    heredoc('cat > "$NEW/changed-secrets.py"', pythonProgram("cli.rotate.changed_secrets")),
    restarts > 0 ? stageHealthProgram() : "",
    ...commands,
  ].join("\n");
  // A restart waits for the quorum, for systemd, and for health.
  return runScript(machine, script, { seconds: SECONDS_TO_FETCH + 3 * restarts * healthSeconds }).catch(
    async ({ message }: Error) => {
      if (machine instanceof PoolMember && (await isLeaving(machine))) {
        return SKIPPED;
      }
      throw new Failure(
        `${machine.hostname}: ${message.replaceAll(`${machine.hostname}: `, "")}`,
        "correct this, and run the command again to continue",
      );
    },
  );
}

function isSkipped(output: string): boolean {
  return output.split(/\r?\n/).includes(SKIPPED);
}

/** The commands that write what an update would have recorded. */
function recording({ pool, hostname, checks }: PoolMember): string[] {
  const { services = [], inputs = [] } = pool.manifest.records ?? {};
  return writeRecords({ services, inputs }, healthChecks({ hostname, health: checks }));
}

/** After a spot notice, the machine knows it before its group does. */
async function isLeaving(member: PoolMember): Promise<boolean> {
  const { phases } = await describeGroup(member.pool);
  const isListed = (phases.get(member) ?? "leaving") !== "leaving";
  return !isListed || runScript(member, SKIP_IF_LEAVING, { seconds: 60 }).then(isSkipped, () => false);
}
