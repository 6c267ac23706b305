/** For stacks from 0.6.0 or earlier, in which only `addApplication()` had most defaults of an application. */
import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { sharedSymbol } from "../core/copies";
import { Duration } from "../core/duration";
import { TerraformStack } from "../core/terraform";
import { hadSecurity, Masters } from "./hardened-masters";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

/** The settings whose defaults have changed. */
interface Settings {
  readonly id?: string;
  readonly instances?: number;
  readonly healthCheckPath?: string;
  readonly healthChecks?: ReadonlyArray<{ readonly interval?: Duration }>;
  readonly constraints?: readonly unknown[];
  readonly requirePorts?: boolean;
  readonly routes?: ReadonlyArray<{ readonly tcpPort?: number }>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly container?: {
    readonly docker?: { readonly forcePullImage?: boolean };
    readonly portMappings?: ReadonlyArray<{ readonly hostPort?: number }>;
  };
}

interface Application {
  readonly given: Settings;
  /** With today's defaults. */
  readonly options: Settings;
  readonly isFromFile: boolean;
  /** Whether it is a web server without volumes. */
  readonly canRunTwice: boolean;
  /** Whether it gets a bridge because the cluster is hardened. */
  readonly leavesHostNetwork: boolean;
}

const STATE = sharedSymbol("ApplicationDefaults");

/** What the programs of an app have said about their applications. */
class Marks {
  public static of(construct: IConstruct): Marks {
    return attach(construct.node.root, STATE, () => new Marks());
  }

  /** The options of `addApplication()`. */
  public readonly added = new Map<IConstruct, Settings>();
  public readonly completed = new Map<IConstruct, Settings>();
  /** The Marathons without `resilientApplications`. */
  public readonly unset = new Set<IConstruct>();
  /** The Marathons with an application in their own stack. */
  public readonly used = new Set<IConstruct>();
}

/** The settings of an application with today's defaults, for the guards of earlier versions. */
export function completedSettingsOf<Completed extends object>(application: IConstruct): Completed {
  return Marks.of(application).completed.get(application) as Completed;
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
  const { given, options, isFromFile, leavesHostNetwork } = application;
  Marks.of(owner).completed.set(owner, options);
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

function resilientChanges({ given, options, isFromFile, canRunTwice }: Application, added?: Settings) {
  const { id } = given;
  const before = given.instances ?? (added !== undefined && canRunTwice && !ranOnce(added) ? 2 : 1);
  const now = options.instances ?? 1;
  const pullOf = ({ container }: Settings) => container?.docker?.forcePullImage;
  const hasNewTimes = given.healthChecks?.some(({ interval }, index) => interval !== options.healthChecks?.[index].interval);

  return [
    now !== before && { effect: `change the instances of ${id} from ${before} to ${now}`, property: `instances: ${before}` },
    added === undefined &&
      pullOf(options) !== pullOf(given) && {
        effect: `pull the newest version of the image of ${id} at each start`,
        property: "forcePullImage: false // in container.docker",
      },
    added === undefined &&
      hasNewTimes === true && {
        effect: `restart ${id} to check it every 10 seconds instead of 60, and kill it sooner if it answers slowly`,
        property: "interval: Duration.seconds(60) // in each HTTP or TCP check without an interval",
      },
    options.labels?.["traefik.enable"] !== given.labels?.["traefik.enable"] && {
      effect: `remove the HTTP route of the database ${id}, which restarts once with or without that route`,
      property: isFromFile ? `routesById: { "${id}": [{}] }` : "routes: [{}] // or [] to accept the change",
    },
  ];
}

/** With constraints or fixed ports, only `healthCheckPath` or a route gave a second instance. */
function ranOnce({ constraints = [], requirePorts = false, container, healthCheckPath, routes = [] }: Settings): boolean {
  const hasFixedPort = requirePorts || (container?.portMappings ?? []).some(({ hostPort = 0 }) => hostPort !== 0);
  const hasHttpRoute = routes.some(({ tcpPort }) => tcpPort === undefined);
  return (hasFixedPort || constraints.length > 0) && healthCheckPath === undefined && !hasHttpRoute;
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
