import {
  IMarathonApplication,
  MarathonApplicationProps,
  MarathonApplicationShortForms,
  MarathonDeploymentOptions,
} from "../marathon";
import { classify } from "../marathon/applications/application-kind";
import { expandShortForms, servingPortIndex } from "../marathon/applications/short-forms";
import { listeningVariables } from "./listening-variables";
import { TASK_RESOURCES } from "./task-defaults";

/** Options of `MesosCluster.addApplication()`: those of `MarathonApplication`, and short forms. */
export interface ClusterApplicationOptions extends MarathonApplicationShortForms, MarathonDeploymentOptions {
  /**
   * Path of the application in Marathon. Changing it replaces the application.
   *
   * @default - the construct ID in lowercase, such as `/web-shop` for `WebShop`. The team `shop` gets `/shop/web` for `Web`
   */
  readonly id?: string;

  /**
   * Whether an image with a mapped port gets that port as `PORT`, and `0.0.0.0` as `HOST`, unless you set these variables. With
   * false, they keep Marathon's values: the port and the name of the agent. An image needs those to announce its address.
   *
   * A database, and an application whose command announces `$HOST`, always keep Marathon's values.
   *
   * @default true
   */
  readonly overrideHostAndPort?: boolean;

  /**
   * Applications that this one calls. They are deployed first, and the library opens the ports of their routes.
   *
   * @default - none
   */
  readonly dependencies?: IMarathonApplication[];

  /**
   * Shell command that runs once before each release, such as a migration. See `releaseCommand` of `MarathonApplication`.
   *
   * @default - none
   */
  readonly releaseCommand?: string;

  /**
   * Name of a role from `addTaskRole()` of the team, for a cluster from `fromClusterAttributes()`. Otherwise, use `taskRole` of the result.
   *
   * @default - a team's containers have no AWS credentials
   */
  readonly taskRoleName?: string;
}

/** Adds the name, the sizes, and the variables that tell an image where to listen. */
export function applicationProps(
  path: string,
  name: string,
  { overrideHostAndPort = true, ...options }: ClusterApplicationOptions,
): Omit<MarathonApplicationProps, "marathon"> {
  const settings = expandShortForms(path, options);
  const { isDatabase, canRunTwice } = classify(settings);
  const listens = overrideHostAndPort && !isDatabase;
  const variables = listens ? listeningVariables(settings, servingPortIndex(settings)) : {};

  const env = Object.keys(variables).length === 0 ? options.env : { ...variables, ...options.env };
  // Like the other sizes, the number of instances is always in the definition.
  return { id: `/${name}`, instances: canRunTwice ? undefined : 1, ...TASK_RESOURCES, ...options, env };
}
