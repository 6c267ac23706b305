import { execFile } from "child_process";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { healthChecks, healthProgram } from "../../../lib/in-place-update/health";
import { HealthCheck } from "../../../lib/machine/health-check";
import { FAKE_CLOCK } from "../../fakes/fake-clock";
import { HANGS } from "../tools";
import { pythonPath } from "./pythons";

export interface HealthRun {
  readonly python?: string;
  readonly seconds?: number;
  /** Whether to use the real clock. Otherwise, time advances only in the program's sleeps, which return immediately. */
  readonly realTime?: boolean;
  /** The properties that systemd reports for the services' units. */
  readonly unit?: Readonly<Record<string, string>>;
  /** The last line that the service has logged. */
  readonly log?: string;
  /** Names for the command `agents`. */
  readonly agents?: string;
  /** The previous health checks, for the command `change`. */
  readonly before?: readonly HealthCheck[];
  /** How many connections time out, by host. */
  readonly timeouts?: Readonly<Record<string, number>>;
}

/** A unit that has been active for a long time. */
const ACTIVE = { ActiveState: "active", SubState: "running", ExecMainStatus: "0", ExecMainStartTimestampMonotonic: "1000000" };

/** A prelude for Python programs, with which the first connections to some hosts time out at once. */
export function timingOut(timeouts: Readonly<Record<string, number>>): string {
  return `import socket
def time_out_first(address, seconds, left=${JSON.stringify(timeouts)}, connect=socket.create_connection):
    left[address[0]] = left.get(address[0], 0) - 1
    if left[address[0]] >= 0:
        raise socket.timeout("timed out")
    return connect(address, seconds)
socket.create_connection = time_out_first
`;
}

/** Runs the health program with a fake systemd. Returns its error line, or its output (normally empty) if it succeeds. */
export async function health(
  command: string,
  checks: readonly HealthCheck[],
  service: string,
  { python = "python3", seconds = 0, realTime = false, unit, log = "", agents, before, timeouts }: HealthRun = {},
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
  try {
    const properties = Object.entries({ ...ACTIVE, ...unit }).map(([name, value]) => `${name}=${value}`);
    writeFileSync(join(folder, "systemctl"), `#!/bin/sh\ncat <<'END'\n${properties.join("\n")}\nEND\n`, { mode: 0o755 });
    writeFileSync(join(folder, "journalctl"), `#!/bin/sh\necho '${log}'\n`, { mode: 0o755 });
    const program = join(folder, "health.py");
    writeFileSync(program, `${realTime ? "" : FAKE_CLOCK}${timeouts ? timingOut(timeouts) : ""}${healthProgram()}`);
    const record = join(folder, "health.json");
    if (before !== undefined) {
      writeFileSync(record, healthChecks({ hostname: "machine-1", health: before }));
    }
    const input = JSON.stringify({ ...JSON.parse(healthChecks({ hostname: "machine-1", health: checks })), agents });
    return await new Promise((resolve, reject) => {
      const child = execFile(
        pythonPath(python),
        [program, command, service, String(seconds), record],
        { env: { PATH: `${folder}:/usr/bin:/bin` }, timeout: HANGS },
        (error, stdout, stderr) => {
          if (error !== null && error.code !== 1) {
            reject(error);
          } else {
            resolve(error === null ? stdout + stderr : stderr.trimEnd());
          }
        },
      );
      child.stdin?.end(input);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
