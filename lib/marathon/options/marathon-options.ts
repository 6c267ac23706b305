// Generated from catalogue.json by npm run generate: change that, not this.
/* eslint-disable max-lines */
import { Duration, Size } from "../../core";
import {
  AcceptedResourceRolesDefaultBehavior,
  EventSubscriber,
  GpuSchedulingBehavior,
  InternalStoreBackend,
  LeaderElectionBackend,
  MarathonLoggingLevel,
  MetricsDatadogProtocol,
  NewGroupEnforceRole,
} from "./option-enums";

/**
 * Options of Marathon, with Marathon's own names. The library sets `zk`, `master`, `hostname`, `http_port`, and other options
 * itself, so they are not in the list. All versions since 1.3.0 have an option unless its description names a version.
 */
export interface MarathonOptions {
  /**
   * Resources for services without `acceptedResourceRoles`.
   *
   * Option `--accepted_resource_roles_default_behavior`. Since Marathon 1.9.64.
   *
   * @default - Marathon decides: any
   */
  readonly acceptedResourceRolesDefaultBehavior?: AcceptedResourceRolesDefaultBehavior;

  /**
   * Origins of web pages that can use the API (CORS).
   *
   * Items: `*` or origins such as https://example.com.
   *
   * Option `--access_control_allow_origin`.
   *
   * @default - Marathon decides: none
   */
  readonly accessControlAllowOrigin?: string[];

  /**
   * Number of threads that collect information about apps for the API.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--app_info_module_execution_context_size`. In Marathon 1.5 since 1.5.7, and since 1.6.322. Marathon's documentation
   * omits it.
   *
   * @default - Marathon decides: one for each processor
   */
  readonly appInfoModuleExecutionContextSize?: number;

  /**
   * Storage for files that clients upload to `/v2/artifacts`.
   *
   * Allowed: a URL that starts with hdfs:// or file://.
   *
   * Option `--artifact_store`. Removed in Marathon 1.5.0.
   *
   * @default - Marathon decides: no storage
   */
  readonly artifactStore?: string;

  /**
   * Directory with the static files of the web UI.
   *
   * An absolute path.
   *
   * Option `--assets_path`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: the files in Marathon's jar
   */
  readonly assetsPath?: string;

  /**
   * Location for a backup (tar) of the state before an upgrade migrates it.
   *
   * Allowed: a URL that starts with file:// or s3://.
   *
   * Option `--backup_location`. Since Marathon 1.5.0.
   *
   * @default - Marathon decides: no backup
   */
  readonly backupLocation?: string;

  /**
   * Whether tasks survive a restart of the Mesos agent.
   *
   * Option `--checkpoint` or `--disable_checkpoint`.
   *
   * @default - Marathon decides: true
   */
  readonly checkpoint?: boolean;

  /**
   * Time before Mesos offers declined resources again.
   *
   * In whole milliseconds.
   *
   * Option `--decline_offer_duration`.
   *
   * @default - Marathon decides: 2 minutes
   */
  readonly declineOfferDuration?: Duration;

  /**
   * Default roles of resources for apps without `acceptedResourceRoles`: `*` and the role in `mesosRole`.
   *
   * Cannot be combined with `acceptedResourceRolesDefaultBehavior`.
   *
   * Option `--default_accepted_resource_roles`. Removed in Marathon 1.10.0. `acceptedResourceRolesDefaultBehavior` has the same
   * effect (since Marathon 1.9.64).
   *
   * @default - Marathon decides: unreserved resources and those of `mesosRole`
   */
  readonly defaultAcceptedResourceRoles?: string[];

  /**
   * Number of threads that read apps and groups for the API.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--default_info_service_execution_context_size`. In Marathon 1.5 since 1.5.7, and since 1.6.322. Marathon's
   * documentation omits it.
   *
   * @default - Marathon decides: one for each processor
   */
  readonly defaultInfoServiceExecutionContextSize?: number;

  /**
   * Default CNI network of apps in container mode.
   *
   * Allowed: text without spaces.
   *
   * Option `--default_network_name`.
   *
   * @default - Marathon decides: Marathon rejects such apps without a network
   */
  readonly defaultNetworkName?: string;

  /**
   * Timeout for requests to the deployment manager.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--deployment_manager_request_timeout`. Since Marathon 1.5.0. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 1 second
   */
  readonly deploymentManagerRequestTimeout?: Duration;

  /**
   * Deprecated features to keep. Marathon does not start with a removed or unknown feature.
   *
   * Items: `sync_proxy` (since Marathon 1.6.490, removed in 1.8.0), `json_schemas_resource` (since Marathon 1.6.496, removed in
   * 1.8.0), `api_heavy_events` (since Marathon 1.6.535, removed in 1.8.0), `proxy_events` (in Marathon 1.7 since 1.7.50),
   * `kamon_metrics` (in Marathon 1.7 since 1.7.50), `app_c` (in Marathon 1.8 since 1.8.207), `sanitize_accepted_resource_roles`
   * (since Marathon 1.9.32, removed in 1.11.0), `text_plain_tasks` (in Marathon 1.10 since 1.10.5).
   *
   * Option `--deprecated_features`. Since Marathon 1.6.490.
   *
   * @default - Marathon decides: none
   */
  readonly deprecatedFeatures?: string[];

