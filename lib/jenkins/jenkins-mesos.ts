import { Construct, IConstruct } from "constructs";
import { checkLater } from "../core/check-later";
import { checkProperties } from "../core/check-properties";
import { ConfigurationError } from "../core/errors";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { Size } from "../core/size";
import { ITerraformDependable } from "../core/terraform";
import { warn } from "../core/warnings";
import { closedFramework } from "../frameworks/closed-framework";
import { libprocessTls, registerFramework } from "../frameworks/framework-connections";
import { registrationOf, withRegistration } from "../frameworks/registration";
import { Secret } from "../machine/secret";
import { IMesosAgentPool, IMesosMasters } from "../mesos/cluster";
import { clientConnection } from "../mesos/security/security-model";
import { ConnectionRule } from "../network/connection-rule";
import { Connections, ConnectionsAttributes, IConnectable } from "../network/connections";
import { checkSameVpc } from "../network/network-context";
import { Port } from "../network/port";
import { componentConnections, resolveNodes } from "../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INamedNodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { NativeJavaLibrary } from "../packages/native-java-library";
import { warnAboutDiscontinuedRepository } from "../packages/package-repository";
import { javaOptsWarnings } from "../settings/overridden-options";
import { refusedUser } from "../workloads/placement-checks";
import { closedPortWarnings } from "../workloads/tcp-servers";
import { administratorPassword, loginOutput } from "./administrator";
import { agentMachineRole } from "./agent-machine-role";
import { blockedPorts } from "./blocked-ports";
import { configurationWarnings } from "./casc/warnings";
import { gitPortWarnings } from "./git-ports";
import { javaForJenkins } from "./java-for-jenkins";
import { createEntrance } from "./jenkins-entrance";
import { checkYamlSources, managedOptions } from "./jenkins-java-options";
import { JenkinsMesosProps } from "./jenkins-mesos-props";
import { JenkinsModel, resolveJenkins } from "./jenkins-model";
import { JenkinsPackages } from "./jenkins-packages";
import { isAtLeast } from "./jenkins-plugins";
import { jenkinsRole } from "./jenkins-role";
import { lockedPlugins } from "./locked-plugins";
import { checkJenkinsSettings } from "./pass-through";
import { plainHttpWarning } from "./server-tls";
import {
  ecrWarnings,
  firewallWarnings,
  roleWarnings,
  sharedSecretsWarnings,
  templateWarnings,
  unplacedTemplates,
} from "./template-placement";

/** A Jenkins that this library defines or imports. */
export interface IJenkinsMesos extends IConstruct, IConnectable {
  /** URL of the web UI and the API, such as `http://jenkins-1.example.com:8080/`. */
  readonly url: string;
}

/** Attributes of an existing Jenkins for `JenkinsMesos.fromJenkinsMesosAttributes`. */
export interface JenkinsMesosAttributes extends ConnectionsAttributes {
  /** URL of the web UI and the API. */
  readonly url: string;
}

/**
 * Runs Jenkins with agents that Mesos starts on demand. It needs no manual setup: the library creates the administrator before Jenkins accepts
 * requests, and configures the cluster at every start.
 *
 * Jenkins' home is on a volume that persists when the machine is replaced. Jobs, accounts, and permissions that you set up in Jenkins persist too.
 * Each start sets the cluster, the administrator's password, and the URL again.
 *
 * @see https://plugins.jenkins.io/mesos/
 * @example
 * new JenkinsMesos(stack, "Jenkins", {
 *   masters,
 *   administrator: { password: Secret.fromParameter("/jenkins/password") },
 *   agentTemplates: [{ label: "mesos" }],
 * });
 */
export class JenkinsMesos extends Construct implements IJenkinsMesos {
  /**
   * Imports an existing Jenkins.
   *
   * @param scope parent construct
   * @param id ID in `scope`
   * @param attributes URL and network of the existing Jenkins
   */
  public static fromJenkinsMesosAttributes(scope: Construct, id: string, attributes: JenkinsMesosAttributes): IJenkinsMesos {
    return new ImportedJenkins(scope, id, attributes);
  }

  /**
   * A password for `administrator` that `create-secrets` generates together with the other secrets of a closed cluster. Agents cannot read it.
   * Jenkins' output `read_password` and the command `ui jenkins` show the command that prints it.
   *
   * @param masters masters with `security`
   * @param name name of this Jenkins, such as `jenkins`. The parameter is `frameworks/<name>/administrator` under the cluster's prefix
   */
  public static generatedPassword(masters: IMesosMasters, name: string): Secret {
    return administratorPassword(masters, name);
  }

