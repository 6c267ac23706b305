import { pythonProgram } from "../bundler/program";
import { shellQuote } from "../machine/files/formats";
import { jsonText } from "../machine/files/reference-escapes";
import type { HealthCheck } from "../machine/health-check";
import { heredoc, table } from "./commands";
import { ScriptOptions, shellLibrary } from "./preamble";

/** A Marathon that can lose its leader when services of a machine restart. */
export interface GuardedMarathon {
  /** Its name in messages. */
  readonly name: string;
  /** The services of the machine whose restarts must wait for its releases. */
  readonly services: readonly string[];
  /** Its systemd service and the URLs of all instances, if the machine runs one. */
  readonly local?: { readonly service: string; readonly endpoints: readonly string[] };
  /** Identifies its mailboxes in ZooKeeper, which other machines use. */
  readonly key: string;
  /** The timeout in seconds of each application, group, and pod that the machine's stack deploys, by ID. A database has null. */
  readonly timeouts: Readonly<Record<string, number | null>>;
}

/** The input of `programs/update/release_gate.py`. */
export interface ReleaseGateInput {
  readonly checks: readonly HealthCheck[];
  readonly marathons: readonly GuardedMarathon[];
}

/** A shorter text takes less space than a local with its references. */
const MAX_REPEATED = 100;

const SHELL_FUNCTIONS = shellLibrary("update/release-gate.sh");

/** The commands that make the restarts of an update wait for unfinished releases. */
export function releaseGateCommands(checks: readonly HealthCheck[], options: ScriptOptions): string[] {
  const marathons = marathonsToAsk(options);
  if (marathons.length === 0) {
    return [];
  }
  const electing = new Set(marathons.flatMap(({ services }) => services));
  return [
    `ELECTING=${shellQuote([...electing].join(" "))}`,
    SHELL_FUNCTIONS,
    heredoc('cat > "$NEW/release-gate.py"', pythonProgram("update.release_gate")),
    table("$NEW/release-gate.json", [jsonText({ checks, marathons } satisfies ReleaseGateInput)]),
  ];
}

/** The parts of these commands that other machines have too. */
export function releaseGateParts(options: ScriptOptions): string[] {
  const marathons = marathonsToAsk(options);
  const timeouts = marathons.map((marathon) => `"timeouts":${jsonText(marathon.timeouts)}`);
  const longTimeouts = timeouts.filter((text) => text.length > MAX_REPEATED);
  return marathons.length === 0 ? [] : [SHELL_FUNCTIONS, pythonProgram("update.release_gate"), ...longTimeouts];
}

/** A setup and a check restart nothing, and commands wait for releases themselves. */
function marathonsToAsk({
  marathons = [],
  mode = "update",
  isFirstSetup = false,
  afterBoot,
}: ScriptOptions): readonly GuardedMarathon[] {
  return mode === "update" && !isFirstSetup && afterBoot === undefined ? marathons : [];
}
