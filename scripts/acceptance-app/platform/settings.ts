/** The key of the tag that has the ID of a run. */
export const RUN_TAG = "mesos-acceptance-run";

/** The names of machines omit the run's ID, with which `hostnameOf()` begins each host name. */
export const VOTERS = ["master-1", "master-2", "master-3"];
export const FIXED_AGENTS = ["agents-0001", "agents-0002", "agents-0003"];
export const TRAEFIKS = ["traefik-1", "traefik-2"];
export const DOCKER_AGENT = "docker-0001";
export const EARLY_AGENT = "early-0001";
export const LATER_AGENT = "later-0001";
export const CLIENT = "client-1";

/** The size of the pool `workers`. It is also the maximum, so each renewal happens in a small and full group. */
export const WORKERS = 2;

/** The minimum size of the pool `spot`. One of these machines is on-demand. */
export const SPOT_MACHINES = 2;

/** The release whose health check fails. */
export const BROKEN_RELEASE = "broken";

/** What `MesosCluster` derives from its name, which is the run's ID. */
export const hostnameOf = (run: string, machine: string): string => `${run}-${machine}`;
export const domainOf = (run: string): string => `${run}.mesos.internal`;
export const parametersOf = (run: string): string => `/mesos/${run}`;
export const logGroupsOf = (run: string): string => `/mesos/${run}`;
export const applicationUrlOf = (run: string, name = "web"): string => `http://${name}.${run}.apps.internal/`;

/** The script creates this repository itself, because the manual's permissions do not cover ECR. */
export const repositoryUrlOf = ({ account, region, run }: Place): string => `${account}.dkr.ecr.${region}.amazonaws.com/${run}`;

/** The reverse of `hostnameOf()`. */
export const machineNameOf = (run: string, hostname: string): string => hostname.replace(`${run}-`, "");

/** Where a run deploys. It never changes. */
export interface Place {
  /** The ID of the run, which is also the name of the stack and of the cluster. */
  readonly run: string;
  readonly account: string;
  readonly region: string;
  readonly zones: string[];
  readonly roleArn?: string;
  readonly usesDebian: boolean;
}

/** What the checks change between deployments, as a user would edit the program. */
export interface Edits {
  readonly hasHourlyBackups?: boolean;
  readonly release?: string;
  readonly jobVersion?: string;
  readonly maxCompletedFrameworks?: number;
  /** The snapshots to restore, by host name. */
  readonly zooKeeperSnapshots?: Record<string, string>;
  readonly masterSnapshots?: Record<string, string>;
  /** An attribute of the pool `workers`. A change renews its machines. */
  readonly generation?: string;
  /** Whether new machines of the pool `workers` fail to boot. */
  readonly breaksWorkers?: boolean;
  readonly hasWeightedRecords?: boolean;
  readonly hasSpotPool?: boolean;
  readonly onDemandBase?: number;
  /** Whether an application fills the pool `spot`. */
  readonly hasLoad?: boolean;
  /** When a schedule wakes the pool `batch`, in milliseconds since 1970. Without it, the pool does not exist. */
  readonly wakeTime?: number;
  /** Whether the platform has a dashboard, and an agent with Docker on local disks. */
  readonly hasFeatures?: boolean;
  /** Whether the platform has `taskLogs`, and the applications of shop.ts. They run only on the pools `early` and `later`. */
  readonly hasShop?: boolean;
  readonly hasEarlyPool?: boolean;
  readonly hasLaterPool?: boolean;
}

/** The content of `settings.json`. */
export type Settings = Place & Edits;
