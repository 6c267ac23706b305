import { MarathonApplicationSettings } from "../marathon";

/**
 * The variables that tell an image where to listen, without those that the user sets. Marathon gives them the agent's name and port, at
 * which nothing arrives inside a container with its own network.
 *
 * @param portIndex the entry of `container.portMappings` that gets the requests
 */
export function listeningVariables(settings: MarathonApplicationSettings, portIndex: number): Record<string, string> {
  const { container, cmd = "", args = [], env, secretEnv, envSecrets } = settings;
  const mapping = container?.portMappings?.[portIndex];
  if (container?.docker === undefined || mapping === undefined) {
    return {};
  }

  const own = { ...env, ...secretEnv, ...envSecrets };
  const command = [cmd, args].flat().join(" ");
  const uses = (variable: string) => new RegExp(`\\$\\{?${variable}\\b`).test(command);

  // Such a command was written for Marathon, and announces the agent's address to others.
  if (uses("HOST") && !("HOST" in own)) {
    return {};
  }

  const variables: Record<string, string> = { HOST: "0.0.0.0" };
  // With 0, the container has the same port as its agent.
  if (mapping.containerPort) {
    const port = String(mapping.containerPort);
    variables.PORT = port;

    // A command that also names the container's port listens there, and needs the agent's port for something else.
    const namesPort = uses("PORT") || command.split(/\D+/).includes(port);
    if (uses(`PORT${portIndex}`) && !namesPort) {
      variables[`PORT${portIndex}`] = port;
    }
  }
  return Object.fromEntries(Object.entries(variables).filter(([name]) => !(name in own)));
}
