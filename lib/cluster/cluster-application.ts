import { ConfigurationError } from "../core/errors";
import {
  IMarathonApplication,
  MarathonApplicationProps,
  MarathonApplicationSettings,
  MarathonDeploymentOptions,
  MarathonNetwork,
} from "../marathon";
import { servingPortIndex, withApplicationDefaults } from "./application-defaults";
import { defaultInstances } from "./application-instances";
import { checkAtMostOne, checkPullHasImage } from "./cluster-checks";

/** Options of `MesosCluster.addApplication()`: those of `MarathonApplication`, and short forms. */
export interface ClusterApplicationOptions extends MarathonApplicationSettings, MarathonDeploymentOptions {
  /**
   * Path of the application in Marathon. Changing it replaces the application.
   *
   * @default - the construct ID in lowercase, such as `/web-shop` for `WebShop`. The team `shop` gets `/shop/web` for `Web`
   */
  readonly id?: string;

  /**
   * Docker image, such as `nginx:1.27`. This is short for `container.docker.image` in a bridge network.
   *
   * @default - `cmd` runs in the file system of its agent
   */
  readonly image?: string;

  /**
   * Whether each new instance pulls `image`, even if its agent has it. This is short for `container.docker.forcePullImage`.
   *
   * The default spares an application with a writable volume, because a restart could upgrade its database. It also ignores a tag
   * that is known only after apply.
   *
   * @default - in both forms, true with the tag `latest` or without a tag, unless the application has a writable volume
   */
  readonly forcePullImage?: boolean;

  /**
   * Port on which the container listens. This is short for one entry of `container.portMappings` in a bridge network. With `networks`,
   * use the long form.
   *
   * In both forms, the container gets this port as `PORT`; see `overrideHostAndPort`.
   *
   * @default - an `image` has no port and no route. A `cmd` without an image must listen on `$PORT0`
   */
  readonly port?: number;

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
   * Path that answers with a 2xx status while an instance can serve. This is short for `healthChecks: [{ path }]`, at the port of the
   * first HTTP route. In both forms, the check runs every 10 seconds, and a new instance has five minutes to pass it.
   *
   * @default - an instance is healthy while its port accepts connections
   */
  readonly healthCheckPath?: string;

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

/** Expands the short forms, and adds the defaults. */
export function applicationProps(
  path: string,
  name: string,
  options: ClusterApplicationOptions,
): Omit<MarathonApplicationProps, "marathon"> {
  checkShortForms(path, options);
  const {
    image: _image,
    forcePullImage: _forcePullImage,
    port: _port,
    healthCheckPath,
    overrideHostAndPort,
    ...settings
  } = options;

  return withApplicationDefaults(
    {
      id: `/${name}`,
      instances: defaultInstances(options),
      ...settings,
      ...containerSettings(options),
      ...(healthCheckPath !== undefined && { healthChecks: [{ path: healthCheckPath, portIndex: servingPortIndex(options) }] }),
    },
    overrideHostAndPort,
  );
}

function checkShortForms(path: string, options: ClusterApplicationOptions): void {
  const { image, port, healthCheckPath, container, healthChecks, networks, routes = [], labels = {} } = options;
  checkAtMostOne(path, { image, "container.docker": container?.docker });
  checkAtMostOne(path, { port, "container.portMappings": container?.portMappings });
  checkAtMostOne(path, { port, networks });
  checkAtMostOne(path, { healthCheckPath, healthChecks });
  checkPullHasImage(path, options);

  if (port !== undefined && (image ?? container?.docker) === undefined) {
    throw new ConfigurationError(path, {
      what: "port requires an image, because a command shares the ports of its agent",
      got: port,
      fix: "remove it, and let the command listen on $PORT0",
    });
  }

  const hasRouterLabel = Object.keys(labels).some((name) => /^traefik\.(http|tcp)\./.test(name));
  const needsPort = healthCheckPath !== undefined || routes.length > 0 || hasRouterLabel;
  if (needsPort && image !== undefined && (port ?? container?.portMappings ?? networks) === undefined) {
    throw new ConfigurationError(path, {
      what: "port is required for an image with routes or healthCheckPath",
      fix: "set it to the port on which the container listens, such as 8080",
    });
  }
}

/** In a bridge, even an image that runs as root stays behind the firewall of its agent. */
function containerSettings(options: ClusterApplicationOptions): MarathonApplicationSettings {
  const { image, forcePullImage, port, container, networks, routes } = options;
  if (image === undefined && port === undefined) {
    return {};
  }

  const docker = image === undefined ? container?.docker : { image, forcePullImage };
  const portMappings = port === undefined ? container?.portMappings : [{ containerPort: port, hostPort: 0 }];
  const hasPort = (portMappings ?? networks) !== undefined;
  return {
    container: { ...container, docker, portMappings },
    networks: networks ?? [MarathonNetwork.bridge()],
    routes: hasPort ? routes : [],
  };
}
