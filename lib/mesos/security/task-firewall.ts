import { ConfigurationError } from "../../core/errors";
import { Warning, warningIf } from "../../core/warning-ids";
import { systemdUnit } from "../../machine/files/formats";
import { combineFragments, DropIn } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { aclPrincipals } from "../acls/registration";
import { CniNetwork } from "../containers/cni-network";
import { requireCgroupsV2 } from "../daemon/cgroups";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { GuardedPort, localFirewall, METADATA_ADDRESSES, METRICS_USER } from "./local-firewall";
import { SecurityModel } from "./security-model";
import { TaskMetadata } from "./task-metadata";
import { canRunTasks } from "./task-user";

interface FirewallSettings {
  readonly taskMetadata?: TaskMetadata;
  readonly cniNetworks?: readonly CniNetwork[];
  /** All flags of the agents, including those of features. */
  readonly flags: MesosAgentFlags;
  readonly servers?: readonly GuardedPort[];
  /** Existing hosts cannot be part of a hardened cluster. */
  readonly isOnExistingHosts?: boolean;
}

/** Docker runs each container in a unit docker-ID.scope. systemd's filter also applies to root in the machine's network. */
const DOCKER_SCOPES: DropIn = {
  unit: "docker-.scope",
  name: "metadata.conf",
  content: systemdUnit({ Scope: { IPAddressDeny: Object.values(METADATA_ADDRESSES).join(" ") } }),
};

/**
 * Keeps tasks from the metadata service, and in a hardened cluster from ZooKeeper and the masters. Every client can write to ZooKeeper's root
 * znode and to the masters' replicated log, without authentication.
 */
export function taskFirewallFeature(
  context: FeatureContext,
  security: SecurityModel,
  settings: FirewallSettings,
): AgentFeature | undefined {
  const { path, os, service } = context;
  const isClosed = security.closed?.isEnforced === true;
  const { taskMetadata = defaultTaskMetadata(security) } = settings;
  if (!Object.values(TaskMetadata).includes(taskMetadata)) {
    throw new ConfigurationError(path, {
      what: "taskMetadata must be a TaskMetadata",
      got: taskMetadata,
      fix: "use TaskMetadata.BLOCKED or TaskMetadata.ALLOWED",
    });
  }
  const metadata = taskMetadata === TaskMetadata.BLOCKED;
  if (!metadata && !isClosed) {
    return undefined;
  }
  const property = isClosed ? "the firewall of a hardened cluster" : "taskMetadata BLOCKED";
  checkRequirements(context, property, security, settings.flags);
  // Frameworks can add servers later.
  const firewall = () => localFirewall(os, `${service}.service`, { metadata, servers: isClosed ? settings.servers : [] });
  const dropIns = metadata && settings.flags.containerizers?.includes("docker") === true ? [DOCKER_SCOPES] : [];
  const gaps = [...userGaps(os, security, settings), ...containerGaps(settings, isClosed)];
  return {
    property,
    configure: () => combineFragments(firewall(), { dropIns }),
    warnings: gaps.map(({ id, text }) => ({ id, text: `${property} cannot stop ${text}` })),
  };
}

export function defaultTaskMetadata({ closed }: SecurityModel): TaskMetadata {
  return closed?.isEnforced === true ? TaskMetadata.BLOCKED : TaskMetadata.ALLOWED;
}

function checkRequirements(
  { path, os }: FeatureContext,
  property: string,
  { taskUser }: SecurityModel,
  flags: MesosAgentFlags,
): void {
  // The systems with cgroup v1 predate the features of nftables and systemd that the firewall uses.
  requireCgroupsV2(path, property, os);
  if (taskUser === undefined) {
    throw new ConfigurationError(path, {
      what: `${property} requires taskUser of the masters, because the firewall cannot stop tasks that run as root`,
      fix: 'set taskUser: "tasks" on the masters',
    });
  }
  // The isolator redirects packets from a container's interface to the machine's with tc, before netfilter sees them.
  if (flags.isolation?.includes("network/port_mapping") === true) {
    throw new ConfigurationError(path, {
      what: `${property} cannot stop any task with the isolator network/port_mapping, which bypasses nftables`,
      fix: "remove the isolator, and use CniNetwork.bridge() to separate the tasks' networks",
    });
  }
}

/** Settings that let tasks run as a user that passes the firewall or can use sudo. */
function userGaps(
  os: OperatingSystem,
  { acls, taskUser }: SecurityModel,
  { flags, isOnExistingHosts = false }: FirewallSettings,
): Warning[] {
  const rules = acls?.acls ?? {};
  const users = ["root", os._facts.imageUser, "ssm-user", METRICS_USER.name].filter((user) =>
    [undefined, ...aclPrincipals(rules)].some((principal) => canRunTasks(rules, principal, user)),
  );
  const fix = `allow only ${taskUser} in acls.runTasks of the masters${acls === undefined ? ", which this app cannot check" : ""}`;
  return [
    ...warningIf(users.length > 0, "firewall-gap-users", `tasks that a framework runs as ${users.join(" or ")}; ${fix}`),
    ...warningIf(
      flags.authenticateHttpExecutors === true,
      "firewall-gap-executor-token",
      `tasks that start a container as root with their executor's token; ${isOnExistingHosts ? "move the cluster to machines of this library, and " : ""}harden the cluster`,
    ),
    ...warningIf(
      flags.authenticateHttpReadwrite !== true,
      "firewall-gap-agent-api",
      `tasks that start a container as root through their agent's API; ${isOnExistingHosts ? "set `authentication` with `http` on the masters" : "harden the cluster"}`,
    ),
  ];
}

/** Settings that give containers privileges, or a route that avoids the machine's firewall. */
function containerGaps({ flags, cniNetworks = [] }: FirewallSettings, isClosed: boolean): Warning[] {
  const { containerizers = [], isolation = [] } = flags;
  const unrouted = cniNetworks.filter(({ _config }) => {
    const { type } = (_config.delegate ?? _config) as { readonly type: string };
    return !["bridge", "ptp"].includes(type);
  });
  const fix = "run only trusted tasks on this pool, or remove";
  return [
    ...warningIf(
      // In a hardened cluster, containers have a bridge, and each one that leaves its isolation has its own warning.
      !isClosed && containerizers.includes("docker"),
      "firewall-gap-docker",
      `Docker containers that are privileged, mount host paths, or run as root in the machine's network, which is their default; ${fix} Docker`,
    ),
    ...warningIf(
      isolation.includes("filesystem/linux") && !isolation.includes("linux/nnp"),
      "firewall-gap-setuid",
      "tasks that become root with a setuid program and their own image or mounts; add linux/nnp to isolators",
    ),
    ...warningIf(
      isolation.includes("linux/capabilities"),
      "firewall-gap-capabilities",
      `tasks with capabilities such as NET_ADMIN, NET_RAW, or SETUID; ${fix} the isolator linux/capabilities`,
    ),
    ...unrouted.map(({ name }): Warning => ({
      id: "firewall-gap-cni",
      text: `tasks in the CNI network ${name} unless the machine routes its packets; use CniNetwork.bridge()`,
    })),
  ];
}
