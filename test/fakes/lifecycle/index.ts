import { join } from "path";
import { pythonPath } from "../../support/programs/pythons";
import { inFolder, output } from "../../support/tools";

/** The machine and AWS, as the program sees them. */
export interface World {
  /** A crashing agent answers, but has always just started. */
  readonly agent: "running" | "crashing" | "hung" | "dead" | "masked";
  /** Whether the agent is registered with a leading master. */
  readonly leader: boolean;
  readonly booting: boolean;
  /** `user:password` that the agent requires. */
  readonly login: string;
  /** Allocated parts of the agent's resources. */
  readonly shares: Readonly<Record<string, number>>;
  /** Time from SIGTERM until the last task ends. */
  readonly taskSeconds: number;
  readonly journal: string;
  readonly instanceId: string;
  /** The target lifecycle state in the instance's metadata. */
  readonly target: string;
  /** The lifecycle hook that waits for the instance, or an empty string. */
  readonly openHook: string;
  /** The message with which AWS refuses every call, or an empty string. */
  readonly apiError: string;
  readonly metadataFails: boolean;
  /** The time in a spot notice. */
  readonly spotAt?: number;
  readonly shutdown?: "poweroff" | "reboot";
  /** Events: the agent gets its ID, the program starts in a new process, or it gets SIGTERM. */
  readonly accepted?: true;
  readonly start?: true;
  readonly sigterm?: true;
}

export interface Scenario {
  readonly script: string;
  readonly settings: object;
  readonly seconds: number;
  /** Changes to the world, keyed by the second in which they happen. */
  readonly timeline: Readonly<Record<number, Partial<World>>>;
  /** File with the agent's certificate and key. With it, the agent requires TLS and the same certificate from clients. */
  readonly certificate?: string;
}

/** A call of AWS or its result, `refused`, a signal for the agent, `cleanup`, a line for the `console` or the `log`, or `exit`. */
export interface Event {
  readonly at: number;
  readonly what: string;
  readonly fields?: Record<string, string>;
  readonly service?: string;
  readonly text?: string;
}

const INITIAL_WORLD: World = {
  agent: "running",
  leader: true,
  booting: false,
  login: "",
  shares: { cpus: 0.5 },
  taskSeconds: 10,
  journal: "",
  instanceId: "i-1",
  target: "InService",
  openHook: "launch",
  apiError: "",
  metadataFails: false,
  start: true,
};

/** Runs the agent's lifecycle program with a fake clock. `polls` has the times at which it looked for a spot notice. */
export function runLifecycle(scenario: Scenario, python = "python3"): { events: Event[]; polls: number[] } {
  return inFolder((folder) => {
    const paths = { id: join(folder, "latest"), launched: join(folder, "launched-"), leaving: join(folder, "unit.d/a.conf") };
    const input = JSON.stringify({
      ...scenario,
      settings: { ...scenario.settings, ...paths },
      timeline: { ...scenario.timeline, 0: { ...INITIAL_WORLD, ...scenario.timeline[0] } },
    });
    return JSON.parse(output(pythonPath(python), ["-B", join(__dirname, "world.py"), join(folder, "settings")], { input }));
  });
}
