import { Construct } from "constructs";
import { warn } from "../core/warnings";
import type { ClusterApplicationOptions } from "./cluster-application";

/** `$PORT0`, `${PORT}`, and the like, unless the command has a default for them. */
const PORT_VARIABLE = /\$(PORT\d*)\b|\$\{(PORT\d*)\}/g;

/** Only a warning, because the image can set the variable, and a worker needs no route. */
export function warnAboutMissingPort(application: Construct, options: ClusterApplicationOptions): void {
  const { image, port, container, networks, cmd = "", args = [], env, secretEnv, envSecrets } = options;
  if (image === undefined || (port ?? container?.portMappings ?? networks) !== undefined) {
    return;
  }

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
