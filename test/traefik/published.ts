import { TerraformStack } from "cdktf";
import {
  ClusterNetworkProps,
  ClusterSecurity,
  DockerEngine,
  MachineAccess,
  MarathonApplication,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  TraefikDiscovery,
  TraefikDiscoveryProps,
  ZooKeeperEnsemble,
} from "../../lib";
import { Options } from "../marathon/applications/applications";
import { deployed } from "../marathon/files/loading";
import { archive, LIBRARY } from "../marathon/marathons";
import { newNetwork, newStack } from "../support/cluster";

export const PUBLIC_HTTPS = { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABC" };

export type Application = Partial<Options> & { readonly id: string };

/** A cluster in two zones with applications, and then a Traefik, unless its properties are null. */
export function published(
  applications: readonly Application[],
  props: Partial<TraefikDiscoveryProps> | null = { publicHttps: PUBLIC_HTTPS },
  networkProps: Partial<ClusterNetworkProps> = {},
) {
  const stack = newStack();
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a", "eu-west-1b"], ...networkProps });
  const nodes = new NodeGroup(stack, "Nodes", {
    network,
    size: 1,
    hostnamePrefix: "master",
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, docker: DockerEngine.distribution() });
  const marathon = new MarathonService(stack, "Marathon", { masters, packages: archive(), nativeJavaLibrary: LIBRARY });
  applications.forEach((each, index) => new MarathonApplication(stack, `App${index}`, { marathon, cmd: "serve", ...each }));
  const traefik = props === null ? undefined : new TraefikDiscovery(stack, "Traefik", { marathon, domain: "marathon", ...props });
  return { stack, marathon, traefik };
}

/** What the deployment of an application sends to Marathon. */
export function definitionAt(
  stack: TerraformStack,
  index = 0,
): { readonly id: string; readonly labels?: Record<string, string> } {
  return deployed(stack, `App${index}`).definition;
}
