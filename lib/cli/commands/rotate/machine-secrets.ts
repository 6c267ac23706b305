import { program, pythonProgram } from "../../../core/program";
import { healthChecks, healthProgram } from "../../../in-place-update/health";
import { updateLibrary, UPSTART } from "../../../in-place-update/render-script";
import { shellQuote } from "../../../machine/formats";
import { UNITS } from "../../../machine/restart-triggers";
import { SECRETS_FILE, SECRETS_SCRIPT } from "../../../machine/secret-files";
import { leavingDropIn } from "../../../nodes/auto-scaling/scaling-group";
import { describeGroup } from "../../cluster/auto-scaling";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { connectionTest, runScript, systemOf } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { Failure } from "../../failure";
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
  await run(machine, ["FIRST=yes", "restart_marked"]);
}

function writing({ files }: SecretsReport): string {
  // Without any path, the program would only report.
  return ["changed_secrets /dev/null", ...files.filter(({ changed }) => changed).map(({ path }) => shellQuote(path))].join(" ");
}

async function run(machine: ClusterMachine, commands: readonly string[], restarts = 0): Promise<string> {
  const system = systemOf(machine);
  const healthSeconds = machine.nodes.access?.healthSeconds ?? 300;
  const file = (name: string, text: string) => `cat > "$NEW/${name}" << 'PROGRAM'\n${text.trimEnd()}\nPROGRAM`;
  const script = [
    `HOST=${shellQuote(machine.hostname)} PYTHON=${system._facts.python} HEALTH_SECONDS=${healthSeconds} FIRST=`,
    `SECRETS=${SECRETS_FILE} WRITE_SECRETS=${SECRETS_SCRIPT} UNITS=${UNITS}`,
    updateLibrary(),
    program("cli/rotate/rotate.sh"),
    "first_boot",
    `[ -e "$SECRETS" ] || { echo ${SKIPPED}; exit; }`,
    "begin",
    system._hasUpstart ? UPSTART : "",
    ...(machine instanceof PoolMember ? [SKIP_IF_LEAVING, ...recording(machine)] : []),
    "require_update",
    file("changed-secrets.py", pythonProgram("cli.rotate.changed_secrets")),
    restarts > 0 ? file("health.py", healthProgram()) : "",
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
  const records = { services, inputs, "health.json": [healthChecks({ hostname, health: checks })] };
  return Object.entries(records).map(([name, lines]) => `printf '%s\\n' ${lines.map(shellQuote).join(" ")} > "$STATE/${name}"`);
}

/** After a spot notice, the machine knows it before its group does. */
async function isLeaving(member: PoolMember): Promise<boolean> {
  const { phases } = await describeGroup(member.pool);
  const isListed = (phases.get(member) ?? "leaving") !== "leaving";
  return !isListed || runScript(member, SKIP_IF_LEAVING, { seconds: 60 }).then(isSkipped, () => false);
}
