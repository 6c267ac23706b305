import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { Size } from "../core/size";
import { closedFramework } from "../frameworks/closed-framework";
import { libprocessTls, registerFramework } from "../frameworks/framework-connections";
import { registrationOf, withRegistration } from "../frameworks/registration";
import { clientConnection } from "../mesos/security/security-model";
import { guardJenkinsTls } from "../migrations/jenkins-tls";
import { checkSameVpc } from "../network/network-context";
import { Connections } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { resolveNodes } from "../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INamedNodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { JavaRuntime } from "../packages/java-runtime";
import { NativeJavaLibrary } from "../packages/native-java-library";
import { defaultAdministrator, loginOutput } from "./access/administrator";
import { javaForJenkins } from "./controller/java-for-jenkins";
import { checkYamlSources } from "./controller/jenkins-java-options";
import { JenkinsPackages } from "./controller/jenkins-packages";
import { jenkinsRole } from "./controller/jenkins-role";
import { JenkinsMesosProps } from "./jenkins-mesos-props";
import { JenkinsModel, resolveJenkins } from "./jenkins-model";
import { lockedPlugins } from "./plugins/locked-plugins";

/** What the properties of a Jenkins resolve to. */
export interface ResolvedJenkins {
  /** With the defaults of a hardened cluster. */
  readonly props: JenkinsMesosProps;
  readonly model: JenkinsModel;
  readonly packages: JenkinsPackages;
  readonly java: JavaRuntime;
  /** Undefined if the plugin uses the scheduler HTTP API. */
  readonly library?: NativeJavaLibrary;
}

export function createMachine(jenkins: Construct, props: JenkinsMesosProps): INamedNodes {
  const { path } = jenkins.node;
  const { masters } = props;
  const size = props.nodes === undefined ? 1 : undefined;
  const nodes = resolveNodes(jenkins, { ...props, size }, props.network ?? masters.network);
  checkSameVpc(path, "Jenkins", nodes._machines.network, "masters", masters.network);

  const { fqdns } = nodes;
  if (fqdns.length !== 1) {
    throw new ConfigurationError(path, {
      what: "nodes must have exactly one machine, because Jenkins has one controller",
      got: fqdns.length,
      fix: "use a NodeGroup with size: 1",
    });
  }
  return nodes;
}

export function resolveSettings(jenkins: Construct, nodes: INamedNodes, given: JenkinsMesosProps): ResolvedJenkins {
  const { path } = jenkins.node;
  const { operatingSystem, fqdns } = nodes;
  const { masters, packages = JenkinsPackages.stable() } = given;

  const closed = closedFramework(jenkins, masters, nodes, given.frameworkName ?? "jenkins");
  const { authentication = closed?.authentication, agentUser = closed?.taskUser } = given;
  const { administrator = defaultAdministrator(jenkins, masters) } = given;
  const props = { ...given, administrator, authentication, agentUser };

  const java = javaForJenkins(path, "java", packages.version, operatingSystem, props.java);
  const model = resolveJenkins(path, props, {
    jenkinsVersion: packages.version,
    lockedPlugins: lockedPlugins(jenkins, props, packages.version),
    fqdn: fqdns[0],
    masters: clientConnection(masters.zkUrl, masters._security),
    mesosVersion: masters._facts?.packages.mesosVersion,
    hasClusterTls: masters._security.tls !== undefined,
    agentJavaVersion: (props.agentJava ?? java).version,
  });
  checkYamlSources(path, model);
  guardJenkinsTls(jenkins, {
    hasDefaultTls: given.tls === undefined && model.tls !== undefined,
    areMastersHardenedByDefault: masters._security.isByDefault === true,
  });

  const library = model.cloud.plugin.isHttp
    ? undefined
    : (props.nativeJavaLibrary ?? NativeJavaLibrary._fromMasters(path, masters._facts?.packages));
  return { props, model, packages, java, library };
}

/** Registers the framework, and connects it to the cluster. */
export function registerAndConnectToCluster(
  jenkins: Construct,
  nodes: INamedNodes,
  connections: Connections,
  { model, props, library }: ResolvedJenkins,
): void {
  const { masters } = props;

  registerFramework(jenkins, {
    what: "Jenkins",
    nodes,
    connections,
    masters,
    frameworkName: model.cloud.frameworkName,
    role: model.cloud.role,
    authentication: model.authentication,
    zooKeepers: [masters.zooKeeper],
    libprocessPort: library === undefined ? undefined : model.libprocessPort,
  });
}

/** Lets operators reach the web interface. */
export function openPortToOperators(connections: Connections, { model, props }: ResolvedJenkins): void {
  const http = Port.tcp(model.httpPort);
  props.operatorCidrs?.forEach((cidr) => connections.allowFromCidr(cidr, http, "operators to Jenkins"));
}

/** Gives the machine the service and the volume for its home. */
export function installJenkins(
  jenkins: Construct,
  nodes: INamedNodes,
  connections: Connections,
  { model, props, packages, java, library }: ResolvedJenkins,
): ReadinessProbe {
  const { path } = jenkins.node;
  const { operatingSystem, _machines } = nodes;
  const { masters, authentication } = props;

  const installed = {
    operatingSystem,
    jenkins: packages._installOn(path, operatingSystem),
    java: java._installOn(path, operatingSystem, _machines.architecture),
    library: library?._installOn(path, operatingSystem),
    libprocessTls: libprocessTls(masters),
  };
  const role = jenkinsRole(path, installed, model);

  const isOnMasters = _machines.whole === masters._nodes?._machines.whole;
  _machines.add({
    role: isOnMasters ? withRegistration(role, registrationOf(model.cloud.role, authentication, masters._scheme)) : role,
    connections,
    volumes: [{ name: "jenkins", props: props.dataVolume ?? {}, defaultSize: Size.gibibytes(50) }],
    deletionProtection: () => masters._deletionProtection === true,
    connectsTo: [masters._nodes, masters.zooKeeper._nodes],
  });

  const readiness = new ReadinessProbe(jenkins, { nodes, role, service: "jenkins" });
  if (_machines.access !== undefined) {
    // A first boot has no health check, and an update skips that of a new registration. No apply may succeed without one.
    void readiness.dependable;
  }
  return readiness;
}

export function addJenkinsOutput(
  jenkins: Construct,
  nodes: INamedNodes,
  model: JenkinsModel,
  loadBalancerDnsName: string | undefined,
): ConnectCommands | undefined {
  const more = {
    ...(model.url === model.endpoint ? {} : { url: model.url }),
    ...(loadBalancerDnsName === undefined ? {} : { load_balancer: loadBalancerDnsName }),
    ...loginOutput(model, nodes),
  };
  return addOutput(jenkins, { nodes, endpoints: [model.endpoint], port: model.httpPort, more });
}
