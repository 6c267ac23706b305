import { posix } from "node:path";
import { isUnresolved } from "../../machine/unresolved";
import { DefinitionFile, FileJson } from "../../workloads/definitions/definition-file";
import { DefinitionWriter, omitUndefined } from "../../workloads/definitions/definition-writer";
import { FROM_FILE, networksOf, withUnknownFields } from "../../workloads/definitions/file-properties";
import { cniNetworksOf } from "../../workloads/placement/matching-agents";
import { VolumeNeeds } from "../../workloads/placement/matching-disks";
import { isolatorsIf } from "../../workloads/placement/needed-isolators";
import { ApplicationModel, checkApplicationId, constraintDefinition } from "../applications/application-model";
import { checkLaunchDelay } from "../applications/launch-delay";
import { MarathonNetwork } from "../applications/network";
import { Workload } from "../applications/placement/workload";
import { checkKind, constraintOf } from "../files/application-file";
import type { MarathonApi } from "../marathon-api";
import { namesItsHosts } from "../volumes/keeps-data";
import type { MarathonPodProps } from "./marathon-pod";
import { POD_CATALOGUE } from "./pod-catalogue";
import { checkPodRules } from "./pod-rules";
import { sharingOf } from "./shared-cgroups";

const IN_FILES = POD_CATALOGUE.with({
  id: "string",
  version: "any",
  "volumes[].persistent.constraints": "list[]",
  "scheduling.unreachableStrategy": "string",
  "scheduling.unreachableStrategy.inactiveAfterSeconds": "int",
  "scheduling.unreachableStrategy.expungeAfterSeconds": "int",
});

/** Returns the JSON of a pod. */
export function resolvePod(
  path: string,
  file: DefinitionFile,
  content: unknown,
  api: MarathonApi,
  { secretEnv = {}, pool }: Pick<MarathonPodProps, "secretEnv" | "pool"> = {},
): ApplicationModel {
  checkKind(file, content, "a pod");
  const { json, unknown } = file.tidy(IN_FILES, content);
  const { id: given, version: _, ...pod } = json;
  const id = checkApplicationId(path, "a pod", isUnresolved(given) ? given : posix.resolve("/", given));
  const writer = new DefinitionWriter(path, `the pod ${id}`, {
    name: "Marathon",
    version: api.version,
    catalogue: POD_CATALOGUE,
  });
  writer.checkVersion("the definition", ">=1.4.0");
  writer.checkFields(pod);
  const workload = podWorkload(file, { id, pool }, pod, api);
  checkPodRules(writer, pod, api.features);
  checkLaunchDelay(writer, pod.scheduling?.backoff ?? {});
  workload.constraints?.forEach((constraint, index) => {
    const [fieldName, operator, value] = constraintDefinition(writer, constraint, api, workload);
    pod.scheduling.placement.constraints[index] = omitUndefined({ fieldName, operator, value });
  });
  if (pod.containers.some(({ check }: FileJson) => check !== undefined)) {
    throw writer.error("containers.check", "has no effect, because Marathon discards it", "use healthCheck");
  }
  // Marathon reports the name of its default network, which would look like a change.
  pod.networks &&= pod.networks.map((each: FileJson) =>
    (each.mode ?? "container") === "container" ? { name: api.options.defaultNetworkName, ...each } : each,
  );
  pod.scaling &&= { kind: "fixed", ...pod.scaling };
  const environment = Object.assign({}, ...[pod, ...pod.containers].map((each) => each.environment));
  const secrets = Object.values(secretEnv);
  if (secrets.length > 0) {
    pod.environment = { ...pod.environment, ...writer.secretVariables(secretEnv, { environment }) };
  }
  const definition = withUnknownFields({ id, ...pod }, { [FROM_FILE]: { unknown } });
  return { id, definition, dependencies: [], workload, secrets };
}

function podWorkload(
  file: DefinitionFile,
  { id, pool }: Pick<Workload, "id" | "pool">,
  pod: FileJson,
  { options, bridgeName, version }: MarathonApi,
): Workload {
  const containers: FileJson[] = pod.containers;
  const { placement = {}, upgrade = {} } = pod.scheduling ?? {};
  const instances = pod.scaling?.instances ?? 1;
  const persistent: VolumeNeeds[] = pod.volumes?.flatMap(volumeNeeds) ?? [];
  const hasHostVolume = (pod.volumes ?? []).some(({ host }: FileJson) => host !== undefined);
  const constraints = placement.constraints?.map(({ fieldName, operator, value }: FileJson) =>
    constraintOf(file, [fieldName, operator, value]),
  );

  const amount = (place: string, name: string, values?: FileJson): number =>
    values?.[name] ?? POD_CATALOGUE.defaultOf(`${place}.${name}`) ?? 0;
  const total = (name: string) =>
    containers.reduce(
      (sum, { resources }) => sum + amount("containers[].resources", name, resources),
      amount("executorResources", name, pod.executorResources),
    );

  return {
    id,
    subject: `the pod ${id}`,
    instances,
    labels: pod.labels ?? {},
    image: containers.some(({ image }) => image !== undefined) ? "mesos" : undefined,
    imageNames: containers.flatMap(({ image }) =>
      typeof image?.id === "string" && image.pullConfig === undefined ? image.id : [],
    ),
    resources: { cpus: total("cpus"), mem: total("mem"), disk: total("disk"), gpus: total("gpus") },
    constraints,
    pool,
    keepsData: persistent.length > 0 || (hasHostVolume && namesItsHosts({ constraints, pool })),
    ports: containers.flatMap(({ endpoints = [] }) => endpoints.flatMap(({ hostPort }: FileJson) => hostPort || [])),
    cniNetworks: cniNetworksOf(networksOf(file, MarathonNetwork, pod.networks, options.defaultNetworkName) ?? [], bridgeName),
    volumes: persistent,
    isolators: isolatorsIf({
      "volume/secret": pod.volumes?.some(({ secret }: FileJson) => secret !== undefined),
      "linux/seccomp": [pod, ...containers].some(({ linuxInfo }) => linuxInfo?.seccomp?.profileName !== undefined),
      "namespaces/ipc": [pod, ...containers].some(({ linuxInfo }) => linuxInfo?.ipcInfo !== undefined),
    }),
    cgroupSharing: sharingOf(id, pod, version),
    user: pod.user,
    role: pod.role,
    acceptedResourceRoles: placement.acceptedResourceRoles,
    upgrade:
      persistent.length > 0
        ? undefined
        : { property: "scheduling.upgrade", minimumHealthCapacity: upgrade.minimumHealthCapacity ?? 1 },
  };
}

function volumeNeeds({ name, persistent }: FileJson): VolumeNeeds | [] {
  if (persistent === undefined) {
    return [];
  }
  const { type = "root", profileName, size = 0, maxSize, constraints = [] } = persistent;
  return {
    name,
    type: profileName === undefined ? type.toLowerCase() : "profile",
    size,
    maxSize,
    constraints: constraints.map(([_field, _operator = "", _value]: string[]) => ({ _field, _operator, _value })),
  };
}
