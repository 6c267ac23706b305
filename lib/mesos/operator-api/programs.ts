import { program } from "../../core/program";

const CLIENT = "api/mesos-client.py";

/** The files for each setting of a running cluster. The last file defines a function with the name of the setting. */
const PARTS = {
  weight: ["api/role-weight.py"],
  quota: ["api/quota.py"],
  reservation: ["api/reservation.py"],
  maintenance: ["api/schedule.py", "api/maintenance.py"],
  logging_level: ["api/logging-level.py"],
} as const;

export type SettingKind = keyof typeof PARTS;

export const SETTING_KINDS = Object.keys(PARTS) as readonly SettingKind[];

/** The program that applies a setting. */
export function settingProgram(kind: SettingKind): string {
  return `${program(CLIENT, ...PARTS[kind])}\n${kind}()\n`;
}

/** Long enough for an agent to restart, find the leading master, and register. */
export const SECONDS_TO_REGISTER = 600;

/** The default of `healthTimeout`. */
export const SECONDS_TO_RECOVER = 300;

/** Functions that prepare agents for an update, and reactivate them. */
export type DrainCommand = "drain" | "undrain";

/** `renew` and `shrink` have their own file. */
export function agentsProgram(command: DrainCommand | "renew" | "shrink"): string {
  const own = command === "renew" || command === "shrink" ? [`api/${command}.py`] : [];
  const parts = ["installed/agent-info.py", "api/schedule.py", "api/marathon-tasks.py", "api/recovery.py"];
  return `${program(CLIENT, ...parts, "api/ended-tasks.py", "api/job-runs.py", "api/drain.py", ...own)}\n${command}()\n`;
}

/** The program that removes settings of all kinds except logging levels, which expire. */
export const REMOVAL_PROGRAM = `${program(CLIENT, ...PARTS.weight, ...PARTS.quota, ...PARTS.reservation, ...PARTS.maintenance)}
{"weight": weight, "quota": quota, "reservation": reservation, "maintenance": maintenance}[params["kind"]]()
`;
