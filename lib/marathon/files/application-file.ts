import { posix } from "node:path";
import { Duration } from "../../core/duration";
import { Size } from "../../core/size";
import { DefinitionCatalogue } from "../../workloads/definitions/definition-catalogue";
import { DefinitionFile, FileJson, lowerCaseKeys } from "../../workloads/definitions/definition-file";
import { environmentOf, filePartsOf, FROM_FILE, networksOf, propertiesOf } from "../../workloads/definitions/file-properties";
import { CATALOGUE } from "../applications/application-catalogue";
import { MarathonApplicationOptions, MarathonUnreachableStrategy } from "../applications/application-options";
import * as enums from "../applications/field-types";
import { MarathonInnerGroup } from "../applications/groups/group-options";
import { ONLY_OF } from "../applications/health-definition";
import { MarathonNetwork } from "../applications/network";
import { MarathonConstraint } from "../applications/placement/constraint";
import type { MarathonApi } from "../marathon-api";
import fileFields from "./file-fields.json";
import { inCurrentForm, inPlaceOf } from "./old-forms";

/** What exports report about a running application. */
const STATUS =
  "version versionInfo deployments tasks tasksStaged tasksRunning tasksHealthy tasksUnhealthy taskStats tasksStats lastTaskFailure readinessCheckResults".split(
    " ",
  );

const APPLICATION = CATALOGUE.with({ ...fileFields, ...Object.fromEntries(STATUS.map((name) => [name, "any"])) }, enums);

const GROUP = new DefinitionCatalogue([]).with({
  id: "string",
  apps: "array",
  groups: "array",
  pods: "array",
  dependencies: "list",
  version: "any",
  enforceRole: "bool",
});

const READERS = {
  "an application": "MarathonApplication.fromFile()",
  "a list of applications": "MarathonApplication.fromExport()",
  "a group": "MarathonGroup.fromFile()",
  "a pod": "MarathonPod.fromFile()",
  "a job": "MetronomeJob.fromFile()",
};

/** Names the right method if a file has a different kind of definition. */
export function checkKind(file: DefinitionFile, content: unknown, expected: keyof typeof READERS): void {
  const { id, apps, groups, containers, run, spec } = lowerCaseKeys(content);
  const isList = Array.isArray(content) || (id === undefined && Array.isArray(apps));
  if (id === undefined && !isList) {
    const field = expected === "a list of applications" ? "apps" : "id";
    throw file.error(`the field ${field} is missing, so this is not ${expected} of Marathon`, "add it, or use a different file");
  }
  if (id === "/") {
    throw file.error("a stack cannot own the root group", "save GET /v2/apps instead, and use MarathonApplication.fromExport()");
  }
  if (spec !== undefined || (Array.isArray(content) && "containers" in lowerCaseKeys(content[0]))) {
    throw file.error(
      "this is a list or the status of pods",
      "save GET /v2/pods/<id> for each pod, and use MarathonPod.fromFile()",
    );
  }
  const kind = isList
    ? "a list of applications"
    : (apps ?? groups)
      ? "a group"
      : containers
        ? "a pod"
        : run
          ? "a job"
          : "an application";
  if (kind !== expected) {
    throw file.error(`this is ${kind}, not ${expected}`, `use ${READERS[kind]}`);
  }
}

/**
 * Returns the properties of the application that a file defines.
 *
 * @param group the ID that relative IDs start from
 */
export function readApplication(
  file: DefinitionFile,
  content: unknown,
  api: MarathonApi,
  group = "/",
): MarathonApplicationOptions {
  checkKind(file, content, "an application");
  const { json: all, unknown } = file.tidy(APPLICATION, content);
  const { dependencies = [], ...json } = inCurrentForm(
    file,
    Object.fromEntries(Object.entries(all).filter(([name]) => !STATUS.includes(name))),
    api,
  );

  const plain = propertiesOf(CATALOGUE, "", json);
  const { cpus, mem } = json.resourceLimits ?? {};
  const { exec, http, tcp, ...check } = plain.check ?? {};
  const properties = {
    ...plain,
    ...environmentOf(json),
    id: posix.resolve(group, json.id),
    user: json.user || undefined,
    // Without the property, an application gets one port.
    portDefinitions: json.portDefinitions && (plain.portDefinitions ?? []),
    networks: networksOf(file, MarathonNetwork, plain.networks, api.options.defaultNetworkName),
    container: plain.container && containerOf(file, plain.container),
    constraints: plain.constraints?.map((constraint: string[]) => constraintOf(file, constraint)),
    healthChecks: plain.healthChecks?.map((each: FileJson) => healthCheckOf(file, each)),
    readinessChecks: plain.readinessChecks?.map((each: FileJson) => ({ portName: "http-api", ...each })),
    check: plain.check && {
      ...check,
      command: exec?.command?.shell,
      httpPath: http && (http.path ?? "/"),
      tcp: tcp && true,
      port: (http ?? tcp)?.port,
      portIndex: (http ?? tcp)?.portIndex,
    },
    resourceLimits: json.resourceLimits && {
      ...(cpus === "unlimited" ? { unlimitedCpus: true } : { cpus }),
      ...(mem === "unlimited" ? { unlimitedMem: true } : { mem: mem && Size.mebibytes(mem) }),
    },
    unreachableStrategy: json.unreachableStrategy && unreachableStrategyOf(file, json.unreachableStrategy, api.version),
    [FROM_FILE]: {
      unknown: unknown.map((field) => inPlaceOf(api.version, field)),
      dependencies: dependencies.map((id: string) => posix.resolve(group, id)),
    },
  };
  return properties;
}

