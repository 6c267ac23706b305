import { WarningDetails } from "../../../core/warning-ids";
import { IMesosMasters } from "../../../mesos/cluster";
import { FileJson } from "../../../workloads/definitions/definition-file";
import { containersOf, textsOf } from "../../volumes/task-containers";

/**
 * Marathon accepts the virtual addresses of DC/OS, but only its network serves them. Existing hosts and imported masters can have that network.
 *
 * @param definition an application or a pod, as Marathon gets it
 */
export function dcosAddressWarning(subject: string, definition: FileJson, masters: IMesosMasters): WarningDetails | undefined {
  if (masters._nodes?._machines.isInAws !== true) {
    return undefined;
  }

  const { portDefinitions = [], container = {}, containers = [], networks = [], ipAddress } = definition;
  // Placement already checks the networks of Mesos' own containers.
  if (container.type === "DOCKER" && (networks[0]?.name ?? ipAddress?.networkName) === "dcos") {
    return {
      id: "dcos-address",
      what: `${subject} cannot start without the Docker network dcos, which only DC/OS creates`,
      fix: "set networks to [MarathonNetwork.bridge()], or create that network on the agents",
    };
  }

  const names = textsOf(containersOf(definition)).flatMap((text) => text.match(/(?<![\w.-])[\w.-]+\.thisdcos\.directory/g) ?? []);
  if (names.length > 0) {
    return {
      id: "dcos-address",
      what: `${subject} uses names that resolve only in DC/OS`,
      got: [...new Set(names)],
      fix: "give each server a route with tcpPort, and use its name in Traefik's domain",
    };
  }

  const ports: FileJson[] = [
    ...portDefinitions,
    ...(container.portMappings ?? container.docker?.portMappings ?? []),
    ...containers.flatMap(({ endpoints = [] }: FileJson) => endpoints),
  ];
  const label = ports.flatMap(({ labels = {} }) => Object.keys(labels)).find((name) => /^VIP_?\d+$/i.test(name));
  return label === undefined
    ? undefined
    : {
        id: "dcos-address",
        what: `the label ${label} on a port of ${subject} has no effect, because only DC/OS has virtual addresses`,
        fix: "remove it, and connect clients through an application's route with tcpPort",
      };
}
