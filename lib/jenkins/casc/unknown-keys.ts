import { suggest } from "../../core/suggest";
import { WarningDetails } from "../../core/warning-ids";
import { isAtLeast, JenkinsPlugins } from "../plugins/jenkins-plugins";
import DEFAULT_KEYS from "./default-keys.json";
import PLUGIN_KEYS from "./plugin-keys.json";
import { isApplied, listed, Setting } from "./setting";

/** The top-level keys of Jenkins and of common plugins. */
const SECTIONS = [
  "jenkins",
  "items",
  "configuration-as-code",
  ...Object.keys(DEFAULT_KEYS),
  ...Object.values(PLUGIN_KEYS)
    .flat()
    .filter((key) => !key.includes(".")),
];

/** Keys in the exports of older versions, the first stable release that refuses each, and the plugin's option that tolerates it. */
const OUTDATED = [
  ["jenkins.agentProtocols", "2.492", "deprecated"],
  ["jenkins.myViewsTabBar", "2.528", "deprecated"],
  ["jenkins.crumbIssuer.standard.excludeClientIPFromCrumb", "2.555", "unknown"],
] as const;

function tolerates(root: Setting, option: "deprecated" | "unknown"): boolean {
  return root.get(`configuration-as-code.${option}.warn`) !== undefined;
}

/** Warns about common keys whose plugin the stack lacks. It is no error, because people can install plugins in Jenkins itself. */
export function missingPlugins(root: Setting, installed: readonly string[]): WarningDetails[] {
  const missing = Object.entries(PLUGIN_KEYS)
    .filter(([plugin]) => !installed.includes(plugin))
    .flatMap(([plugin, keys]) =>
      keys
        .flatMap((key) => root.all(key))
        .slice(0, 1)
        .map(({ label }) => ({ plugin, label })),
    );
  if (missing.length === 0) {
    return [];
  }

  const result = tolerates(root, "unknown") ? "cannot apply" : "does not start with";
  return [
    {
      id: "jenkins-missing-plugin",
      what: `Jenkins ${result} settings whose plugins are missing: ${listed(missing.map(({ label }) => label))}`,
      fix: `add ${missing.map(({ plugin }) => `"${plugin}"`).join(", ")} to pluginNames`,
    },
  ];
}

/** Warns about the keys of less common plugins. Any plugin could define them, so this needs a Jenkins with only the default plugins. */
export function keysOfOtherPlugins(root: Setting, installed: readonly string[]): WarningDetails[] {
  if (tolerates(root, "unknown") || !installed.every((plugin) => JenkinsPlugins.MESOS_2_0.some(({ name }) => name === plugin))) {
    return [];
  }

  const defaults = Object.entries(DEFAULT_KEYS).map(([section, names]) => `${section}.${names.join("|")}`);
  const known = new Set(
    [...defaults, ...Object.values(PLUGIN_KEYS).flat()].flatMap((keys) => root.all(keys)).map(({ node }) => node),
  );
  const labels = root
    .all(Object.keys(DEFAULT_KEYS).join("|"))
    .flatMap(({ children }) => children)
    .filter(({ node, isDropped }) => !isDropped && !known.has(node))
    .map(({ label }) => label);

  const what = `Jenkins does not start with unknown keys, and the default plugins are not known to have ${listed(labels)}`;
  return labels.length === 0
    ? []
    : [{ id: "jenkins-unknown-setting", what, fix: "add their plugins to pluginNames, or remove the keys" }];
}

export function unknownSections(root: Setting): WarningDetails[] {
  return root.children.filter(isApplied).flatMap(({ label, position: { name } }): WarningDetails | [] => {
    const similar = suggest(name, SECTIONS);
    if (SECTIONS.some((each) => each.toLowerCase() === name.toLowerCase())) {
      return [];
    }
    return {
      id: "jenkins-unknown-setting",
      what: `Jenkins does not start with the top-level key ${label}, unless a plugin defines it`,
      fix:
        similar === undefined
          ? "add its plugin to pluginNames, or start the key with x- if it only holds anchors"
          : `did you mean ${similar}?`,
    };
  });
}

export function outdatedKeys(root: Setting, version: string): WarningDetails[] {
  const labels = OUTDATED.filter(([, since, option]) => isAtLeast(version, since) && !tolerates(root, option))
    .flatMap(([keys]) => root.all(keys))
    .map(({ label }) => label);
  const what = `Jenkins ${version} does not start with these settings of older versions: ${listed(labels)}`;
  return labels.length === 0 ? [] : [{ id: "jenkins-unknown-setting", what, fix: "remove them" }];
}
