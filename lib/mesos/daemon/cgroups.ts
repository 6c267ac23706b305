import coerce from "semver/functions/coerce";
import lte from "semver/functions/lte";
import { ConfigurationError } from "../../core/errors";
import { Warning, warningIf } from "../../core/warning-ids";
import { OperatingSystem } from "../../machine/operating-system";
import { isUnresolved } from "../../machine/unresolved";
import { MesosPackages } from "../../packages/mesos-packages";
import { MesosAgentFlags } from "../flags/agent-flags";
import { checkAvailable, MesosBuild } from "../flags/mesos-build";

/** Controllers that each isolator requires on cgroup version 2. */
const CONTROLLERS: Readonly<Record<string, readonly string[]>> = {
  "cgroups/all": ["cpu", "memory", "cpuset", "hugetlb", "io", "pids"],
  "cgroups/cpu": ["cpu"],
  "cgroups/cpuset": ["cpuset"],
  "cgroups/devices": [],
  "cgroups/hugetlb": ["hugetlb"],
  "cgroups/mem": ["memory"],
  "cgroups/perf_event": [],
  "cgroups/pids": ["pids"],
};

/** Values of the flag agent_subsystems for each cgroup version. clusterd after release 0.9.0 also accepts container_exec. */
const SUBSYSTEMS: Readonly<Record<number, readonly string[]>> = {
  1: "blkio cpu cpuacct cpuset devices freezer hugetlb memory net_cls net_prio perf_event pids container_exec".split(" "),
  2: "cpu cpuset hugetlb io memory misc pids rdma container_exec".split(" "),
};

/** Controllers without which tasks do not start. */
export function neededControllers(isolation: readonly string[]): string[] {
  // A kernel without the first two cannot limit tasks.
  return [...new Set(["cpu", "memory", ...isolation.flatMap((isolator) => CONTROLLERS[isolator] ?? [])])];
}

/** Controllers that isolators use if the kernel has them. */
export const USEFUL_CONTROLLERS = CONTROLLERS["cgroups/all"];

/** Rejects flags that the cgroup version of an operating system does not support. Mesos would exit or ignore them. */
export function checkCgroups(path: string, os: OperatingSystem, flags: MesosAgentFlags, build: MesosBuild): void {
  // Adopted hosts can boot with a different cgroup version than their system's default.
  if (os._isAdopted) {
    return;
  }
  const { cgroupVersion } = os;
  const system = `${os.toString()}, which has cgroup version ${cgroupVersion}`;
  const known = SUBSYSTEMS[cgroupVersion];
  const subsystem = [flags.agentSubsystems ?? []].flat().find((name) => !known.includes(name) && !isUnresolved(name));
  if (subsystem !== undefined) {
    throw new ConfigurationError(path, {
      what: `flags.agentSubsystems must name subsystems of ${system}`,
      got: subsystem,
      fix: `use some of ${known.filter((name) => name !== "container_exec").join(", ")}`,
    });
  }
  if (cgroupVersion === 1) {
    return;
  }
  if (flags.agentSubsystems?.includes("container_exec") === true) {
    checkAvailable(path, "container_exec in flags.agentSubsystems", { distribution: "clusterd", afterRelease: "0.9.0" }, build);
  }
  const isolator = flags.isolation?.find((name) => /^cgroups\//.test(name) && !Object.hasOwn(CONTROLLERS, name));
  if (isolator !== undefined && !isUnresolved(isolator)) {
    throw new ConfigurationError(path, {
      what: `flags.isolation must name isolators for ${system}`,
      got: isolator,
      fix: `use some of ${Object.keys(CONTROLLERS).join(", ")}`,
    });
  }
  const flag = (
    ["systemdEnableSupport", "cgroupsLimitSwap", "cgroupsNetClsPrimaryHandle", "cgroupsNetClsSecondaryHandles"] as const
  ).find((name) => (flags[name] ?? false) !== false);
  if (flag !== undefined) {
    throw new ConfigurationError(path, {
      what: `flags.${flag} is not available on ${system}`,
      fix: "remove it, or use a system with cgroup version 1",
    });
  }
}

/** Rejects a property on the old systems, which have cgroup version 1. */
export function requireCgroupsV2(path: string, property: string, os: OperatingSystem): void {
  if (os.cgroupVersion !== 2) {
    throw new ConfigurationError(path, {
      what: `${property} requires one of ${OperatingSystem._namesWith(({ cgroupVersion }) => cgroupVersion === 2)}`,
      got: os.toString(),
      fix: "change operatingSystem",
    });
  }
}

/** Isolators that start on cgroup version 2, but do nothing. */
export function cgroupWarnings(os: OperatingSystem, { isolation }: MesosAgentFlags): Warning[] {
  return warningIf(
    os.cgroupVersion === 2 && isolation?.includes("network/ports") === true,
    "ports-isolator-unused",
    `the isolator network/ports finds no tasks on ${os.toString()}, which has cgroup version 2; remove it, or use a system with cgroup version 1`,
  );
}

/**
 * On cgroup version 2, clusterd's memory controller rejects each nested container that lacks `share_cgroups: false`. Other builds can have a
 * fix, and other images can boot with version 1.
 */
export function killsSharedCgroups(
  os: OperatingSystem,
  { isolation = [] }: MesosAgentFlags,
  { _archive, _build }: MesosPackages,
  hasDefaultImage = false,
): "certainly" | "probably" | undefined {
  if (os.cgroupVersion !== 2 || !["cgroups/mem", "cgroups/all"].some((name) => isolation.includes(name))) {
    return undefined;
  }
  const release = coerce(_build.version.split("-")[1]);
  return hasDefaultImage && _archive === undefined && release !== null && lte(release, "0.9.0") ? "certainly" : "probably";
}
