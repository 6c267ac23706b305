import { WarningDetails } from "../core/warning-ids";
import { IMesosMasters } from "../mesos/cluster";

/** What the tasks of an application, a pod, or a job expect from their network. */
export interface NetworkUse {
  readonly subject: string;
  /** Only for the Docker engine. Placement already checks the networks of Mesos' own containers. */
  readonly dockerNetwork?: string;
  /** The class with which users choose a network. */
  readonly networkClass: "MarathonNetwork" | "MetronomeNetwork";
  /** The commands and the values of the variables. */
  readonly texts: readonly string[];
}

/** Existing hosts and imported masters can have the network of DC/OS. */
export function lacksDcosNetwork(masters: IMesosMasters): boolean {
  return masters._nodes?._machines.isInAws === true;
}

/** Warns about a network or names that only DC/OS has. */
export function dcosNetworkWarning(masters: IMesosMasters, use: NetworkUse): WarningDetails | undefined {
  const { subject, dockerNetwork, networkClass, texts } = use;
  if (!lacksDcosNetwork(masters)) {
    return undefined;
  }

  if (dockerNetwork === "dcos") {
    return {
      id: "dcos-address",
      what: `${subject} cannot start without the Docker network dcos, which only DC/OS creates`,
      fix: `set networks to [${networkClass}.bridge()], or create that network on the agents`,
    };
  }

  const names = texts.flatMap((text) => text.match(/(?<![\w.-])[\w.-]+\.thisdcos\.directory/g) ?? []);
  return names.length === 0
    ? undefined
    : {
        id: "dcos-address",
        what: `${subject} uses names that resolve only in DC/OS`,
        got: [...new Set(names)],
        fix: "give each server a route with tcpPort, and use its name in Traefik's domain",
      };
}
