import { Construct } from "constructs";
import { ref, Token } from "../../core/terraform";
import { MachineFacts, placeholder } from "../../machine/placeholders";
import { IClusterNetwork } from "../../network/cluster-network";
import { sharedPtrName } from "../../network/dns/shared-ptr-records";
import { regionOf } from "../aws/location";

/** cloud-init fills in these placeholders at boot, because all machines have the same user data. */
export const BOOT_VALUES: Readonly<Record<string, string>> = {
  private_ip: "{{ ds.meta_data.local_ipv4 }}",
  // EC2's `local-hostname` can have the domain of the DHCP options, in which it has no record.
  hostname: "ip-{{ ds.meta_data.local_ipv4 | replace('.', '-') }}",
  zone: "{{ v1.availability_zone }}",
};

/** The machines have EC2's names, such as ip-10-20-0-5.eu-west-1.compute.internal, which resolve without records. */
export function scalingFacts(nodes: Construct, network: IClusterNetwork, prefix: string): Required<MachineFacts> {
  const hostname = placeholder("hostname");
  const domainName = ec2Domain(nodes, network);
  return {
    hostname,
    fqdn: `${hostname}.${domainName}`,
    privateIp: placeholder("private_ip"),
    shared: { name: `${prefix}.${network.domainName}`, ptrName: sharedPtrName(network), domainName },
  };
}

function ec2Domain(nodes: Construct, { availabilityZones: [zone] }: IClusterNetwork): string {
  const region = /^[a-z]+(-[a-z]+)+-\d+/.exec(zone)?.[0];
  if (region !== undefined) {
    return region === "us-east-1" ? "ec2.internal" : `${region}.compute.internal`;
  }
  return Token.asString(ref(`replace(format("%s.compute.internal", ${regionOf(nodes)}), "us-east-1.compute", "ec2")`));
}
