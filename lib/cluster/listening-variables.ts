import { MarathonApplicationSettings } from "../marathon";

/** Uses of `$HOST` that ask for an address to listen on, such as `--host $HOST` and `${HOST:-0.0.0.0}`. */
const LISTENS_ON_HOST = /\s(--host|--bind|--binding|--listen|-b|-H)[ =]"?\$\{?HOST\b|\$\{HOST:?-0\.0\.0\.0/g;

const uses = (command: string, variable: string) => new RegExp(`\\$\\{?${variable}\\b`).test(command);

/**
 * The variables that tell an image where to listen, without those that the user sets. Marathon gives them the agent's name and port, at
 * which nothing arrives inside a container with its own network.
 *
 * @param portIndex the entry of `container.portMappings` that gets the requests
 */
export function listeningVariables(settings: MarathonApplicationSettings, portIndex: number): Record<string, string> {
  const { container, cmd = "", args = [], healthChecks = [], env, secretEnv, envSecrets } = settings;
  const mapping = container?.portMappings?.[portIndex];
  if (container?.docker === undefined || mapping === undefined) {
    return {};
  }

  const own = { ...env, ...secretEnv, ...envSecrets };
  const command = [cmd, args].flat().join(" ");
  const checks = healthChecks.map((check) => check.command ?? "").join(" ");

  // Such commands were written for Marathon. They announce the agent's address, or check the task through it.
  const needsAgent = uses(command.replace(LISTENS_ON_HOST, ""), "HOST") || (uses(checks, "HOST") && uses(checks, "PORT\\w+"));
  if (needsAgent && !("HOST" in own)) {
    return {};
  }

  const variables: Record<string, string> = { HOST: "0.0.0.0" };
  // With 0, the container has the same port as its agent.
  if (mapping.containerPort) {
    const port = String(mapping.containerPort);
    variables.PORT = port;

    // A command that also names the container's port listens there, and needs the agent's port for something else.
    const namesPort = uses(command, "PORT") || command.split(/\D+/).includes(port);
    const indexed = `PORT${portIndex}`;
    if (uses(command, indexed) ? !namesPort : uses(checks, indexed)) {
      variables[indexed] = port;
    }
  }
  return Object.fromEntries(Object.entries(variables).filter(([name]) => !(name in own)));
}
