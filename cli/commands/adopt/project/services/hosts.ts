import { OperatingSystem } from "../../../../../lib/machine/operating-system";
import { DOMAIN_NAME } from "../../../../../lib/network/names";
import { groupsOf, largestFirst } from "../../../../collections";
import { Instance, LOCAL } from "../../instance";
import { InventoryMachine, MachineSystem } from "../../inventory";
import { call, Code, Name } from "../code/code";
import { slug, UniqueNames } from "../code/names";
import { someOf } from "../notes";
import { Draft, Settings } from "./settings";
import { Logins } from "./ssh";

/** The library's name of a machine's system, and its facts, if the library supports it. */
export function supportedSystem({
  id,
  version,
}: MachineSystem): { readonly name: string; readonly os: OperatingSystem } | undefined {
  const name = `${id}_${id === "ubuntu" ? version.replace(".", "_") : version.split(".")[0]}`.toUpperCase();
  const [, os] = Object.entries(OperatingSystem).find(([key]) => key === name) ?? [];
  return os instanceof OperatingSystem ? { name, os } : undefined;
}

const ARCHITECTURES = ["x86_64", "aarch64"];

/** Machines in one `ExistingHosts` have this in common. */
export function hostKind({ system }: InventoryMachine): Code {
  return [supportedSystem(system)?.name, system.architecture];
}

/** Why the library cannot manage these machines together, if it cannot. */
export function whyNotHosts(machines: readonly InventoryMachine[]): string | undefined {
  const other = machines.find(
    ({ system }) => supportedSystem(system) === undefined || !ARCHITECTURES.includes(system.architecture),
  );
  if (other !== undefined) {
    const { id, version, architecture } = other.system;
    return `the library does not support ${id} ${version} on ${architecture}`;
  }
  return groupsOf(machines, hostKind).length > 1 ? "its machines differ in their system or architecture" : undefined;
}

interface Group {
  readonly machines: readonly InventoryMachine[];
  readonly nodes: Name;
}

/** Turns machines into `ExistingHosts`. */
export class Hosts {
  /** The machines with a member of an ensemble that the project only imports. */
  public readonly besideImportedZooKeeper = new Set<InventoryMachine>();

  private readonly hostnames = new Map<InventoryMachine, string>();
  private readonly groups: Group[] = [];
  private readonly clusterNames = new Map<InventoryMachine, string>();

  public constructor(
    private readonly draft: Draft,
    private readonly logins: Logins,
  ) {
    const names = new UniqueNames("-");
    draft.inventory.machines.forEach((machine) => this.hostnames.set(machine, names.take(slug(machine.hostname) || "host")));
  }

  /** The machine that a name or address in the settings of `from` stands for. */
  public find(host: string, from: InventoryMachine): InventoryMachine | undefined {
    const addresses = Object.hasOwn(from.resolves, host) ? from.resolves[host] : [];
    if (LOCAL.test(host)) {
      return from;
    }
    const { machines } = this.draft.inventory;
    return (
      machines.find(({ address }) => [host, ...addresses].includes(address)) ??
      machines.find((machine) => [host, ...addresses].some((each) => machine.addresses.includes(each))) ??
      machines.find(({ fqdn, hostname }) => [fqdn, hostname].some((name) => name.toLowerCase() === host.toLowerCase()))
    );
  }

  public hostname(machine: InventoryMachine): string {
    return this.hostnames.get(machine) as string;
  }

  /** The machine with a host name of the project. */
  public machine(hostname: string): InventoryMachine {
    return this.draft.inventory.machines.find((machine) => this.hostname(machine) === hostname) as InventoryMachine;
  }

  /** The `ExistingHosts` that has a machine so far. */
  public groupOf(machine: InventoryMachine): Name | undefined {
    return this.groups.find(({ machines }) => machines.includes(machine))?.nodes;
  }

  /** Sorts daemons in the order of their hosts. */
  public sorted(instances: readonly Instance[]): Instance[] {
    return [...instances].sort((a, b) => this.compare(a.machine, b.machine));
  }

  /**
   * Returns the value of `nodes` for some machines of one kind. Services with a common machine share their `ExistingHosts`.
   *
   * @param role the start of the names for new hosts, such as `Master`
   */
  public nodes(role: string, machines: readonly InventoryMachine[]): Code {
    const group =
      this.groups.find((each) => each.machines.includes(machines[0])) ?? this.create(role, this.withNeighbors(machines));
    const hostnames = machines.map((machine) => this.hostname(machine));
    return group.machines.length === machines.length ? group.nodes : call(`${group.nodes.text}.select`, hostnames);
  }