  /**
   * Whether to close the HTTP port and use only HTTPS.
   *
   * Option `--disable_http`.
   *
   * @default - Marathon decides: false; the library sets true with `tls`, except on adopted hosts
   */
  readonly disableHttp?: boolean;

  /**
   * Time before a maintenance window during which Marathon declines the agent's offers. Has no effect without
   * `maintenanceMode`.
   *
   * In whole seconds.
   *
   * Option `--draining_seconds`. Since Marathon 1.5.7.
   *
   * @default - Marathon decides: 0 seconds
   */
  readonly drainingSeconds?: Duration;

  /**
   * Optional features to enable. Marathon does not start with an unknown feature.
   *
   * Items: `vips`, `task_killing`, `external_volumes`, `secrets`, `gpu_resources`, `maintenance_mode` (since Marathon 1.6.0,
   * removed in 1.8.0).
   *
   * Option `--enable_features`.
   *
   * @default - Marathon decides: none; the library always adds `task_killing`, except on adopted hosts
   */
  readonly enableFeatures?: string[];

  /**
   * Whether to measure calls. Use `metrics` instead.
   *
   * Option `--enable_metrics`. Removed in Marathon 1.4.0. `metrics` has the same effect. Marathon's documentation omits it.
   *
   * @default - Marathon decides: false
   */
  readonly enableMetrics?: boolean;

  /**
   * Whether to trace service calls. Use `tracing` instead.
   *
   * Option `--enable_tracing`. Removed in Marathon 1.4.0. `tracing` has the same effect (removed in Marathon 1.5.0). Marathon's
   * documentation omits it.
   *
   * @default - Marathon decides: false
   */
  readonly enableTracing?: boolean;

  /**
   * Prefix for the names of variables that Marathon sets for tasks, such as `PORT0` and `HOST`.
   *
   * Allowed: letters, digits, and underscores.
   *
   * Option `--env_vars_prefix`.
   *
   * @default - Marathon decides: no prefix
   */
  readonly envVarsPrefix?: string;

  /**
   * Number of undelivered events after which Marathon disconnects a client of `/v2/events`.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--event_stream_max_outstanding_messages`.
   *
   * @default - Marathon decides: 1024; 50 before 1.5
   */
  readonly eventStreamMaxOutstandingMessages?: number;

  /**
   * How Marathon sends events to subscribers.
   *
   * Option `--event_subscriber`. Removed in Marathon 1.5.0.
   *
   * @default - Marathon decides: Marathon sends no events; clients can read them at `/v2/events`
   */
  readonly eventSubscriber?: EventSubscriber;

  /**
   * Default executor of apps. `//cmd` is the command executor of Mesos.
   *
   * Allowed: text without spaces.
   *
   * Option `--executor`.
   *
   * @default - Marathon decides: //cmd
   */
  readonly executor?: string;

  /**
   * Time that Mesos keeps tasks running while no instance of Marathon is connected.
   *
   * In whole seconds.
   *
   * Option `--failover_timeout`.
   *
   * @default - Marathon decides: 1 week
   */
  readonly failoverTimeout?: Duration;

  /**
   * Whether the HTTP server uses Akka HTTP. Experimental.
   *
   * Option `--feature_akka_http_service_backend`. Since Marathon 1.5.0, removed in 1.6.490. Marathon's documentation omits it.
   *
   * @default - Marathon decides: false
   */
  readonly featureAkkaHttpServiceBackend?: boolean;

  /**
   * Number of apps that each step checks when Marathon removes old versions from ZooKeeper.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--gc_actor_scan_batch_size`. In Marathon 1.5 since 1.5.9. `storageCompactionScanBatchSize` has the same effect
   * (since Marathon 1.6.486).
   *
   * @default - Marathon decides: 32
   */
  readonly gcActorScanBatchSize?: number;

  /**
   * Whether apps without GPUs can run on agents with GPUs. Requires `gpu_resources` in `enableFeatures`.
   *
   * Option `--gpu_scheduling_behavior`. In Marathon 1.5 since 1.5.7, and since 1.6.352.
   *
   * @default - Marathon decides: restricted; neither of them before 1.8
   */
  readonly gpuSchedulingBehavior?: GpuSchedulingBehavior;

  /**
   * Timeout for a graceful shutdown, for example after the loss of leadership.
   *
   * In whole milliseconds.
   *
   * Option `--graceful_shutdown_timeout`. Since Marathon 1.8.180.
   *
   * @default - Marathon decides: 45 seconds
   */
  readonly gracefulShutdownTimeout?: Duration;

