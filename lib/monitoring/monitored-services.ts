import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { lastingPath } from "../core/lasting-path";
import { warn } from "../core/warnings";
import { IMesosMasters } from "../mesos/cluster";
import { ClusterService, ClusterServices } from "../mesos/cluster-services";
import { TraefikDiscovery } from "../traefik/traefik-discovery";
import { ClusterFrameworks, MeasuredFramework } from "../workloads/cluster-frameworks";
import { FrameworkMetrics } from "../workloads/framework-api";
import { FrameworkTeams } from "../workloads/framework-teams";
import { healthInputRole } from "./alarm-inputs";
import { ClusterAlarms } from "./cluster-alarms";
import { Collectors, Obstacle, Source } from "./collectors";
import { frameworkInputRole, traefikInputRole } from "./input-roles";
import { collectsAllMetrics, MetricsModel } from "./mesos-metrics-model";
import { MesosMetricsProps } from "./mesos-metrics-props";
import { ExpectedCounts } from "./prometheus-discovery";

type FrameworkList = keyof ClusterFrameworks;

/** The services that the user has listed. */
export interface ListedServices {
  readonly frameworks: readonly FrameworkMetrics[];
  readonly traefiks: readonly TraefikDiscovery[];
}

/** Throws an error if the library cannot monitor a listed service. */
export function checkListedServices(path: string, model: MetricsModel, props: MesosMetricsProps): ListedServices {
  const { marathons = [], metronomes = [], alarms: { traefiks = [] } = {} } = props;
  const frameworks = [...marathons, ...metronomes].map((framework) => checkFramework(path, model, framework));

  const notPublic = traefiks.find(({ _publicBalancer }) => _publicBalancer === undefined);
  if (notPublic !== undefined) {
    throw new ConfigurationError(path, {
      what: "alarms.traefiks must have publicHttps, because only its load balancer counts errors",
      got: notPublic.node.path,
      fix: "remove it from the list",
    });
  }
  return { frameworks, traefiks: [...new Set(traefiks)] };
}

function checkFramework(path: string, model: MetricsModel, { node, _metrics }: MeasuredFramework): FrameworkMetrics {
  if (_metrics === undefined) {
    throw new ConfigurationError(path, {
      what: `cannot collect metrics from the imported service ${node.path}`,
      fix: "remove it, or create MesosMetrics in the app that defines it",
    });
  }
  if (!collectsAllMetrics(model) && !isWatched(model, _metrics)) {
    throw new ConfigurationError(path, {
      what: `no destination receives the metrics of ${node.path}, because CloudWatch gets only the metrics for alarms`,
      fix: "set `metrics` in MetricsDestination.cloudWatch(), add another destination, or remove the service",
    });
  }
  return _metrics;
}

/** Existing hosts cannot send metrics to CloudWatch. */
function isWatched({ alarms }: MetricsModel, { nodes }: Pick<Source, "nodes">): boolean {
  return alarms !== undefined && nodes._machines.isInAws;
}

/** The metrics and alarms of a cluster's frameworks and proxies. A problem with a service that the user has not listed is a warning. */
export class MonitoredServices {
  private readonly frameworks = new Set<FrameworkMetrics>();
  private traefiks = 0;

  public constructor(
    private readonly metrics: Construct & { readonly masters: IMesosMasters },
    private readonly model: MetricsModel,
    private readonly collectors: Collectors,
    private readonly alarms?: ClusterAlarms,
  ) {}

  /** The number of services with metrics. It is complete during synthesis. */
  public get counts(): Pick<ExpectedCounts, "marathon" | "metronome" | "traefik"> {
    const countOf = (kind: FrameworkMetrics["runs"]) => [...this.frameworks].filter(({ runs }) => runs === kind).length;
    return { marathon: countOf("applications"), metronome: countOf("jobs"), traefik: this.traefiks };
  }

  public addListed({ frameworks, traefiks }: ListedServices): void {
    traefiks.forEach((traefik) => this.alarms?.watchListedTraefik(traefik));

    for (const framework of frameworks) {
      this.register(framework);
      this.collectors.require(this.sourceOf(framework));
      this.followTeams(framework);
    }
  }

  /** Adds the services for which the user has given no list, including later ones. */
  public discover(props: MesosMetricsProps): void {
    const { masters } = this.metrics;
    ClusterServices.of(masters).forEach((service) => {
      this.exposeToPrometheus(service);
      this.watchDisks(service);
      if (props.alarms?.traefiks === undefined && service.construct instanceof TraefikDiscovery) {
        this.alarms?.watchFoundTraefik(service.construct);
      }
    });

    const hasDestination = collectsAllMetrics(this.model) || this.alarms !== undefined;
    for (const list of ["marathons", "metronomes"] as const) {
      if (hasDestination && props[list] === undefined) {
        ClusterFrameworks.of(masters)[list].forEach((service) => this.addFound(service, list));
      }
    }
  }

