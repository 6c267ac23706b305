/** For stacks from 0.6.0 or earlier, in which only `addApplication()` had most defaults of an application. */
import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { Duration } from "../core/duration";
import { TerraformStack } from "../core/terraform";
import { isHttpCheck } from "../settings/http-check";
import { isLatest } from "../settings/image-tags";
import type { ChangedDefault } from "./changed-default";
import { hadSecurity, Masters } from "./hardened-masters";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

interface Check {
  readonly protocol?: string;
  readonly command?: string;
  readonly path?: string;
  readonly portIndex?: number;
  readonly interval?: Duration;
  readonly timeout?: Duration;
  readonly maxConsecutiveFailures?: number;
}

/** The settings whose defaults have changed. */
interface Settings {
  readonly id?: string;
  readonly instances?: number;
  readonly image?: string;
  readonly healthCheckPath?: string;
  readonly healthChecks?: readonly Check[];
  readonly constraints?: readonly unknown[];
  readonly requirePorts?: boolean;
  readonly routes?: ReadonlyArray<{ readonly tcpPort?: number }>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly container?: {
    readonly docker?: { readonly image: string; readonly forcePullImage?: boolean };
    readonly volumes?: ReadonlyArray<{ readonly secret?: string; readonly mode?: string }>;
    readonly portMappings?: ReadonlyArray<{ readonly hostPort?: number }>;
  };
}

interface Application {
  readonly given: Settings;
  /** With today's defaults. */
  readonly options: Settings;
  readonly isFromFile: boolean;
  readonly isDatabase: boolean;
  /** Whether a new instance gets the files of the old one. */
  readonly findsItsData: boolean;
  /** Whether it gets a bridge because the cluster is hardened. */
  readonly leavesHostNetwork: boolean;
}

const STATE = Symbol("ApplicationDefaults");

/** What the programs of an app have said about their applications. */
class Marks {
  public static of(construct: IConstruct): Marks {
    return attach(construct.node.root, STATE, () => new Marks());
  }

  /** The options of `addApplication()`. */
  public readonly added = new Map<IConstruct, Settings>();
  /** The Marathons without `resilientApplications`. */
  public readonly unset = new Set<IConstruct>();
  /** The Marathons with an application in their own stack. */
  public readonly used = new Set<IConstruct>();
}

/** @param options what the program passed to `addApplication()` */
export function markAddedApplication(application: IConstruct, options: Settings): void {
  Marks.of(application).added.set(application, options);
}

/** Call this if the program leaves `resilientApplications` unset, which meant false outside of a `MesosCluster`. */
export function guardResilience(marathon: IConstruct): void {
  Marks.of(marathon).unset.add(marathon);
  guardOldDefault(marathon, () => [
    becomesResilient(marathon) &&
      Marks.of(marathon).used.has(marathon) && {
        effect: "restart all applications with new defaults, such as health checks and a second instance for web servers",
        property: "resilientApplications: false",
      },
  ]);
}

function becomesResilient(marathon: IConstruct): boolean {
  return Marks.of(marathon).unset.has(marathon) && !isPartOfMesosCluster(marathon);
}

/** @param owner the application, or its group */
export function guardApplicationDefaults(
  owner: IConstruct,
  marathon: IConstruct & { readonly masters: Masters },
  application: Application,
): void {
  const { given, isFromFile, leavesHostNetwork } = application;
  // An application of a different stack must not change Marathon's, and can be deployed without it.
  const isBesideMarathon = TerraformStack.of(owner) === TerraformStack.of(marathon);
  if (isBesideMarathon) {
    Marks.of(marathon).used.add(marathon);
  }

  guardOldDefault(owner, () => [
    leavesHostNetwork &&
      !becomesHardened(marathon.masters) && {
        effect: `move ${given.id} from the network of its machine into a bridge`,
        property: isFromFile ? '"networks": [{ "mode": "host" }] // in the file' : "networks: [MarathonNetwork.host()]",
      },
    !isBesideMarathon &&
      becomesResilient(marathon) && {
        effect: `restart ${given.id} with new defaults, such as health checks and a second instance for web servers`,
        property: `resilientApplications: false // in ${marathon.node.path}`,
      },
    // Otherwise, that property turns these defaults off.
    ...(becomesResilient(marathon) ? [] : resilientChanges(application, Marks.of(owner).added.get(owner))),
  ]);
}

/** @param added the options of `addApplication()`, which had defaults even without `resilientApplications` */
function resilientChanges(application: Application, added?: Settings): Array<ChangedDefault | false> {
  return [
    changedInstances(application, added),
    changedPull(application, added),
    added === undefined ? fasterChecks(application) : slowerChecks(application, added),
    lostRoute(application, added),
  ];
}