  /**
   * Number of threads that change groups.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--group_manager_execution_context_size`. In Marathon 1.5 since 1.5.7, and since 1.6.322. Marathon's documentation
   * omits it.
   *
   * @default - Marathon decides: one for each processor
   */
  readonly groupManagerExecutionContextSize?: number;

  /**
   * Timeout for requests to the group manager.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--group_manager_request_timeout`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly groupManagerRequestTimeout?: Duration;

  /**
   * Whether services in a new top-level group must use the role with the group's name.
   *
   * Option `--group_role_behavior`. Since Marathon 1.9.32, removed in 1.9.64. `newGroupEnforceRole` has the same effect (since
   * Marathon 1.9.64).
   *
   * @default - Marathon decides: off
   */
  readonly groupRoleBehavior?: NewGroupEnforceRole;

  /**
   * Number of versions of the root group to keep in memory. Must be more than twice `maxRunningDeployments`.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--group_versions_cache_size`. Since Marathon 1.7.37.
   *
   * @default - Marathon decides: 1000
   */
  readonly groupVersionsCacheSize?: number;

  /**
   * Whether instances elect a leader through ZooKeeper. Turn it off only for a single instance.
   *
   * Option `--ha` or `--disable_ha`.
   *
   * @default - Marathon decides: true
   */
  readonly ha?: boolean;

  /**
   * Address that the HTTP port listens on. A machine's own address requires a single instance.
   *
   * Allowed: text without spaces.
   *
   * Option `--http_address`.
   *
   * @default - Marathon decides: all addresses of the machine
   */
  readonly httpAddress?: string;

  /**
   * Whether to compress HTTP responses.
   *
   * Option `--http_compression` or `--disable_http_compression`.
   *
   * @default - Marathon decides: true
   */
  readonly httpCompression?: boolean;

  /**
   * URLs that receive all events.
   *
   * Items: URLs. Requires `eventSubscriber`.
   *
   * Option `--http_endpoints`. Removed in Marathon 1.5.0.
   *
   * @default - Marathon decides: none
   */
  readonly httpEndpoints?: string[];

  /**
   * Response time after which a receiver of events counts as slow.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--http_event_callback_slow_consumer_timeout`. Removed in Marathon 1.5.0.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly httpEventCallbackSlowConsumerTimeout?: Duration;

  /**
   * Timeout for sending an event.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--http_event_request_timeout`. Removed in Marathon 1.5.0.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly httpEventRequestTimeout?: Duration;

  /**
   * Maximum number of concurrent HTTP requests. Marathon rejects others.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--http_max_concurrent_requests`.
   *
   * @default - Marathon decides: no limit
   */
  readonly httpMaxConcurrentRequests?: number;

  /**
   * Realm of the basic authentication.
   *
   * Option `--http_realm`.
   *
   * @default - Marathon decides: Mesosphere
   */
  readonly httpRealm?: string;

  /**
   * Address that the HTTPS port listens on. A machine's own address requires a single instance.
   *
   * Allowed: text without spaces.
   *
   * Option `--https_address`.
   *
   * @default - Marathon decides: all addresses of the machine
   */
  readonly httpsAddress?: string;

  /**
   * Number of instances that Marathon loads concurrently at its start.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--instance_tracker_num_parallel_loads`. Since Marathon 1.8.180. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 16
   */
  readonly instanceTrackerNumParallelLoads?: number;

  /**
   * Maximum number of concurrent instance updates.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--instance_tracker_num_parallel_updates`. Since Marathon 1.8.180. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 16
   */
  readonly instanceTrackerNumParallelUpdates?: number;

  /**
   * Maximum number of queued instance updates.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--instance_tracker_update_queue_size`. Since Marathon 1.8.180. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 4096
   */
  readonly instanceTrackerUpdateQueueSize?: number;

  /**
   * Storage of the state.
   *
   * Option `--internal_store_backend`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: zk
   */
  readonly internalStoreBackend?: InternalStoreBackend;

  /**
   * Whether to cache versions of objects in memory. Has no effect without `storeCache`.
   *
   * Option `--internal_version_caching` or `--disable_internal_version_caching`. Since Marathon 1.4.0. Marathon's documentation
   * omits it.
   *
   * @default - Marathon decides: true
   */
  readonly internalVersionCaching?: boolean;

  /**
   * Interval of the limit in `killsPerBatch`. Requires a package of Marathon before 1.3.7, because later start scripts change
   * the name to lower case.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--killBatchDuration`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly killBatchDuration?: Duration;

  /**
   * Number of instances to kill concurrently.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--kill_chunk_size`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 100
   */
  readonly killChunkSize?: number;

  /**
   * Maximum number of retries for an unconfirmed kill.
   *
   * A whole number from 0 to 2147483647.
   *
   * Option `--kill_retry_max`. Removed in Marathon 1.3.1. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 5
   */
  readonly killRetryMax?: number;