/** Returns the properties of the group that a file defines. */
export function readGroup(file: DefinitionFile, content: unknown, api: MarathonApi, parent = "/"): MarathonInnerGroup {
  const { json, unknown } = file.tidy(GROUP, content);
  const id = posix.resolve(parent, json.id ?? "");
  if (json.pods?.length > 0) {
    throw file.error(
      `the group ${id} has pods, which Marathon does not create with a group`,
      "use MarathonPod and MarathonApplication for its content",
    );
  }
  const properties = {
    id,
    applications: json.apps?.map((each: unknown) => {
      const application = readApplication(file, each, api, id);
      return { ...application, dependencies: filePartsOf(application).dependencies };
    }),
    groups: json.groups?.map((each: unknown) => readGroup(file, each, api, id)),
    dependencies: json.dependencies?.map((each: string) => posix.resolve(id, each)),
    [FROM_FILE]: { unknown: [...unknown, ...(json.enforceRole === true ? [{ place: ["enforceRole"], value: true }] : [])] },
  };
  return properties;
}

function containerOf(file: DefinitionFile, container: FileJson): FileJson {
  const { docker, volumes, linuxInfo } = container;
  const pathLike = ([[field, operator, expression], ...others]: string[][]) => {
    if (field !== "path" || !["LIKE", "UNLIKE"].includes(operator) || others.length > 0) {
      throw file.error(
        "constraints of a persistent volume must be one rule for its path",
        'use [["path", "LIKE", "<expression>"]]',
      );
    }
    return operator === "LIKE" ? expression : `(?!(?:${expression})$).*`;
  };
  return {
    ...container,
    docker: docker && { ...docker, ...docker.pullConfig },
    linuxInfo: linuxInfo && { ...linuxInfo.seccomp, ...linuxInfo.ipcInfo },
    volumes: volumes?.map(({ persistent, ...volume }: FileJson) => ({
      ...volume,
      persistent: persistent && { ...persistent, pathLike: persistent.pathLike && pathLike(persistent.pathLike) },
    })),
  };
}

/** Old exports have an empty text in place of a missing value. */
export function constraintOf(file: DefinitionFile, [field = "", operator, value = ""]: readonly string[]): MarathonConstraint {
  const count = value === "inf" ? 2 ** 31 - 1 : Number(value);
  switch (operator?.toUpperCase()) {
    case "UNIQUE":
      return MarathonConstraint.unique(field);
    case "CLUSTER":
      return MarathonConstraint.cluster(field, value || undefined);
    case "GROUP_BY":
      return MarathonConstraint.groupBy(field, value === "" ? undefined : count);
    case "MAX_PER":
      return MarathonConstraint.maxPer(field, count);
    case "LIKE":
      return MarathonConstraint.like(field, value);
    case "UNLIKE":
      return MarathonConstraint.unlike(field, value);
    case "IS":
      return MarathonConstraint.is(field, value);
    default:
      throw file.error(
        `the constraint for ${field} has the unknown operator ${operator}`,
        "use UNIQUE, CLUSTER, GROUP_BY, MAX_PER, LIKE, UNLIKE, or IS",
      );
  }
}

/** The default protocol of files is HTTP, and that of the properties is MESOS_HTTP. */
function healthCheckOf(file: DefinitionFile, { protocol = "HTTP", command, ...fields }: FileJson): FileJson {
  const check = { ...fields, protocol, path: fields.path?.replace(/^\/?/, "/") } as FileJson;
  for (const [name, protocols] of ONLY_OF.filter(([each, allowed]) => check[each] !== undefined && !allowed.includes(protocol))) {
    file.warn(`healthChecks.${name} has no effect with the protocol ${protocol}; remove it, or use ${protocols.join(" or ")}`);
    check[name] = undefined;
  }
  // Marathon prefers the port to its index.
  return { ...check, command: command?.command, portIndex: check.port === undefined ? check.portIndex : undefined };
}

function unreachableStrategyOf(file: DefinitionFile, strategy: FileJson | string, version: string): MarathonUnreachableStrategy {
  if (typeof strategy !== "string") {
    const times = { ...(CATALOGUE.comparison(version).unreachableStrategy as FileJson | undefined)?.["="], ...strategy };
    const [inactiveAfter, expungeAfter] = [times.inactiveAfterSeconds, times.expungeAfterSeconds].map((seconds = 0) =>
      Duration.seconds(seconds),
    );
    return MarathonUnreachableStrategy.replace({ inactiveAfter, expungeAfter });
  }
  if (strategy !== "disabled") {
    throw file.error('unreachableStrategy must be "disabled" or an object', "correct its value");
  }
  return MarathonUnreachableStrategy.disabled();
}
