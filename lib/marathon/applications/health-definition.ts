import { MAX_PORT } from "../../core/ports";
import { integer, seconds } from "../../settings/value-types";
import { JsonObject } from "../../workloads/definitions/definition-catalogue";
import { DefinitionWriter } from "../../workloads/definitions/definition-writer";
import { MarathonHealthCheck, MarathonReadinessCheck } from "./application-fields";
import { MarathonApplicationOptions, MarathonCheck } from "./application-options";
import { MarathonHealthCheckProtocol } from "./field-types";

const { COMMAND, HTTP, HTTPS, MESOS_HTTP, MESOS_HTTPS, MESOS_TCP } = MarathonHealthCheckProtocol;

/** Properties that only some protocols have. Marathon ignores them with other protocols, so that instances never become healthy. */
export const ONLY_OF: ReadonlyArray<readonly [keyof MarathonHealthCheck, readonly MarathonHealthCheckProtocol[]]> = [
  ["command", [COMMAND]],
  ["path", [HTTP, HTTPS, MESOS_HTTP, MESOS_HTTPS]],
  ["ignoreHttp1xx", [HTTP, HTTPS]],
  ["delay", [COMMAND, MESOS_HTTP, MESOS_HTTPS, MESOS_TCP]],
  ["ipProtocol", [MESOS_HTTP, MESOS_HTTPS, MESOS_TCP]],
];

/** Versions of Marathon that let Mesos check a port. */
export const MESOS_CHECKS = ">=1.4.0";

function protocolOf(writer: DefinitionWriter, { protocol, command }: MarathonHealthCheck): MarathonHealthCheckProtocol {
  return protocol ?? (command !== undefined ? COMMAND : writer.supports(MESOS_CHECKS) ? MESOS_HTTP : HTTP);
}

/** Checks what depends on other health checks, or on the container. */
export function checkHealthChecks(
  writer: DefinitionWriter,
  { healthChecks = [], check, container }: MarathonApplicationOptions,
): void {
  const isDocker = container?.docker !== undefined && container.type !== "MESOS";
  const ofMesos = healthChecks.map((each) => protocolOf(writer, each)).filter((protocol) => protocol.startsWith("MESOS_"));
  if (ofMesos.length > 1) {
    throw writer.error(
      "healthChecks",
      "must have at most one check that Mesos runs over the network",
      "use the protocol HTTP or TCP for the others",
      ofMesos,
    );
  }
  if (!isDocker && healthChecks.some(({ ipProtocol }) => ipProtocol === "IPv6")) {
    throw writer.error("healthChecks.ipProtocol", "must be IPv4 without the Docker engine", "remove it", "IPv6");
  }
  if (isDocker && check !== undefined) {
    throw writer.error("check", "is not available in the Docker engine", "use healthChecks, or MarathonContainerType.MESOS");
  }
}

/** @param ports number of the application's ports */
export function healthCheckDefinition(writer: DefinitionWriter, ports: number, check: MarathonHealthCheck): JsonObject {
  const { command, port, portIndex } = check;
  const protocol = protocolOf(writer, check);
  if (protocol.startsWith("MESOS_")) {
    writer.checkVersion(`the protocol ${protocol} in healthChecks`, MESOS_CHECKS);
  } else if (protocol !== COMMAND) {
    // Mesos reads 0 as no limit, but Marathon's own checks would always fail.
    writer.value("healthChecks.timeout", check.timeout, seconds(1));
  }
  const [property, protocols] = ONLY_OF.find(([name, allowed]) => check[name] !== undefined && !allowed.includes(protocol)) ?? [];
  if (protocols !== undefined) {
    throw writer.error(
      `healthChecks.${property}`,
      `requires the protocol ${protocols.join(" or ")}`,
      `change the protocol, or remove ${property}`,
      protocol,
    );
  }
  if (protocol === COMMAND && (command ?? "") === "") {
    throw writer.error("healthChecks.command", "is required for the protocol COMMAND", "set it to a command");
  }
  if (protocol !== COMMAND && port !== undefined && portIndex !== undefined) {
    throw writer.conflict("port and portIndex in healthChecks");
  }
  return writer.write("healthChecks[]", check, {
    protocol,
    command: command === undefined ? undefined : { value: command },
    ...(protocol === COMMAND ? { port: undefined } : {}),
    // Always written, because the versions have different defaults.
    portIndex: protocol === COMMAND || port !== undefined ? undefined : indexOf(writer, "healthChecks", ports, portIndex),
  });
}

function indexOf(writer: DefinitionWriter, property: string, ports: number, index = 0): unknown {
  if (ports === 0) {
    throw writer.error(`${property}.portIndex`, "requires a port with an index", "set port, or add a port to the application");
  }
  return writer.value(`${property}.portIndex`, index, integer({ max: ports - 1, example: 0 }));
}

/** @param names names of the application's ports */
export function checkReadiness(writer: DefinitionWriter, names: readonly string[], check: MarathonReadinessCheck): void {
  const { portName, interval, timeout, httpStatusCodesForReady = [] } = check;
  if (!names.includes(portName)) {
    const fix = names.length === 0 ? "add a port with this name" : `use ${names.join(" or ")}`;
    throw writer.error("readinessChecks.portName", "must be the name of a port", fix, portName);
  }
  if ((timeout?.toSeconds() ?? 10) >= (interval?.toSeconds() ?? 30)) {
    throw writer.error(
      "readinessChecks.timeout",
      "must be shorter than readinessChecks.interval",
      "use a shorter timeout or a longer interval",
      `${timeout?.toSeconds() ?? 10} seconds`,
    );
  }
  httpStatusCodesForReady.forEach((code) =>
    writer.value("readinessChecks.httpStatusCodesForReady", code, integer({ min: 100, max: 999, example: 200 })),
  );
}

/** @param ports number of the application's ports */
export function checkDefinition(writer: DefinitionWriter, ports: number, check: MarathonCheck): JsonObject {
  const { command, httpPath, tcp, portIndex } = check;
  if ([command !== undefined, httpPath !== undefined, tcp === true].filter(Boolean).length !== 1) {
    throw writer.error("check", "must have exactly one of command, httpPath, and tcp", "set one of them");
  }
  if (check.port !== undefined && (portIndex ?? command) !== undefined) {
    throw writer.error("check.port", "excludes portIndex and command", "remove one of them");
  }
  const port =
    (command ?? check.port) === undefined
      ? { portIndex: indexOf(writer, "check", ports, portIndex) }
      : { port: writer.value("check.port", check.port, integer({ min: 1, max: MAX_PORT })) };
  return writer.write("check", check, {
    exec: command === undefined ? undefined : { command: { shell: command } },
    http: httpPath === undefined ? undefined : { path: httpPath, ...port },
    tcp: tcp === true ? port : undefined,
  });
}