  /**
   * Time before Marathon retries an unconfirmed kill.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--kill_retry_timeout`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 30 seconds; 10 seconds before 1.5.12, in 1.6 before 1.6.564 and in 1.7 before 1.7.188
   */
  readonly killRetryTimeout?: Duration;

  /**
   * Maximum number of kills in each `killBatchDuration`. Requires a package of Marathon before 1.3.7, because later start
   * scripts change the name to lower case.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--killsPerBatch`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 100
   */
  readonly killsPerBatch?: number;

  /**
   * Timeout for requests to the launch queue. If it expires during a release, Marathon kills old instances before the new ones
   * are healthy.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--launch_queue_request_timeout`. Marathon's documentation omits it.
   *
   * @default - 30 seconds; on adopted hosts, Marathon's 3 seconds, or 1 second before 1.5
   */
  readonly launchQueueRequestTimeout?: Duration;

  /**
   * Interval of the limit in `launchTokens`.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--launch_token_refresh_interval`.
   *
   * @default - Marathon decides: 30 seconds
   */
  readonly launchTokenRefreshInterval?: Duration;

  /**
   * Maximum number of task launches in each `launchTokenRefreshInterval`.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--launch_tokens`.
   *
   * @default - Marathon decides: 100
   */
  readonly launchTokens?: number;

  /**
   * Method of the leader election.
   *
   * Option `--leader_election_backend`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: curator
   */
  readonly leaderElectionBackend?: LeaderElectionBackend;

  /**
   * Timeout for connecting to the leader to forward a request.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--leader_proxy_connection_timeout`.
   *
   * @default - Marathon decides: 5 seconds
   */
  readonly leaderProxyConnectionTimeout?: Duration;

  /**
   * Maximum number of connections to the leader for forwarded requests.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--leader_proxy_max_open_connections`. In Marathon 1.6 since 1.6.564, and since 1.7.149.
   *
   * @default - Marathon decides: 64
   */
  readonly leaderProxyMaxOpenConnections?: number;

  /**
   * Timeout for the leader's response to a forwarded request.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--leader_proxy_read_timeout`.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly leaderProxyReadTimeout?: Duration;

  /**
   * Whether to skip the check of the host name in the leader's certificate when an instance forwards requests over HTTPS.
   *
   * Option `--leader_proxy_ssl_ignore_hostname`.
   *
   * @default - Marathon decides: false
   */
  readonly leaderProxySslIgnoreHostname?: boolean;

  /**
   * Highest service port that Marathon assigns to apps.
   *
   * A whole number from 1 to 65535.
   *
   * Option `--local_port_max`.
   *
   * @default - Marathon decides: 20000
   */
  readonly localPortMax?: number;

  /**
   * Lowest service port that Marathon assigns to apps.
   *
   * A whole number from 1 to 65535.
   *
   * Option `--local_port_min`.
   *
   * @default - Marathon decides: 10000
   */
  readonly localPortMin?: number;

  /**
   * Minimum severity of log messages.
   *
   * Option `--logging_level`.
   *
   * @default - Marathon decides: the levels in Marathon's logging configuration
   */
  readonly loggingLevel?: MarathonLoggingLevel;

  /**
   * Whether to decline offers of agents during their maintenance windows. Earlier versions have the feature `maintenance_mode`
   * in `enableFeatures` instead.
   *
   * Option `--maintenance_mode` or `--disable_maintenance_mode`. Since Marathon 1.7.149.
   *
   * @default - Marathon decides: true
   */
  readonly maintenanceMode?: boolean;

  /**
   * Timeout for storage operations. Has no effect.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--marathon_store_timeout`. Removed in Marathon 1.4.0.
   *
   * @default - Marathon decides: none
   */
  readonly marathonStoreTimeout?: Duration;

  /**
   * Timeout for starting internal components on a new leader.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--max_actor_startup_time`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly maxActorStartupTime?: Duration;

  /**
   * Maximum number of apps.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_apps`.
   *
   * @default - Marathon decides: no limit
   */
  readonly maxApps?: number;

  /**
   * Maximum number of concurrent HTTP, HTTPS, and TCP health checks by Marathon itself. A high number overloads the leader.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_concurrent_marathon_health_checks`. In Marathon 1.5 since 1.5.14, and in 1.6 since 1.6.590, and since
   * 1.7.216.
   *
   * @default - Marathon decides: 256
   */
  readonly maxConcurrentMarathonHealthChecks?: number;

  /**
   * Maximum number of instances to launch from one offer.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_instances_per_offer`. Since Marathon 1.4.0. `maxTasksPerOffer` has the same effect (removed in Marathon
   * 1.5.0).
   *
   * @default - Marathon decides: 5; the value of `maxTasksPerOffer` in 1.4
   */
  readonly maxInstancesPerOffer?: number;

  /**
   * Maximum number of offers to process concurrently.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_parallel_offers`. Since Marathon 1.5.0. Marathon's documentation omits it.
   *
   * @default - Marathon decides: one for each processor, at most 8
   */
  readonly maxParallelOffers?: number;

