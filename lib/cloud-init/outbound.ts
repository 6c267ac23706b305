import { program } from "../bundler/program";
import { MachineFile } from "../machine/machine-fragment";
import { MachineConfig } from "../machine/merge";
import { OperatingSystem } from "../machine/operating-system";
import { imageDropIns, OutboundSettings, PROXY_FILE, proxyVariables, systemFiles } from "../machine/outbound";

const TRUST_IN_SYSTEM = program("installed/security/trust-in-system.sh").trimEnd();
const TRUST_IN_JAVA = program("installed/security/trust-in-java.sh").trimEnd();

/** The first entries of `bootcmd`. Machines download signing keys before cloud-init writes any file. */
export function outboundBootCommands(machine: MachineConfig): string[][] {
  const { outbound, operatingSystem } = machine;
  if (outbound === undefined) {
    return [];
  }
  const dropIns = imageDropIns(machine, outbound);
  // Most units start later. A stage of cloud-init must not run twice.
  const names = dropIns.map(({ path }) => path.replace(/.*\/(.*)\.service\.d\/.*/, "$1"));
  const units = names.filter((name) => !name.startsWith("cloud-")).join(" ");
  const script = [
    ...setUpSystem(operatingSystem, outbound),
    ...dropIns.map(writeFile),
    "systemctl daemon-reload",
    `for unit in ${units}; do ! systemctl -q is-active $unit.service || systemctl restart --no-block $unit.service; done`,
  ];
  const variables = proxyVariables(outbound).map(([name, value]) => `${name}=${value}`);
  return [
    ["cloud-init-per", "instance", "outbound", "sh", "-ec", script.join("\n")],
    // All entries are lines of one script.
    ...(variables.length === 0 ? [] : [["export", ...variables]]),
  ];
}

/** Such a file belongs near `bootcmd`, because gzip finds repetitions only within 32 KB. */
export function repeatsBootCommands(path: string): boolean {
  return path === PROXY_FILE || /mesos-constructs-(proxy|\w+\.crt)$|-outbound\.conf$/.test(path);
}

/** The command that sets the proxy for `runcmd`, if there is one. */
export function readProxy({ outbound }: MachineConfig): string[] {
  return outbound?.proxy === undefined ? [] : [`set -a; . ${PROXY_FILE}; set +a`];
}

/** Commands that give the proxy to apt, and the CAs to the system. */
export function setUpSystem(os: OperatingSystem, outbound: OutboundSettings): string[] {
  return [
    ...systemFiles(os, outbound).map(writeFile),
    ...(outbound.certificates.length === 0 ? [] : [TRUST_IN_SYSTEM, "trust_in_system"]),
  ];
}

/** Commands for `runcmd`, after the downloads. The distribution's packages of Java read the system's CAs themselves. */
export function trustInJava({ outbound, downloads }: MachineConfig): string[] {
  const isNeeded =
    outbound !== undefined && outbound.certificates.length > 0 && downloads.some(({ path }) => path.includes("java"));
  return isNeeded ? [TRUST_IN_JAVA, "trust_in_java"] : [];
}

function writeFile({ path, mode, content }: MachineFile): string {
  const write = `mkdir -p ${path.replace(/\/[^/]*$/, "")}; cat > ${path} <<'END'\n${content}END`;
  return mode === undefined ? write : `${write}\nchmod ${mode} ${path}`;
}
