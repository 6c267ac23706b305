import satisfies from "semver/functions/satisfies";
import { DefinitionFile, FileJson, UnknownField } from "../../workloads/definitions/definition-file";
import { DEFAULT_BRIDGE } from "../../workloads/placement/matching-agents";
import { MarathonCapabilities } from "../applications/application-model";

/** Marathon unpacks only these files of `uris`, but all of `fetch`. */
const ARCHIVE = /^[^?#]*\.(tar|tar\.bz2|tar\.xz|gz|tgz|tbz2|txz|zip)([?#]|$)/;

const DOCKER_NETWORKS: Readonly<Record<string, string>> = { HOST: "host", BRIDGE: "container/bridge", USER: "container" };

/** Converts the fields of Marathon before 1.5 as later versions do, and adds the ports that Marathon would add. */
export function inCurrentForm(
  file: DefinitionFile,
  application: FileJson,
  { version, bridgeName = DEFAULT_BRIDGE }: MarathonCapabilities,
): FileJson {
  const { uris = [], fetch = [], ports, ipAddress, residency: _, storeUrls = [], ...json } = application;
  const { network, portMappings: dockerMappings, ...docker } = json.container?.docker ?? {};

  // Exports of old versions have the same files in both fields.
  if (fetch.length > 0 && uris.some((uri: string) => !fetch.some((each: FileJson) => each.uri === uri))) {
    throw file.error("uris and fetch exclude each other", "move all files to fetch");
  }
  if (storeUrls.length > 0) {
    throw file.error("storeUrls requires the artifact store, which Marathon 1.5 removed", "move the files to fetch");
  }
  const isOld = network !== undefined || ipAddress !== undefined;
  if ((isOld && json.networks?.length > 0) || (dockerMappings?.length > 0 && json.container.portMappings?.length > 0)) {
    throw file.error(
      "networks and container.portMappings exclude their old forms in ipAddress and container.docker",
      "remove the old forms",
    );
  }

  const { networkName: name, labels, discovery, groups = [] } = ipAddress ?? {};
  const isCurrent = satisfies(version, ">=1.5.0");
  const mode = DOCKER_NETWORKS[network] ?? (isCurrent && name === bridgeName ? "container/bridge" : "container");
  const networks: FileJson[] = isOld ? [{ mode, name, labels }] : (json.networks ?? []);
  const isHost = networks.every((each) => each.mode === "host");

  const portDefinitions = json.portDefinitions ?? ports?.map((port: number) => ({ port }));
  const discovered = discovery?.ports?.map(({ number: containerPort, ...port }: FileJson) => ({ containerPort, ...port }));
  const given: FileJson[] | undefined =
    discovered?.length > 0
      ? discovered
      : dockerMappings?.length > 0
        ? dockerMappings
        : (json.container?.portMappings ?? dockerMappings);
  const mappings = given ?? (isCurrent ? [{ name: "default" }] : []);
  // Marathon adds a mapping for each further port definition.
  const length = Math.max(mappings.length, isCurrent ? (portDefinitions?.length ?? 0) : 0);

  if (isHost && given?.length) {
    file.warn("portMappings have no effect in the network of the machine; remove them, or use a bridge");
  }
  if (groups.length > 0) {
    file.warn("ipAddress.groups is omitted, because CNI networks ignore it; remove it");
  }

  return {
    ...json,
    networks,
    fetch: fetch.length > 0 ? fetch : uris.map((uri: string) => ({ uri, extract: ARCHIVE.test(uri) })),
    portDefinitions: isHost ? portDefinitions : undefined,
    requirePorts: isHost ? json.requirePorts : undefined,
    container:
      isHost && json.container === undefined
        ? undefined
        : {
            ...json.container,
            docker: json.container?.docker && docker,
            portMappings: isHost ? undefined : Array.from({ length }, (_port, index) => mappings[index] ?? {}),
          },
  };
}

/** Moves unknown fields along with the objects that versions have in different places. */
export function inPlaceOf(version: string, { place, value }: UnknownField): UnknownField {
  const isCurrent = satisfies(version, ">=1.5.0");
  const at = place.slice(0, -1).indexOf("portMappings");
  if (at >= 0) {
    return { place: ["container", ...(isCurrent ? [] : ["docker"]), ...place.slice(at)], value };
  }
  const isMoved = place[0] === (isCurrent ? "ipAddress" : "networks");
  return { place: isMoved ? [...(isCurrent ? ["networks", 0] : []), ...place.slice(-1)] : place, value };
}
