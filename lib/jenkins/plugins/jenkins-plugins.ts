import coerce from "semver/functions/coerce";
import gte from "semver/functions/gte";
import { LOCK_PLUGINS, PLUGIN_NAME, PLUGIN_VERSION } from "../../contracts/software/plugin-lock";
import { ConfigurationError } from "../../core/errors";
import { DOWNLOADS } from "../../machine/software/vendors";
import { checkDownload, CheckedDownload } from "../../packages/software";
import { checkUnique, checkValue } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import pluginsForMesos from "./plugins-for-mesos-2.0.json";

/** A Jenkins plugin. */
export interface JenkinsPlugin {
  /** Short name of the plugin, such as `mesos`. */
  readonly name: string;

  /** Version of the plugin, such as `2.0`. */
  readonly version: string;

  /** SHA-256 checksum of the plugin's file (.hpi), as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service. */
  readonly sha256: string;

  /**
   * HTTP or HTTPS URL of the plugin's file.
   *
   * @default - the vendor's update center: https://updates.jenkins.io/download/plugins/<name>/<version>/<name>.hpi
   */
  readonly url?: string;
}

/** Sets of compatible plugins with all of their dependencies. */
export class JenkinsPlugins {
  /**
   * The `mesos` plugin 2.0 with `configuration-as-code`, for Jenkins 2.555.3 and later, in the versions of August 2026. Add other plugins with
   * `pluginNames`, or your own files with `[...JenkinsPlugins.MESOS_2_0, { name: "ours", ... }]`.
   */
  public static readonly MESOS_2_0: JenkinsPlugin[] = pluginsForMesos;

  private constructor() {}
}

export interface ResolvedPlugin extends CheckedDownload {
  readonly name: string;
  readonly version: string;
}

/** The `mesos` plugin. */
export interface MesosPlugin {
  readonly version: string;
  /** Whether it uses Mesos' HTTP API instead of libprocess, and reads its configuration from the plugin configuration-as-code. */
  readonly isHttp: boolean;
}

/** All plugins of a Jenkins. */
export interface PluginSet {
  readonly mesos: MesosPlugin;
  /** Undefined if the lock file lacks them. Synthesis then fails at its end. */
  readonly installed?: readonly ResolvedPlugin[];
}

const MESOS_PLUGINS = ["0.14.0", "0.14.1", "0.15.0", "0.15.1", "0.16", "0.17", "0.17.1", "0.18", "0.18.1", "1.0.0", "2.0"];

/** Agents cannot connect without these plugins. Before 2.577, Jenkins unpacks them from its own archive. */
const FOR_INBOUND_AGENTS = ["bouncycastle-api", "instance-identity"];

const NAME = literal(text(PLUGIN_NAME, "the short name of a plugin, as on plugins.jenkins.io", "mesos"));
const VERSION = literal(text(PLUGIN_VERSION, "the version of a plugin, as on plugins.jenkins.io", "2.0"));

/** Returns whether a version of Jenkins or of a plugin is at least `first`. Both can have fewer than three parts. */
export function isAtLeast(version: string, first: string): boolean {
  return gte(coerce(version) ?? "0.0.0", coerce(first) ?? "0.0.0");
}

export function resolvePlugins(path: string, plugins: readonly JenkinsPlugin[]): ResolvedPlugin[] {
  const resolved = plugins.map(({ name = "", version = "", sha256, url }, index) => {
    checkValue(path, { [`plugins[${index}].name`]: name }, NAME);
    checkValue(path, { [`plugins[${index}].version`]: version }, VERSION);
    const hpi = url ?? `${DOWNLOADS.jenkinsPlugins}/${name}/${version}/${name}.hpi`;
    return { name, version, ...checkDownload(path, `the plugin ${name}`, { url: hpi, sha256 }) };
  });
  checkUnique(path, "names of plugins", resolved, ({ name }) => name);
  return resolved;
}

/** Returns the plugins of a Jenkins without `pluginNames`, whose list must be complete. */
export function listedPlugins(path: string, jenkins: string, plugins = defaultPlugins(path, jenkins)): PluginSet {
  const mesos = mesosPlugin(path, "plugins", plugins.find(({ name }) => name === "mesos")?.version, jenkins);
  const missing = dependenciesOf(mesos.version, jenkins).filter((name) => !plugins.some((plugin) => plugin.name === name));
  if (missing.length > 0) {
    throw new ConfigurationError(path, {
      what: `the mesos plugin ${mesos.version} requires plugins that are missing from \`plugins\`: ${missing.join(", ")}`,
      fix: `add them to \`pluginNames\`, synthesize, and run ${LOCK_PLUGINS}`,
    });
  }
  return { mesos, installed: resolvePlugins(path, plugins) };
}

export function mesosPlugin(path: string, property: string, version: string | undefined, jenkins: string): MesosPlugin {
  if (version === undefined || !MESOS_PLUGINS.includes(version)) {
    throw new ConfigurationError(path, {
      what: `${property} must contain a supported version of the mesos plugin`,
      got: version,
      fix: "use a version from 0.14.0 to 0.18.1, 1.0.0, or 2.0",
    });
  }
  const isHttp = version === "2.0";
  // Jenkins 2.102 and later refuse to load classes that plugins before 0.15.1 store.
  const isTooNew = isAtLeast(jenkins, "2.102") && !isAtLeast(version, "0.15.1");
  if (isTooNew || (isHttp && !isAtLeast(jenkins, "2.164"))) {
    throw new ConfigurationError(path, {
      what: `the mesos plugin ${version} does not support Jenkins ${jenkins}`,
      fix: isTooNew
        ? "use plugin 0.15.1 or later, or a Jenkins version before 2.102"
        : "use Jenkins 2.164 or later, or plugin 0.14.0 to 1.0.0",
    });
  }
  return { version, isHttp };
}

/** Returns direct dependencies. Version 0.17 and later use metrics without declaring it. */
export function dependenciesOf(version: string, jenkins: string): readonly string[] {
  return [
    version === "2.0" ? "configuration-as-code" : "credentials",
    ...(isAtLeast(version, "0.17") ? ["metrics"] : []),
    ...(isAtLeast(jenkins, "2.577") ? FOR_INBOUND_AGENTS : []),
  ];
}

/** The minimum version that the default plugins declare. */
export const DEFAULT_PLUGINS_SINCE = "2.555.3";

function defaultPlugins(path: string, jenkinsVersion: string): readonly JenkinsPlugin[] {
  if (!isAtLeast(jenkinsVersion, DEFAULT_PLUGINS_SINCE)) {
    throw new ConfigurationError(path, {
      what: `the default plugins require Jenkins ${DEFAULT_PLUGINS_SINCE} or later`,
      got: jenkinsVersion,
      fix: `set \`pluginNames\` to ["mesos"], synthesize, and run ${LOCK_PLUGINS} to select versions for this Jenkins`,
    });
  }
  return JenkinsPlugins.MESOS_2_0;
}
