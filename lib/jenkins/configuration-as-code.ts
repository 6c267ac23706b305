import { parseDocument } from "yaml";
import { ConfigurationError } from "../core/errors";
import { isPlainObject } from "../core/plain-object";
import { readTextFile } from "../core/user-file";
import { Warning, warningIf } from "../core/warning-ids";
import { fromBytes } from "../machine/file-content";
import { MachineFragment } from "../machine/machine-fragment";
import type { JenkinsMesosProps } from "./jenkins-mesos-props";
import type { JenkinsModel } from "./jenkins-model";
import { ResolvedPlugin } from "./jenkins-plugins";
import { cloudYaml } from "./mesos-cloud";
import { CLOUD_YAML, YAML_DIRECTORY } from "./paths";

const PLUGIN = "configuration-as-code";

/** A user's file. Its values are texts, lists, and mappings. */
interface YamlFile {
  readonly name: string;
  readonly text: string;
  readonly settings: Readonly<Record<string, unknown>>;
}

/** The part of the library's file that a user's file can collide with. */
const OWN_FILE = { name: "the library's file", settings: { jenkins: { clouds: [] } } };

/** The settings that the library decides: a key, whether its value is refused, and the fix. */
const MANAGED: ReadonlyArray<readonly [key: string, isRefused: (value: unknown) => boolean, fix: string]> = [
  ["jenkins.clouds", (clouds) => [clouds].flat().some(names("mesos")), "remove the cloud mesos, and use agentTemplates"],
  ["jenkins.slaveAgentPort", () => true, "use slaveAgentPort"],
  ["jenkins.securityRealm", names("none"), "use a realm with a login"],
  ["jenkins.authorizationStrategy", names("unsecured", "legacy"), "use a strategy that requires a login"],
  [
    "jenkins.authorizationStrategy",
    allowsAnonymousReadByDefault,
    "set allowAnonymousRead: false in loggedInUsersCanDoAnything, or everyone can read jobs and build logs without a login",
  ],
  ["unclassified.location.url", () => true, "remove it, and set `https` or `url`"],
];

/** The plugin reads the name of an implementation as a text, or as the key of its settings. */
function names(...implementations: string[]): (value: unknown) => boolean {
  return (value) => implementations.some((name) => value === name || (isPlainObject(value) && name in (value as object)));
}

/** The name of this strategy suggests a login, but its default allows everyone to read. A file that asks for that is accepted. */
function allowsAnonymousReadByDefault(strategy: unknown): boolean {
  const name = "loggedInUsersCanDoAnything";
  return names(name)(strategy) && valueAt(strategy, `${name}.allowAnonymousRead`) === undefined;
}

/**
 * Returns the texts of the files in `configurationAsCode`. Jenkins does not start with files that it cannot merge, so this checks them.
 *
 * @param plugins undefined until the lock file has them
 */
export function readConfigurationAsCode(
  path: string,
  props: Partial<JenkinsMesosProps>,
  plugins?: readonly ResolvedPlugin[],
): string[] {
  const files = (props.configurationAsCode ?? []).map((name) => readYaml(path, name));
  if (files.length > 0 && plugins?.some(({ name }) => name === PLUGIN) === false) {
    throw new ConfigurationError(path, {
      what: `configurationAsCode requires the plugin ${PLUGIN}`,
      fix: "add it to pluginNames",
    });
  }
  const strategies = [props.environment?.CASC_MERGE_STRATEGY, ...(props.javaOpts ?? [])];
  const canOverride = strategies.some((each) => each === "override" || each === "-Dcasc.merge.strategy=override");
  files.forEach((file, index) => {
    checkNotManaged(path, file);
    for (const other of [OWN_FILE, ...(canOverride ? [] : files.slice(0, index))]) {
      const key = firstConflict(other.settings, file.settings);
      if (key !== undefined) {
        throw new ConfigurationError(path, {
          what: `configurationAsCode: ${file.name} and ${other.name} both set ${key.join(".")}, and Jenkins merges only two lists or two mappings`,
          fix: `remove it from ${file.name}`,
        });
      }
    }
  });
  return files.map(({ text }) => text);
}

