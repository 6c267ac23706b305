import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { Annotations } from "../../core/terraform";
import { warn } from "../../core/warnings";
import { isUnresolved } from "../../machine/unresolved";
import { IClusterNetwork } from "../../network/cluster-network";
import { sharedPtrRecords } from "../../network/dns/shared-ptr-records";
import { INodes } from "../../nodes/nodes";
import { metadataFirewall } from "../security/local-firewall";
import { ClosedCluster } from "./closed-cluster";
import { ClusterSecrets } from "./cluster-secrets";
import { orOpenCluster } from "./open-choice";

/** The systemd of Ubuntu 22.04. Older systems have neither nftables nor a ZooKeeper with quorum authentication. */
const SYSTEMD_SINCE = 249;

/** Rejects machines that cannot be part of a hardened cluster. */
function checkClosedMachines(scope: Construct, nodes: INodes, { isEnforced }: ClosedCluster): void {
  const { operatingSystem, node } = nodes;
  const { access, aws, networkContext, scaling } = nodes._machines;
  const { domainName } = networkContext;
  const { path } = scope.node;
  if (aws === undefined) {
    throw new ConfigurationError(path, {
      what: "nodes of a hardened cluster must be AWS machines of this library, which have their own roles and PTR records",
      got: node.path,
      fix: orOpenCluster("use a NodeGroup or a NodePool"),
    });
  }
  if (operatingSystem._facts.systemdVersion < SYSTEMD_SINCE) {
    throw new ConfigurationError(path, {
      what: "operatingSystem of a hardened cluster must be Debian 12, or Ubuntu 22.04 or later",
      got: operatingSystem.toString(),
      fix: orOpenCluster("use one of these"),
    });
  }
  // Clients reject wildcard certificates for a domain with one label.
  if (isUnresolved(domainName) || !domainName.includes(".")) {
    throw new ConfigurationError(path, {
      what: "domainName of a hardened cluster's network must be a literal name with a dot, because certificates contain it",
      got: domainName,
      fix: orOpenCluster("use a name such as mesos.example.internal"),
    });
  }
  if (!isEnforced && access === undefined && scaling === undefined) {
    warn(
      scope,
      "security-step-without-access",
      `the step of security does not reach ${node.path} without \`access\`; set it, or replace the instances before the next step`,
    );
  }
}

/** Checks the machines of agents. Those of an open cluster must not have the role of a hardened cluster's services either. */
export function checkAgentMachines(scope: Construct, nodes: INodes, closed: ClosedCluster | undefined): void {
  claimRole(scope, nodes, "agents");
  if (closed === undefined) {
    return;
  }
  checkClosedMachines(scope, nodes, closed);
  const { aws, scaling } = nodes._machines;
  if (aws !== undefined && scaling !== undefined) {
    checkLiteralZones(scope.node.path, aws.network);
  }
  const profile = nodes._machines.userInstanceProfile;
  if (profile !== undefined) {
    Annotations.of(scope).addInfo(
      `the role of the instance profile ${profile} must deny all other secrets of the hardened cluster; AmazonSSMManagedInstanceCore allows every parameter`,
    );
  }
}

/** Machines of an autoscaling pool have no PTR records of their own. In a hardened cluster, they need the network's wildcard records. */
export function createWildcardPtrRecords({ _machines: machines }: INodes, closed: ClosedCluster | undefined): void {
  if (closed !== undefined && machines.aws !== undefined && machines.scaling !== undefined) {
    machines.startAfter([sharedPtrRecords(machines.aws.network)]);
  }
}

function checkLiteralZones(path: string, { availabilityZones }: IClusterNetwork): void {
  if (isUnresolved(availabilityZones[0])) {
    throw new ConfigurationError(path, {
      what: "scaling in a hardened cluster needs literal availabilityZones, because the certificates contain their region",
      fix: orOpenCluster("write them out in the network, use a fixed pool"),
    });
  }
}

/** Checks the machines of a component with secrets. No agent can have their IAM role. */
export function keepApartFromAgents(scope: Construct, nodes: INodes, closed: ClosedCluster): void {
  checkClosedMachines(scope, nodes, closed);
  claimRole(scope, nodes, "services");
}

function claimRole(scope: Construct, nodes: INodes, kind: "agents" | "services"): void {
  const { node } = scope;
  const { roleUsers } = ClusterSecrets.of(scope);
  const machines = nodes._machines.whole;
  for (const role of [machines, nodes._machines.userInstanceProfile ?? machines]) {
    const users = { [kind]: node.path, ...roleUsers.get(role) };
    roleUsers.set(role, users);
    const { agents, services } = users;
    if (agents !== undefined && services !== undefined) {
      const reason = `or ${agents} could read the secrets of ${services}`;
      throw new ConfigurationError(
        node.path,
        role === machines
          ? {
              what: `a hardened cluster requires dedicated machines for agents, ${reason} through the machines' role`,
              got: nodes.node.path,
              fix: orOpenCluster("give the pool a `size` in place of `nodes`"),
            }
          : {
              what: `a hardened cluster requires a separate instanceProfileName for agents, ${reason}`,
              got: role,
              fix: orOpenCluster("create a separate profile for the agents"),
            },
      );
    }
  }
}

/** Keeps unprivileged services from using the IAM role of their machines. */
export function hideRoleFromServices(scope: Construct, nodes: INodes): void {
  const role = { name: scope.node.path, configure: () => metadataFirewall(nodes.operatingSystem) };
  nodes._machines.add({ role });
}
