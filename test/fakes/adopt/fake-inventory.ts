import { Daemon, DaemonKind, Inventory, InventoryMachine } from "../../../cli/commands/adopt/inventory";

export function fakeDaemon(
  kind: DaemonKind,
  settings: Readonly<Record<string, string>>,
  overrides: Partial<Daemon> = {},
): Daemon {
  const text = "ExecStart=/bin/start\nRestart=always\nKillMode=process\n";
  return {
    ...{ kind, version: "1.11.0", executable: "/bin/start", user: "root" },
    unit: {
      name: kind === "master" || kind === "agent" ? `mesos-${kind}` : kind,
      isEnabled: true,
      files: [{ path: "/unit", text }],
    },
    settings: Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, { value, source: "environment" }])),
    ...{ environment: {}, files: [], disagreements: [], ignored: [] },
    ...overrides,
  };
}

/** The machine `node-N` with the address 10.0.0.N. */
export function fakeInventoryMachine(number: number, daemons: readonly Daemon[]): InventoryMachine {
  const [hostname, address] = [`node-${number}`, `10.0.0.${number}`];
  return {
    ...{ hostname, fqdn: hostname, address, addresses: [address], resolves: {}, packages: [], daemons, idleUnits: [] },
    ssh: { user: "root", host: address, port: 22, hostKeys: ["ssh-ed25519 AAAA"] },
    system: {
      id: "ubuntu",
      version: "22.04",
      architecture: "x86_64",
      init: "systemd",
      cgroupVersion: 2,
    },
  };
}

export function fakeInventory(machines: readonly InventoryMachine[], overrides: Partial<Inventory> = {}): Inventory {
  return { machines, unreachable: [], marathons: [], metronomes: [], gaps: [], notUnderstood: [], ...overrides };
}