  /**
   * Maximum number of status updates to process concurrently.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_parallel_status_updates`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 20
   */
  readonly maxParallelStatusUpdates?: number;

  /**
   * Maximum number of queued offers.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_queued_offers`. Since Marathon 1.5.0. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 1024
   */
  readonly maxQueuedOffers?: number;

  /**
   * Maximum number of queued changes to the root group. Marathon rejects others.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_queued_root_group_updates`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 500
   */
  readonly maxQueuedRootGroupUpdates?: number;

  /**
   * Maximum number of queued status updates. Marathon drops others, and Mesos sends them again.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_queued_status_updates`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 10000
   */
  readonly maxQueuedStatusUpdates?: number;

  /**
   * Maximum number of concurrent deployments. Marathon rejects others.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_running_deployments`. In Marathon 1.5 since 1.5.9, and since 1.6.486.
   *
   * @default - Marathon decides: 100
   */
  readonly maxRunningDeployments?: number;

  /**
   * Maximum number of tasks to launch from one offer. Marathon 1.4 supports `maxInstancesPerOffer` instead.
   *
   * A whole number from 1 to 2147483647. Cannot be combined with `maxInstancesPerOffer`.
   *
   * Option `--max_tasks_per_offer`. Removed in Marathon 1.5.0. `maxInstancesPerOffer` has the same effect (since Marathon
   * 1.4.0).
   *
   * @default - Marathon decides: 5
   */
  readonly maxTasksPerOffer?: number;

  /**
   * Maximum number of tasks to launch in one cycle of offers. Has no effect.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--max_tasks_per_offer_cycle`. Removed in Marathon 1.4.0. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 1000
   */
  readonly maxTasksPerOfferCycle?: number;

  /**
   * CNI network for containers in bridge mode that the Mesos containerizer runs.
   *
   * Allowed: lower-case letters, digits, dashes, and underscores, with a letter or digit at both ends. At most 63 characters.
   *
   * Option `--mesos_bridge_name`. Since Marathon 1.5.0.
   *
   * @default - Marathon decides: mesos-bridge
   */
  readonly mesosBridgeName?: string;

  /**
   * Number of `mesosHeartbeatInterval` periods without a message after which the connection to Mesos counts as lost.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--mesos_heartbeat_failure_threshold`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 5
   */
  readonly mesosHeartbeatFailureThreshold?: number;

  /**
   * Time without a message after which Marathon sends a heartbeat request to Mesos.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--mesos_heartbeat_interval`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 15 seconds
   */
  readonly mesosHeartbeatInterval?: Duration;

  /**
   * URL for links to the Mesos web UI.
   *
   * Allowed: a URL.
   *
   * Option `--mesos_leader_ui_url`.
   *
   * @default - Marathon decides: the URL that Mesos reports
   */
  readonly mesosLeaderUiUrl?: string;

  /**
   * Whether to tell Mesos which offers Marathon can use. Experimental. Requires Mesos 1.11.
   *
   * Option `--mesos_offer_constraints` or `--disable_mesos_offer_constraints`. Since Marathon 1.11.24.
   *
   * @default - Marathon decides: false
   */
  readonly mesosOfferConstraints?: boolean;

  /**
   * Role of the framework. Mesos offers it the resources that are reserved for the role.
   *
   * Allowed: text without spaces.
   *
   * Option `--mesos_role`.
   *
   * @default - Marathon decides: *; none before 1.9. The library sets `marathon` if Marathon has a principal, except on adopted
   * hosts
   */
  readonly mesosRole?: string;

  /**
   * Default user that runs tasks. It must exist on all agents.
   *
   * Allowed: text without spaces.
   *
   * Option `--mesos_user`.
   *
   * @default - `taskUser` of the masters, or else root, because agents can lack the user that runs Marathon
   */
  readonly mesosUser?: string;

  /**
   * Whether to measure calls. Has no effect in Marathon 1.5 and later.
   *
   * Cannot be combined with `enableMetrics`.
   *
   * Option `--metrics` or `--disable_metrics`.
   *
   * @default - Marathon decides: false; true before 1.5
   */
  readonly metrics?: boolean;

  /**
   * Period for averaging metrics.
   *
   * In whole seconds. A duration of more than 0.
   *
   * Option `--metrics_averaging_window`. In Marathon 1.5 since 1.5.8, and since 1.6.392, removed in 1.8.0.
   *
   * @default - Marathon decides: no averaging
   */
  readonly metricsAveragingWindow?: Duration;

  /**
   * Whether to send metrics to Datadog. Requires `metricsDatadogHost` and `metricsDatadogPort`, or `metricsDatadogApiKey` with
   * the protocol `api`.
   *
   * Option `--metrics_datadog` or `--disable_metrics_datadog`. Since Marathon 1.7.50. `reporterDatadog` has the same effect
   * (removed in Marathon 1.8.0).
   *
   * @default - Marathon decides: false
   */
  readonly metricsDatadog?: boolean;

