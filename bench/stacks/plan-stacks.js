const { DataAwsAmi } = require("@cdktf/provider-aws/lib/data-aws-ami");
const { EbsVolume } = require("@cdktf/provider-aws/lib/ebs-volume");
const { Instance } = require("@cdktf/provider-aws/lib/instance");
const { NetworkInterface } = require("@cdktf/provider-aws/lib/network-interface");
const { Route53Record } = require("@cdktf/provider-aws/lib/route53-record");
const { Route53Zone } = require("@cdktf/provider-aws/lib/route53-zone");
const { VolumeAttachment } = require("@cdktf/provider-aws/lib/volume-attachment");
const { Resource } = require("@cdktf/provider-null/lib/resource");
const { Fn, TerraformStack } = require("cdktf");
const mesos = require("../../build");
const { existingHosts, mastersOn, votersInAws } = require("./voters");

/** Ways to add agents to three voters. */
const AGENTS = {
  pool(stack, size) {
    const masters = mastersOn(stack, votersInAws(stack));
    new mesos.MesosAgentPool(stack, "Agents", { masters, size });
  },
  hosts(stack, size) {
    const masters = mastersOn(stack, existingHosts(stack, "master", "10.1", 3));
    new mesos.MesosAgentPool(stack, "Agents", { masters, nodes: existingHosts(stack, "agent", "10.2", size) });
  },
  /** The baseline has the same seven resources for each agent. Its scripts have one line, and it neither drains nor has batches. */
  loop(stack, size) {
    const nodes = votersInAws(stack);
    mastersOn(stack, nodes);
    const image = stack.node.findAll().find((construct) => construct instanceof DataAwsAmi);
    const reverseZone = new Route53Zone(stack, "reverse", { name: "10.in-addr.arpa" });
    for (let number = 1; number <= size; number++) {
      addAgent(stack, number, { network: nodes.network, image, reverseZone });
    }
  },
};

function addAgent(stack, number, { network, image, reverseZone }) {
  const [name, zone] = [`agent-${number}`, number % network.subnetIds.length];
  const fqdn = `${name}.${network.domainName}`;
  const tags = { Name: fqdn };
  const { id: networkInterfaceId, privateIp } = new NetworkInterface(stack, `${name}-interface`, {
    subnetId: network.subnetIds[zone],
    tags,
  });
  const reverseName = `${Fn.join(".", Fn.reverse(Fn.split(".", privateIp)))}.in-addr.arpa`;
  const records = [
    { zoneId: network.zoneId, type: "A", name: fqdn, records: [privateIp] },
    { zoneId: reverseZone.zoneId, type: "PTR", name: reverseName, records: [fqdn] },
  ].map((record) => new Route53Record(stack, `${name}-${record.type}`, { ...record, ttl: 60 }));
  const volume = new EbsVolume(stack, `${name}-volume`, { availabilityZone: network.availabilityZones[zone], size: 50, tags });
  const instance = new Instance(stack, `${name}-instance`, {
    ami: image.id,
    instanceType: "t3.medium",
    primaryNetworkInterface: { networkInterfaceId },
    rootBlockDevice: { volumeSize: 20, tags },
    userData: `#!/bin/sh\nset-up-agent ${fqdn} ${privateIp} ${volume.id}\n`,
    tags,
    dependsOn: records,
  });
  const attachment = new VolumeAttachment(stack, `${name}-attachment`, {
    deviceName: "/dev/sdl",
    instanceId: instance.id,
    volumeId: volume.id,
  });
  new Resource(stack, `${name}-update`, {
    triggers: { instance: instance.id },
    dependsOn: [attachment],
    provisioners: [{ type: "local-exec", command: `update-agent ${instance.id}` }],
  });
}

/**
 * Returns the class of a stack with three voters and some agents.
 *
 * @param {keyof typeof AGENTS} kind
 * @param {number} size
 */
function planStack(kind, size) {
  return class extends TerraformStack {
    constructor(scope, id) {
      super(scope, id);
      AGENTS[kind](this, size);
    }
  };
}

module.exports = { planStack };
