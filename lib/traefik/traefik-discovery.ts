import { Construct, IConstruct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { checkPort } from "../core/ports";
import { ITerraformDependable } from "../core/terraform";
import { isListToken } from "../core/tokens";
import { isUnresolved } from "../machine/unresolved";
import { IMarathonService } from "../marathon/marathon-service";
import { parseAddress } from "../network/cidr";
import { ApplicationLoadBalancer } from "../network/load-balancers/application-load-balancer";
import { checkSameVpc } from "../network/network-context";
import { Connections, ConnectionsAttributes, IConnectable } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { createSecurityGroup } from "../nodes/component-nodes";
import { ConnectCommands } from "../nodes/component-outputs";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { checkProperties } from "../properties/check-properties";
import { defaultClients } from "./network/default-clients";
import { dnsmasqRole } from "./network/dnsmasq-role";
import { protectMachines, targetAddresses } from "./network/private-names";
import { checkDomain } from "./network/traefik-domain";
import {
  becomeProxyOfApplications,
  chooseEntrance,
  claimDomain,
  createPrivateDnsZone,
  createPrivateLoadBalancer,
  createPublicLoadBalancer,
  openPorts,
} from "./network/traefik-network";
import { checkTraefikSettings, entryPointPorts, TraefikModel } from "./traefik-model";
import { TraefikDiscoveryProps } from "./traefik-props";
import { addTraefikOutput, createMachines, installTraefik, resolveSettings } from "./traefik-setup";
import { warnAboutSettings, warnAboutSingleAvailabilityZone } from "./traefik-warnings";

/** A Traefik that this app defines or imports. */
export interface ITraefikDiscovery extends IConstruct, IConnectable {
  /** Domain for application names. */
  readonly domain: string;

  /** Ports of the entry points for HTTP, for example for `traefik.connections.allowFrom(agents, traefik.ports[0], "tasks to applications")`. */
  readonly ports: Port[];

  /**
   * Installs dnsmasq on machines so that they resolve the domain without a private zone. Other names still resolve through the machines' name
   * servers, systemd-resolved, and DHCP.
   *
   * On Ubuntu 16.04, CentOS 7, and RHEL 7, dnsmasq returns only the first address.
   *
   * @param nodes machines that resolve the domain
   */
  resolveOn(nodes: INodes): void;
}

/** Attributes of an existing Traefik for `TraefikDiscovery.fromTraefikDiscoveryAttributes`. */
export interface TraefikDiscoveryAttributes extends ConnectionsAttributes {
  /** Domain for application names. */
  readonly domain: string;

  /** IPv4 addresses of Traefik. */
  readonly addresses: string[];

  /**
   * Ports of the entry points.
   *
   * @default [80]
   */
  readonly ports?: number[];
}

/**
 * Runs Traefik as a reverse proxy that routes requests to Marathon applications by host name.
 *
 * A private DNS zone resolves all names of a domain to Traefik. Alternatively, install dnsmasq on machines with `resolveOn()`. With
 * `publicHttps`, routes with `internetFacing` are on the internet.
 *
 * Traefik ignores pods, and the labels of ports. Names in labels are global, so two applications must not define one name
 * differently. Traefik 2.11 drops a whole application if it cannot read one label. Synthesis checks labels, except for those of
 * other apps, values that are known after apply, and the options of plugins. It fails if this version of Traefik would ignore a
 * label or a middleware that restricts access.
 *
 * Traefik reads the tasks through the service `task-filter`, on port 18088 of loopback. If a task refuses a connection, Traefik
 * tries the next one, up to ten times. A sticky client gets 502 for a moment instead. The filter cannot test tasks without a host
 * port, or their agents. A healthy task gets requests before it is ready, unless you set `respectReadinessChecks`.
 *
 * @see https://doc.traefik.io/traefik/v2.11/providers/marathon/
 * @example
 * new TraefikDiscovery(stack, "Traefik", { marathon });
 */
export class TraefikDiscovery extends Construct implements ITraefikDiscovery {
  /**
   * Imports an existing Traefik.
   *
   * @param scope parent construct
   * @param id ID under `scope`
   * @param attributes domain and addresses of Traefik
   */
  public static fromTraefikDiscoveryAttributes(
    scope: Construct,
    id: string,
    attributes: TraefikDiscoveryAttributes,
  ): ITraefikDiscovery {
    return new ImportedTraefik(scope, id, attributes);
  }

  public readonly domain: string;
  public readonly ports: Port[];

  /** Marathon whose applications Traefik discovers. */
  public readonly marathon: IMarathonService;

  /** Machines of Traefik. */
  public readonly nodes: INodes;

  /** Security group for clients: the group of the load balancer, or of the machines without a load balancer or with `dnsTargets`. */
  public readonly connections: Connections;

  /** Commands for a shell and for port forwarding. Undefined on existing hosts, and on machines of a different stack. */
  public readonly commands?: ConnectCommands;

  /** Security group of the machines. */
  public readonly machineConnections: Connections;

  /** DNS name of the load balancer, if there is one. */
  public readonly loadBalancerDnsName?: string;

  /** DNS name of the load balancer of `publicHttps`, for your own DNS records. */
  public readonly publicLoadBalancerDnsName?: string;

  /** @internal */
  public readonly _publicBalancer?: ApplicationLoadBalancer;

  /** @internal */
  public readonly _model: TraefikModel;

  private readonly readiness: ReadinessProbe;

  /** The machines of `resolveOn()`. */
  private readonly resolving = new Set<INodes["_machines"]>();

  public constructor(scope: Construct, id: string, props: TraefikDiscoveryProps) {
    super(scope, id);
    props = checkProperties(this, "TraefikDiscoveryProps", props, checkTraefikSettings);
    this.marathon = props.marathon;

    // Unless `nodes` is set: instances, their A and PTR records, an IAM role, and a bucket if the user data is too large.
    this.nodes = createMachines(this, props);
    props = { ...props, clientCidrs: props.clientCidrs ?? defaultClients(this, this.nodes) };

    // This also installs a read-only proxy on Marathon's machines, unless an open cluster's Marathon is not ready for secrets.
    const settings = resolveSettings(this, this.nodes, props);
    const { model } = settings;
    this._model = model;
    this.domain = model.domain;
    this.ports = entryPointPorts(model).map((port) => Port.tcp(port));
    warnAboutSettings(this, this.nodes, settings, props);

    this.machineConnections = createSecurityGroup(this, this.nodes, "Traefik", props.securityGroupId);
    const loadBalancer = props.loadBalancer === true ? createPrivateLoadBalancer(this, this.nodes, model) : undefined;
    this.loadBalancerDnsName = loadBalancer?.dnsName;
    const dnsTargets = targetAddresses(this, this.nodes, props.dnsTargets, settings.hasZone);
    this.connections = chooseEntrance(this.machineConnections, loadBalancer, dnsTargets);
    openPorts(this, this.machineConnections, { entrance: this.connections, ports: this.ports, loadBalancer }, settings, props);
    becomeProxyOfApplications(this, this.nodes, this.connections, settings, props, this.resolving);

    // Only with `publicHttps`. With its `hostedZoneId`, also DNS records, and by default a certificate.
    const publicBalancer = createPublicLoadBalancer(this, this.nodes, this.machineConnections, model, props);
    this._publicBalancer = publicBalancer;
    this.publicLoadBalancerDnsName = publicBalancer?.dnsName;

    // User data that installs and configures Traefik.
    this.readiness = installTraefik(this, this.nodes, this.machineConnections, this.marathon, settings);
    protectMachines(this, this.nodes, this.domain);

    // For operators and clients. In AWS, the private zone exists unless `privateZone` is false.
    this.commands = addTraefikOutput(this, this.nodes, model, publicBalancer);
    claimDomain(this);
    if (settings.hasZone) {
      createPrivateDnsZone(this, loadBalancer, dnsTargets);
    }

    warnAboutSingleAvailabilityZone(this);
  }

  /**
   * Dependency for resources that need Traefik, for use in `dependsOn`. It is available when all machines are updated and Traefik listens on
   * each.
   *
   * The first use adds a step on the first machine, which requires `access`. The step waits up to 15 minutes, or the `healthTimeout` of
   * `access`, and runs again after every change of the machines.
   */
  public get ready(): ITerraformDependable {
    return this.readiness.dependable;
  }

  public resolveOn(nodes: INodes): void {
    const { path } = this.node;
    checkSameVpc(path, "machines that ask", nodes._machines.network, "Traefik", this.nodes._machines.network);
    const addresses = this.nodes._machines.privateIps;
    if (this.loadBalancerDnsName !== undefined || isListToken(addresses)) {
      throw new ConfigurationError(path, {
        what: `resolveOn() requires the addresses of Traefik, and the addresses of ${this.loadBalancerDnsName === undefined ? "a NodePool" : "a load balancer"} are known only after apply`,
        fix: "use `privateZone`, or run Traefik on a NodeGroup without a load balancer",
      });
    }
    installDnsmasq(nodes, path, this.domain, addresses);
    this.resolving.add(nodes._machines);
  }
}

class ImportedTraefik extends Construct implements ITraefikDiscovery {
  public readonly domain: string;
  public readonly ports: Port[];
  public readonly connections: Connections;
  private readonly addresses: string[];

  public constructor(scope: Construct, id: string, attributes: TraefikDiscoveryAttributes) {
    super(scope, id);
    markAsLibraryConstruct(this);
    const { path } = this.node;
    const { addresses, ports = [80] } = attributes;
    if (addresses.length === 0) {
      throw new ConfigurationError(path, { what: "addresses must not be empty", fix: "set the IPv4 addresses of Traefik" });
    }
    this.domain = attributes.domain;
    this.addresses = addresses.map((address) =>
      isUnresolved(address) ? address : parseAddress(path, "addresses", address).correctForm(),
    );
    this.ports = ports.map((port) => Port.tcp(checkPort(path, "ports", port)));
    this.connections = Connections._imported(this, attributes);
  }

  public resolveOn(nodes: INodes): void {
    const { path } = this.node;
    installDnsmasq(nodes, path, checkDomain(path, this.domain, nodes._machines.networkContext.domainName), this.addresses);
  }
}

function installDnsmasq(nodes: INodes, path: string, domain: string, addresses: readonly string[]): void {
  nodes._machines.add({ role: dnsmasqRole(path, nodes.operatingSystem, domain, addresses) });
}
