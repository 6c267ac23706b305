// The inputs of the programs in `programs/update` and `programs/installed`. docs/development/contracts.md says how they are checked.
import type { HealthCheck, HealthTls } from "./health-check";

/** The health checks of one machine. */
export interface MachineChecks {
  readonly hostname: string;
  readonly checks: readonly HealthCheck[];
}

export interface HealthInput extends MachineChecks {
  /** For the command `agents`, their host names, separated by spaces. */
  readonly agents?: string;
  /** If the step can run on any host, the checks of the other hosts. */
  readonly others?: readonly MachineChecks[];
}

/** An entry of `secrets.json`. */
export interface SecretFileInput {
  readonly path: string;
  readonly mode: string;
  readonly owner: string;
  readonly content: readonly SecretPiece[];
}

/** A text, a secret, or further pieces that the file has in base64. `field` selects from JSON, and `pattern` from a file of the host. */
export type SecretPiece =
  | { readonly text: string; readonly escape?: string }
  | { readonly secret: string; readonly field?: string; readonly pattern?: string; readonly escape?: string }
  | { readonly base64: readonly SecretPiece[] };

/** Connects an agent with its Auto Scaling group. Times are in seconds. */
export interface LifecycleSettings {
  /** The agent's unit, address, host name, and port. */
  readonly unit: string;
  readonly address: string;
  readonly name: string;
  readonly port: number;
  readonly tls?: HealthTls;
  /** The file with the credentials of the agent's API. */
  readonly logins?: string;
  /** The link to the agent's ID. */
  readonly id: string;
  /** The start of the name of the file that marks a completed launch. */
  readonly launched: string;
  /** The drop-in that keeps a leaving agent from starting again. */
  readonly leaving: string;
  readonly patience: number;
  readonly grace: number;
  readonly group: string;
  readonly launch: readonly [hook: string, heartbeatTimeout: number];
  readonly termination: readonly [hook: string, heartbeatTimeout: number];
  /** The constant parameters of `PutMetricData`. */
  readonly metric: Readonly<Record<string, string>>;
}

export interface ReadOnlyApiSettings {
  readonly port: number;
  readonly marathon: readonly [address: string, port: number, hostname: string];
  readonly tls: boolean;
  /** Whether the files of these names exist. */
  readonly login: boolean;
  readonly users: boolean;
}

export interface TaskFilterSettings {
  readonly port: number;
  /** The URLs of Marathon's instances. */
  readonly endpoints: readonly string[];
  readonly ca: string | null;
  readonly verify: boolean;
  /** Traefik's options, in seconds. Null is no limit. */
  readonly dialerTimeout: number | null;
  readonly TLSHandshakeTimeout: number | null;
  readonly responseHeaderTimeout: number | null;
  readonly keepAlive: number | null;
  readonly readiness: boolean;
  /** Traefik's service for applications without healthy tasks. */
  readonly unavailable: string | null;
  /** For Traefik 2, the labels of a route that answers 503 until Marathon has answered once. */
  readonly starting?: Readonly<Record<string, string>>;
  /** For Traefik 2. */
  readonly isolation?: TraefikIsolation;
  /** For Traefik 2, the file that keeps the holders of routes. */
  readonly holders?: string;
  /** For Traefik 1.7 without a template: its options that decide the routes, and the headers that tasks must not get from clients. */
  readonly routes?: {
    readonly domain: string;
    readonly exposedByDefault: boolean;
    readonly forceTaskHostname?: boolean;
    readonly groupsAsSubDomains?: boolean;
    readonly marathonLBCompatibility?: boolean;
    readonly dropHeaders: readonly string[];
  };
}

/** What the task filter needs to hide the applications that would harm others, or lose their protection. */
export interface TraefikIsolation {
  readonly domain: string;
  /** Empty without public routes. */
  readonly publicDomain: string;
  readonly groupsAsSubDomains: boolean;
  readonly exposedByDefault: boolean;
  readonly tagFilters: readonly TagFilter[];
  /** The entry points of a router that names none. */
  readonly entryPoints: readonly string[];
  /** The entry points that see a load balancer's address instead of the client's. */
  readonly behindBalancer: readonly string[];
  /** The providers besides Marathon and the library's file, which can have any middleware. */
  readonly providers: readonly string[];
  /** Patterns for the labels of other proxies that set a "login" or an "allow list". The first match counts. */
  readonly ignoredProtections: ReadonlyArray<{ readonly name: string; readonly value: string; readonly protection: string }>;
  /** Patterns for a label's name in lower case and for its value, and the words for the log. */
  readonly harmfulLabels: ReadonlyArray<{ readonly name: string; readonly value: string; readonly harm: string }>;
}

/** One of Traefik's `constraints`. */
export interface TagFilter {
  /** Whether an application must match, or must not. */
  readonly isWanted: boolean;
  /** For the label `traefik.tags`. */
  readonly pattern: string;
  /** A constraint in Marathon that also counts as a match. */
  readonly constraint: string | null;
}

export interface WorkloadHealthSettings {
  readonly url: string;
  readonly runs: "applications" | "jobs";
  /** The names of the teams, whose failures are counted separately. */
  readonly teams?: readonly string[];
  readonly user?: string;
  readonly passwordFile?: string;
  readonly authority?: string;
}
