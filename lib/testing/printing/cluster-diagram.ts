import { naturalCompare, withLimits } from "../names";
import { Connection, ConnectionEnd } from "../network";
import { SynthesizedMachine } from "../synthesized-machine";
import { functionsOf } from "./cluster-table";

/** Alike machines: they have the same functions and the same connections. */
interface Box {
  readonly id: string;
  readonly machines: SynthesizedMachine[];
}

/** Draws machines and the open ports between them as a Mermaid flowchart. */
export function clusterDiagram(machines: readonly SynthesizedMachine[], connections: readonly Connection[]): string {
  const boxes = boxesOf(machines, connections);
  const outside = new Map<string, string>();
  const idsOf = (end: ConnectionEnd): string[] => {
    const ids = boxes.filter((box) => box.machines.some((machine) => isAt(machine, end))).map(({ id }) => id);
    if (ids.length > 0) {
      return ids;
    }
    const id = outside.get(end.name) ?? `x${outside.size + 1}`;
    outside.set(end.name, id);
    return [id];
  };

  const arrows = new Map<string, Set<string>>();
  // All machines can reach package repositories.
  for (const { from, to, port } of connections.filter((connection) => connection.to.name !== "0.0.0.0/0")) {
    for (const source of idsOf(from)) {
      for (const target of idsOf(to)) {
        const key = `${source} ${target}`;
        arrows.set(key, (arrows.get(key) ?? new Set()).add(port.replace(/\/tcp$/, "")));
      }
    }
  }
  const portsOf = (source: string, target: string) => [...(arrows.get(`${source} ${target}`) ?? [])].sort(naturalCompare);

  // A page shrinks a wide chart until nobody can read it, so this one grows downward and has short lines.
  return [
    "flowchart TB",
    // Mermaid ranks a cycle from its first node, so this order puts the clients at the top.
    ...[...outside].map(([name, id]) => `  ${id}([${label([name])}])`),
    ...boxes.map((box) => `  ${box.id}[${label(linesOf(box, portsOf(box.id, box.id)))}]`),
    ...[...arrows.keys()]
      .sort(naturalCompare)
      .map((key) => key.split(" "))
      .filter(([source, target]) => source !== target || !boxes.some(({ id }) => id === source))
      .map(([source, target]) => `  ${source} -->|${label(portsOf(source, target))}| ${target}`),
    "",
  ].join("\n");
}

/** The ports between a box's own machines are in the box, because Mermaid draws a loop over the labels of other arrows. */
function linesOf(box: Box, innerPorts: readonly string[]): string[] {
  const [first] = box.machines;
  const hostnames = hostnamesIn(box);
  const names = first._scaling === undefined ? span(hostnames) : withLimits(first.name, first._scaling);

  const hasPeers = hostnames.length !== 1 && innerPorts.length > 0;
  return [names, ...functionsOf(first), ...(hasPeers ? ["ports among them:", ...inRows(innerPorts)] : [])];
}

const PORTS_PER_ROW = 4;

function inRows(ports: readonly string[]): string[] {
  return ports.flatMap((_, index) => (index % PORTS_PER_ROW === 0 ? ports.slice(index, index + PORTS_PER_ROW).join(", ") : []));
}

function label(lines: readonly string[]): string {
  return `"${lines.map(escape).join("<br/>")}"`;
}

function boxesOf(machines: readonly SynthesizedMachine[], connections: readonly Connection[]): Box[] {
  const components = connections.flatMap(({ from, to }) => [from, to]).filter(({ name, cidrBlocks }) => cidrBlocks?.[0] !== name);
  const boxes = new Map<string, Box>();
  for (const machine of machines) {
    const names = components.filter((component) => isAt(machine, component)).map(({ name }) => name);
    const key = JSON.stringify([functionsOf(machine), [...new Set(names)].sort(), machine._scaling?.name]);
    const box = boxes.get(key) ?? { id: `m${boxes.size + 1}`, machines: [] };
    box.machines.push(machine);
    boxes.set(key, box);
  }
  return [...boxes.values()];
}

function isAt({ _securityGroups, privateIp }: SynthesizedMachine, { name, cidrBlocks }: ConnectionEnd): boolean {
  return _securityGroups.includes(name) || cidrBlocks?.includes(`${privateIp}/32`) === true;
}

function hostnamesIn({ machines }: Box): string[] {
  return machines.flatMap(({ name, hostnames, _pool }) => (_pool === undefined ? [name] : hostnames));
}

const MAX_NAMES = 3;

/** Shortens consecutive names to `master-1 to -3`, and other long lists to their first names. */
function span(names: readonly string[]): string {
  const parts = names.map((name) => /^(.*?)(-?)(\d+)$/.exec(name) ?? [name, name, "", "NaN"]);
  const [[first, prefix, , number]] = parts;
  const isConsecutive = parts.every((part, index) => part[1] === prefix && Number(part[3]) === Number(number) + index);
  if (names.length > 1 && isConsecutive) {
    const [, , hyphen, last] = parts[parts.length - 1];
    return `${first} to ${hyphen}${last}`;
  }
  const more = names.length - MAX_NAMES;
  return names.slice(0, MAX_NAMES).join(", ") + (more > 0 ? `, and ${more} more` : "");
}

/** Replaces characters that have a meaning in Mermaid or HTML. */
function escape(text: string): string {
  return text.replace(/[^\w ,.:/-]/gu, (character) => `#${character.codePointAt(0)};`);
}