/** Errors show no values, because files can contain secrets. */
function readYaml(path: string, name: string): YamlFile {
  const text = readTextFile(path, name);
  const document = parseDocument(text, { schema: "failsafe" });
  const [error] = document.errors;
  if (error !== undefined) {
    throw new ConfigurationError(path, {
      what: `configurationAsCode: ${name}, line ${error.linePos?.[0].line}: invalid YAML (${error.code.toLowerCase().replaceAll("_", " ")})`,
      fix: "correct this line, and keep one document in each file",
    });
  }
  let settings: unknown;
  try {
    settings = document.toJS({ maxAliasCount: -1 });
  } catch {
    throw new ConfigurationError(path, {
      what: `configurationAsCode: ${name} has an alias without an earlier anchor`,
      fix: "define the anchor in the same file, because Jenkins parses each file separately",
    });
  }
  if (!isPlainObject(settings)) {
    throw new ConfigurationError(path, {
      what: `configurationAsCode: ${name} must contain a mapping`,
      fix: "start it with a key such as jenkins or unclassified",
    });
  }
  return { name, text, settings: settings as YamlFile["settings"] };
}

function checkNotManaged(path: string, { name, settings }: YamlFile): void {
  for (const [key, isRefused, fix] of MANAGED) {
    const value = valueAt(settings, key);
    if (value !== undefined && isRefused(value)) {
      throw new ConfigurationError(path, {
        what: `configurationAsCode: ${key} in ${name} conflicts with a setting of the library`,
        fix,
      });
    }
  }
}

function valueAt(settings: unknown, key: string): unknown {
  return key.split(".").reduce((outer, part) => (outer as YamlFile["settings"] | undefined)?.[part], settings);
}

/** The library's strategy gives every user full control, which suits only a realm whose accounts an administrator creates. */
export function permissionWarnings({ configurationAsCode }: JenkinsModel): Warning[] {
  const files = configurationAsCode.map((text) => parseDocument(text, { schema: "failsafe" }).toJS({ maxAliasCount: -1 }));
  const valuesOf = (key: string) => files.map((file) => valueAt(file, key)).filter((value) => value !== undefined);
  const admitsOthers = (realm: unknown) => !names("local")(realm) || valueAt(realm, "local.allowsSignup") === "true";
  return warningIf(
    valuesOf("jenkins.securityRealm").some(admitsOthers) && valuesOf("jenkins.authorizationStrategy").length === 0,
    "jenkins-users-are-administrators",
    "configurationAsCode sets jenkins.securityRealm but no jenkins.authorizationStrategy, so by default everyone who can log in " +
      "is an administrator; add a strategy such as globalMatrix of the plugin matrix-auth",
  );
}

/** The plugin joins lists, and merges mappings key by key. It refuses every other pair, even two equal texts. */
function firstConflict(first: unknown, second: unknown): string[] | undefined {
  if (!isPlainObject(first) || !isPlainObject(second)) {
    return Array.isArray(first) && Array.isArray(second) ? undefined : [];
  }
  const earlier = new Map(Object.entries(first as object));
  for (const [key, value] of Object.entries(second as object)) {
    const inner = earlier.has(key) ? firstConflict(earlier.get(key), value) : undefined;
    if (inner !== undefined) {
      return [key, ...inner];
    }
  }
  return undefined;
}

/** The variables with which the plugin finds its files. */
export function yamlVariables({ cloud, configurationAsCode }: JenkinsModel): Record<string, string> {
  if (configurationAsCode.length > 0) {
    // Otherwise, the plugin replaces an unknown variable with empty text, even in a password.
    return { CASC_JENKINS_CONFIG: YAML_DIRECTORY, CASC_STRICT_SECRET_RESOLUTION: "true" };
  }
  return cloud.plugin.isHttp ? { CASC_JENKINS_CONFIG: CLOUD_YAML } : {};
}

/** The files that the plugin reads, in the order of their names. The library's cloud comes last, where the health check expects it. */
export function yamlFiles({
  cloud,
  configurationAsCode,
}: JenkinsModel): Required<Pick<MachineFragment, "files" | "directories">> {
  const cloudFile = (path: string) => (cloud.plugin.isHttp ? [{ path, content: cloudYaml(cloud) }] : []);
  if (configurationAsCode.length === 0) {
    return { directories: [], files: cloudFile(CLOUD_YAML) };
  }
  const given = configurationAsCode.map((text, index) => ({
    path: `${YAML_DIRECTORY}/${String(index + 1).padStart(3, "0")}.yaml`,
    ...fromBytes(Buffer.from(text)),
  }));
  return {
    directories: [{ path: YAML_DIRECTORY, mode: "0755", owner: "root", purge: true }],
    files: [...given, ...cloudFile(`${YAML_DIRECTORY}/mesos-cloud.yaml`)],
  };
}
