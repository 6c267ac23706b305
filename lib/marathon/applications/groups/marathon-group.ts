import { Construct, IConstruct } from "constructs";
import { TerraformResource } from "../../../core/terraform";
import { checkProperties } from "../../../properties/check-properties";
import { readJsonFile } from "../../../settings/user-file";
import { DefinitionFile } from "../../../workloads/definitions/definition-file";
import { filePartsOf, FROM_FILE } from "../../../workloads/definitions/file-properties";
import { requireApi } from "../../../workloads/framework-api";
import { checkKind, readGroup } from "../../files/application-file";
import { checkRoutedIds } from "../../files/file-routes";
import { checkApplicationsOfGroup } from "../../files/group-file";
import type { IMarathonService } from "../../marathon-service";
import { deploy, fileOptions, MarathonDeploymentOptions, MarathonFileOptions } from "../marathon-deployment";
import { checkGroupMaps, resolveGroup } from "./group-model";
import { MarathonGroupedApplication, MarathonInnerGroup } from "./group-options";

/** A group of a Marathon service: one of the library's, or an existing one. */
export interface IMarathonGroup extends IConstruct {
  /** Path of the group, such as `/shop`. */
  readonly groupId: string;

  /**
   * Address of the step that deploys the group, if it is in this app.
   * @internal
   */
  readonly _deployed?: TerraformResource;
}

/** Attributes of an existing group, for `MarathonGroup.fromMarathonGroupAttributes`. */
export interface MarathonGroupAttributes {
  /** Path of the group, such as `/shop`. */
  readonly groupId: string;
}

/** Properties of a group. */
export interface MarathonGroupProps extends MarathonDeploymentOptions {
  /** The Marathon service that runs the group. Its machines need `access`, because one of them deploys the group. */
  readonly marathon: IMarathonService;

  /** Path of the group, such as `/shop`. Changing the ID replaces the group with everything in it. */
  readonly id: string;

  /**
   * Applications. Their IDs are one name below the group: `/shop/web`.
   *
   * @default - none
   */
  readonly applications?: MarathonGroupedApplication[];

  /**
   * Inner groups.
   *
   * @default - none
   */
  readonly groups?: MarathonInnerGroup[];

  /**
   * Groups that must be healthy before any application of this group starts, and that stop after it. To wait for a Terraform resource, such as a
   * database, use `dependsOn` instead. If one contains a private HTTP route, the library opens Traefik's HTTP ports to the pools that can run this
   * group's applications.
   *
   * @default - none
   */
  readonly dependencies?: IMarathonGroup[];
}

/**
 * Applications that Marathon deploys together, in the order of their dependencies. A deployment of the group removes applications that others added to
 * it. Use `MarathonApplication` for independent applications.
 *
 * @see https://mesosphere.github.io/marathon/docs/application-groups.html
 * @example
 * new MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications: [{ id: "/shop/worker", cmd: "sleep infinity" }] });
 */
export class MarathonGroup extends Construct implements IMarathonGroup {
  /**
   * Imports an existing group, for `dependencies` of others.
   *
   * @param scope parent construct
   * @param id construct ID
   * @param attributes attributes of the group
   */
  public static fromMarathonGroupAttributes(scope: Construct, id: string, attributes: MarathonGroupAttributes): IMarathonGroup {
    return Object.assign(new Construct(scope, id), { groupId: attributes.groupId });
  }

  /**
   * Deploys the group in a JSON file. Old fields are converted, and unknown fields are kept with a warning.
   *
   * @param scope parent construct
   * @param id construct ID
   * @param file path of the JSON file, absolute or relative to the working directory
   * @param options the service that runs it
   */
  public static fromFile(scope: Construct, id: string, file: string, options: MarathonFileOptions): MarathonGroup {
    const path = `${scope.node.path}/${id}`;
    const [source, content] = [new DefinitionFile(path, file), readJsonFile(path, file)];
    checkKind(source, content, "a group");
    const api = requireApi(scope, options.marathon);
    try {
      const { dependencies, ...group } = readGroup(source, content, api);
      const ids = applicationsIn(group).map((each) => each.id);
      checkRoutedIds(path, options, ids);
      const { secretEnv: _, ...common } = fileOptions(options);
      const properties = { ...withOptions(group, options), ...common, [FROM_FILE]: { ...filePartsOf(group), dependencies } };
      return source.create(() => new MarathonGroup(scope, id, properties));
    } catch (error) {
      checkApplicationsOfGroup(path, file, content, api);
      throw error;
    }
  }

  /** Path of the group. */
  public readonly groupId: string;

  /**
   * @internal
   */
  public readonly _deployed: TerraformResource;

  public constructor(scope: Construct, id: string, props: MarathonGroupProps) {
    super(scope, id);
    props = checkProperties(this, "MarathonGroupProps", props, checkGroupMaps);
    const { marathon, dependencies = [] } = props;
    const { path } = this.node;
    const api = requireApi(this, marathon);
    const { dependencies: fromFile = [] } = filePartsOf(props);
    api.contents.addTcpRoutes(applicationsIn(props));
    const group = resolveGroup(
      path,
      { ...props, dependencies: [...dependencies.map(({ groupId }) => groupId), ...fromFile] },
      api,
    );
    const { applications } = group;
    this.groupId = group.id;
    api.contents.addGroup(path, group.id);
    api.contents.addDependencies(path, applications, group.dependencies);
    const values = {
      ...Object.fromEntries(applications.map((application) => [application.id, application.definition])),
      ...(Object.keys(group.dependencies).length === 0 ? {} : { dependencies: group.dependencies }),
    };
    const deployed = {
      ...group,
      kind: "groups" as const,
      parts: applications,
      values,
      dependencies: [...Object.values(group.dependencies), ...applications.map((each) => each.dependencies)].flat(),
    };
    this._deployed = deploy(
      this,
      api,
      deployed,
      props,
      dependencies.flatMap(({ _deployed }) => _deployed ?? []),
    ).step;
  }
}

function applicationsIn({
  applications = [],
  groups = [],
}: Pick<MarathonInnerGroup, "applications" | "groups">): MarathonGroupedApplication[] {
  return [...applications, ...groups.flatMap(applicationsIn)];
}

/** Gives the applications of a file the properties that JSON cannot have. */
function withOptions<Group extends MarathonInnerGroup>(group: Group, options: MarathonFileOptions): Group {
  const { secretEnv, routesById = {} } = options;
  const applications = group.applications?.map((each) => ({ ...each, secretEnv, routes: routesById[each.id] }));
  return { ...group, applications, groups: group.groups?.map((inner) => withOptions(inner, options)) };
}