  /** The library reaches a leading master at its name, and finds an agent by it. */
  public checkNames(settings: Settings): void {
    for (const { machine, daemon } of settings.instances) {
      const own = (daemon.kind === "agent" ? this.registeredName(machine) : undefined) ?? daemon.settings.hostname?.value ?? "";
      if (daemon.kind === "agent" && own !== "" && own !== this.clusterName(machine)) {
        settings.note(
          "first",
          `Updates cannot find the agent on ${machine.hostname} by its name ${own}. Drain it, give it a name of its own, and adopt again.`,
        );
      } else if (
        daemon.kind === "master" &&
        !LOCAL.test(own) &&
        Object.hasOwn(machine.resolves, own) &&
        machine.resolves[own].length === 0
      ) {
        settings.note(
          "first",
          `Updates follow the leader's name, but ${machine.hostname} cannot resolve ${own}. Add it to /etc/hosts on all machines, or set \`fqdn\` in hosts.ts to the address.`,
        );
      }
    }
  }

  /** Adds the machines that share a service with these, except for agents, whose pools can be split. */
  private withNeighbors(machines: readonly InventoryMachine[]): readonly InventoryMachine[] {
    // A package of Mesos starts a ZooKeeper without peers on each machine.
    const servicesOf = ({ daemons }: InventoryMachine) =>
      daemons.flatMap(({ kind, settings }) => {
        const isAlone = kind === "zookeeper" && Object.keys(settings).filter((key) => key.startsWith("server.")).length < 2;
        return kind === "agent" || isAlone ? [] : kind;
      });
    const services = new Set(machines.flatMap(servicesOf));
    const all = this.draft.inventory.machines.filter(
      (machine) =>
        machines.includes(machine) ||
        (servicesOf(machine).some((kind) => services.has(kind)) &&
          whyNotHosts([machines[0], machine]) === undefined &&
          !this.groupOf(machine)),
    );
    return all.length === machines.length ? machines : this.withNeighbors(all);
  }

  private compare(a: InventoryMachine, b: InventoryMachine): number {
    return this.hostname(a).localeCompare(this.hostname(b), "en", { numeric: true });
  }

  private registeredName({ daemons, address }: InventoryMachine): string | undefined {
    const agent = daemons.find(({ kind }) => kind === "agent");
    const agents = this.draft.inventory.mesos?.agents ?? [];
    return agent && (agents.find(({ id }) => id === agent.agentId) ?? agents.find((each) => each.address === address))?.hostname;
  }

  /** The name by which the cluster knows a machine. An agent would lose its ID with a different one. */
  public clusterName(machine: InventoryMachine): string {
    let name = this.clusterNames.get(machine);
    if (name === undefined) {
      const { daemons, address, fqdn } = machine;
      const named = ["agent", "master"].map((kind) => daemons.find((each) => each.kind === kind));
      const running = named.flatMap((daemon) => daemon?.settings.hostname?.value ?? daemon?.reportedFlags?.hostname ?? []);
      // Without the flag, Mesos looks its name up. For other machines, the address works without DNS.
      const wanted = this.registeredName(machine) ?? running[0] ?? ((named[0] ?? named[1]) === undefined ? address : fqdn);
      const isUsable =
        /^\w([\w.-]*\w)?$/.test(wanted) && !LOCAL.test(wanted) && ![...this.clusterNames.values()].includes(wanted);
      name = isUsable ? wanted : address;
      this.clusterNames.set(machine, name);
    }
    return name;
  }

  private create(role: string, given: readonly InventoryMachine[]): Group {
    const { program } = this.draft;
    const machines = [...given].sort((a, b) => this.compare(a, b));
    const domains = machines.flatMap((machine) => {
      const domain = [this.clusterName(machine), machine.fqdn].find((name) => name.startsWith(`${this.hostname(machine)}.`));
      return domain?.slice(domain.indexOf(".") + 1) ?? [];
    });
    const domainName = largestFirst(groupsOf(domains.filter(DOMAIN_NAME.accepts), String))[0]?.[0] ?? "mesos.internal";
    const hosts = machines.map((machine) => {
      const [hostname, name] = [this.hostname(machine), this.clusterName(machine)];
      return { hostname, address: machine.address, fqdn: name === `${hostname}.${domainName}` ? undefined : name };
    });
    const [{ system }] = machines;
    const areAgents = machines.every(({ daemons }) => daemons.every(({ kind }) => kind === "agent"));
    const subject = `the hosts ${someOf(machines.map(({ hostname }) => hostname))}`;
    const nodes = program.construct("hosts", subject, "new ExistingHosts", `${role}Nodes`, {
      adopted: true,
      operatingSystem: new Name(`OperatingSystem.${supportedSystem(system)?.name}`),
      architecture: system.architecture === "aarch64" ? new Name("HostArchitecture.ARM64") : undefined,
      domainName,
      hosts: program.list(`${role.replace(/^./, (letter) => letter.toLowerCase())}Hosts`, hosts, areAgents),
      access: this.logins.access(subject, machines, (machine) => this.hostname(machine)),
    });
    this.groups.push({ machines, nodes });
    return { machines, nodes };
  }
}
