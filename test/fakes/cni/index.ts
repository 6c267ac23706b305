import { existsSync } from "fs";
import { join } from "path";
import { SynthesizedMachine } from "../../../lib/testing";
import { pythonPath } from "../../support/programs/pythons";
import { missingTools, output } from "../../support/tools";

/** A container that joins one network. `ports` has the format of a task's `port_mappings`. */
export interface CniContainer {
  readonly id: string;
  readonly network: string;
  readonly ports?: ReadonlyArray<{ readonly host_port: number; readonly container_port: number }>;
}

/** A snapshot of the machine's network state. */
interface CniState {
  readonly bridges: Record<string, { up: boolean; addresses: string[]; ports: number; hairpin: boolean[] }>;
  /** Keyed by container ID. The value is null if the container has no interface. */
  readonly containers: Record<string, { addresses: string[]; mtu: number; routes: string[] } | null>;
  readonly forwarding: string;
  readonly masquerade: string[];
  readonly leases: string[];
  /** Entries that plugins left in /var/lib, where they would survive a reboot. */
  readonly elsewhere: string[];
}

/** The report of the fake agent. For each connection, `reached` has the client's address as the server saw it. */
export interface CniFindings {
  /** Names of the networks that Mesos accepts. */
  readonly networks: string[];
  readonly results: Record<string, unknown>;
  readonly reached: Record<string, Record<string, unknown>>;
  readonly before: CniState;
  readonly attached: CniState;
  readonly after: CniState;
}

/** Missing prerequisites of these tests: root, namespaces, and the packages containernetworking-plugins, iptables, and iproute2. */
export const missingForCni = [
  ...missingTools("ip", "iptables", "sysctl", "unshare", "python3"),
  ...(existsSync("/usr/lib/cni/bridge") ? [] : ["the package containernetworking-plugins"]),
  ...(process.getuid?.() === 0 ? [] : ["root"]),
];

/**
 * Attaches containers to the networks of a machine with the real plugins, and detaches them again.
 *
 * @param prepare a shell script to run on the machine first; it gets a private /opt and /usr/libexec
 */
export function attachContainers(
  machine: SynthesizedMachine,
  containers: readonly CniContainer[],
  prepare?: string,
): CniFindings {
  const flag = (name: string) => machine.file(`/etc/mesos-agent/${name}`).content.trim();
  const directory = `${flag("network_cni_config_dir")}/`;
  const files = machine.files.filter(({ path }) => path.startsWith(directory));
  const job = {
    plugins: flag("network_cni_plugins_dir"),
    files: Object.fromEntries(files.map(({ path, content }) => [path, content])),
    containers,
    prepare,
  };
  const namespaces = ["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"];
  const program = [pythonPath(), join(__dirname, "agent.py")];
  return JSON.parse(output("unshare", [...namespaces, ...program], { input: JSON.stringify(job) })) as CniFindings;
}
