import { ConfigurationError } from "../../core/errors";
import { ApplicationModel } from "./application-model";
import { GroupModel } from "./group-model";

interface Deployed {
  readonly id: string;
  /** Path of the construct that deploys it. */
  readonly path: string;
}

/** The applications and groups that this app deploys to one Marathon. A group removes everything that was not defined in it. */
export class ApplicationRegistry {
  private readonly applications: Deployed[] = [];
  private readonly groups: Deployed[] = [];

  /** IDs of the applications and groups that each application depends on. */
  private readonly dependencies = new Map<string, readonly string[]>();

  /** Adds an application or a pod. */
  public addApplication(path: string, id: string): void {
    this.checkOutsideGroups({ path, id });
    this.checkOutsideApplications({ path, id });
    const inner = [...this.applications, ...this.groups].find((one) => one.id.startsWith(`${id}/`));
    if (inner !== undefined) {
      throw belowApplication(inner, { id, path });
    }
    this.applications.push({ id, path });
  }

  public addGroup(path: string, id: string): void {
    this.checkOutsideGroups({ path, id });
    this.checkOutsideApplications({ path, id });
    const inner = [...this.applications, ...this.groups].find((one) => isIn(one.id, id));
    if (inner !== undefined) {
      throw removedByGroup(inner, { id, path });
    }
    this.groups.push({ id, path });
  }

  /** Throws an error if these applications complete a cycle. `ofGroups` has the dependencies of groups by ID. */
  public addDependencies(
    path: string,
    applications: readonly ApplicationModel[],
    ofGroups: GroupModel["dependencies"] = {},
  ): void {
    for (const { id, dependencies } of applications) {
      const inherited = Object.entries(ofGroups).flatMap(([group, ids]) => (isIn(id, group) ? ids : []));
      this.dependencies.set(id, [...dependencies, ...inherited]);
    }
    const visited = new Set<string>();
    const visit = (id: string, trail: readonly string[]): void => {
      if (trail.includes(id)) {
        const got = [...trail.slice(trail.indexOf(id)), id].join(" -> ");
        throw new ConfigurationError(path, { what: "dependencies must not form a cycle", got, fix: "remove one of them" });
      }
      for (const dependency of visited.has(id) ? [] : (this.dependencies.get(id) ?? [])) {
        [...this.dependencies.keys()].filter((other) => isIn(other, dependency)).forEach((other) => visit(other, [...trail, id]));
      }
      visited.add(id);
    };
    applications.forEach(({ id }) => visit(id, []));
  }

  private checkOutsideApplications(added: Deployed): void {
    const outer = this.applications.find(({ id }) => added.id.startsWith(`${id}/`));
    if (outer !== undefined) {
      throw belowApplication(added, outer);
    }
  }

  private checkOutsideGroups(added: Deployed): void {
    const group = this.groups.find(({ id }) => isIn(added.id, id));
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
