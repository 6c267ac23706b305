import { ConfigurationError } from "../../core/errors";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { checkAvailable } from "../flags/mesos-build";
import { MesosResources } from "../resources/mesos-resources";
import { rangesOf, EPHEMERAL_PORTS } from "../resources/resource-model";

const ISOLATOR = "network/port_mapping";

/** Leaves 1024 ephemeral ports for the machine. */
const LAST_CONTAINER_PORT = EPHEMERAL_PORTS.end - 1024;

/** With port mapping, an agent starts only if its containers and its machine have separate ephemeral ports. */
export function portMappingFeature(
  { path, packages, service }: FeatureContext,
  isolation: readonly string[],
  resources: MesosResources | undefined,
): AgentFeature | undefined {
  if (!isolation.includes(ISOLATOR)) {
    return undefined;
  }
  checkAvailable(path, `the isolator ${ISOLATOR}`, { buildOption: "ENABLE_PORT_MAPPING_ISOLATOR" }, packages._build);
  const ends = (name: string) => rangesOf(resources?._checked(path) ?? [], name).map(({ end }) => end);
  const fix = 'use MesosResource.ranges("ephemeral_ports", [{ begin: 32768, end: 57343 }])';
  if (ends("ephemeral_ports").length === 0) {
    throw new ConfigurationError(path, { what: `resources must contain ephemeral_ports for the isolator ${ISOLATOR}`, fix });
  }
  const last = Math.max(EPHEMERAL_PORTS.begin - 1, ...ends("ephemeral_ports"), ...ends("ports"));
  if (last > LAST_CONTAINER_PORT) {
    throw new ConfigurationError(path, {
      what: `with the isolator ${ISOLATOR}, ports and ephemeral_ports in resources must end at ${LAST_CONTAINER_PORT} or below`,
      got: last,
      fix: "leave the higher ports to the machine",
    });
  }
  const file = "/etc/sysctl.d/60-mesos-port-mapping.conf";
  return {
    property: "isolators",
    configure: () => ({
      files: [{ path: file, content: `net.ipv4.ip_local_port_range = ${last + 1} ${EPHEMERAL_PORTS.end}\n` }],
      // The first boot and updates write the file after the system has read it.
      dropIns: [serviceDropIn(service, "port-mapping", { Service: { ExecStartPre: `/sbin/sysctl -p ${file}` } })],
    }),
  };
}
