import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { MachineRole } from "../machine/machine-fragment";
import { IMesosMasters } from "../mesos/cluster";
import { registerZkPath } from "../mesos/cluster-checks";
import { ConnectionRule } from "../network/connection-rule";
import { Connections } from "../network/connections";
import { checkSameVpc } from "../network/network-context";
import { Port } from "../network/port";
import { componentConnections, machineOptionsIn, resolveNodes } from "../nodes/component-nodes";
import { INodes } from "../nodes/nodes";
import { DcosInstaller } from "../packages/dcos-installer";
import { InstalledJava, JavaRuntime } from "../packages/java-runtime";
import { hasJavaBindings, InstalledLibrary, NativeJavaLibrary } from "../packages/native-java-library";
import { warnAboutDiscontinuedRepository } from "../packages/package-repository";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { libprocessTls, registerFramework, zkConnection } from "./framework-connections";
import { FrameworkCluster, FrameworkModel } from "./framework-model";
import { FrameworkProps } from "./framework-props";
import { FrameworkSoftware } from "./framework-role";
import { registrationOf, withRegistration } from "./registration";

/** A framework on the JVM that keeps its state in ZooKeeper. */
export interface StatefulFrameworkProps extends FrameworkProps {
  readonly zooKeeper?: IZooKeeperEnsemble;
}

export interface FrameworkConnectionProps {
  /** Name in descriptions, such as `Marathon`. */
  readonly what: string;
  readonly model: FrameworkModel & { readonly zkPath: string; readonly zkUrl: string };
  /** Role that the framework registers with. The default `*` has all unreserved resources. */
  readonly role?: string;
  /** Ports of the API, for other instances and for operators. */
  readonly ports: readonly number[];
}

/** The machines, the connections, and the cluster of a framework. */
export class FrameworkDeployment {
  public readonly nodes: INodes;
  public readonly cluster: FrameworkCluster;
  public readonly installer: DcosInstaller;

  private readonly masters: IMesosMasters;
  private readonly zooKeeper: IZooKeeperEnsemble;
  private registration?: string;

  public constructor(
    private readonly scope: Construct,
    private readonly props: StatefulFrameworkProps,
  ) {
    const { path } = scope.node;
    const { masters } = props;
    this.masters = masters;
    this.zooKeeper = props.zooKeeper ?? masters.zooKeeper;
    this.nodes = frameworkNodes(scope, props);
    checkSameVpc(path, "instances", this.nodes._machines.networkContext.network, "masters", masters.network);
    checkSameVpc(path, "instances", this.nodes._machines.networkContext.network, "ensemble", this.zooKeeper.network);
    this.installer = new DcosInstaller(path, props.dcosInstallerUrl);
    this.cluster = {
      connectString: this.zooKeeper.connectString,
      masters: zkConnection(masters),
      taskUser: masters._security.taskUser,
      mesosVersion: masters._packages?.mesosVersion,
    };
  }

  /** Creates the framework's security group, with rules for the cluster, its instances, and operators. */
  public connect({ what, model, role = "*", ports }: FrameworkConnectionProps): Connections {
    const { scope, props, masters, nodes } = this;
    const connections = componentConnections(scope, nodes, what, props.securityGroupId);
    registerFramework(scope, {
      what,
      connections,
      masters,
      frameworkName: model.frameworkName,
      role,
      authentication: model.authentication,
      zooKeepers: [masters.zooKeeper, this.zooKeeper],
      libprocessPort: model.libprocessPort,
    });
    if (
      masters._security.closed?.isEnforced === true &&
      nodes._machines.whole === masters._nodes?._machines.whole &&
      nodes._machines.access !== undefined
    ) {
      this.registration = registrationOf(role, model.authentication);
    }
    registerZkPath(scope, this.zooKeeper, model.zkUrl, model.zkPath);
    for (const port of ports.map(Port.tcp)) {
      ConnectionRule.withinGroup(scope, connections, port, `${what} instances to their leader`);
      props.operatorCidrs?.forEach((cidr) => connections.allowFromCidr(cidr, port, `operators to ${what}`));
    }
    return connections;
  }

  /** Whether rolling updates skip the health check of a new credential, so that `ready` must always follow them. */
  public get needsReadyStep(): boolean {
    return this.registration !== undefined;
  }

  /** Installs the framework on the machines. Returns its role on a machine. */
  public install(connections: Connections, role: (software: FrameworkSoftware) => MachineRole): MachineRole {
    const { scope, props, masters, nodes } = this;
    const { operatingSystem } = nodes;
    const installed = role({
      operatingSystem,
      library: this.library(),
      java: this.java(),
      libprocessTls: libprocessTls(masters),
    });
    if (props.dcosInstallerUrl !== undefined && !this.installer.isUsed) {
      throw new ConfigurationError(scope.node.path, {
        what: "dcosInstallerUrl has no effect, because the program, libmesos, and Java all have other sources",
        got: props.dcosInstallerUrl,
        fix: "remove it",
      });
    }
    nodes._machines.add({
      role: this.registration === undefined ? installed : withRegistration(installed, this.registration),
      serialUpdates: `instances of ${scope.node.id}`,
      connections,
      connectsTo: [masters, this.zooKeeper, masters.zooKeeper].map(({ _nodes }) => _nodes),
    });
    // The masters warn about their own packages.
    if (props.nativeJavaLibrary !== undefined) {
      warnAboutDiscontinuedRepository(scope, props.nativeJavaLibrary, this.nodes.operatingSystem);
    }
    return installed;
  }

  private library(): InstalledLibrary {
    const { scope, props, masters, nodes } = this;
    const { _packages: packages } = masters;
    const library =
      props.nativeJavaLibrary ??
      (packages !== undefined && hasJavaBindings(packages) ? NativeJavaLibrary.packages(packages) : undefined);
    return library?._installOn(scope.node.path, nodes.operatingSystem) ?? this.installer.library(nodes._machines.architecture);
  }

  private java(): InstalledJava {
    const { scope, props, nodes } = this;
    const { architecture } = nodes._machines;
    const java = props.java ?? (nodes.operatingSystem._facts.javaVersions.includes(8) ? JavaRuntime.distribution(8) : undefined);
    return java?._installOn(scope.node.path, nodes.operatingSystem, architecture) ?? this.installer.java(architecture);
  }
}

/** Returns the machines of a framework: `nodes`, dedicated machines, or the machines of the masters. */
export function frameworkNodes(scope: Construct, props: FrameworkProps): INodes {
  const { masters, nodes, size } = props;
  const mastersNodes = masters._nodes;
  if (nodes !== undefined || size !== undefined || mastersNodes === undefined) {
    return resolveNodes(scope, nodes === undefined ? { ...props, size: size ?? 1 } : props, props.network ?? masters.network);
  }
  const given = machineOptionsIn(props);
  if (given.length > 0) {
    throw new ConfigurationError(scope.node.path, {
      what: "options of machines require dedicated machines, and this framework runs on the machines of the masters",
      got: given.join(", "),
      fix: "set `size` for dedicated machines, or set the options on the nodes of the masters",
    });
  }
  return mastersNodes;
}
