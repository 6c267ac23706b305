import { Duration } from "../../core/duration";
import { ConfigurationError } from "../../core/errors";
import { checkPort } from "../../core/ports";
import { Warning } from "../../core/warning-ids";
import { OperatingSystem } from "../../machine/operating-system";
import { MesosPackages } from "../../packages/mesos-packages";
import { checkValue } from "../../settings/check-value";
import { DIRECTORY, MOUNT_POINT } from "../../settings/directories";
import { KeptSettings, keepsFlag, NOTHING_KEPT } from "../../settings/kept-settings";
import { checkAgentRegistration } from "../acls/registration";
import { WORK_DIR } from "../checks";
import { ContainerSettings } from "../containers/container-features";
import { reconcileGpus } from "../containers/nvidia-gpus";
import { agentFeatures, withContainerizers } from "../daemon/agent-features";
import { cgroupWarnings, checkCgroups, killsSharedCgroups, neededControllers } from "../daemon/cgroups";
import { AgentFeature, DaemonModel, mergeFeatureFlags, resolveDaemon } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { Launcher } from "../flags/flag-enums";
import { LibprocessFlags } from "../flags/libprocess-flags";
import { POOL_FLAGS } from "../flags/pool-flags";
import { AgentAttribute, parseAttributes, resolveAttributes } from "../resources/agent-attributes";
import { MesosResources } from "../resources/mesos-resources";
import { GuardedPort } from "../security/local-firewall";
import { clientConnection, SecurityModel } from "../security/security-model";
import { taskFirewallFeature } from "../security/task-firewall";
import { checkPasswordNotLogged, ZkConnection } from "../security/zk-authentication";
import { AgentHardware } from "./agent-hardware";
import { agentWarnings } from "./agent-warnings";
import type { MesosAgentPoolProps } from "./mesos-agent-pool-props";
import { agentOffer, AgentOffer } from "./offers/agent-offer";

/** Machines, masters, and security of agents. */
export interface AgentContext {
  readonly os: OperatingSystem;
  /** URL of the masters in ZooKeeper: `zk://...`. */
  readonly zkUrl: string;
  /** URLs of the masters: `http://...`. Empty for imported masters. */
  readonly masterUrls: readonly string[];
  readonly security: SecurityModel;
  /** The masters, their ensemble, and schedulers, for the firewall of a hardened cluster. */
  readonly servers?: readonly GuardedPort[];
  /** Whether rolling updates use masters that can drain agents. */
  readonly mastersDrain?: boolean;
  /** `undefined` for existing hosts. */
  readonly hardware?: AgentHardware;
  readonly kept?: KeptSettings;
}

/** Properties of agents with all defaults. */
export interface MesosAgentModel extends DaemonModel<MesosAgentFlags> {
  readonly masters: ZkConnection;
  /** Empty for imported masters. */
  readonly masterUrls: readonly string[];
  readonly attributes: readonly AgentAttribute[];
  /** The flag `resources`, or empty text if the agent detects all of them. */
  readonly resources: string;
  /** Roles of all resources. */
  readonly roles: readonly string[];
  /** Ports that tasks can use. */
  readonly taskPorts: ReadonlyArray<{ readonly begin: number; readonly end: number }>;
  readonly containerizers: readonly string[];
  readonly offer: AgentOffer;
  readonly warnings: readonly Warning[];
  /** The parent cgroup of all tasks, and the controllers that they require. Only for cgroup version 2. */
  readonly cgroupsV2?: { readonly root: string; readonly needed: readonly string[] };
}

