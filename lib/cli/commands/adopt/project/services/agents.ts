import gte from "semver/functions/gte";
import { flagNamed, MesosFlag } from "../../../../../mesos/flags/flag-catalogue";
import { groupsOf, largestFirst } from "../../../../collections";
import { daemonsOf, Instance } from "../../instance";
import { parseZkUrl } from "../../zk-url";
import { call, Code, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { pascalCase } from "../code/names";
import { printLine } from "../code/print";
import { someOf } from "../notes";
import { hostKind, Hosts, supportedSystem, whyNotHosts } from "./hosts";
import { Masters } from "./masters";
import { daemonProperties } from "./mesos-flags";
import { attributes, modules, resources } from "./mesos-json";
import { Draft, fingerprint, optional, Settings } from "./settings";
import { mesosPackages, versionOf } from "./software";
import { loginKey } from "./ssh";
import { isDefault, typedValue } from "./values";

/** Adds one pool for each set of equal agents. */
export function addAgents(draft: Draft, hosts: Hosts, masters: Masters): void {
  const { program, notes, inventory } = draft;
  const agents = hosts.sorted(daemonsOf(inventory, "agent")).filter(({ machine }) => {
    const reason = whyNotHosts([machine]);
    if (reason !== undefined) {
      notes.add("leftOut", `the agent on ${machine.hostname}`, `The project omits it, because ${reason}.`);
    }
    return reason === undefined;
  });
  const pools = largestFirst(
    groupsOf(agents, (each) => [
      fingerprint(each),
      hostKind(each.machine),
      hosts.groupOf(each.machine) ?? loginKey(each.machine.ssh),
    ]),
  );
  for (const pool of pools) {
    const machines = pool.map(({ machine }) => machine);
    const subject = `the ${pool.length === 1 ? "agent" : "agents"} on ${someOf(machines.map(({ hostname }) => hostname))}`;
    const role = `${poolName(pool, pools)}Agent`;
    const nodes = hosts.nodes(role, machines);
    const settings = new Settings(notes, subject, pool);
    pool.forEach((instance) => hosts.checkIdentity(subject, instance, "hostname"));
    checkMasterUrl(settings, masters);
    const packages = mesosPackages(settings);
    const isInherited = printLine(packages) === printLine(masters.packages) && sameSystem(settings, masters.settings);
    const own = {
      nodes,
      masters: masters.name,
      packages: isInherited ? undefined : packages,
      attributes: attributes(settings),
      resources: settings.property("resources", "", resources),
      ...moduleProperties(settings),
    };
    const shared = daemonProperties(settings, "agent", defaultWorkDir(settings, masters), ownDefaults(settings));
    program.construct("services", subject, "new MesosAgentPool", `${role}s`, { ...own, ...shared });
  }
}

function sameSystem(a: Instance, b: Instance): boolean {
  const [first, second] = [a, b].map(({ machine: { system } }) => `${supportedSystem(system)?.name} ${system.architecture}`);
  return first === second;
}

/** Beside masters, the library's default depends on their directory, so the project always names it. */
function defaultWorkDir({ machine }: Settings, masters: Masters): string {
  return masters.settings.instances.some((master) => master.machine === machine) ? "" : "/var/lib/mesos";
}

/** Names a pool after an attribute that no other pool has, or else after its only machine. The largest pool needs no name. */
function poolName(pool: readonly Instance[], pools: ReadonlyArray<readonly Instance[]>): string {
  const attributesOf = ([{ daemon }]: readonly Instance[]) => daemon.settings.attributes?.value.split(";") ?? [];
  const others = pools.filter((other) => other !== pool).flatMap(attributesOf);
  const special = attributesOf(pool).find((attribute) => !others.includes(attribute) && !attribute.includes("("));
  const name = pools.length === 1 ? "" : pascalCase(special ?? (pool.length === 1 ? pool[0].machine.hostname : ""));
  return name.replace(/^(?=\d)/, "Host");
}

export function checkMasterUrl(settings: Settings, masters: Masters, name = "master"): void {
  const text = settings.take(name)?.value;
  const url = parseZkUrl(text);
  if (url === undefined) {
    settings.note("change", `${name} changes from ${text ?? "its default"} to the masters' URL in ZooKeeper.`);
  } else if (url.path !== masters.url.path || url.username !== masters.url.username) {
    settings.note(
      "first",
      `${name} is ${text}, whose path or login differs from the masters'. Give it the masters' URL, and adopt again.`,
    );
  }
}

const OLD_ISOLATORS = new Map([
  ["process", ["posix/cpu", "posix/mem"]],
  ["cgroups", ["cgroups/cpu", "cgroups/mem"]],
  ["posix/disk", ["disk/du"]],
]);

/** The library requires an isolator for CPU and one for memory. Those of POSIX limit nothing. */
function withMeasuring(settings: Settings, isolators: readonly string[]): string[] {
  const missing = ["cpu", "mem"].filter(
    (kind) => ![`posix/${kind}`, `cgroups/${kind}`, "cgroups/all"].some((name) => isolators.includes(name)),
  );
  const added = isolators.every((name) => name.includes("/")) ? missing.map((kind) => `posix/${kind}`) : [];
  if (added.length > 0) {
    settings.note("change", `The project adds ${added.join(" and ")} to isolation, which only measure what tasks use.`);
  }
  return [...isolators, ...added];
}

/** The flags whose default in the library differs from Mesos' own. */
function ownDefaults(settings: Settings): Properties {
  const flag = (name: string, ofMesos: string, ofLibrary: string, normalize: (text: string) => string = String) => {
    const row = flagNamed("agent", name) as MesosFlag;
    const text = normalize(settings.text(name) ?? ofMesos);
    return isDefault({ ...row, default: ofLibrary }, text) ? undefined : optional(name, text, typedValue(row, text));
  };
  const { launcher, isolation } = settings.daemon.settings;
  const isPosix = launcher?.value === "posix";
  // If the library refuses the launcher together with these isolators, its defaults are those of the other launcher.
  const byLauncher = (ofPosix: string, ofLinux: string) => (!isPosix ? ofLinux : isolation === undefined ? ofPosix : "depends");
  const hasCgroupsV2 = supportedSystem(settings.machine.system)?.os.cgroupVersion === 2;
  const canDrain = gte(versionOf(settings), "1.9.0");
  const isolators = (text: string) =>
    withMeasuring(
      settings,
      text.split(",").flatMap((name) => OLD_ISOLATORS.get(name) ?? name),
    ).join();
  if (canDrain && settings.daemon.settings.http_command_executor?.value === "true" && !settings.daemon.settings.jwt_secret_key) {
    settings.note("change", "The library adds jwt_secret_key, so that tasks survive if you turn on authentication later.");
  }
  return {
    isolation: flag("isolation", "posix/cpu,posix/mem", byLauncher("posix/cpu,posix/mem", "cgroups/cpu,cgroups/mem"), isolators),
    cgroupsEnableCfs: flag("cgroups_enable_cfs", "false", byLauncher("false", "true")),
    systemdEnableSupport: flag("systemd_enable_support", "true", String(!hasCgroupsV2)),
    // The library's default depends on the masters and on TLS.
    httpCommandExecutor: flag("http_command_executor", "false", canDrain ? "depends" : "false"),
  };
}

/** Flags that name a module, which their property loads. */
function moduleProperties(settings: Settings): Properties {
  const loaded = modules(settings);
  const using = (name: string, type: string): Code => {
    const text = settings.text(name);
    const module = loaded.get(text ?? "");
    if (text !== undefined && module === undefined) {
      settings.omit(name, "the flag modules lacks that module", true);
    }
    loaded.delete(text ?? "");
    return module && new OptionalSetting(call(`${type}.of`, module.value), `${name}=${text}`, true);
  };
  const interval = (name: string, isUsed: boolean, ofLibrary: string): Code => {
    const row = flagNamed("agent", name) as MesosFlag;
    const given = settings.text(name);
    if (!isUsed && given !== undefined && !isDefault(row, given)) {
      settings.omit(name, "it has no effect without its module", false);
    }
    const text = given ?? String(row.default);
    return !isUsed || isDefault({ ...row, default: ofLibrary }, text) ? undefined : optional(name, text, typedValue(row, text));
  };
  const [resourceEstimator, qosController] = [
    using("resource_estimator", "ResourceEstimator"),
    using("qos_controller", "QosController"),
  ];
  return {
    containerLogger: using("container_logger", "ContainerLogger"),
    oversubscription: unlessEmpty({
      resourceEstimator,
      oversubscribedResourcesInterval: interval("oversubscribed_resources_interval", resourceEstimator !== undefined, "15secs"),
      qosController,
      qosCorrectionIntervalMin: interval("qos_correction_interval_min", qosController !== undefined, "1mins"),
    }),
    modules: unlessEmpty([...loaded.values()]),
  };
}
