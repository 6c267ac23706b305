import { IConstruct } from "constructs";
import { isLibraryConstruct } from "../core/lasting-path";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

/** The settings of some fixed machines in AWS. */
interface Machines {
  /** Each `MachineDefaults` that applies, with the weakest first. */
  readonly defaults: ReadonlyArray<{ readonly owner: IConstruct; readonly ignored: readonly string[] }>;
  /** The machines' own `ignoreDefaults`. */
  readonly ignored: readonly string[];
  readonly hasBuiltInAccess: boolean;
  readonly hasAccess: boolean;
  readonly hasBackup: boolean;
}

/**
 * Until 0.6.0, only the `MachineDefaults` of a `MesosCluster` gave machines access and backups without being asked. It did so even if
 * an outer scope ignored these settings.
 */
export function guardMachineAccess(nodes: IConstruct, machines: Machines): void {
  const { scope = nodes } = nodes.node;
  // Users set the options of dedicated machines on their component.
  const owner = nodes.node.id === "Nodes" && isLibraryConstruct(scope) ? scope : nodes;
  const inCluster = "// here, or in machineDefaults of the MesosCluster";

  guardOldDefault(owner, () => [
    machines.hasBuiltInAccess &&
      !hadFromCluster("access", machines) && {
        effect: "roll out all pending changes to its running machines, through Systems Manager",
        property: "ignoreDefaults: [DefaultSetting.ACCESS] // here, or once in a MachineDefaults at the start of the stack",
      },
    !machines.hasAccess &&
      hadFromCluster("access", machines) && {
        effect: "lose the access to its machines, because a MachineDefaults around the cluster ignores it",
        property: `access: MachineAccess.systemsManager() ${inCluster}`,
      },
    !machines.hasBackup &&
      hadFromCluster("backup", machines) && {
        effect: "lose its backups, because a MachineDefaults around the cluster ignores them",
        property: `backup: {} ${inCluster}`,
      },
  ]);
}

function hadFromCluster(setting: string, { defaults, ignored }: Machines): boolean {
  const position = defaults.map(({ owner }) => isPartOfMesosCluster(owner)).lastIndexOf(true);
  return position >= 0 && ![...defaults.slice(position), { ignored }].some((each) => each.ignored.includes(setting));
}
