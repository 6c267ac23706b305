import { WarningDetails } from "../../core/warning-ids";
import { Agents } from "./agent-values";

/** The isolators that agents lack by default, with the part of a definition that each one implements, and its prerequisites. */
const ISOLATORS = {
  "docker/volume": { part: "external volumes", needs: ", whose machines must have dvdcli and the volume's driver" },
  "volume/secret": { part: "secret volumes", needs: "" },
  "linux/seccomp": { part: "seccomp profile", needs: ", whose build of Mesos must have this isolator" },
  "namespaces/ipc": { part: "IPC settings", needs: "" },
};

export type NeededIsolator = keyof typeof ISOLATORS;

/** The isolators whose condition is true. */
export function isolatorsIf(conditions: Partial<Record<NeededIsolator, boolean>>): NeededIsolator[] {
  return (Object.keys(conditions) as NeededIsolator[]).filter((name) => conditions[name]);
}

/**
 * Frameworks do not know the isolators of an agent, so a task can start on every matching pool. The task runs there, and a module can do the
 * isolator's work, so this is no error.
 */
export function missingIsolators(
  agents: readonly Agents[],
  subject: string,
  isolators: readonly NeededIsolator[] = [],
): WarningDetails[] {
  return isolators.flatMap((name) => {
    const lacking = agents.filter(({ pool }) => pool._offer?.isolators?.includes(name) === false);
    if (lacking.length === 0) {
      return [];
    }
    const { part, needs } = ISOLATORS[name];
    const isEverywhere = lacking.length === agents.length;
    return {
      id: "missing-isolator",
      what: `agents of ${lacking.map(({ pool }) => pool.node.path).join(", ")} ignore the ${part} of ${subject}, because they lack the isolator ${name}`,
      fix: `add it to \`isolators\` of each matching pool${needs}${isEverywhere ? "" : ", or select the other pools with a constraint"}`,
    };
  });
}
