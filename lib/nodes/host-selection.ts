import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { OperatingSystem } from "../machine/operating-system";
import { checkUnique } from "../settings/check-value";
import { MachineSet } from "./machine-set";
import { INamedNodes } from "./nodes";

/** The same host names give the same object, because components compare their nodes. */
export function selectHosts(all: INamedNodes, hostnames: readonly string[]): INamedNodes {
  const { path } = all.node;
  checkUnique(path, "hostnames of select()", hostnames);
  const unknown = hostnames.find((name) => !all.hostnames.includes(name));
  if (unknown !== undefined || hostnames.length === 0) {
    throw new ConfigurationError(path, {
      what: "select() needs at least one host name, and only those of `hosts`",
      got: unknown,
      fix: `use names such as ${all.hostnames.slice(0, 3).join(", ")}`,
    });
  }
  if (hostnames.join() === all.hostnames.join()) {
    return all;
  }
  // Host names cannot contain spaces, so this ID is free.
  const id = `only ${hostnames.join(" ")}`;
  return (all.node.tryFindChild(id) as HostSelection | undefined) ?? new HostSelection(all, id, [...hostnames]);
}

class HostSelection extends Construct implements INamedNodes {
  public readonly operatingSystem: OperatingSystem;
  public readonly fqdns: string[];
  public readonly addresses: string[];
  public readonly _machines: MachineSet;

  public constructor(
    all: INamedNodes,
    id: string,
    public readonly hostnames: string[],
  ) {
    super(all, id);
    this.operatingSystem = all.operatingSystem;
    this._machines = all._machines.part(
      this,
      hostnames.map((name) => all.hostnames.indexOf(name)),
    );
    this.fqdns = [...(this._machines.fqdns ?? [])];
    this.addresses = this._machines.privateIps;
  }
}
