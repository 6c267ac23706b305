// Generated from catalogue.json by npm run generate: change that, not this.
import { Duration } from "../../core";

/**
 * Options that Traefik reads in its section `[marathon]`, which `TraefikMarathonOptions` inherits.
 *
 * @internal
 */
export interface PlainOptions {
  /**
   * Filters for applications by their tags: `tag==pattern` or `tag!=pattern`, with `*` for any characters.
   *
   * Written as `constraints` to `traefik.toml`.
   *
   * @default - all applications
   */
  readonly constraints?: string[];

  /**
   * Timeout for connections to Marathon. Traefik 1.2 requires whole seconds.
   *
   * Written as `dialerTimeout` to `traefik.toml`. Requires Traefik 1.2.0 or later.
   *
   * @default - 5 seconds in Traefik 1.7, 60 seconds in earlier versions
   */
  readonly dialerTimeout?: Duration;

  /**
   * Whether to route requests to applications without a label. Otherwise, only applications with the label
   * `traefik.enable=true` are reachable.
   *
   * Written as `exposedByDefault` to `traefik.toml`.
   *
   * @default - true
   */
  readonly exposedByDefault?: boolean;

  /**
   * Whether the Marathon constraints of an application count as tags, such as `rack_id:CLUSTER:rack-1`. Requires `constraints`.
   *
   * Written as `filterMarathonConstraints` to `traefik.toml`. Requires Traefik 1.5.0 or later.
   *
   * @default - false
   */
  readonly filterMarathonConstraints?: boolean;

  /**
   * Whether to reach tasks by the host names of their agents, even if the tasks have IP addresses.
   *
   * Written as `forceTaskHostname` to `traefik.toml`. Requires Traefik 1.3.0 or later.
   *
   * @default - false
   */
  readonly forceTaskHostname?: boolean;

  /**
   * Whether groups become subdomains: `/web/server` is then `server.web.<domain>` instead of `web-server.<domain>`. Traefik
   * 1.0.0 to 1.1.0 sort the parts in descending alphabetical order, which results in `web.server.<domain>`.
   *
   * Written as `groupsAsSubDomains` to `traefik.toml`.
   *
   * @default - false
   */
  readonly groupsAsSubDomains?: boolean;

  /**
   * Time between TCP keep-alive probes to Marathon. Traefik 1.2 requires whole seconds.
   *
   * Written as `keepAlive` to `traefik.toml`. Requires Traefik 1.2.0 or later.
   *
   * @default - 10 seconds
   */
  readonly keepAlive?: Duration;

  /**
   * Whether to support the labels of marathon-lb. Traefik 2 does not have this option.
   *
   * Written as `marathonLBCompatibility` to `traefik.toml`. Requires Traefik 1.1.0 or later.
   *
   * @default - false
   */
  readonly marathonLbCompatibility?: boolean;

  /**
   * Whether new tasks of a deployment get requests only after their readiness checks pass.
   *
   * Written as `respectReadinessChecks` to `traefik.toml`. Requires Traefik 1.4.0 or later.
   *
   * @default - false
   */
  readonly respectReadinessChecks?: boolean;

  /**
   * Time that Marathon can take to start a response.
   *
   * Written as `responseHeaderTimeout` to `traefik.toml`. Requires Traefik 1.7.0 or later.
   *
   * @default - 60 seconds
   */
  readonly responseHeaderTimeout?: Duration;

  /**
   * Timeout for TLS handshakes with Marathon.
   *
   * Written as `TLSHandshakeTimeout` to `traefik.toml`. Requires Traefik 1.7.0 or later.
   *
   * @default - 5 seconds
   */
  readonly tlsHandshakeTimeout?: Duration;

  /**
   * Whether to follow changes of applications. Otherwise, Traefik reads the applications once, when it starts.
   *
   * Written as `watch` to `traefik.toml`.
   *
   * @default - true
   */
  readonly watch?: boolean;
}
