import { Construct, IConstruct } from "constructs";
import { checkLater } from "../core/check-later";
import { checkProperties } from "../core/check-properties";
import { ConfigurationError } from "../core/errors";
import { lastingId, markAsLibraryConstruct } from "../core/lasting-path";
import { checkPort } from "../core/ports";
import { ITerraformDependable } from "../core/terraform";
import { isListToken } from "../core/tokens";
import { warn } from "../core/warnings";
import { MachineRole } from "../machine/machine-fragment";
import { isUnresolved } from "../machine/unresolved";
import { applicationsBehind, Proxy } from "../marathon/applications/proxies";
import { IMarathonService } from "../marathon/marathon-service";
import { CLUSTER_SERVICES } from "../mesos/cluster-services";
import { vpcBlocks } from "../network/addresses";
import { ApplicationLoadBalancer } from "../network/application-load-balancer";
import { parseAddress } from "../network/cidr";
import { IClusterNetwork } from "../network/cluster-network";
import { ConnectionRule } from "../network/connection-rule";
import { Connections, ConnectionsAttributes, IConnectable } from "../network/connections";
import { checkSameVpc } from "../network/network-context";
import { NetworkLoadBalancer } from "../network/network-load-balancer";
import { Port } from "../network/port";
import { registerHostname } from "../network/unique-names";
import { WildcardDnsZone } from "../network/wildcard-zone";
import { checkRealZones } from "../nodes/aws/zone-checks";
import { componentConnections, resolveNodes } from "../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { warnAboutDefaults } from "./default-warnings";
import { dnsmasqRole } from "./dnsmasq-role";
import { flagWarnings } from "./flag-checks";
import { HttpClients } from "./http-clients";
import { Definitions } from "./label-definitions";
import { MarathonAccess } from "./marathon-access";
import { PublicEntrance } from "./public-entrance";
import { PublicModel } from "./public-model";
import { traefikProxy, versionWarning } from "./routes";
import { TcpClients } from "./tcp-clients";
import { checkDomain } from "./traefik-domain";
import { withMetrics } from "./traefik-metrics";
import { checkTraefikSettings, entryPointPorts, healthPath, resolveTraefik, TraefikModel } from "./traefik-model";
import { TraefikDiscoveryProps } from "./traefik-props";
import { traefikRole } from "./traefik-role";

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

  /** Security group for clients: the group of the load balancer, or of the machines without a load balancer. */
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

  private readonly readiness: ReadinessProbe;

  /** The machines of `resolveOn()`. */
  private readonly resolving = new Set<INodes["_machines"]>();

  public constructor(scope: Construct, id: string, props: TraefikDiscoveryProps) {
    super(scope, id);
    props = checkProperties(this, "TraefikDiscoveryProps", props, checkTraefikSettings);
    const { path } = this.node;
    const { marathon } = props;
    this.marathon = marathon;
    const size = props.size ?? (props.nodes === undefined ? 2 : undefined);
    const nodes = resolveNodes(this, { ...props, size }, props.network ?? marathon.network);
    this.nodes = nodes;
    const { operatingSystem } = nodes;
    const { architecture, aws, networkContext } = nodes._machines;
    const tags = aws?.tags;
    const { network, domainName } = networkContext;
    checkSameVpc(path, "Traefik", network, "Marathon", marathon.network);
    const access = new MarathonAccess(this, nodes, props);
    const context = {
      architecture,
      domainName,
      balancerBlocks: network && (network._publicSubnetCidrBlocks ?? vpcBlocks(network)),
    };
    const resolve = () =>
      resolveTraefik(path, { ...context, ...access.settings }, { ...props, basicAuth: access.settings.basicAuth });
    const model = resolve();
    this.domain = model.domain;
    const proxies = marathon._api?.proxies ?? [];
    const definitions = new Definitions(model, applicationsBehind(proxies));
    checkLater(this, () => ({ warnings: flagWarnings(model, definitions) }));
    warnAboutDefaults(this, nodes, model, props);
    const warning = versionWarning(model, marathon._version);
    if (warning !== undefined) {
      warn(this, "old-traefik", warning);
    }
    this.ports = entryPointPorts(model).map((port) => Port.tcp(port));
    const ports = [...entryPointPorts(model), ...model.tcpPorts];
    this.machineConnections = componentConnections(this, this.nodes, "Traefik", props.securityGroupId);
    const loadBalancer =
      props.loadBalancer === true
        ? new NetworkLoadBalancer(this, "LoadBalancer", {
            network: this.requireNetwork("loadBalancer", network),
            name: lastingId(this),
            ports,
            healthCheck: { port: model.apiPort, path: healthPath(model) },
            tags,
          })
        : undefined;
    this.loadBalancerDnsName = loadBalancer?.dnsName;
    this.connections = loadBalancer?.connections ?? this.machineConnections;
    loadBalancer?.targetGroupArns.forEach((arn, index) => {
      const targets = new Construct(loadBalancer, `Machines${ports[index]}`);
      aws?.machines.forEach((machine) => machine.addToTargetGroup(targets, arn));
    });
    access.connect(this.machineConnections);
    this.connect(model, props);
    const hasZone = props.privateZone ?? network !== undefined;
    const proxy = traefikProxy(model, marathon.masters, definitions, this.clients(model, props, hasZone));
    applicationsBehind(proxies).forEach((application) => proxy.admit(application));
    proxies.push(proxy);
    const { publicHttps } = model;
    this._publicBalancer = publicHttps && this.publish(publicHttps, network);
    this.publicLoadBalancerDnsName = this._publicBalancer?.dnsName;
    if (publicHttps !== undefined && model.flags.some(([flag]) => /^metrics\.prometheus/i.test(flag))) {
      const port = Port.tcp(publicHttps.healthPort);
      props.operatorCidrs?.forEach((cidr) => this.machineConnections.allowFromCidr(cidr, port, "metrics of the public Traefik"));
    }
    // MesosMetrics can turn on the metrics later, which replaces the role.
    let current = access.role(() => traefikRole(path, operatingSystem, resolve()));
    const role: MachineRole = { name: path, configure: (machine) => current.configure(machine) };
    const enableMetrics = () => {
      current = access.role(() => traefikRole(path, operatingSystem, withMetrics(path, resolve()).model));
      nodes._machines.refresh();
      return withMetrics(path, model).ports;
    };
    this.readiness = new ReadinessProbe(this, { nodes, role, service: "traefik" });
    nodes._machines.add({ role, connections: this.machineConnections, connectsTo: [marathon._nodes] });
    CLUSTER_SERVICES.add(marathon.masters, { construct: this, nodes, connections: this.machineConnections, enableMetrics });
    const fix = "add a machine in a different zone, for example with a larger `size`";
    checkRealZones(this, { id: "traefik-in-one-zone", nodes, needed: 1, loss: "all of Traefik", fix });
    const endpoints = nodes.fqdns.map((fqdn) => `http://${fqdn}:${model.apiPort}`);
    const masters = marathon._nodes?._machines.services.find(({ kind }) => kind === "marathon")?.masters;
    nodes._machines.services.push({ kind: "traefik", masters, port: model.apiPort });
    const more = publicHttps && {
      public_url: `https://${publicHttps.domainName}`,
      public_load_balancer: this.publicLoadBalancerDnsName ?? "",
    };
    this.commands = addOutput(this, { nodes, endpoints, port: model.apiPort, more });
    const [label, ...parent] = this.domain.split(".");
    if (domainName === parent.join(".")) {
      // The domain would hide a machine with this host name.
      registerHostname(this, networkContext, label);
    }
    if (hasZone) {
      new WildcardDnsZone(this, "Zone", {
        network: this.requireNetwork("privateZone", network),
        domain: this.domain,
        target: loadBalancer ?? nodes._machines.privateIps,
        tags,
      });
    }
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
    checkSameVpc(
      path,
      "machines that ask",
      nodes._machines.networkContext.network,
      "Traefik",
      this.nodes._machines.networkContext.network,
    );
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

  private clients(model: TraefikModel, props: TraefikDiscoveryProps, hasZone: boolean): Pick<Proxy, "tcp" | "admit"> {
    const { marathon, clientCidrs, securityGroupId, loadBalancer } = props;
    const tcp = new TcpClients(this, {
      ports: model.tcpPorts,
      masters: marathon.masters,
      entrance: this.connections,
      resolvesOn: ({ _machines }) =>
        (hasZone && _machines.aws !== undefined) || [_machines, _machines.whole].some((each) => this.resolving.has(each)),
    });

    const { aws } = this.nodes._machines;
    const hasOwnGroups = securityGroupId !== undefined || (aws?.spec.options.securityGroupIds ?? []).length > 0;
    const hasUnknownRules = aws === undefined || (hasOwnGroups && loadBalancer !== true);
    const http = new HttpClients(this, { model, marathon, entrance: this.connections, hasUnknownRules, clientCidrs });

    return { tcp, admit: (application) => [tcp, http].forEach((clients) => clients.admit(application)) };
  }

  private publish(model: PublicModel, known: IClusterNetwork | undefined): ApplicationLoadBalancer {
    const network = this.requireNetwork("publicHttps", known, "remove it, or run Traefik on a NodeGroup");
    return new PublicEntrance(this, "Public", { model, network, nodes: this.nodes, machines: this.machineConnections }).balancer;
  }

  private requireNetwork(
    property: string,
    network: IClusterNetwork | undefined,
    fix = "remove it, and use resolveOn()",
  ): IClusterNetwork {
    if (network === undefined) {
      throw new ConfigurationError(this.node.path, {
        what: `${property} is not supported on existing hosts, because their network is unknown`,
        fix,
      });
    }
    return network;
  }

  private connect(model: TraefikModel, { clientCidrs, operatorCidrs }: TraefikDiscoveryProps): void {
    const apiPort = Port.tcp(model.apiPort);
    const { machineConnections: machines, connections: entrance, marathon } = this;
    marathon.masters._pools.forEach(this, (ruleScope, pool) =>
      pool.taskPorts.forEach((port) =>
        ConnectionRule.between(ruleScope, { from: machines, to: pool.connections, port, description: "Traefik to tasks" }),
      ),
    );
    if (entrance !== machines) {
      [...this.ports, apiPort, ...model.tcpPorts.map((port) => Port.tcp(port))].forEach((port) =>
        ConnectionRule.between(this, { from: entrance, to: machines, port, description: "load balancer to Traefik" }),
      );
    }
    clientCidrs?.forEach((cidr) =>
      this.ports.forEach((port) => entrance.allowFromCidr(cidr, port, "clients of the applications")),
    );
    operatorCidrs?.forEach((cidr) => machines.allowFromCidr(cidr, apiPort, "operators to Traefik"));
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
  nodes._machines.aws?.security.expectOutboundRules();
}