export function resolveAgents(
  path: string,
  { os, zkUrl, masterUrls, security, servers, mastersDrain = false, hardware, kept = NOTHING_KEPT }: AgentContext,
  props: Partial<MesosAgentPoolProps> & Pick<ContainerSettings, "ecrRegistries">,
): MesosAgentModel {
  const { packages = MesosPackages.clusterd(), port = 5051, logDir = "/var/log/mesos", workDir = WORK_DIR } = props;
  checkValue(path, { logDir }, DIRECTORY);
  checkValue(path, { workDir }, MOUNT_POINT);

  const context = { path, os, packages, service: packages.agentServiceName };
  const flagFeatures = agentFeatures(context, security, props, mastersDrain);
  const flags = { ...reconnectFlags(props.libprocess, kept), ...allFlags(path, os, props.flags, flagFeatures) };
  const firewall = taskFirewallFeature(context, security, {
    ...props,
    flags,
    servers,
    isOnExistingHosts: hardware === undefined,
  });
  const features = firewall === undefined ? flagFeatures : [...flagFeatures, firewall];
  checkCgroups(path, os, flags, packages._build);

  const masters = clientConnection(zkUrl, security);
  checkPasswordNotLogged(path, masters, packages, os);

  checkKeptForPool(path, kept);
  const keptFlags: Partial<Record<string, string>> = kept.shared.flags;
  const resources = reconcileGpus(path, props.resources ?? MesosResources.of([]), flags);
  const roles = resources._roles(path, flags.defaultRole ?? "*");
  // The principal of a custom credential is unknown.
  if (security.acls !== undefined && (props.flags?.credential ?? keptFlags.credential) === undefined) {
    checkAgentRegistration(path, security.acls, { principal: security.authentication.agents?.principal, roles });
  }

  const hasCgroupsV2 = os.cgroupVersion === 2 && flags.launcher !== Launcher.POSIX;
  return {
    packages,
    masters,
    masterUrls,
    port: checkPort(path, "port", port),
    logDir,
    workDir,
    attributes:
      keptFlags.attributes === undefined
        ? resolveAttributes(path, props.attributes)
        : parseAttributes(path, keptFlags.attributes),
    roles,
    resources: keptFlags.resources ?? resources._resolve(path, packages.mesosVersion),
    taskPorts: resources._portRanges(path),
    containerizers: keptFlags.containerizers?.split(",") ?? flags.containerizers ?? ["mesos"],
    ...resolveDaemon(path, "agent", { ...props, flags }, features, packages._build, kept),
    offer: {
      ...agentOffer(path, hardware ?? {}, resources, flags, props),
      ...(keepsFlag(kept, "isolation") || keepsFlag(kept, "resources") ? { hasGpus: undefined, isolators: undefined } : {}),
      ...(keepsFlag(kept, "resources") ? { disks: undefined } : {}),
      killsSharedCgroups: killsSharedCgroups(os, flags, packages, hardware?.hasDefaultImage),
    },
    warnings: [
      ...features.flatMap(({ warnings = [] }) => warnings),
      ...cgroupWarnings(os, flags),
      ...agentWarnings(
        {
          resources: resources._checked(path),
          flags,
          hasDocker: props.docker !== undefined,
          mounted: props.mountDisks?.map(({ mountPoint }) => mountPoint),
        },
        hardware,
      ),
    ],
    cgroupsV2: hasCgroupsV2
      ? { root: flags.cgroupsRoot ?? "mesos", needed: neededControllers(flags.isolation ?? []) }
      : undefined,
  };
}

function checkKeptForPool(path: string, { entries }: KeptSettings): void {
  const names = entries.flatMap(({ hostnames, flags, secretFlags }) => Object.keys({ ...(hostnames && flags), ...secretFlags }));
  const name = names.find((each) => POOL_FLAGS.test(each));
  if (name !== undefined) {
    throw new ConfigurationError(path, {
      what: "adoptedSettings must have this flag in `flags` for all agents of a pool, because drains depend on it",
      got: name,
      fix: "put these agents into a separate pool",
    });
  }
}

/** With TLS 1.3, executors often miss the only request to reconnect after a restart of the agent, which then kills their tasks. */
function reconnectFlags(libprocess: LibprocessFlags | undefined, { entries }: KeptSettings): MesosAgentFlags {
  const isKept = entries.some(({ environment }) => ["true", "1"].includes(environment?.LIBPROCESS_SSL_ENABLE_TLS_V1_3 ?? ""));
  return libprocess?.sslEnableTlsV13 === true || isKept
    ? { executorReregistrationRetryInterval: Duration.milliseconds(100) }
    : {};
}

/** The flags of the user and of features, with defaults. */
function allFlags(
  path: string,
  os: OperatingSystem,
  given: MesosAgentFlags = {},
  features: readonly AgentFeature[],
): MesosAgentFlags {
  // An undefined flag must not override a default.
  const defined = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
  const defaults = [defaultFlags(os, given), ...features.map((feature) => feature.defaults)];
  const flags = Object.assign({}, ...defaults, defined) as MesosAgentFlags;
  const { isolation = ["posix/cpu", "posix/mem"], containerizers = ["mesos"] } = flags;
  const isolators = [...new Set([...isolation, ...features.flatMap((feature) => feature.isolators ?? [])])];
  const allContainerizers = withContainerizers(containerizers, features);
  const environment = Object.assign({}, ...features.map(({ executorEnvironment }) => executorEnvironment)) as object;
  return {
    ...mergeFeatureFlags(path, "flags", flags, features),
    ...(Object.keys(environment).length === 0
      ? {}
      : { executorEnvironmentVariables: { ...environment, ...flags.executorEnvironmentVariables } }),
    ...(isolators.join() === isolation.join() ? {} : { isolation: isolators }),
    ...(allContainerizers.length === containerizers.length ? {} : { containerizers: allContainerizers }),
  };
}

/** Flags that limit tasks. With Mesos' own defaults, agents only measure tasks, and do not start on cgroup version 2. */
function defaultFlags(os: OperatingSystem, { launcher }: MesosAgentFlags): MesosAgentFlags {
  const isolation = launcher === Launcher.POSIX ? {} : { isolation: ["cgroups/cpu", "cgroups/mem"], cgroupsEnableCfs: true };
  return os.cgroupVersion === 2 ? { ...isolation, systemdEnableSupport: false } : isolation;
}
