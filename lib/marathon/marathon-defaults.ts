import { ConfigurationError } from "../core/errors";
import { FrameworkDeployment } from "../frameworks/framework-deployment";
import { closeMarathon } from "./closed-marathon";
import { MarathonServiceProps } from "./marathon-props";

/** Returns the properties of a Marathon with the defaults that protect its applications and its API. */
export function withMarathonDefaults(
  path: string,
  given: MarathonServiceProps,
  { closed, cluster }: Pick<FrameworkDeployment, "closed" | "cluster">,
): MarathonServiceProps {
  const props = closeMarathon(path, given, closed);
  // Adopted hosts keep the options with which they run.
  if (cluster.kept !== undefined) {
    return props;
  }

  checkHttpPort(path, props);

  const { authentication, tls, options = {} } = props;
  return {
    ...props,
    options: {
      ...options,
      // With task_killing, Traefik stops sending requests to a task before the task closes its port.
      enableFeatures: [...new Set(["task_killing", ...(options.enableFeatures ?? [])])],
      // Persistent volumes need a principal and a role, and a running framework cannot easily change its role.
      mesosRole: options.mesosRole ?? (authentication === undefined ? undefined : "marathon"),
      disableHttp: options.disableHttp ?? (tls === undefined ? undefined : true),
    },
  };
}

function checkHttpPort(path: string, { httpPort, tls, options }: MarathonServiceProps): void {
  if (httpPort !== undefined && tls !== undefined && options?.disableHttp === undefined) {
    throw new ConfigurationError(path, {
      what: "httpPort has no effect, because tls closes that port",
      got: httpPort,
      fix: "remove it, or set options: { disableHttp: false } to keep the port open",
    });
  }
}
