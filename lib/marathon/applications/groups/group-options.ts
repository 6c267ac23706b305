import { MarathonApplicationOptions } from "../application-options";

/**
 * An application in a group.
 *
 * To connect to a database, list its ID in the application's own `dependencies`. The database must be in the same group, or be
 * defined earlier.
 */
export interface MarathonGroupedApplication extends MarathonApplicationOptions {
  /**
   * IDs of applications and groups that must be healthy before this application starts. They open ports like those of a `MarathonApplication`.
   *
   * @default - none
   */
  readonly dependencies?: string[];

  /**
   * Whether an autoscaler or an operator sets the number of instances. `instances` then counts only when the application is created.
   *
   * @default - `autoscaled` of the `MarathonGroup`
   */
  readonly autoscaled?: boolean;
}

/** A group inside a group. */
export interface MarathonInnerGroup {
  /** Path of the group, one name below the outer group: `/shop/backend` in `/shop`. */
  readonly id: string;

  /**
   * Applications. Their IDs are one name below the group: `/shop/backend/db`.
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
   * IDs of applications and groups that must be healthy before any application of the group starts. If one has a private HTTP route, the
   * library opens Traefik's HTTP ports to the pools that can run the group's applications.
   *
   * @default - none
   */
  readonly dependencies?: string[];
}
