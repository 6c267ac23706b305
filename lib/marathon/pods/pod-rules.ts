import { isUnresolved } from "../../machine/unresolved";
import { number, text } from "../../settings/value-types";
import { FileJson } from "../../workloads/definitions/definition-file";
import { DefinitionWriter } from "../../workloads/definitions/definition-writer";
import { POD_CATALOGUE } from "./pod-catalogue";

const NAME = text(/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/, "at most 63 lowercase letters, digits, and inner dashes", "web");

/**
 * Checks the rules across fields for which Marathon refuses a pod.
 *
 * @param features Marathon's `enableFeatures`, if they are known
 */
export function checkPodRules(writer: DefinitionWriter, pod: FileJson, features?: readonly string[]): void {
  const containers: FileJson[] = pod.containers;
  const endpoints: FileJson[] = containers.flatMap((container) => container.endpoints ?? []);
  for (const [kind, items] of Object.entries({ containers, endpoints, volumes: pod.volumes ?? [] })) {
    writer.value(`the names of ${kind}`, valuesOf(items, "name"), NAME);
    writer.checkUnique(`the names of ${kind}`, valuesOf(items, "name"));
  }
  writer.checkUnique("the host ports", valuesOf(endpoints, "hostPort").filter(Boolean));
  writer.checkUnique("the container ports", valuesOf(endpoints, "containerPort").filter(Boolean));
  checkContainerPorts(writer, endpoints, pod.networks ?? []);
  for (const container of containers) {
    checkHealthCheck(writer, container);
    checkLimits(writer, container, pod.legacySharedCgroups === true);
  }
  checkVolumes(writer, pod);
  checkScheduling(writer, pod);
  const hasFeature = features?.some((feature) => feature === "secrets" || isUnresolved(feature));
  if (Object.keys(pod.secrets ?? {}).length > 0 && hasFeature === false) {
    throw writer.error(
      "secrets",
      "require Marathon's feature secrets",
      "add secrets to options.enableFeatures of the MarathonService",
    );
  }
}

function valuesOf(items: readonly FileJson[], field: string): unknown[] {
  return items.flatMap((item) => item[field] ?? []);
}

/** Whether a name is certainly not in a list. A reference can have any value. */
function isMissing(name: unknown, names: readonly unknown[]): boolean {
  return !names.includes(name) && ![name, ...names].some(isUnresolved);
}

function checkContainerPorts(writer: DefinitionWriter, endpoints: readonly FileJson[], networks: readonly FileJson[]): void {
  const modes = networks.map(({ mode = "container" }) => mode);
  for (const { name, containerPort } of endpoints) {
    const property = `containerPort of the endpoint ${name}`;
    if (containerPort !== undefined && modes.includes("host")) {
      throw writer.error(property, "is not allowed in the network mode host", "use hostPort, or a different mode", containerPort);
    }
    if (containerPort === undefined && modes.includes("container")) {
      throw writer.error(property, "is required in the network mode container", "set it to the port that the program listens on");
    }
  }
}

function checkHealthCheck(writer: DefinitionWriter, { name, healthCheck, endpoints = [] }: FileJson): void {
  if (healthCheck === undefined) {
    return;
  }
  const property = (field: string) => `${field} in the container ${name}`;
  const kinds = ["http", "tcp", "exec"].filter((kind) => healthCheck[kind] !== undefined);
  if (kinds.length !== 1) {
    throw writer.error(property("healthCheck"), "must have exactly one of http, tcp, and exec", "set one of them");
  }
  const [kind] = kinds;
  const { endpoint } = healthCheck[kind];
  const names = valuesOf(endpoints, "name");
  if (kind !== "exec" && isMissing(endpoint, names)) {
    const fix = names.length === 0 ? "add an endpoint with this name" : `use ${names.join(" or ")}`;
    throw writer.error(property(`healthCheck.${kind}.endpoint`), "must name one of that container's endpoints", fix, endpoint);
  }
  const [timeout, interval] = ["timeoutSeconds", "intervalSeconds"].map(
    (field): number => healthCheck[field] ?? POD_CATALOGUE.defaultOf(`containers[].healthCheck.${field}`),
  );
  if (timeout >= interval) {
    throw writer.error(
      property("healthCheck.timeoutSeconds"),
      `must be less than intervalSeconds, which is ${interval}`,
      "set a shorter timeout or a longer interval",
      healthCheck.timeoutSeconds ?? `${timeout} by default`,
    );
  }
}

function checkLimits(writer: DefinitionWriter, { name, resources, resourceLimits }: FileJson, sharesCgroups: boolean): void {
  if (resourceLimits !== undefined && sharesCgroups) {
    throw writer.conflict("resourceLimits and legacySharedCgroups");
  }
  for (const [resource, limit] of Object.entries(resourceLimits ?? {})) {
    if (typeof limit === "number") {
      writer.value(`resourceLimits.${resource} in the container ${name}`, limit, number({ min: resources?.[resource] ?? 0 }));
    }
  }
}

function checkVolumes(writer: DefinitionWriter, { containers, volumes = [] }: FileJson): void {
  const defined = valuesOf(volumes, "name");
  const mounted = containers.flatMap(({ volumeMounts = [] }: FileJson) => valuesOf(volumeMounts, "name"));
  const unknown = mounted.find((name: unknown) => isMissing(name, defined));
  if (unknown !== undefined) {
    throw writer.error("volumeMounts", "must use the names in volumes", "add a volume with this name", unknown);
  }
  const unused = defined.find((name) => isMissing(name, mounted));
  if (unused !== undefined) {
    throw writer.error("volumes", "must each be mounted by a container", "add it to volumeMounts, or remove it", unused);
  }
}

function checkScheduling(writer: DefinitionWriter, { volumes = [], scheduling = {} }: FileJson): void {
  const { upgrade, unreachableStrategy = "disabled" } = scheduling;
  const { minimumHealthCapacity, maximumOverCapacity = 1 } = upgrade ?? {};
  writer.value("scheduling.upgrade.minimumHealthCapacity", minimumHealthCapacity, number({ max: 1 }));
  writer.value("scheduling.upgrade.maximumOverCapacity", maximumOverCapacity, number({ max: 1 }));
  if (valuesOf(volumes, "persistent").length === 0) {
    return;
  }
  if (upgrade !== undefined && maximumOverCapacity !== 0) {
    throw writer.error(
      "scheduling.upgrade.maximumOverCapacity",
      "must be 0 with persistent volumes",
      "set it to 0",
      maximumOverCapacity,
    );
  }
  if (typeof unreachableStrategy !== "string") {
    throw writer.error("scheduling.unreachableStrategy", "must be disabled with persistent volumes", "remove it");
  }
}
