import { NodePool, Size } from "../../lib";
import { ComponentSecurityGroup } from "../../lib/network/security-groups/component-security-group";
import { newNetwork, newStack, NO_ACCESS } from "../support/cluster";

export function pool(props: object = {}) {
  const stack = newStack();
  const nodes = new NodePool(stack, "Agents", { network: newNetwork(stack), size: 3, ...NO_ACCESS, ...props });
  const { connections } = new ComponentSecurityGroup(nodes, "Role", {
    networkContext: nodes._machines.networkContext,
    name: "role",
    description: "role",
  });
  nodes._machines.add({
    connectsTo: [],
    role: {
      name: "role",
      configure: (machine) => ({
        files: [{ path: "/name", content: `${machine.fqdn} ${machine.privateIp}` }],
        volumes: [{ name: "data", mountPoint: "/data", mode: "0755", owner: "root", before: "x" }],
      }),
    },
    connections,
    volumes: [{ name: "mesos-agent", roleName: "data", props: {}, defaultSize: Size.gibibytes(50) }],
  });
  return { stack, nodes };
}
