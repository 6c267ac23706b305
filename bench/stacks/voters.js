const { AwsProvider } = require("@cdktf/provider-aws/lib/provider");
const mesos = require("../../build");

const DOMAIN = "mesos.example.internal";

/** Three machines with Systems Manager, in a new network. */
function votersInAws(stack) {
  new AwsProvider(stack, "aws", { region: "eu-west-1" });
  const network = new mesos.ClusterNetwork(stack, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
    domainName: DOMAIN,
  });
  return new mesos.NodeGroup(stack, "Nodes", { network, hostnamePrefix: "master", instanceType: "m6i.xlarge" });
}

/**
 * Hosts with SSH.
 *
 * @param {string} network the first two numbers of their addresses
 */
function existingHosts(stack, id, network, size) {
  return new mesos.ExistingHosts(stack, id, {
    operatingSystem: mesos.OperatingSystem.UBUNTU_24_04,
    domainName: DOMAIN,
    access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false, privateKeyPath: "~/.ssh/id_ed25519" }),
    hosts: Array.from({ length: size }, (_, index) => ({
      hostname: `${id}-${index + 1}`,
      address: `${network}.${Math.floor(index / 250)}.${(index % 250) + 1}`,
    })),
  });
}

/** ZooKeeper and the masters on the same machines. They are open, because existing hosts cannot be hardened. */
function mastersOn(stack, nodes) {
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  return new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security: mesos.ClusterSecurity.open() });
}

module.exports = { existingHosts, mastersOn, votersInAws };
