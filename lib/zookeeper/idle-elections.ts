import satisfies from "semver/functions/satisfies";
import { WarningDetails } from "../core/warning-ids";
import { MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { canKeepAlive, idleWarning, keepAlive } from "../machine/services/keep-alive";
import { usersValue } from "./pass-through";
import { ZooKeeperModel } from "./zookeeper-model";

const KEY = "tcpKeepAlive";

/** The kernel's first probe comes after two hours, which is too late on Nitro v6. Any other value is the user's, and stays. */
const EARLIER_PROBES = `-+/bin/sh -c '! grep -qx 7200 /proc/sys/net/ipv4/tcp_keepalive_time || sysctl -q net.ipv4.tcp_keepalive_time=240'`;

interface ElectionKeepAlive {
  /** Lines of zoo.cfg. */
  readonly settings: ReadonlyArray<readonly [string, boolean]>;
  readonly execStartPre: readonly string[];
  readonly fragment: MachineFragment;
}

/** The connections for elections are idle until a leader fails. If a firewall has forgotten them by then, the votes get lost. */
export function electionKeepAlive(os: OperatingSystem, model: ZooKeeperModel): ElectionKeepAlive {
  const own = usersValue(model, KEY);
  const isWanted = model.members.length > 1 && (own ?? "true").toLowerCase() === "true";
  const usesSetting = isWanted && hasSetting(model);
  return {
    settings: usesSetting && own === undefined ? [[KEY, true]] : [],
    // Older systems lack the prefix for root, and a driver for Nitro v6.
    execStartPre: usesSetting && canKeepAlive(os) ? [EARLIER_PROBES] : [],
    fragment: isWanted && !usesSetting ? keepAlive(os, "zookeeper") : {},
  };
}

/** For members in AWS. */
export function idleElectionWarning(os: OperatingSystem, model: ZooKeeperModel): WarningDetails | undefined {
  return model.members.length === 1 || hasSetting(model)
    ? undefined
    : idleWarning(
        os,
        `an election of ZooKeeper ${model.installed.version} can stall after 5 quiet days`,
        "set packages to ZooKeeperPackages.archive() with 3.4.14 or 3.9, or use a newer operatingSystem",
      );
}

function hasSetting({ installed }: ZooKeeperModel): boolean {
  return satisfies(installed.version, "~3.4.11 || >=3.5.4");
}
