import { ConfigurationError, ErrorDetails, mapChecked } from "../../core/errors";
import { fromBytes } from "../../machine/files/file-content";
import { MachineFragment } from "../../machine/machine-fragment";
import { readTextFile } from "../../settings/user-file";
import { cloudYaml } from "../agents/mesos-cloud";
import { CLOUD_YAML, YAML_DIRECTORY } from "../controller/paths";
import type { JenkinsMesosProps } from "../jenkins-mesos-props";
import type { JenkinsModel } from "../jenkins-model";
import { JenkinsPlugins, PluginSet } from "../plugins/jenkins-plugins";
import { managedSettings } from "./managed-settings";
import { LIBRARY_FILE, mergeFile } from "./merge";
import { realmWithoutStrategy } from "./risky-settings";
import { Setting } from "./setting";
import { ambiguousChoices } from "./single-choices";
import { givenValues, pluginOption } from "./value-sources";
import { Lookup } from "./variables";
import { unloadableYaml } from "./yaml-checks";
import { parseYaml, YamlFile, YamlMapping } from "./yaml-file";

export const YAML_PLUGIN = "configuration-as-code";

/** The part of the library's file that a user's file can collide with. */
const LIBRARY_KEYS = "jenkins: { clouds: [] }";

/** The user's YAML files. */
export interface ConfigurationAsCode {
  readonly files: readonly YamlFile[];
  readonly merged: YamlMapping;
  /** The values in `environment` and `javaOpts`. */
  readonly values: Lookup;
}

/** Reads and merges the files in `configurationAsCode`, if there are any. `configurationWarnings()` has the other checks. */
export function readConfigurationAsCode(
  path: string,
  props: Partial<JenkinsMesosProps>,
  { mesos, installed }: PluginSet,
): ConfigurationAsCode | undefined {
  const files = (props.configurationAsCode ?? []).map((name) => parseYaml(path, name, readTextFile(path, name)));
  if (files.length === 0) {
    return undefined;
  }

  const plugin = installed?.find(({ name }) => name === YAML_PLUGIN);
  if (installed !== undefined && plugin === undefined) {
    throw new ConfigurationError(path, {
      what: `configurationAsCode requires the plugin ${YAML_PLUGIN}`,
      fix: "add it to pluginNames",
    });
  }

  const values = givenValues(props);
  const canOverride = pluginOption(values, "casc.merge.strategy") === "override";
  const [{ root: merged }, ...later] = [...files, ...(mesos.isHttp ? [parseYaml(path, LIBRARY_FILE, LIBRARY_KEYS)] : [])];
  later.forEach(({ root }) => mergeFile(path, merged, root, canOverride));

  // A different version of the plugin might load such YAML, so it only gets warnings.
  const isDefaultPlugin = JenkinsPlugins.MESOS_2_0.some(({ sha256 }) => sha256 === plugin?.sha256);
  const root = new Setting(merged, values);
  const refusals = [
    ...managedSettings(root),
    ...realmWithoutStrategy(root),
    ...ambiguousChoices(root),
    ...(isDefaultPlugin ? unloadableYaml(root) : []),
  ];
  mapChecked(refusals, (details) => {
    throw new ConfigurationError(path, aboutFiles(details));
  });

  return { files, merged, values };
}

/** Starts a message with the property. */
export function aboutFiles<Details extends ErrorDetails>(details: Details): Details {
  return { ...details, what: `configurationAsCode: ${details.what}` };
}

/** The variables with which the plugin finds its files. */
export function yamlVariables({ cloud, configurationAsCode }: JenkinsModel): Record<string, string> {
  if (configurationAsCode !== undefined) {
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
  if (configurationAsCode === undefined) {
    return { directories: [], files: cloudFile(CLOUD_YAML) };
  }
  const given = configurationAsCode.files.map(({ text }, index) => ({
    path: `${YAML_DIRECTORY}/${String(index + 1).padStart(3, "0")}.yaml`,
    ...fromBytes(Buffer.from(text)),
  }));
  return {
    directories: [{ path: YAML_DIRECTORY, mode: "0755", owner: "root", purge: true }],
    files: [...given, ...cloudFile(`${YAML_DIRECTORY}/mesos-cloud.yaml`)],
  };
}
