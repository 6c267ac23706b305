import { WarningDetails } from "../../core/warning-ids";
import { combineFragments, MachineFragment } from "../../machine/machine-fragment";
import { isUnresolved } from "../../machine/unresolved";

const RANGE = "net.ipv4.ip_local_port_range";
const RESERVED = "net.ipv4.ip_local_reserved_ports";

/** Warns if a content's range of ephemeral ports includes ports that the machine's services or tasks listen on. */
export function ephemeralPortsWarning(content: MachineFragment, all: readonly MachineFragment[]): WarningDetails | undefined {
  const { ports = [], portRanges = [], sysctls = [] } = combineFragments(...all);
  const range = content.sysctls?.find(({ name }) => name === RANGE)?.value;
  const reserved = sysctls.find(({ name }) => name === RESERVED)?.value ?? "";
  if (range === undefined || isUnresolved(range) || isUnresolved(reserved)) {
    return undefined;
  }
  const [first, last] = range.split(/\s+/).map(Number);
  const kept = reserved.split(",").map((item) => item.split("-").map(Number));
  const isExposed = (port: number) =>
    port >= first && port <= last && !kept.some(([low, high = low]) => port >= low && port <= high);
  const exposed = [...ports.map(({ port }) => ({ begin: port, end: port })), ...portRanges]
    .filter(({ begin, end }) => Array.from({ length: end - begin + 1 }, (_, index) => begin + index).some(isExposed))
    .sort((a, b) => a.begin - b.begin)
    .map(({ begin, end }) => (begin === end ? String(begin) : `${begin}-${end}`));
  if (exposed.length === 0) {
    return undefined;
  }
  return {
    id: "ephemeral-ports",
    what: `sysctls["${RANGE}"] includes ports of services or tasks, which outbound connections can then occupy`,
    got: range,
    fix: `set "${RESERVED}" in sysctls to "${[...new Set([reserved, ...exposed])].filter(Boolean).join(",")}"`,
  };
}
