import { isDeepStrictEqual } from "node:util";
import { PLUGIN_NAME, PLUGIN_VERSION, PluginRequest, splitPlugin } from "../../contracts/software/plugin-lock";
import { ConfigurationError } from "../../core/errors";
import { checkUnique, checkValue, ValueType } from "../../settings/check-value";
import {
  DEFAULT_PLUGINS_SINCE,
  dependenciesOf,
  isAtLeast,
  JenkinsPlugin,
  JenkinsPlugins,
  MesosPlugin,
  mesosPlugin,
  ResolvedPlugin,
  resolvePlugins,
} from "./jenkins-plugins";

const NAME_AND_VERSION: ValueType = {
  description: "the short name of a plugin, as on plugins.jenkins.io, alone or with a colon and a version number",
  example: "git or git:5.7.0",
  isLiteral: true,
  accepts: (value) => {
    const [name, version] = nameAndVersion(String(value));
    return PLUGIN_NAME.test(name) && (version === undefined || (PLUGIN_VERSION.test(version) && /\d/.test(version)));
  },
};

/** In a plugins.txt, `git:latest` means the same as `git`. */
function nameAndVersion(text: string): ReturnType<typeof splitPlugin> {
  const [name, version] = splitPlugin(text);
  return [name, version === "latest" ? undefined : version];
}

export interface RequestedPlugins {
  readonly mesos: MesosPlugin;
  readonly request: PluginRequest;
  /** The library's plugins, whose versions the lock can change. */
  readonly defaults: readonly ResolvedPlugin[];
  /** The user's files, which stay as they are. */
  readonly own: readonly ResolvedPlugin[];
}

/** Combines `pluginNames` and `plugins` with the plugins that the library needs. */
export function requestPlugins(
  path: string,
  jenkins: string,
  pluginNames: readonly string[],
  plugins?: readonly JenkinsPlugin[],
): RequestedPlugins {
  checkValue(path, { pluginNames }, NAME_AND_VERSION);
  checkUnique(path, "names in pluginNames", pluginNames, (text) => splitPlugin(text)[0]);
  const named = new Map(pluginNames.map(nameAndVersion));
  const ofLibrary = resolvePlugins(path, JenkinsPlugins.MESOS_2_0);
  const listed = resolvePlugins(path, plugins ?? []);
  const own = listed.filter((plugin) => !ofLibrary.some((each) => isDeepStrictEqual(each, plugin)));
  const repeated = own.find(({ name }) => named.has(name));
  if (repeated !== undefined) {
    throw new ConfigurationError(path, {
      what: "pluginNames must not name a plugin whose file is in `plugins`",
      got: repeated.name,
      fix: "remove it from one of the lists",
    });
  }
  const ownMesos = own.find(({ name }) => name === "mesos")?.version;
  const mesos = mesosPlugin(
    path,
    ownMesos === undefined ? "pluginNames" : "plugins",
    ownMesos ?? named.get("mesos") ?? "2.0",
    jenkins,
  );
  const usesDefaults = plugins === undefined && mesos.isHttp && isAtLeast(jenkins, DEFAULT_PLUGINS_SINCE);
  const defaults = usesDefaults ? ofLibrary : listed.filter((plugin) => !own.includes(plugin));
  named.set("mesos", mesos.version);
  const names = new Set([...named.keys(), ...defaults.map(({ name }) => name), ...dependenciesOf(mesos.version, jenkins)]);
  own.forEach(({ name }) => names.delete(name));
  const wanted = [...names].map((name) => (named.get(name) === undefined ? name : `${name}:${named.get(name)}`));
  const request = { jenkins, wanted: wanted.sort(), own: own.map(({ name, version }) => `${name}:${version}`).sort() };
  return { mesos, request, defaults, own };
}