function changedInstances({ given, options }: Application, added?: Settings): ChangedDefault | false {
  const before = added === undefined ? (given.instances ?? 1) : (added.instances ?? addedInstances(added));
  const now = options.instances ?? 1;
  const effect = `change the instances of ${given.id} from ${before} to ${now}`;
  return !Object.is(now, before) && { effect, property: `instances: ${before}` };
}

/** With constraints or fixed ports, only `healthCheckPath` or a route gave a second instance. Docker's parameters did not count. */
function addedInstances(added: Settings): number {
  const { constraints = [], requirePorts = false, container, healthCheckPath, healthChecks = [], routes = [], labels } = added;
  const hasFixedPort = requirePorts || (container?.portMappings ?? []).some(({ hostPort = 0 }) => hostPort !== 0);
  const countsChecks = !hasFixedPort && constraints.length === 0;
  const speaksHttp =
    healthCheckPath !== undefined ||
    routes.some(({ tcpPort }) => tcpPort === undefined) ||
    (countsChecks && healthChecks.some(isHttpCheck));
  return speaksHttp && (container?.volumes ?? []).length === 0 && labels?.MARATHON_SINGLE_INSTANCE_APP !== "true" ? 2 : 1;
}

function changedPull({ given, options }: Application, added?: Settings): ChangedDefault | false {
  const docker = given.container?.docker;
  const before =
    docker?.forcePullImage ?? (added !== undefined && docker !== undefined && isLatest(docker.image) && !writes(given));
  const now = options.container?.docker?.forcePullImage ?? false;
  return (
    now !== before && {
      effect: `restart ${given.id}, and ${now ? "pull" : "no longer pull"} the newest version of its image at each start`,
      property: `forcePullImage: ${before}${added?.image === undefined ? " // in container.docker" : ""}`,
    }
  );
}

function writes({ container }: Settings): boolean {
  return (container?.volumes ?? []).some(({ secret, mode = "RW" }) => secret === undefined && mode === "RW");
}

function fasterChecks({ given, options }: Application): ChangedDefault | false {
  return (
    (given.healthChecks ?? []).some(({ interval }, index) => interval !== options.healthChecks?.[index].interval) && {
      effect: `restart ${given.id} to check it every 10 seconds instead of 60, and kill it sooner if it answers slowly`,
      property: "interval: Duration.seconds(60) // in each HTTP or TCP check without an interval",
    }
  );
}

function slowerChecks({ given, options }: Application, added: Settings): ChangedDefault | false {
  const wasDatabase = writes(given) && given.routes?.every(({ tcpPort }) => tcpPort !== undefined) === true;
  const wasFast = ({ command, interval, maxConsecutiveFailures, timeout, path }: Check) =>
    (command ?? interval ?? maxConsecutiveFailures) === undefined &&
    (timeout?.toSeconds() ?? 0) < 10 &&
    !(wasDatabase && path === undefined);

  const times = "interval: Duration.seconds(10), timeout: Duration.seconds(9)";
  return (
    (given.healthChecks ?? []).some((check, index) => wasFast(check) && options.healthChecks?.[index].interval === undefined) && {
      effect: `restart ${given.id} to check it every 60 seconds instead of 10`,
      property:
        added.healthCheckPath === undefined
          ? `${times} // in each HTTP or TCP check without these values`
          : `healthChecks: [{ path: "${added.healthCheckPath}", portIndex: ${given.healthChecks?.[0].portIndex ?? 0}, ${times} }] // instead of healthCheckPath`,
    }
  );
}

/** Routes are labels, so no property spares the database its restart. */
function lostRoute(application: Application, added?: Settings): ChangedDefault | false {
  const { given, options, isFromFile, isDatabase, findsItsData } = application;
  const losesRoute = options.labels?.["traefik.enable"] !== given.labels?.["traefik.enable"];
  const losesVariables =
    added !== undefined && isDatabase && given.routes === undefined && given.container?.portMappings !== undefined;
  const danger = findsItsData ? "" : ". Its folder stays on its agent, so also name that agent in a constraint on hostname";
  return (
    (losesRoute || losesVariables) && {
      effect: `treat ${given.id} as a database without HTTP, which restarts once even if you keep its route${danger}`,
      property: isFromFile ? `routesById: { "${given.id}": [{}] }` : "routes: [{}] // or [] to accept the change",
    }
  );
}

/** Such a program will say `ClusterSecurity.open()` next, which keeps the networks. */
function becomesHardened(masters: Masters): boolean {
  return masters._security.closed !== undefined && !hadSecurity(masters);
}

/** For a job of the Docker engine that gets a bridge because the cluster is hardened. */
export function guardJobNetwork(job: IConstruct, masters: Masters): void {
  const effect = "move its runs from the network of their machine into a bridge";
  guardOldDefault(job, () => [hadSecurity(masters) && { effect, property: "networks: [MetronomeNetwork.host()]" }]);
}
