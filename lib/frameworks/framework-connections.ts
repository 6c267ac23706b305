import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { TerraformStack } from "../core/terraform";
import { registerUnique } from "../core/unique-keys";
import { warn } from "../core/warnings";
import { checkFrameworkRegistration } from "../mesos/acls/registration";
import { IMesosMasters, IMesosAgentPool } from "../mesos/cluster";
import { checkFrameworkRole, warnAboutOneSidedTls } from "../mesos/cluster-checks";
import { ClusterServices } from "../mesos/cluster-services";
import { warnAboutMachines } from "../mesos/machine-warnings";
import { LibprocessTls } from "../mesos/security/libprocess-tls";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { clientConnection } from "../mesos/security/security-model";
import { ConnectionRule } from "../network/security-groups/connection-rule";
import { Connections } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { INodes } from "../nodes/nodes";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { FrameworkCluster } from "./framework-model";

/** What a framework's cluster must know about it. */
export interface FrameworkRegistration {
  /** Name in descriptions of security group rules, such as `Marathon`. */
  readonly what: string;
  readonly nodes: INodes;
  readonly connections: Connections;
  readonly masters: IMesosMasters;
  readonly frameworkName: string;
  /** Role that the framework registers with. */
  readonly role: string;
  /** Whether the masters deny the role to all other principals. */
  readonly isExclusive?: boolean;
  /** Credential for the masters. */
  readonly authentication?: MesosCredential;
  /** Whether `adoptedSettings` have its principal, which the library does not check. */
  readonly hasKeptLogin?: boolean;
  /** Whether `adoptedSettings` decide about its TLS. */
  readonly hasKeptTls?: boolean;
  /** Ensembles that the framework connects to, for the leading master and for its own state. */
  readonly zooKeepers: readonly IZooKeeperEnsemble[];
  /** Port that masters and agents connect to. Frameworks that use only HTTP have none. */
  readonly libprocessPort?: number;
  /** Machines of a scheduler that may need messages from its executors, which agents send to `libprocessPort`. */
  readonly receivesMessagesOn?: INodes;
}

/** Registers the name and the credential of a framework, and opens the ports between it and its cluster. */
export function registerFramework(scope: Construct, framework: FrameworkRegistration): void {
  const { what, connections, masters, frameworkName, role, authentication, zooKeepers, libprocessPort } = framework;
  // Clusters in separate VPCs can have the same host names.
  const holder = registerUnique(scope, "framework", masters.zooKeeper.network?.zoneId ?? "", masters.zkUrl, frameworkName);
  if (holder !== undefined) {
    throw new ConfigurationError(scope.node.path, {
      what: `frameworkName must be unique, and ${holder} has the same name`,
      got: frameworkName,
      fix: "rename one of them",
    });
  }

  checkFrameworkRole(scope.node.path, masters, role);
  const { acls, authentication: ofMasters } = masters._security;
  if (masters._security.hasFrameworkFlag === true && authentication === undefined && framework.hasKeptLogin !== true) {
    throw new ConfigurationError(scope.node.path, {
      what: `authentication is required by flags.authenticateFrameworks of the masters ${masters.node.path}`,
      fix: "set it to a principal and a secret from their credentials",
    });
  }
  ofMasters.addFramework(scope.node.path, authentication);
  const principal = authentication?.principal;
  masters._security.frameworkRoles.add({ path: scope.node.path, role, principal, isExclusive: framework.isExclusive }, acls);
  if (acls !== undefined && framework.hasKeptLogin !== true) {
    checkFrameworkRegistration(scope.node.path, acls, { principal, role });
  }

  warnAboutMachines(scope, framework.nodes, masters);
  ClusterServices.of(masters).add({ construct: scope, nodes: framework.nodes, connections });

  const allow = (from: Connections, to: Connections, port: number, description: string, ruleScope = scope) =>
    ConnectionRule.between(ruleScope, { from, to, port: Port.tcp(port), description });
  for (const zooKeeper of new Set(zooKeepers)) {
    allow(connections, zooKeeper.connections, zooKeeper.clientPort, `${what} to ZooKeeper`);
  }
  allow(connections, masters.connections, masters.port, `${what} to Mesos masters`);
  if (libprocessPort === undefined) {
    return;
  }

  if (framework.hasKeptTls !== true) {
    warnAboutOneSidedTls(scope, masters);
  }
  allow(masters.connections, connections, libprocessPort, `Mesos masters to ${what}`);

  // Tasks share their agent's security group, and the scheduler's driver aborts on an error message from any sender.
  const isClosed = masters._security.closed?.isEnforced === true;
  const { receivesMessagesOn: nodes } = framework;
  if (isClosed && nodes === undefined) {
    return;
  }
  masters._pools.forEach(scope, (ruleScope, pool) => {
    allow(pool.connections, connections, libprocessPort, `Mesos agents to ${what}`, ruleScope);
    if (isClosed && nodes !== undefined) {
      guardFromTasks(scope, { masters, pool, nodes }, libprocessPort);
    }
  });
}

/** Adds a port to the firewall of a pool. Addresses from a third stack could make the stacks depend on each other. */
function guardFromTasks(
  scope: Construct,
  { masters, pool, nodes }: { masters: IMesosMasters; pool: IMesosAgentPool; nodes: INodes },
  port: number,
): void {
  const isKnown = [pool, masters].some((construct) => TerraformStack.of(construct) === TerraformStack.of(nodes));
  if (pool._facts !== undefined && isKnown) {
    pool._facts.guardedPorts.push({ port, addresses: nodes._machines.privateIps });
    pool._nodes?._machines.refresh();
    return;
  }
  warn(
    scope,
    "unguarded-scheduler-port",
    `tasks of ${pool.node.path} can connect to libprocessPort and stop the scheduler, because these agents are imported or in a different stack; ` +
      "put both into one stack, or use the scheduler HTTP API",
  );
}

/** Returns what the model of a framework needs to know about its masters, and about the ensemble with its state. */
export function frameworkCluster(masters: IMesosMasters, zooKeeper = masters.zooKeeper): FrameworkCluster {
  return {
    connectString: zooKeeper.connectString,
    masters: clientConnection(masters.zkUrl, masters._security),
    taskUser: masters._security.taskUser,
    mesosVersion: masters._facts?.packages.mesosVersion,
  };
}

/** Returns the TLS settings of libprocess for frameworks of these masters. */
export function libprocessTls({ _security: { tls }, _facts }: IMesosMasters): LibprocessTls | undefined {
  return tls === undefined ? undefined : { tls, build: _facts?.packages._build };
}