  private addFound(service: MeasuredFramework, list: FrameworkList): void {
    const { node, _metrics: framework } = service;
    const leaveOut = `set \`${list}\` to a list without it`;
    if (framework === undefined) {
      // The app that defines imported masters monitors their services.
      if (this.metrics.masters._nodes !== undefined) {
        this.warn(`${node.path} is not monitored, because it is imported; define it in this app, or ${leaveOut}`);
      }
      return;
    }

    if (this.alarms !== undefined && !isWatched(this.model, framework)) {
      const fix = `use Prometheus for it and add it to \`${list}\`, or ${leaveOut}`;
      this.warn(`${node.path} is not monitored, because existing hosts cannot send metrics to CloudWatch; ${fix}`);
      return;
    }

    const report = ({ reason, remedy }: Obstacle) =>
      this.warn(`${node.path} is not monitored, because ${reason}; ${remedy} and add the service to \`${list}\`, or ${leaveOut}`);
    const obstacle = this.obstacleTo(framework);
    if (obstacle !== undefined) {
      report(obstacle);
      return;
    }

    this.register(framework);
    this.collectors.offer(service, this.sourceOf(framework), (ofMachines) => {
      this.frameworks.delete(framework);
      this.alarms?.unwatchFramework(framework);
      report(ofMachines);
    });
    this.followTeams(framework);
  }

  /** An API that refuses Telegraf would look like a framework without a leader. */
  private obstacleTo({ scheme, authority, credentials, hasAuthenticator, serviceName }: FrameworkMetrics): Obstacle | undefined {
    if (scheme === "https" && authority === undefined && this.model.ca === undefined) {
      return { reason: "Telegraf may not trust its certificate", remedy: "set `ca` unless the machines trust the issuer," };
    }
    if (hasAuthenticator === true && credentials === undefined) {
      return { reason: "a plugin authenticates its clients", remedy: "let the plugin accept Telegraf's requests" };
    }
    if (this.alarms !== undefined && [...this.frameworks].some((other) => other.serviceName === serviceName)) {
      return { reason: `a different service has the alarms named ${serviceName}`, remedy: "change its serviceName" };
    }
    return undefined;
  }

  private register(framework: FrameworkMetrics): void {
    this.frameworks.add(framework);
    if (isWatched(this.model, framework)) {
      this.alarms?.watchFramework(framework);
    }
  }

  private followTeams(framework: FrameworkMetrics): void {
    FrameworkTeams.of(framework).forEach((team) => {
      if (!this.frameworks.has(framework) || !this.needsHealth(framework)) {
        return;
      }
      this.collectors.countTeamsOn(framework.nodes);
      if (isWatched(this.model, framework)) {
        this.alarms?.watchTeam(framework, team);
      }
    });
  }

  private needsHealth(framework: FrameworkMetrics): boolean {
    return isWatched(this.model, framework) || this.model.discovery !== undefined;
  }

  private sourceOf(framework: FrameworkMetrics): Source {
    const { model } = this;
    const { path } = this.metrics.node;
    const { nodes, connections } = framework;
    const alarmed = isWatched(model, framework);

    const all = collectsAllMetrics(model) ? [frameworkInputRole(path, model, framework)] : [];
    const health = this.needsHealth(framework) ? [healthInputRole(path, nodes.operatingSystem, model, framework)] : [];
    return { nodes, connections, inputs: [...all, ...health], alarmed };
  }

  private exposeToPrometheus({ construct, nodes, connections, enableMetrics }: ClusterService): void {
    const { model } = this;
    if (model.discovery === undefined) {
      return;
    }

    const ports = enableMetrics?.() ?? [];
    const inputs = ports.length > 0 ? [traefikInputRole(this.metrics.node.path, model, lastingPath(construct), ports)] : [];
    this.traefiks += inputs.length;

    const alarmed = isWatched(model, { nodes }) && model.alarms?.agentDisks === true && model.alarms.serviceDisks !== false;
    this.collectors.require({ nodes, connections, inputs, alarmed });
  }

  private watchDisks({ construct, nodes, connections }: ClusterService): void {
    const choice = this.model.alarms?.serviceDisks;
    if (choice === false || !isWatched(this.model, { nodes })) {
      return;
    }

    const source = { nodes, connections, inputs: [], alarmed: true };
    if (choice === true) {
      this.collectors.require(source);
      return;
    }

    this.collectors.offer(construct, source, ({ reason, remedy }) => {
      const fix = `${remedy} and set alarms.serviceDisks to true, or set it to false`;
      this.warn(`no alarm watches the disks of ${construct.node.path}, because ${reason}; ${fix}`);
    });
  }

  private warn(text: string): void {
    warn(this.metrics, "service-not-monitored", text);
  }
}
