/** A team that can release to a framework, as the platform's commands know it. */
export interface TeamManifest {
  readonly name: string;
  /** Only for a Marathon with a Traefik. */
  readonly routing?: {
    /** The default name of `/shop/api` is `shop-api.DOMAIN`. */
    readonly domain: string;
    /** Empty without `publicHttps`. */
    readonly publicDomain: string;
    /** The scheme of private routes. */
    readonly scheme: string;
    /** Such as `:8080`. Empty for the scheme's own port. */
    readonly portSuffix: string;
  };
  /** Its further host names. Each can begin with a wildcard. */
  readonly hosts?: readonly string[];
  readonly publicHosts?: readonly string[];
}

/** The name of the team that owns an application or a job. Undefined for an ID of the platform. */
export function teamOf(id: string, teams: readonly TeamManifest[] = []): string | undefined {
  return teams.find(({ name }) => id.startsWith(`/${name}/`) || id.startsWith(`${name}.`))?.name;
}