  /**
   * Host of the Datadog agent for the protocol `udp`.
   *
   * Allowed: text without spaces. Requires `metricsDatadog`.
   *
   * Option `--metrics_datadog_host`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: none
   */
  readonly metricsDatadogHost?: string;

  /**
   * Port of the Datadog agent for the protocol `udp`.
   *
   * A whole number from 1 to 65535. Requires `metricsDatadog`.
   *
   * Option `--metrics_datadog_port`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: none
   */
  readonly metricsDatadogPort?: number;

  /**
   * Protocol for sending metrics to Datadog.
   *
   * Requires `metricsDatadog`.
   *
   * Option `--metrics_datadog_protocol`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: udp
   */
  readonly metricsDatadogProtocol?: MetricsDatadogProtocol;

  /**
   * Time between reports to Datadog.
   *
   * In whole milliseconds. A duration of more than 0. Requires `metricsDatadog`.
   *
   * Option `--metrics_datadog_transmission_interval_ms`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly metricsDatadogTransmissionIntervalMs?: Duration;

  /**
   * Highest value that histograms and timers record.
   *
   * A whole number of at least 2.
   *
   * Option `--metrics_histogram_reservoir_highest_trackable_value`. Since Marathon 1.7.149.
   *
   * @default - Marathon decides: 3600000000000
   */
  readonly metricsHistogramReservoirHighestTrackableValue?: number;

  /**
   * Whether to reset histograms and timers after each `metricsHistogramReservoirResettingIntervalMs`.
   *
   * Option `--metrics_histogram_reservoir_reset_periodically` or `--disable_metrics_histogram_reservoir_reset_periodically`.
   * Since Marathon 1.7.50.
   *
   * @default - Marathon decides: true
   */
  readonly metricsHistogramReservoirResetPeriodically?: boolean;

  /**
   * Number of chunks in which Marathon resets histograms and timers, one at a time. Use 0 for a complete reset, or at least 2.
   *
   * A whole number from 0 to 2147483647.
   *
   * Option `--metrics_histogram_reservoir_resetting_chunks`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: 0
   */
  readonly metricsHistogramReservoirResettingChunks?: number;

  /**
   * Time between resets of histograms and timers.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--metrics_histogram_reservoir_resetting_interval_ms`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: 5 seconds
   */
  readonly metricsHistogramReservoirResettingIntervalMs?: Duration;

  /**
   * Number of significant digits in histograms and timers.
   *
   * A whole number from 0 to 5.
   *
   * Option `--metrics_histogram_reservoir_significant_digits`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: 3; 4 before 1.7.149
   */
  readonly metricsHistogramReservoirSignificantDigits?: number;

  /**
   * Prefix of all metric names.
   *
   * Allowed: text without spaces.
   *
   * Option `--metrics_name_prefix`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: marathon
   */
  readonly metricsNamePrefix?: string;

  /**
   * Whether to serve metrics for Prometheus at `/metrics/prometheus`.
   *
   * Option `--metrics_prometheus` or `--disable_metrics_prometheus`. Since Marathon 1.7.50.
   *
   * @default - Marathon decides: true; false before 1.7.149
   */
  readonly metricsPrometheus?: boolean;

  /**
   * Minimum time between updates of the offer constraints in Mesos.
   *
   * In whole milliseconds. A duration of more than 0. Requires `mesosOfferConstraints`.
   *
   * Option `--min_mesos_offer_constraints_update_interval`. Since Marathon 1.11.24.
   *
   * @default - Marathon decides: 1 second
   */
  readonly minMesosOfferConstraintsUpdateInterval?: Duration;

  /**
   * Minimum time between requests for all offers.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--min_revive_offers_interval`.
   *
   * @default - Marathon decides: 5 seconds; 30 seconds in 1.8 since 1.8.218
   */
  readonly minReviveOffersInterval?: Duration;

  /**
   * Run time after which a task counts as working, so that Marathon does not delay its next launch.
   *
   * In whole milliseconds.
   *
   * Option `--minimum_viable_task_execution_duration`. Since Marathon 1.5.0, removed in 1.5.1.
   *
   * @default - Marathon decides: 1 minute
   */
  readonly minimumViableTaskExecutionDuration?: Duration;

  /**
   * Whether services in a new top-level group must use the role with the group's name.
   *
   * Option `--new_group_enforce_role`. Since Marathon 1.9.64. `groupRoleBehavior` has the same effect (since Marathon 1.9.32,
   * removed in 1.9.64).
   *
   * @default - Marathon decides: off
   */
  readonly newGroupEnforceRole?: NewGroupEnforceRole;

  /**
   * Timeout for finding instances to launch from an offer.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--offer_matching_timeout`.
   *
   * @default - Marathon decides: 3 seconds; 1 second before 1.5
   */
  readonly offerMatchingTimeout?: Duration;

  /**
   * Timeout for a new leader to migrate and load the state.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--on_elected_prepare_timeout`.
   *
   * @default - Marathon decides: 3 minutes
   */
  readonly onElectedPrepareTimeout?: Duration;

