/** The HTTP requests, or the TCP connections, that Traefik sends to one port of an application. */
export interface MarathonRoute {
  /**
   * Host name, in lower case. A literal. Required with `path`, or beside other private routes, if Traefik is in a different app.
   *
   * @default - the application's name in the `domain` of Traefik. An internet-facing route has one label in the `domainName` of `publicHttps`:
   * `/web/server` is `web-server.<domainName>`
   */
  readonly host?: string;

  /**
   * Start of the path, in whole segments: `/api` matches `/api` and `/api/users`, but not `/api-docs`. The application gets the complete path.
   * A literal of letters, digits, and `._~-` between slashes.
   *
   * @default - all paths
   */
  readonly path?: string;

  /**
   * Name or index of a port in `portDefinitions`, or in `container.portMappings` outside the host network.
   *
   * @default 0 - the first port
   */
  readonly port?: string | number;

  /**
   * Port of Traefik whose TCP connections the application gets, such as 5432 for a database. It must be in `tcpPorts` of Traefik, and only one
   * application can have it. It excludes `path`, `internetFacing`, and `middlewares`. Traefik ignores `host`, which only tells clients the name.
   *
   * The port is closed until a different application has this one in its `dependencies`.
   *
   * @default - the route is for HTTP
   */
  readonly tcpPort?: number;

  /**
   * Whether the route is on the internet, through `publicHttps` of Traefik. Such a route is not on the private entry points.
   *
   * @default false
   */
  readonly internetFacing?: boolean;

  /**
   * Names of middlewares that requests pass in this order, for example for authentication. Define them with labels such as
   * `traefik.http.middlewares.<name>.basicauth.users`. Requires Traefik 2.11.
   *
   * @default - none
   */
  readonly middlewares?: string[];
}
