import { attach } from "../../core/attach";
import { ConfigurationError } from "../../core/errors";
import { IdIndex } from "../../workloads/id-index";
import { ApplicationModel } from "./application-model";
import { MarathonApplicationOptions } from "./application-options";
import { Declared } from "./declared-ids";
import { GroupModel } from "./groups/group-model";
import { Workload } from "./placement/workload";
import { TcpAddress } from "./routes/tcp-routes";

interface Deployed {
  readonly id: string;
  /** Path of the construct that deploys it. */
  readonly path: string;
}

const STATE = Symbol("ApplicationRegistry");

/** The applications and groups that this app deploys to one Marathon. A group removes everything that was not defined in it. */
export class ApplicationRegistry {
  /** @param service the `identity` of its API */
  public static of(service: object): ApplicationRegistry {
    return attach(service, STATE, () => new ApplicationRegistry());
  }

  private readonly applications = new IdIndex<Deployed>();
  private readonly groups = new IdIndex<Deployed>();

  /** IDs of the applications and groups that each application depends on. */
  private readonly dependencies = new Map<string, readonly string[]>();
  /** The keys of `dependencies`. */
  private readonly ids = new IdIndex<string>();
  /** The applications that depend on each ID. */
  private readonly dependents = new IdIndex<string>();

  private readonly workloads = new Map<string, Workload>();
  /** By the ID of their application. */
  private readonly tcpAddresses = new Map<string, readonly TcpAddress[]>();

  /** The definitions of all stacks. */
  public readonly declared: Declared[] = [];

  /** The values of `host` that the user's program has read, by the ID of their application. */
  public readonly readHosts = new Map<string, string>();

  /** Adds the TCP routes of applications. A group adds all of its routes before it resolves their clients. */
  public addTcpRoutes(applications: ReadonlyArray<Pick<MarathonApplicationOptions, "id" | "routes">>): void {
    for (const { id, routes = [] } of applications) {
      const addresses = routes.flatMap(({ host, tcpPort: port }) => (port === undefined ? [] : { id, host, port }));
      if (addresses.length > 0) {
        this.tcpAddresses.set(id, addresses);
      }
    }
  }

  public tcpAddressesOf(id: string): readonly TcpAddress[] {
    return this.tcpAddresses.get(id) ?? [];
  }

  /** The ID of the first application with a TCP route on this port. */
  public holderOfTcpPort(port: number): string | undefined {
    return [...this.tcpAddresses.values()].flat().find((address) => address.port === port)?.id;
  }

  /** Whether an application connects to a TCP route of this one. */
  public hasClients(id: string): boolean {
    const connects = (client: string) => this.workloads.get(client)?.connectsTo?.some((address) => address.id === id) === true;
    return this.dependents.at(id).some(connects);
  }

  /** The applications of this app that an application waits for. Those that it does not name are in a group that it waits for. */
  public dependenciesOf(id: string): Array<{ readonly application: Workload; readonly isNamed: boolean }> {
    const named = this.dependencies.get(id) ?? [];
    const all = new Set(named.flatMap((dependency) => [...this.ids.at(dependency), ...this.ids.below(dependency)]));
    return [...all].map((each) => ({ application: this.workloads.get(each) as Workload, isNamed: named.includes(each) }));
  }

  /** The applications that wait for this one, or for a group that contains it. */
  public dependentsOf(id: string): Workload[] {
    return [...this.dependents.at(id), ...this.dependents.above(id)].flatMap((each) => this.workloads.get(each) ?? []);
  }

  /** Adds an application or a pod. */
  public addApplication(path: string, id: string): void {
    this.checkOutsideGroups({ path, id });
    this.checkOutsideApplications({ path, id });
    const inner = this.applications.below(id).at(0) ?? this.groups.below(id).at(0);
    if (inner !== undefined) {
      throw belowApplication(inner, { id, path });
    }
    this.applications.add(id, { id, path });
  }

  public addGroup(path: string, id: string): void {
    this.checkOutsideGroups({ path, id });
    this.checkOutsideApplications({ path, id });
    const inner = this.applications.at(id).at(0) ?? this.applications.below(id).at(0) ?? this.groups.below(id).at(0);
    if (inner !== undefined) {
      throw removedByGroup(inner, { id, path });
    }
    this.groups.add(id, { id, path });
  }

  /** Throws an error if these applications complete a cycle. `ofGroups` has the dependencies of groups by ID. */
  public addDependencies(
    path: string,
    applications: readonly ApplicationModel[],
    ofGroups: GroupModel["dependencies"] = {},
  ): void {
    for (const { id, dependencies, workload } of applications) {
      this.workloads.set(id, workload);
      const inherited = Object.entries(ofGroups).flatMap(([group, ids]) => (isIn(id, group) ? ids : []));
      const all = [...dependencies, ...inherited];
      this.dependencies.set(id, all);
      this.ids.add(id, id);
      all.forEach((dependency) => this.dependents.add(dependency, id));
    }
    const visited = new Set<string>();
    const trail = new Set<string>();
    const visit = (id: string): void => {
      if (trail.has(id)) {
        const got = [...[...trail].slice([...trail].indexOf(id)), id].join(" -> ");
        throw new ConfigurationError(path, { what: "dependencies must not form a cycle", got, fix: "remove one of them" });
      }
      trail.add(id);
      for (const dependency of visited.has(id) ? [] : (this.dependencies.get(id) ?? [])) {
        [...this.ids.at(dependency), ...this.ids.below(dependency)].forEach(visit);
      }
      trail.delete(id);
      visited.add(id);
    };
    // Only an application that others depend on can complete a cycle.
    applications.filter(({ id }) => this.dependents.overlapping(id).length > 0).forEach(({ id }) => visit(id));
  }

  private checkOutsideApplications(added: Deployed): void {
    const outer = this.applications.above(added.id).at(0);
    if (outer !== undefined) {
      throw belowApplication(added, outer);
    }
  }

  private checkOutsideGroups(added: Deployed): void {
    const group = this.groups.above(added.id).at(0) ?? this.groups.at(added.id).at(0);
    if (group !== undefined) {
      throw removedByGroup(added, group);
    }
  }
}

function isIn(id: string, group: string): boolean {
  return `${id}/`.startsWith(`${group}/`);
}

const removedByGroup = ({ id, path }: Deployed, group: Deployed) =>
  new ConfigurationError(path, {
    what: `the ID ${id} must not be in the group ${group.id} of ${group.path}, which would remove it`,
    fix: "define it in that MarathonGroup, or change the ID",
  });

const belowApplication = ({ id, path }: Deployed, outer: Deployed) =>
  new ConfigurationError(path, {
    what: `the ID ${id} must not be below ${outer.id} of ${outer.path}, because Marathon would need a group with the same ID`,
    fix: `change one of them, for example ${outer.id} to ${outer.id}/main`,
  });
