import { Construct } from "constructs";
import { ConfigurationError, unresolvedValue } from "../core/errors";
import { Size } from "../core/size";
import { warn } from "../core/warnings";
import { OperatingSystem } from "../machine/operating-system";
import { MISSING_SANDBOX } from "../machine/services/upstart-job";
import { isUnresolved } from "../machine/unresolved";
import { parseAddress } from "../network/cidr";
import { checkHostNames } from "../network/dns/host-names";
import { DOMAIN_NAME } from "../network/names";
import { checkProperties } from "../properties/check-properties";
import { MachineAccess } from "../remote/machine-access";
import { requireHostKeys } from "../remote/unknown-host-keys";
import { checkUnique, checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { terraformAddress } from "../terraform/dependencies";
import { afterAllChecks } from "./adoption";
import { CommonMachineOptions, DefaultSetting } from "./defaults/default-options";
import { withDefaults } from "./defaults/machine-defaults";
import { insideNetwork, outboundSettings } from "./defaults/outbound-settings";
import { ExistingHostMachine } from "./existing-host-machine";
import { selectHosts } from "./host-selection";
import { MachineSet } from "./machine-set";
import { INamedNodes } from "./nodes";
import { addPlatformRecord } from "./platform-record";
import { warnAboutParallelism } from "./updates/parallelism";
import { BATCH_SIZE, Rollout } from "./updates/rollout";

/** Processor architecture of existing machines. */
export enum HostArchitecture {
  /** 64-bit Intel and AMD processors, x86_64. */
  AMD64 = "amd64",
  /** 64-bit ARM processors, aarch64. */
  ARM64 = "arm64",
}

/** An existing machine. */
export interface ExistingHost {
  /** Host name without the domain: 1 to 63 lowercase letters, digits, and inner hyphens. */
  readonly hostname: string;

  /** IPv4 address of the machine. Its services listen on this address, and Terraform connects to it. */
  readonly address: string;

  /**
   * The name by which the cluster knows the machine: a DNS name, a short name, or its address. Daemons announce it, and other machines
   * connect to it. If it changes, an agent gets a new ID.
   * Without DNS, set it to the address.
   *
   * @default - `hostname` with `domainName`
   */
  readonly fqdn?: string;
}

/** Properties of existing machines. */
export interface ExistingHostsProps extends CommonMachineOptions {
  /** Operating system of all machines. */
  readonly operatingSystem: OperatingSystem;

  /**
   * Domain of the host names, such as `mesos.example.internal`. A lowercase literal. Machines find each other by name. Before you deploy, create
   * an A record and a PTR record for each machine in your DNS.
   */
  readonly domainName: string;

  /** The machines. The host name identifies a machine, so you can reorder the list. */
  readonly hosts: ExistingHost[];

  /**
   * How Terraform connects to the machines: `MachineAccess.ssh()`.
   *
   * @default - the access of `MachineDefaults`; required without it
   */
  readonly access?: MachineAccess;

  /**
   * Processor architecture of the machines.
   *
   * @default HostArchitecture.AMD64
   */
  readonly architecture?: HostArchitecture;

  /**
   * Memory of the smallest machine. Synthesis fails if the heaps of its services do not fit.
   *
   * @default - unknown; heap sizes are not checked
   */
  readonly memory?: Size;

  /**
   * Number of machines in each batch of a rolling update. The next batch starts when these machines are healthy. Batches of more than one
   * machine are only for services without a quorum or a leader, such as agents. They are an error for ZooKeeper, masters, Marathon, and Metronome.
   *
   * @default 1
   */
  readonly batchSize?: number;

  /**
   * Whether the machines run a cluster that somebody has set up without this library. Keep it set after the first apply.
   *
   * The first apply checks all adopted hosts of the stack, and changes none if the update could lose data, IDs, or tasks. Then one rolling update
   * replaces the configuration, and installs nothing. Copies of changed and deleted files stay under /var/lib/mesos-constructs/adopted.
   * Applications, jobs, quotas, and weights stay in the cluster when they leave the stack. `mesos-constructs adopt --preview` shows the changes.
   *
   * @default false
   */
  readonly adopted?: boolean;
}

/**
 * Existing machines, such as virtual machines outside AWS. The library creates no AWS resources for them. They can run every component that a
 * `NodeGroup` can run.
 *
 * `terraform apply` sets up all new machines at once over SSH. Later changes are rolling updates, one machine or `batchSize` machines at a time. A
 * machine that already runs a cluster service, such as ZooKeeper or Mesos, joins with a rolling update.
 *
 * - Data is stored in directories on the machines' own disks.
 * - You manage the firewalls. Every synthesis lists the connections that they must allow.
 * - Secrets in AWS need the role of an EC2 instance. Other machines use `Secret.fromFile()`.
 * - Load balancers, private DNS zones, and CloudWatch need a network in AWS. Downloads need an HTTP or HTTPS URL, not S3.
 * - If you remove machines or components from the stack, their services keep running.
 * @example
 * new ExistingHosts(stack, "Hosts", {
 *   operatingSystem: OperatingSystem.UBUNTU_24_04,
 *   domainName: "example.internal",
 *   hosts: [{ hostname: "mesos-1", address: "10.10.0.11" }],
 *   access: MachineAccess.ssh({ user: "operator", hostCertificateAuthority: "ssh-ed25519 AAAA..." }),
 * });
 */
export class ExistingHosts extends Construct implements INamedNodes {
  public readonly operatingSystem: OperatingSystem;

  public readonly hostnames: string[];

  public readonly addresses: string[];

  /** @internal */
  public readonly _machines: MachineSet;

  public constructor(scope: Construct, id: string, props: ExistingHostsProps) {
    super(scope, id);
    props = checkProperties(this, "ExistingHostsProps", props);
    if (isUnresolved(props.architecture)) {
      throw unresolvedValue(this.node.path, "architecture");
    }
    checkHosts(this.node.path, props);
    const { domainName, hosts, batchSize = 1, adopted = false } = props;
    warnAboutParallelism(this, Math.min(batchSize, hosts.length));

    const operatingSystem = adopted ? props.operatingSystem._asAdopted() : props.operatingSystem;
    const options = hostOptions(this, props);
    const { access } = options;
    this.operatingSystem = operatingSystem;
    this.hostnames = hosts.map(({ hostname }) => hostname);
    this.addresses = hosts.map(({ address }) => address);
    const networkContext = { domainName, cidrBlocks: this.addresses.map((address) => `${address}/32`) };

    requireHostKeys(this, access, this.hostnames);
    if (operatingSystem._hasUpstart) {
      warn(
        this,
        "no-sandbox",
        `services on ${operatingSystem.toString()} run without a sandbox, because upstart lacks ${MISSING_SANDBOX.join(", ")}; use a newer operatingSystem in production`,
      );
    }

    const outbound = insideNetwork(outboundSettings(this.node.path, options), networkContext);
    const architecture = props.architecture === HostArchitecture.ARM64 ? "arm64" : "amd64";
    const machines = hosts.map(
      (host) =>
        new ExistingHostMachine(this, host, networkContext, { ...props, operatingSystem, architecture, access, outbound }),
    );
    const setups = machines.map(({ resource }) => resource);
    if (!adopted) {
      // The setups compare a new platform with their hosts, before any drain. Those of adopted hosts run for every change anyway.
      const platform = addPlatformRecord(this, `${operatingSystem.toString()} ${architecture}`);
      setups.forEach((setup) => (setup.lifecycle = { replaceTriggeredBy: [terraformAddress(platform)] }));
    }
    const ready = adopted ? [afterAllChecks(this, setups)] : setups;

    const rollout = new Rollout(access);
    for (let first = 0; first < hosts.length; first += batchSize) {
      // The first batch waits for all setups. If every batch named them, plans would take cubic time.
      const needs = first === 0 || adopted ? ready : setups.slice(first, first + batchSize);
      rollout.addBatch(machines.slice(first, first + batchSize).map((host) => host.update(rollout, needs)));
    }

    this._machines = new MachineSet(this, {
      kind: "hosts",
      machines,
      networkContext,
      architecture,
      fqdns: () => machines.map(({ fqdn }) => fqdn),
      privateIps: this.addresses,
      targets: machines.map(({ target }) => target),
      rollout,
      batchSize,
    });
  }

  public get fqdns(): string[] {
    return [...(this._machines.fqdns ?? [])];
  }

  /**
   * Some of these machines, for a component that does not run on all of them. All machines still share one rolling update.
   *
   * @param hostnames their host names
   */
  public select(hostnames: string[]): INamedNodes {
    return selectHosts(this, hostnames);
  }
}

const FQDN = literal(text(/^\w([\w.-]*\w)?$/, "a host name or an IPv4 address", "mesos-1.example.com"));

export function checkHosts(path: string, { domainName, hosts, batchSize }: ExistingHostsProps): void {
  checkValue(path, { domainName }, DOMAIN_NAME);
  const [hostnames, addresses] = [hosts.map(({ hostname }) => hostname), hosts.map(({ address }) => address)];
  checkHostNames(path, "hosts", hostnames);
  addresses.forEach((address) => checkAddress(path, address));
  checkUnique(path, "address", addresses);
  hosts.forEach(({ fqdn }) => checkValue(path, { fqdn }, FQDN));
  checkUnique(
    path,
    "fqdn",
    hosts.map(({ hostname, fqdn = `${hostname}.${domainName}` }) => fqdn),
  );
  checkValue(path, { batchSize }, BATCH_SIZE);
}

/** The properties with those of `MachineDefaults`. */
export function hostOptions(
  scope: Construct,
  props: ExistingHostsProps,
): ExistingHostsProps & { readonly access: MachineAccess } {
  // The default image is irrelevant, so it must not restrict the operating system.
  const options = withDefaults(scope, { ...props, ignoreDefaults: [...(props.ignoreDefaults ?? []), DefaultSetting.IMAGE] });
  return { ...options, access: sshAccess(scope.node.path, options.access) };
}

function sshAccess(path: string, access: MachineAccess | undefined): MachineAccess {
  if (access === undefined) {
    throw new ConfigurationError(path, { what: "access is required", fix: "use MachineAccess.ssh(), for example" });
  }
  if (access._ssh === undefined) {
    throw new ConfigurationError(path, {
      what: "existing hosts need SSH access, because Systems Manager finds machines by the ID of their instance",
      fix: "set access to MachineAccess.ssh(...)",
    });
  }
  return access;
}

function checkAddress(path: string, given: string): void {
  if (isUnresolved(given)) {
    return;
  }
  const address = parseAddress(path, "address", given);
  if (address.isLoopback() || address.isMulticast() || address.isUnspecified()) {
    throw new ConfigurationError(path, {
      what: "address must be reachable from other machines",
      got: given,
      fix: "use the address of the host's interface in the cluster network",
    });
  }
}
