import { IConstruct } from "constructs";
import { nameFromId } from "../core/names";
import { JenkinsMesos } from "../jenkins";
import { MarathonApplicationSettings } from "../marathon";
import { MetronomeJobSettings } from "../metronome";
import { DefaultSetting, MachineDefaults, MachineDefaultsProps } from "../nodes";
import { ChangedDefault, UpgradeGuard } from "../record/upgrade-guard";
import type { ClusterApplicationOptions } from "./cluster-application";
import type { ClusterJenkinsOptions } from "./cluster-jenkins";
import type { ClusterJobOptions } from "./cluster-job";
import { nameIn } from "./names";

// What version 0.5.0 changed in the parts of a `MesosCluster`.

const PULLS_AGAIN = "pull the newest version of its image at each start";

/** @param settings the options with today's defaults */
export function guardApplication(
  application: IConstruct,
  options: ClusterApplicationOptions,
  settings: MarathonApplicationSettings,
): void {
  const { instances, healthChecks = [], env = {}, container } = settings;
  const hasNewCheckTimes = options.healthChecks?.some(({ interval }, index) => interval !== healthChecks[index].interval);
  const newVariables = Object.keys(env).filter((name) => !(name in (options.env ?? {})));
  const hasHttpRoute = options.routes?.some(({ tcpPort }) => tcpPort === undefined) === true;
  const givenPull = options.forcePullImage ?? options.container?.docker?.forcePullImage;

  guard(application, [
    options.id === undefined && formerName(application, (name) => `id: "/${name}"`),
    instances === 2 &&
      (options.instances ?? options.healthCheckPath) === undefined &&
      !hasHttpRoute && { effect: "run two instances instead of one", property: "instances: 1" },
    hasNewCheckTimes === true && {
      effect: "be checked every 10 seconds instead of 60, and be killed sooner if it answers slowly",
      property: "interval: Duration.seconds(60) // in each HTTP or TCP check without an interval",
    },
    options.overrideHostAndPort === undefined &&
      mayReadAddress(settings) &&
      newVariables.length > 0 && {
        effect: `get the container's address in ${newVariables.join(" and ")}, instead of its agent's`,
        property: "overrideHostAndPort: false",
      },
    container?.docker?.forcePullImage !== givenPull && {
      effect: PULLS_AGAIN,
      property: `forcePullImage: false${options.image === undefined ? " // in container.docker" : ""}`,
    },
  ]);
}

/** Any image can read `HOST` and `PORT`. The official images of nginx and Apache do so only if a command or a volume configures them. */
function mayReadAddress({ cmd, args, container: { docker, volumes = [] } = {} }: MarathonApplicationSettings): boolean {
  const isOfficial = /^(docker\.io\/)?(library\/)?(nginx|httpd)([:@]|$)/.test(docker?.image ?? "");
  return !isOfficial || (cmd ?? args ?? docker?.parameters) !== undefined || volumes.length > 0;
}

/** @param settings the options with today's defaults */
export function guardJob(job: IConstruct, options: ClusterJobOptions, { docker, ucr }: MetronomeJobSettings): void {
  guard(job, [
    options.id === undefined && formerName(job, (name) => `id: "${name}"`),
    docker?.forcePullImage !== (options.forcePullImage ?? options.docker?.forcePullImage) && {
      effect: PULLS_AGAIN,
      property: `forcePullImage: false${options.image === undefined ? " // in docker" : ""}`,
    },
    ucr?.forcePull !== options.ucr?.forcePull && { effect: PULLS_AGAIN, property: "forcePull: false // in ucr" },
  ]);
}

/** For a pool or a Jenkins. */
export function guardHostnames(
  part: IConstruct,
  options: { readonly nodes?: unknown; readonly hostnamePrefix?: string },
  prefixFor: (name: string) => string,
): void {
  const hasDefaultNames = (options.nodes ?? options.hostnamePrefix) === undefined;
  guard(part, [hasDefaultNames && formerName(part, (name) => `hostnamePrefix: "${prefixFor(name)}"`, "host names")]);
}

export function guardJenkins(jenkins: JenkinsMesos, { frameworkName, administrator }: ClusterJenkinsOptions): void {
  const password = (name: string) => `administrator: { password: JenkinsMesos.generatedPassword(cluster.masters, "${name}") }`;
  guard(jenkins, [
    frameworkName === undefined && formerName(jenkins, (name) => `frameworkName: "${name}"`, "framework name"),
    administrator === undefined && formerName(jenkins, password, "password"),
  ]);
}

/** In 0.4.0, the cluster's own `backup` replaced that of an outer scope. */
export function guardAgentBackups(cluster: IConstruct, { backup: own, ignoreDefaults = [] }: MachineDefaultsProps): void {
  const inherited = ignoreDefaults.includes(DefaultSetting.BACKUP) ? undefined : MachineDefaults.of(cluster).backup;
  const losesBackups = own !== undefined && own.includeAgents === undefined && inherited?.includeAgents === false;
  guard(cluster, [
    losesBackups && {
      effect: "stop the snapshots of its agents' volumes",
      property: "includeAgents: true // in machineDefaults.backup",
    },
  ]);
}

/** In 0.4.0, the name of a part followed its current ID, even with a former path. */
function formerName(part: IConstruct, property: (name: string) => string, what = "name"): ChangedDefault | false {
  const { id, scope = part } = part.node;
  const [current, first] = [nameFromId(id), nameIn(scope, id)];
  return (
    current !== first && {
      effect: `get back its first ${what}, with "${first}" for "${current}", which replaces what you have deployed since the rename`,
      property: property(current),
    }
  );
}

function guard(owner: IConstruct, changes: ReadonlyArray<ChangedDefault | false>): void {
  UpgradeGuard.of(owner).add(owner, () => changes.filter((change) => change !== false));
}
