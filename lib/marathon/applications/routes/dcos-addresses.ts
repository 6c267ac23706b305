import { WarningDetails } from "../../../core/warning-ids";
import { IMesosMasters } from "../../../mesos/cluster";
import { dcosNetworkWarning, lacksDcosNetwork } from "../../../workloads/dcos-network";
import { FileJson } from "../../../workloads/definitions/definition-file";
import { containersOf, textsOf } from "../../volumes/task-containers";

/**
 * Marathon accepts the virtual addresses of DC/OS, but only its network serves them.
 *
 * @param definition an application or a pod, as Marathon gets it
 */
export function dcosAddressWarning(subject: string, definition: FileJson, masters: IMesosMasters): WarningDetails | undefined {
  const { portDefinitions = [], container = {}, containers = [], networks = [], ipAddress } = definition;
  const warning = dcosNetworkWarning(masters, {
    subject,
    dockerNetwork: container.type === "DOCKER" ? (networks[0]?.name ?? ipAddress?.networkName) : undefined,
    networkClass: "MarathonNetwork",
    texts: textsOf(containersOf(definition)),
  });
  if (warning !== undefined || !lacksDcosNetwork(masters)) {
    return warning;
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
