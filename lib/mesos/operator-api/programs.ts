import { program } from "../../core/program";

const CLIENT = "mesos-client.py";

/** The files for each setting of a running cluster. The last file defines a function with the name of the setting. */
const PARTS = {
  weight: ["role-weight.py"],
  quota: ["quota.py"],
  reservation: ["reservation.py"],
  maintenance: ["schedule.py", "maintenance.py"],
  logging_level: ["logging-level.py"],
} as const;

export type SettingKind = keyof typeof PARTS;

export const SETTING_KINDS = Object.keys(PARTS) as readonly SettingKind[];

/** The program that applies a setting. */
export function settingProgram(kind: SettingKind): string {
  return `${program(CLIENT, ...PARTS[kind])}\n${kind}()\n`;
}

/** Functions that prepare agents for an update, and reactivate them. */
export type DrainCommand = "drain" | "undrain";

export function agentsProgram(command: DrainCommand): string {
  return `${program(CLIENT, "agent-info.py", "schedule.py", "drain.py")}\n${command}()\n`;
}

/** The program that removes settings of all kinds except logging levels, which expire. */
export const REMOVAL_PROGRAM = `${program(CLIENT, ...PARTS.weight, ...PARTS.quota, ...PARTS.reservation, ...PARTS.maintenance)}
{"weight": weight, "quota": quota, "reservation": reservation, "maintenance": maintenance}[params["kind"]]()
`;