  /** URL of the web UI and the API: the value of `url`, the address of `https`, or one such as `http://jenkins-1.example.com:8080/`. */
  public readonly url: string;

  /** DNS name of the load balancer of `https`, for your own DNS record. */
  public readonly loadBalancerDnsName?: string;

  /** The machine that runs Jenkins. */
  public readonly nodes: INamedNodes;

  /** Connections of the security group of Jenkins' machine. */
  public readonly connections: Connections;

  /** Commands for a shell and for port forwarding. Undefined on existing hosts, and on machines of a different stack. */
  public readonly commands?: ConnectCommands;

  private readonly pools: IMesosAgentPool[] = [];
  private readonly readiness: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: JenkinsMesosProps) {
    super(scope, id);
    props = checkProperties(this, "JenkinsMesosProps", props, checkJenkinsSettings);
    const { path } = this.node;
    const { masters, packages = JenkinsPackages.stable() } = props;
    const size = props.nodes === undefined ? 1 : undefined;
    this.nodes = resolveNodes(this, { ...props, size }, props.network ?? masters.network);
    checkSameVpc(path, "Jenkins", this.nodes._machines.networkContext.network, "masters", masters.network);
    const { operatingSystem, _machines, fqdns } = this.nodes;
    if (fqdns.length !== 1) {
      throw new ConfigurationError(path, {
        what: "nodes must have exactly one machine, because Jenkins has one controller",
        got: fqdns.length,
        fix: "use a NodeGroup with size: 1",
      });
    }
    const closed = closedFramework(this, masters, this.nodes, props.frameworkName ?? "jenkins");
    const { authentication = closed?.authentication, agentUser = closed?.taskUser } = props;
    props = { ...props, authentication, agentUser };
    const java = javaForJenkins(path, "java", packages.version, operatingSystem, props.java);
    const model = resolveJenkins(path, props, {
      jenkinsVersion: packages.version,
      lockedPlugins: lockedPlugins(this, props, packages.version),
      fqdn: fqdns[0],
      masters: clientConnection(masters.zkUrl, masters._security),
      mesosVersion: masters._packages?.mesosVersion,
      hasClusterTls: masters._security.tls !== undefined,
      agentJavaVersion: (props.agentJava ?? java).version,
    });
    checkYamlSources(path, model);
    const managed = managedOptions(model, _machines.builders[0].outbound);
    javaOptsWarnings(managed, props.javaOpts).forEach(({ id, text }) => warn(this, id, text));
    if (masters._security.closed !== undefined && model.tls === undefined) {
      warn(this, "jenkins-without-tls", plainHttpWarning(model.version, model.cloud.plugin));
    }
    const library = model.cloud.plugin.isHttp
      ? undefined
      : (props.nativeJavaLibrary ?? NativeJavaLibrary._fromMasters(path, masters._packages));
    this.url = model.url;
    this.connections = componentConnections(this, this.nodes, "Jenkins", props.securityGroupId);
    registerFramework(this, {
      what: "Jenkins",
      nodes: this.nodes,
      connections: this.connections,
      masters,
      frameworkName: model.cloud.frameworkName,
      role: model.cloud.role,
      authentication: model.authentication,
      zooKeepers: [masters.zooKeeper],
      libprocessPort: library === undefined ? undefined : model.libprocessPort,
    });
    const http = Port.tcp(model.httpPort);
    props.operatorCidrs?.forEach((cidr) => this.connections.allowFromCidr(cidr, http, "operators to Jenkins"));
    const entrance = props.https && createEntrance(this, props.https, { model, nodes: this.nodes, machines: this.connections });
    this.loadBalancerDnsName = entrance?.balancer.dnsName;
    const installed = {
      operatingSystem,
      jenkins: packages._installOn(path, operatingSystem),
      java: java._installOn(path, operatingSystem, _machines.architecture),
      library: library?._installOn(path, operatingSystem),
      libprocessTls: libprocessTls(masters),
    };
    const role = jenkinsRole(path, installed, model);
    this.readiness = new ReadinessProbe(this, { nodes: this.nodes, role, service: "jenkins" });
    const isOnMasters = _machines.whole === masters._nodes?._machines.whole;
    _machines.add({
      role: isOnMasters ? withRegistration(role, registrationOf(model.cloud.role, authentication, masters._scheme)) : role,
      connections: this.connections,
      volumes: [{ name: "jenkins", props: props.dataVolume ?? {}, defaultSize: Size.gibibytes(50) }],
      connectsTo: [masters._nodes, masters.zooKeeper._nodes],
    });
    if (_machines.access !== undefined) {
      // A first boot has no health check, and an update skips that of a new registration. No apply may succeed without one.
      void this.ready;
    }
    const more = {
      ...(model.url === model.endpoint ? {} : { url: model.url }),
      ...(entrance && { load_balancer: entrance.balancer.dnsName }),
      ...loginOutput(model, this.nodes),
    };
    this.commands = addOutput(this, { nodes: this.nodes, endpoints: [model.endpoint], port: model.httpPort, more });
    const configure = (scope: Construct, pool: IMesosAgentPool) => this.configurePool(scope, pool, props, model);
    if (props.pools === undefined) {
      masters._pools.forEach(this, configure);
    } else {
      props.pools.forEach((pool) => configure(this, pool));
    }
    const { templates } = model.cloud;
    masters._pools.forEach(this, (_, pool) =>
      templateWarnings(templates, pool, props.pools?.includes(pool) !== false, masters).forEach(({ id, text }) =>
        warn(this, id, text),
      ),
    );
    checkLater(this, () => ({
      errors: [refusedUser(masters, "agentUser", model.cloud.agentUser, model.authentication?.principal)],
    }));
    checkLater(this, () => {
      const isBlocked = blockedPorts(this);
      return { warnings: configurationWarnings(model, _machines.builders[0].original, (port) => isBlocked(this, port)) };
    });
    checkLater(this, () => unplacedTemplates(templates, this.pools, masters));
    checkLater(this, () => ({
      warnings: [
        ...gitPortWarnings(this, props.pipelines ?? [], [this, ...this.pools]),
        ...closedPortWarnings(this, "environment", Object.values(props.environment ?? {}), () => [this]),
        ...sharedSecretsWarnings(this.nodes, this.pools),
        ...ecrWarnings(templates, this.pools),
        ...firewallWarnings(templates, masters),
        ...roleWarnings(templates, this.pools, masters, model.cloud.role),
      ],
    }));
    // The masters already warn about their own packages.
    if (props.nativeJavaLibrary !== undefined) {
      warnAboutDiscontinuedRepository(this, props.nativeJavaLibrary);
    }
    // The stable releases 2.580.x got the library back.
    if (isAtLeast(model.version, "2.579") && !model.version.startsWith("2.580.")) {
      warn(
        this,
        "untested-jenkins",
        `Jenkins ${model.version} can lack a library that the plugin mesos requires (Commons Lang 2); use 2.580.2, or test this version first`,
      );
    }
  }

  /**
   * A dependency for resources that need Jenkins to be running. Use it in their `dependsOn`.
   *
   * During the apply, it waits until Jenkins has loaded its configuration and plugins, and has registered with Mesos, for at most 15 minutes or the
   * `healthTimeout` of `access`. It runs again after each change to the machine. The machine must have `access`.
   */
  public get ready(): ITerraformDependable {
    return this.readiness.dependable;
  }

  /** Sets up a pool's machines for agents, and lets the agents connect to Jenkins. */
  private configurePool(scope: Construct, pool: IMesosAgentPool, props: JenkinsMesosProps, model: JenkinsModel): void {
    const { path } = this.node;
    this.pools.push(pool);
    const allow = (port: number, description: string) =>
      ConnectionRule.between(scope, { from: pool.connections, to: this.connections, port: Port.tcp(port), description });
    allow(model.httpPort, "Jenkins agents fetch their program");
    allow(model.slaveAgentPort, "Jenkins agents to Jenkins");
    if (pool._nodes === undefined) {
      return;
    }
    const { operatingSystem, _machines } = pool._nodes;
    const { templates, agentUser } = model.cloud;
    const needsJava = templates.some(({ dockerImage }) => dockerImage === undefined);
    const java = needsJava
      ? javaForJenkins(path, "agentJava", model.version, operatingSystem, props.agentJava ?? props.java)
      : undefined;
    const { taskUser, closed } = props.masters._security;
    const newUser = ["root", closed?.taskUser ?? taskUser].includes(agentUser) ? undefined : agentUser;
    pool._nodes._machines.add({
      role: agentMachineRole(path, newUser, java?._installOn(path, operatingSystem, _machines.architecture), model.jobs),
    });
  }
}

class ImportedJenkins extends Construct implements IJenkinsMesos {
  public readonly url: string;
  public readonly connections: Connections;

  public constructor(scope: Construct, id: string, attributes: JenkinsMesosAttributes) {
    super(scope, id);
    markAsLibraryConstruct(this);
    this.url = attributes.url;
    this.connections = Connections._imported(this, attributes);
  }
}
