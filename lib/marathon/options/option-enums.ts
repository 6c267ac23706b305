// Generated from catalogue.json by npm run generate: change that, not this.
/** Values of the Marathon option `acceptedResourceRolesDefaultBehavior`. */
export enum AcceptedResourceRolesDefaultBehavior {
  /** Unreserved resources, and resources that are reserved for the service's role. */
  ANY = "any",
  /** Only unreserved resources. */
  UNRESERVED = "unreserved",
  /** Only resources that are reserved for the service's role. */
  RESERVED = "reserved",
}

/** Values of the Marathon option `eventSubscriber`. */
export enum EventSubscriber {
  /** POST requests to URLs in `httpEndpoints`, and to URLs that clients registered through the API. */
  HTTP_CALLBACK = "http_callback",
}

/** Values of the Marathon option `gpuSchedulingBehavior`. */
export enum GpuSchedulingBehavior {
  /**
   * Marathon does not decide.
   *
   * Removed in Marathon 1.8.0.
   */
  UNDEFINED = "undefined",
  /** Apps without GPUs do not run on agents with GPUs. */
  RESTRICTED = "restricted",
  /** Apps without GPUs can use other resources of agents with GPUs. */
  UNRESTRICTED = "unrestricted",
}

/** Values of the Marathon option `internalStoreBackend`. */
export enum InternalStoreBackend {
  /** ZooKeeper. */
  ZK = "zk",
  /**
   * Memory of the process, for tests. A restart loses the state.
   *
   * Removed in Marathon 1.9.32.
   */
  MEM = "mem",
}

/** Values of the Marathon option `leaderElectionBackend`. */
export enum LeaderElectionBackend {
  /** The library Curator, through ZooKeeper. */
  CURATOR = "curator",
}

/** Values of the Marathon option `loggingLevel`. */
export enum MarathonLoggingLevel {
  /** No messages. */
  OFF = "off",
  /** Errors. */
  ERROR = "error",
  /** Warnings and errors. */
  WARN = "warn",
  /** Information, warnings, and errors. */
  INFO = "info",
  /** Debugging information and all of the above. */
  DEBUG = "debug",
  /** Detailed debugging information and all of the above. */
  TRACE = "trace",
  /** All messages. */
  ALL = "all",
}

/** Values of the Marathon option `metricsDatadogProtocol`. */
export enum MetricsDatadogProtocol {
  /** UDP, to a Datadog agent. */
  UDP = "udp",
  /** HTTPS, to the API of Datadog. */
  API = "api",
}

/** Values of the Marathon option `groupRoleBehavior` and `newGroupEnforceRole`. */
export enum NewGroupEnforceRole {
  /** They can use any role. */
  OFF = "off",
  /** They must use the role with the name of the top-level group. */
  TOP = "top",
}