  /**
   * Time before the first reconciliation of tasks.
   *
   * In whole milliseconds.
   *
   * Option `--reconciliation_initial_delay`.
   *
   * @default - Marathon decides: 15 seconds
   */
  readonly reconciliationInitialDelay?: Duration;

  /**
   * Time between reconciliations of tasks. Only these find the tasks of an agent that was lost during an election of the
   * masters. Each one logs several lines for every task.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--reconciliation_interval`.
   *
   * @default - 2 minutes; on adopted hosts, Marathon's 10 minutes
   */
  readonly reconciliationInterval?: Duration;

  /**
   * URL of a Datadog agent for metrics. The query string contains options.
   *
   * Allowed: a URL such as udp://localhost:8125?prefix=marathon&interval=10.
   *
   * Option `--reporter_datadog`. Removed in Marathon 1.8.0. `metricsDatadog` has the same effect (since Marathon 1.7.50).
   *
   * @default - Marathon decides: none
   */
  readonly reporterDatadog?: string;

  /**
   * Whether to request all offers again after changes to apps.
   *
   * Option `--revive_offers_for_new_apps` or `--disable_revive_offers_for_new_apps`. Removed in Marathon 1.9.0. Marathon's
   * documentation omits it.
   *
   * @default - Marathon decides: true
   */
  readonly reviveOffersForNewApps?: boolean;

  /**
   * Number of times to repeat the request for all offers. Has no effect in the last versions that have it.
   *
   * A whole number from 0 to 2147483647.
   *
   * Option `--revive_offers_repetitions`. Removed in Marathon 1.9.0.
   *
   * @default - Marathon decides: 3
   */
  readonly reviveOffersRepetitions?: number;

  /**
   * Timeout for storing tasks before their launch.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--save_tasks_to_launch_timeout`. Removed in Marathon 1.8.0. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 3 seconds
   */
  readonly saveTasksToLaunchTimeout?: Duration;

  /**
   * Time before the first check of the number of instances of apps.
   *
   * In whole milliseconds.
   *
   * Option `--scale_apps_initial_delay`.
   *
   * @default - Marathon decides: 15 seconds
   */
  readonly scaleAppsInitialDelay?: Duration;

  /**
   * Time between checks of the number of instances of apps.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--scale_apps_interval`.
   *
   * @default - Marathon decides: 5 minutes
   */
  readonly scaleAppsInterval?: Duration;

  /**
   * Number of threads that scale apps and reconcile tasks.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--scheduler_actions_execution_context_size`. In Marathon 1.5 since 1.5.7, and since 1.6.322. Marathon's
   * documentation omits it.
   *
   * @default - Marathon decides: one for each processor
   */
  readonly schedulerActionsExecutionContextSize?: number;

  /**
   * Tags for events in Sentry.
   *
   * Allowed: pairs such as tag1:value1,tag2:value2.
   *
   * Option `--sentry_tags`. Since Marathon 1.3.1.
   *
   * @default - Marathon decides: none
   */
  readonly sentryTags?: string;

  /**
   * Time between removals of old versions from ZooKeeper.
   *
   * In whole seconds. A duration of more than 0.
   *
   * Option `--storage_compaction_interval`. Since Marathon 1.6.486.
   *
   * @default - Marathon decides: 30 seconds
   */
  readonly storageCompactionInterval?: Duration;

  /**
   * Number of apps that each step checks when Marathon removes old versions from ZooKeeper.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--storage_compaction_scan_batch_size`. Since Marathon 1.6.486. `gcActorScanBatchSize` has the same effect (in
   * Marathon 1.5 since 1.5.9).
   *
   * @default - Marathon decides: 32
   */
  readonly storageCompactionScanBatchSize?: number;

  /**
   * Number of threads that read and write the state.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--storage_execution_context_size`. In Marathon 1.5 since 1.5.7, and since 1.6.322. Marathon's documentation omits
   * it.
   *
   * @default - Marathon decides: one for each processor
   */
  readonly storageExecutionContextSize?: number;

  /**
   * Whether to cache the state from ZooKeeper in memory.
   *
   * Option `--store_cache` or `--disable_store_cache`.
   *
   * @default - Marathon decides: true
   */
  readonly storeCache?: boolean;

  /**
   * Whether to tell Mesos to send no offers while Marathon has nothing to launch.
   *
   * Option `--suppress_offers` or `--disable_suppress_offers`. In Marathon 1.5 since 1.5.11, and since 1.6.535.
   *
   * @default - Marathon decides: true; false before 1.8
   */
  readonly suppressOffers?: boolean;

  /**
   * Time that a task has to reach TASK_STAGING. Then Marathon kills it.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_launch_confirm_timeout`.
   *
   * @default - 5 minutes, or the longest `executorRegistrationTimeout` of this app's agents; on adopted hosts, 5 minutes
   */
  readonly taskLaunchConfirmTimeout?: Duration;

