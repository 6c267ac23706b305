/** A name is a part of IDs, host names, and ARNs. */
export const TEAM_NAME = /^(?=.{1,32}$)[a-z][a-z0-9]*(-[a-z0-9]+)*$/;

/** The parameter in the Parameter Store that has a `PublishedTeam` as JSON. */
export function teamParameterName(cluster: string, team: string): string {
  return `/mesos-constructs/teams/${cluster}/${team}`;
}

/** Neither name can contain a dot. */
export function teamDocumentName(cluster: string, team: string): string {
  return `mesos-constructs.${cluster}.${team}`;
}

/** What the platform publishes for a team. Teams upgrade on their own, so fields can only be added. */
export interface PublishedTeam {
  readonly format: 1;
  /** The network interfaces of Marathon's machines, separated by spaces. They outlive their instances. */
  readonly marathon: string;
  /** The same for Metronome. Empty if the team cannot have jobs. */
  readonly metronome: string;
  /** The default name of `/shop/api` is `shop-api.DOMAIN`. Empty without Traefik. */
  readonly domain: string;
  /** The scheme of private routes. */
  readonly scheme: string;
  /** Such as `:8080`. Empty for the scheme's own port. */
  readonly portSuffix: string;
  /** Empty without `publicHttps`. */
  readonly publicDomain: string;
  /** The log group of all of the team's tasks, whose IDs name the streams. Empty without `taskLogs`. */
  readonly logGroup: string;
  /** The version of the platform's library. */
  readonly version: string;
  /** The digest of what the machine adds to definitions. A new one makes the team's next deployment release all of them. */
  readonly additions: string;
  /** What a team's plan checks. A list is missing if the parameter has no room for it. */
  readonly allowed: Partial<Record<AllowedList, readonly string[]>>;
}

/** Each list has the same name in the team's share. That of `taskRoles` has only their names. */
export type AllowedList = "hosts" | "publicHosts" | "parameterPrefixes" | "secretArnPrefixes" | "taskRoles";
