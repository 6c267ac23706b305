import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  Duration,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../lib";
import { SshAccess } from "../../test/e2e/machines/running-cluster";
import { mirror } from "../../test/e2e/machines/software/mirror";
import { newNetwork, newStack } from "../../test/support/cluster";
import { VendorRepository } from "../../test/support/machine";
import { INTERNET } from "../../test/support/machine/internet";

const VOTERS = ["node-1", "node-2", "node-3"];

export const MEMBERS = { ensemble: VOTERS, masters: VOTERS, agents: { "agents-0001": {}, "agents-0002": {}, "agents-0003": {} } };

/** Three machines with ZooKeeper and a master, and three agents. The setting is the value of the two flags in `by-hand.sh`. */
export function stackWith(vendor: VendorRepository) {
  return (minutes: number, { publicKey, access }: SshAccess): TerraformStack => {
    const stack = newStack();
    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const machines = {
      operatingSystem: OperatingSystem.DEBIAN_12,
      image: MachineImage.ami("ami-1"),
      keyName: new KeyPair(stack, "Operator", { keyName: "operator", publicKey }).keyName,
      sshCidrs: [`${INTERNET.operator}/32`],
      access,
    };
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), ...machines, size: 3, hostnamePrefix: "node" });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(256) });
    const value = Duration.minutes(minutes);
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper,
      packages,
      security: ClusterSecurity.open(),
      flags: { offerTimeout: value },
    });
    new MesosAgentPool(stack, "Agents", { masters, packages, ...machines, size: 3, flags: { gcDelay: value } });
    return stack;
  };
}
