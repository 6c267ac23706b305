import { Construct, IConstruct } from "constructs";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { ITerraformDependable } from "../core/terraform";
import { Secret } from "../machine/secrets/secret";
import { IMesosMasters } from "../mesos/cluster";
import { Connections, ConnectionsAttributes, IConnectable } from "../network/security-groups/connections";
import { createSecurityGroup } from "../nodes/component-nodes";
import { ConnectCommands } from "../nodes/component-outputs";
import { INamedNodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { checkProperties } from "../properties/check-properties";
import { administratorPassword } from "./access/administrator";
import { createHttpsLoadBalancer } from "./access/jenkins-entrance";
import { preparePoolsForBuilds } from "./agents/jenkins-pools";
import { checkJenkinsSettings } from "./controller/pass-through";
import { JenkinsMesosProps } from "./jenkins-mesos-props";
import {
  addJenkinsOutput,
  createMachine,
  installJenkins,
  openPortToOperators,
  registerAndConnectToCluster,
  resolveSettings,
} from "./jenkins-setup";
import { warnAboutBuilds, warnAboutSettings, warnAboutSoftware } from "./jenkins-warnings";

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
 * After a start, the first build waits for up to two minutes. Each build uses its template's `cpus`, and its `mem` plus 32 MiB.
 *
 * @see https://plugins.jenkins.io/mesos/
 * @example
 * new JenkinsMesos(stack, "Jenkins", { masters });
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
   * A password for `administrator` that the deployment generates together with the other secrets of a hardened cluster. Agents cannot read it.
   * Jenkins' output `read_password` and the command `ui jenkins` show the command that prints it.
   *
   * @param masters hardened masters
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

  private readonly readiness: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: JenkinsMesosProps) {
    super(scope, id);
    props = checkProperties(this, "JenkinsMesosProps", props, checkJenkinsSettings);

    // Unless `nodes` is set: one instance, its A and PTR records, an IAM role, and a bucket if the user data is too large.
    this.nodes = createMachine(this, props);

    const settings = resolveSettings(this, this.nodes, props);
    const { model } = settings;
    this.url = model.url;
    warnAboutSettings(this, this.nodes, settings);

    this.connections = createSecurityGroup(this, this.nodes, "Jenkins", props.securityGroupId);
    registerAndConnectToCluster(this, this.nodes, this.connections, settings);
    openPortToOperators(this.connections, settings);

    // Internal, unless `internetFacing` is set. With `hostedZoneId`, also DNS records, and by default a certificate.
    const entrance =
      props.https && createHttpsLoadBalancer(this, props.https, { model, nodes: this.nodes, machines: this.connections });
    this.loadBalancerDnsName = entrance?.balancer.dnsName;

    // User data, and a data volume for its home.
    this.readiness = installJenkins(this, this.nodes, this.connections, settings);

    // Software on the agents, and their rules to reach Jenkins.
    const pools = preparePoolsForBuilds(this, this.connections, settings);

    // For operators.
    this.commands = addJenkinsOutput(this, this.nodes, model, entrance?.balancer.dnsName);

    warnAboutBuilds(this, settings, pools);
    warnAboutSoftware(this, settings);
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
