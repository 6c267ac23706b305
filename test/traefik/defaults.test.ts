import { TerraformStack } from "cdktf";
import { MachineAccess, MesosCluster, SynthesizedCluster, TraefikDiscoveryProps } from "../../lib";
import { printedAtUpgrade } from "../marathon/default-clusters";
import { newNetwork, newStack, warningsWithId } from "../support/cluster";
import { published } from "./published";

const clientsOf = (stack: TerraformStack) =>
  SynthesizedCluster.fromStack(stack).edges.flatMap((edge) => /^(.*): clients of the applications$/.exec(edge)?.[1] ?? []);

describe("the private routes", () => {
  test("are open to a VPC that the library creates, unless clientCidrs is set", () => {
    expect(clientsOf(published([], {}).stack)).toEqual(["10.20.0.0/16 -> Traefik 80/tcp"]);
    expect(clientsOf(published([], { clientCidrs: ["10.9.0.0/16"] }).stack)).toEqual(["10.9.0.0/16 -> Traefik 80/tcp"]);
  });

  test("of a MesosCluster stay closed in a network that it has not created", () => {
    const stack = newStack();
    const cluster = new MesosCluster(stack, "Cluster", { name: "a", trial: true, network: newNetwork(stack) });
    cluster.addApplication("Web", { cmd: "serve $PORT0", healthCheckPath: "/" });

    expect(clientsOf(stack)).toEqual([]);
    expect(warningsWithId(stack, "traefik-without-clients")).toHaveLength(1);
  });
});

describe("the first plan of a stack from 0.6.0", () => {
  const VERSION = 'binary: { version: "1.7.33" }';

  test.each<[Partial<TraefikDiscoveryProps>, string[]]>([
    [{}, ["clientCidrs: []", VERSION]],
    [{ clientCidrs: [], binary: {} }, [VERSION]],
    [{ clientCidrs: [], binary: { version: "1.7.33" } }, []],
    [{ clientCidrs: [], binary: { version: "2.11" } }, []],
    [{ clientCidrs: [], tcpPorts: [5432] }, []],
  ])("with %j prints %j", (props, properties) => {
    const { stack } = published([], { access: MachineAccess.systemsManager(), ...props });
    expect(printedAtUpgrade(stack).Traefik ?? []).toEqual(properties);
  });

  test("prints nothing for the Traefik and the Jenkins of a MesosCluster", () => {
    const stack = newStack();
    new MesosCluster(stack, "Cluster", { name: "a", trial: true }).addJenkins("Jenkins");
    expect(printedAtUpgrade(stack)).toEqual({});
  });
});
