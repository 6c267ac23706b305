import { WarningDetails } from "../../core/warning-ids";
import { IMesosMasters } from "../cluster";

/** Records a setting that raises the verbosity of agents. From level 1 on, they log the variables of each container that they start. */
export function addVerboseAgents(masters: IMesosMasters, setting: string): void {
  masters._pools.verboseSettings.push(setting);
}

/** Warnings for a framework with secrets. */
export function secretsInAgentLogs(masters: IMesosMasters): WarningDetails[] {
  return masters._pools.verboseSettings.map((setting) => ({
    id: "secrets-in-agent-logs",
    what: `${setting} makes agents log the values of secretEnv`,
    fix: "remove it, and change the secrets that were logged",
  }));
}
