import { posix } from "node:path";
import gte from "semver/functions/gte";
import { schemaErrors, tolerant } from "../../support/formats/tolerant-json";
import { App, MarathonSettings, Rule } from "./app-definition";
import { brokenRules, idRules, isIn } from "./app-rules";
import { appSchema } from "./app-schema";
import { Definition } from "./normalized-app";
import { podRules, podSchema } from "./pods";

export type Kind = "apps" | "groups" | "pods";

/** The content of a request, with absolute IDs and without nesting. */
export interface RequestContent extends Record<Kind, Definition[]> {
  readonly errors: string[];
}

const broken = (rules: readonly Rule[]) => rules.filter(([, isBroken]) => isBroken).map(([message]) => message);

/** Reads a definition as Marathon does, which accepts more than its documentation describes. */
export function readRequest(kind: Kind, body: Definition, version: string, parent = "/"): RequestContent {
  const content: RequestContent = { apps: [], groups: [], pods: [], errors: [] };
  if (typeof body.id !== "string" || body.id.split("/").includes(".")) {
    return { ...content, errors: ["/id: error.pattern"] };
  }
  const id = posix.resolve(parent, body.id);
  content.errors.push(...broken([[`/id: Identifier is not child of '${parent}'`, parent !== "/" && !isIn(id, parent)]]));
  if (kind !== "groups") {
    const schema = kind === "apps" ? appSchema(version) : podSchema(version);
    const converts = kind === "apps" && gte(version, "1.5.0");
    const definition = tolerant({ ...(converts ? withoutOldForms(body) : body), id }, schema) as Definition;
    const exceptions = kind === "apps" ? broken(exceptionRules(definition)) : [];
    content[kind].push(definition);
    content.errors.push(
      ...(exceptions.length > 0 ? exceptions : schemaErrors(definition, schema)),
      ...broken(converts ? oldFormRules(body) : []),
    );
    return content;
  }
  content.groups.push({
    id,
    enforceRole: body.enforceRole,
    dependencies: ((body.dependencies ?? []) as string[]).map((other) => posix.resolve(id, other)),
  });
  for (const childKind of ["apps", "groups"] as const) {
    for (const child of (body[childKind] ?? []) as Definition[]) {
      const { apps, groups, errors } = readRequest(childKind, child, version, id);
      content.apps.push(...apps);
      content.groups.push(...groups);
      content.errors.push(...errors);
    }
  }
  return content;
}

/** The reasons why Marathon 1.11 rejects well-formed content, given its existing applications. */
export function contentErrors(
  { apps, groups, pods }: RequestContent,
  settings: MarathonSettings,
  existing: readonly Definition[],
): string[] {
  // An application also waits for the dependencies of its groups.
  const changed = apps.map((app): Definition => ({
    ...app,
    dependencies: [app, ...groups.filter(({ id }) => isIn(app.id as string, id as string))].flatMap(
      ({ dependencies }) => dependencies ?? [],
    ),
  }));
  const kept = existing.filter(
    ({ id }) => apps.some((app) => app.id === id) || !groups.some((group) => isIn(id as string, group.id as string)),
  );
  const groupRules = ({ id, enforceRole }: Definition): Rule[] => {
    const isTopLevel = posix.dirname(id as string) === "/";
    const lacksRole = isTopLevel && !(enforceRole ?? settings.enforcesGroupRole);
    return [
      ...idRules({ id } as App, []),
      ["/enforceRole: enforceRole can only be set for top-level groups", enforceRole === true && !isTopLevel],
      ["/enforceRole: enforceRole cannot be modified in a request that adds, removes or modifies services", id === "/"],
      [
        `/role: expected one of: [${settings.role}]`,
        lacksRole && apps.some(({ role = settings.role }) => role !== settings.role),
      ],
    ];
  };
  return [
    ...changed.flatMap((app) => brokenRules(app, settings, [...kept, ...changed.filter((other) => other !== app)])),
    ...broken(groups.flatMap(groupRules)),
    ...broken(pods.flatMap((pod) => [...idRules({ id: pod.id } as App, kept as unknown as App[]), ...podRules(pod)])),
  ];
}

interface OldApp {
  readonly [field: string]: unknown;
  readonly ports?: readonly number[];
  readonly uris?: readonly string[];
  readonly ipAddress?: { readonly networkName?: string; readonly discovery?: object };
  readonly residency?: { readonly taskLostBehavior?: string };
  readonly container?: { readonly type?: string; readonly docker?: Definition };
}

function withoutOldForms(app: OldApp): Definition {
  const { ports, uris, ipAddress, container, unreachableStrategy } = app;
  const { network, portMappings } = container?.docker ?? {};
  return {
    ...(ports && { portDefinitions: ports.map((port) => ({ port })) }),
    ...(uris && { fetch: uris.map((uri) => ({ uri })) }),
    ...(network === "BRIDGE" && { networks: [{ mode: "container/bridge" }] }),
    ...(ipAddress && { networks: [{ mode: "container", name: ipAddress.networkName }] }),
    ...app,
    ...(portMappings !== undefined && { container: { portMappings, ...container } }),
    ...(typeof unreachableStrategy === "string" && { unreachableStrategy: "disabled" }),
  };
}

function oldFormRules({ ports, uris, fetch, ipAddress, networks, container, residency }: OldApp): Rule[] {
  const isDocker = container?.type === "DOCKER";
  return [
    ["/: must not specify both container.docker.network and networks", Boolean(container?.docker?.network && networks)],
    ["/: must not specify both networks and ipAddress", Boolean(ipAddress && networks)],
    ["/: cannot specify both an IP address and port", Boolean(ipAddress && ports?.length)],
    ["/ipAddress: ipAddress/discovery is not allowed for Docker containers", isDocker && ipAddress?.discovery !== undefined],
    ["/container/docker/credential: must be empty", isDocker && container.docker?.credential !== undefined],
    ["/uris: may not be set in conjunction with fetch", Boolean(uris?.length && fetch)],
    [
      "/residency/taskLostBehavior: error.unknown.enum.literal",
      ![undefined, "WAIT_FOREVER", "RELAUNCH_AFTER_TIMEOUT"].includes(residency?.taskLostBehavior),
    ],
  ];
}

/** Definitions outside the schema that pass Marathon's validation, and then cause an exception. */
function exceptionRules({ constraints, container }: Partial<App>): Rule[] {
  const lacksFsType = (capability?: Definition) => capability?.accessType === "mount" && capability.fsType === undefined;
  return [
    [
      "illegal constraint specification",
      Array.isArray(constraints) &&
        constraints.some((constraint) => /^(unique|cluster|group_by|(un)?like|max_per|is)$/.test(constraint[1])),
    ],
    [
      "fsType must be specified with mount access type CSI volumes",
      (container?.volumes ?? []).some(({ external }) => lacksFsType(external?.options?.capability as Definition | undefined)),
    ],
  ];
}
