import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { indexOfPort } from "../../core/ports";
import { warn } from "../../core/warnings";
import { checkAtMostOne } from "../../settings/at-most-one";
import { checkPullHasImage } from "../../settings/image-tags";
import { MarathonApplicationSettings } from "./application-options";
import { MarathonNetwork } from "./network";

/** The definition of an application without its ID, with short forms for the most common settings. */
export interface MarathonApplicationShortForms extends MarathonApplicationSettings {
  /**
   * Docker image, such as `nginx:1.27`. This is short for `container.docker.image` in a bridge network.
   *
   * @default - `cmd` runs in the file system of its agent
   */
  readonly image?: string;

  /**
   * Whether each new instance pulls `image`, even if its agent has it. This is short for `container.docker.forcePullImage`.
   *
   * The default spares an application with a volume, because a restart could upgrade its database. It also ignores a tag
   * that is known only after apply.
   *
   * @default - in both forms, true with the tag `latest` or without a tag, unless the application has a volume
   */
  readonly forcePullImage?: boolean;

  /**
   * Port on which the container listens. This is short for one entry of `container.portMappings` in a bridge network. With `networks`,
   * use the long form.
   *
   * @default - an `image` has no port and no route. A `cmd` without an image must listen on `$PORT0`
   */
  readonly port?: number;

  /**
   * Path that answers with a 2xx status while an instance can serve. This is short for `healthChecks: [{ path }]`, at the port of the
   * first HTTP route. In both forms, the check runs every 10 seconds, and a new instance has five minutes to pass it.
   *
   * @default - an instance is healthy while its port accepts connections
   */
  readonly healthCheckPath?: string;
}

/** Replaces the short forms by the settings that they stand for. */
export function expandShortForms<Options extends MarathonApplicationShortForms>(path: string, options: Options): Options {
  checkShortForms(path, options);
  const { healthCheckPath } = options;
  return {
    ...options,
    ...containerSettings(options),
    ...(healthCheckPath !== undefined && { healthChecks: [{ path: healthCheckPath, portIndex: servingPortIndex(options) }] }),
    image: undefined,
    forcePullImage: undefined,
    port: undefined,
    healthCheckPath: undefined,
  };
}

/** The port of the first HTTP route, or else the first port. The application itself refuses a route to an unknown port. */
export function servingPortIndex({ routes = [], container, portDefinitions = [] }: MarathonApplicationSettings): number {
  const routed = routes.find(({ tcpPort }) => tcpPort === undefined)?.port ?? 0;
  return Math.max(0, indexOfPort(container?.portMappings ?? portDefinitions, routed));
}

function checkShortForms(path: string, options: MarathonApplicationShortForms): void {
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
  if ((healthCheckPath !== undefined || routes.length > 0 || hasRouterLabel) && isImageWithoutPort(options)) {
    throw new ConfigurationError(path, {
      what: "port is required for an image with routes or healthCheckPath",
      fix: "set it to the port on which the container listens, such as 8080",
    });
  }
}

function isImageWithoutPort({ image, port, container, networks }: MarathonApplicationShortForms): boolean {
  return image !== undefined && (port ?? container?.portMappings ?? networks) === undefined;
}

function containerSettings(options: MarathonApplicationShortForms): MarathonApplicationSettings {
  const { image, forcePullImage, port, container, networks, routes } = options;
  if (image === undefined && port === undefined) {
    return {};
  }

  const docker = image === undefined ? container?.docker : { image, forcePullImage };
  const portMappings = port === undefined ? container?.portMappings : [{ containerPort: port, hostPort: 0 }];
  return {
    container: { ...container, docker, portMappings },
    networks: networks ?? [MarathonNetwork.bridge()],
    routes: isImageWithoutPort(options) ? [] : routes,
  };
}

/** `$PORT0`, `${PORT}`, and the like, unless the command has a default for them. */
const PORT_VARIABLE = /\$(PORT\d*)\b|\$\{(PORT\d*)\}/g;

/** Only a warning, because the image can set the variable, and a worker needs no route. */
export function warnAboutMissingPort(application: Construct, options: MarathonApplicationShortForms): void {
  if (!isImageWithoutPort(options)) {
    return;
  }

  const { cmd = "", args = [], env, secretEnv, envSecrets } = options;
  const command = [cmd, ...args].join(" ");
  const own = { ...env, ...secretEnv, ...envSecrets };
  const unset = [...command.matchAll(PORT_VARIABLE)]
    .map(([, plain, braced]) => plain ?? braced)
    .find((name) => !(name in own) && !new RegExp(`\\b${name}=`).test(command));
  if (unset !== undefined) {
    const cause = `the command uses $${unset}, but an image without \`port\` gets no port, no health check, and no route`;
    warn(application, "missing-port", `${cause}; set port to the port on which the container listens, such as 8080`);
  }
}