  /**
   * Time that a task has to reach TASK_RUNNING. Then Marathon kills it.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_launch_timeout`.
   *
   * @default - 5 minutes, or the longest `executorRegistrationTimeout` of this app's agents; on adopted hosts, 5 minutes
   */
  readonly taskLaunchTimeout?: Duration;

  /**
   * Time after which Marathon forgets a lost task. Later versions have `unreachableStrategy` of apps instead.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_lost_expunge_gc`. Removed in Marathon 1.6.322. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 75 seconds
   */
  readonly taskLostExpungeGc?: Duration;

  /**
   * Time before the first search for lost tasks.
   *
   * In whole milliseconds.
   *
   * Option `--task_lost_expunge_initial_delay`.
   *
   * @default - Marathon decides: 5 minutes
   */
  readonly taskLostExpungeInitialDelay?: Duration;

  /**
   * Time between searches for lost tasks.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_lost_expunge_interval`.
   *
   * @default - Marathon decides: 30 seconds
   */
  readonly taskLostExpungeInterval?: Duration;

  /**
   * Timeout for the internal decision to accept or reject a task for an offer.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_operation_notification_timeout`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 30 seconds; 10 seconds in 1.4, 3 seconds before
   */
  readonly taskOperationNotificationTimeout?: Duration;

  /**
   * Timeout for an offer that confirms a reservation.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_reservation_timeout`.
   *
   * @default - Marathon decides: 20 seconds
   */
  readonly taskReservationTimeout?: Duration;

  /**
   * Timeout for requests to the task tracker.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_tracker_request_timeout`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly taskTrackerRequestTimeout?: Duration;

  /**
   * Timeout for requests to update tasks.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--task_update_request_timeout`. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly taskUpdateRequestTimeout?: Duration;

  /**
   * Whether to trace service calls.
   *
   * Cannot be combined with `enableTracing`.
   *
   * Option `--tracing` or `--disable_tracing`. Removed in Marathon 1.5.0.
   *
   * @default - Marathon decides: false
   */
  readonly tracing?: boolean;

  /**
   * URL of Marathon's web UI for links in Mesos.
   *
   * Allowed: a URL.
   *
   * Option `--webui_url`.
   *
   * @default - Marathon decides: the host name and the port
   */
  readonly webuiUrl?: string;

  /**
   * Whether to compress large znodes.
   *
   * Option `--zk_compression` or `--disable_zk_compression`.
   *
   * @default - Marathon decides: true
   */
  readonly zkCompression?: boolean;

  /**
   * Size above which Marathon compresses znodes.
   *
   * A size of at least 0 bytes.
   *
   * Option `--zk_compression_threshold`.
   *
   * @default - Marathon decides: 64 KiB
   */
  readonly zkCompressionThreshold?: Size;

  /**
   * Timeout for connecting to ZooKeeper.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--zk_connection_timeout`. Since Marathon 1.4.9.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly zkConnectionTimeout?: Duration;

  /**
   * Maximum number of concurrent requests to ZooKeeper.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--zk_max_concurrency`. Since Marathon 1.4.0. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 32
   */
  readonly zkMaxConcurrency?: number;

  /**
   * Maximum size of a znode. A size of 1 MiB or more requires `-Djute.maxbuffer` in `javaOpts` of the ensemble.
   *
   * A size of at least 0 bytes.
   *
   * Option `--zk_max_node_size`.
   *
   * @default - Marathon decides: 1000 KiB
   */
  readonly zkMaxNodeSize?: Size;

  /**
   * Number of versions to keep of each app and group.
   *
   * A whole number from 1 to 2147483647.
   *
   * Option `--zk_max_versions`.
   *
   * @default - Marathon decides: 50; 25 before 1.4
   */
  readonly zkMaxVersions?: number;

  /**
   * Time before the first retry of a failed ZooKeeper operation.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--zk_operation_base_retry_sleep_ms`. In Marathon 1.5 since 1.5.12, and since 1.6.486. Marathon's documentation
   * omits it.
   *
   * @default - Marathon decides: 10 milliseconds
   */
  readonly zkOperationBaseRetrySleepMs?: Duration;

  /**
   * Maximum number of retries of a failed ZooKeeper operation.
   *
   * A whole number from 0 to 2147483647.
   *
   * Option `--zk_operation_max_retries`. In Marathon 1.5 since 1.5.12, and since 1.6.486. Marathon's documentation omits it.
   *
   * @default - Marathon decides: 5
   */
  readonly zkOperationMaxRetries?: number;

  /**
   * Time without a response after which ZooKeeper ends Marathon's session. It must be at least 2 ticks, and `maxSessionTimeout`
   * of the ensemble follows it.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--zk_session_timeout`.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly zkSessionTimeout?: Duration;

  /**
   * Timeout for ZooKeeper operations.
   *
   * In whole milliseconds. A duration of more than 0.
   *
   * Option `--zk_timeout`.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly zkTimeout?: Duration;
}
