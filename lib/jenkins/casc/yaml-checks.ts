import { WarningDetails } from "../../core/warning-ids";
import { expandedEntries, LIBRARY_FILE, mergeSources } from "./merge";
import { isApplied, listed, placeText, Setting } from "./setting";
import { pluginOption } from "./value-sources";
import { Lookup } from "./variables";
import { Place, YamlFile, YamlMapping, YamlNode } from "./yaml-file";

const QUOTE = "put it in quotes";

function unloadable(place: Place, what: string, fix: string): WarningDetails {
  return { id: "jenkins-invalid-yaml", what: `${placeText(place)}: Jenkins does not start with ${what}`, fix };
}

/** Finds valid YAML that the plugin cannot load. */
export function unloadableYaml(root: Setting): WarningDetails[] {
  return root.descendants(isApplied).flatMap(({ node }) => {
    if (node.kind !== "scalar") {
      return node.kind === "list" ? node.items.flatMap(unloadableItem) : unloadableKeys(node);
    }
    if (node.type === "tagged") {
      return unloadable(node, "a tag of a different tool", "replace it with the value, or put text that starts with ! in quotes");
    }
    return node.type === "date" ? unloadable(node, "a date", QUOTE) : [];
  });
}

function unloadableItem(item: YamlNode): WarningDetails | [] {
  const type = item.kind === "scalar" ? item.type : undefined;
  if (type === "null") {
    return unloadable(item, "an empty item in a list", "remove it");
  }
  return type === "decimal" ? unloadable(item, "a decimal number in a list", QUOTE) : [];
}

function unloadableKeys({ entries, hasMergeKey, file }: YamlMapping): WarningDetails[] {
  return entries.flatMap((entry) => {
    const { key } = entry;
    if (key.type !== "merge") {
      return key.type === "text" ? [] : unloadable(key, "a key that is not text", QUOTE);
    }
    if (!hasMergeKey) {
      return unloadable(key, `<< in a mapping that ${file} has without <<`, `list ${key.file} first, or write out the keys`);
    }
    const hasOnlyMappings = mergeSources(entry).every(({ kind }) => kind === "mapping");
    return hasOnlyMappings
      ? []
      : unloadable(key, "<< for a value that is not a mapping", "use the alias of a mapping, as in <<: *base");
  });
}

export function tooManyAliases(files: readonly YamlFile[], lookup: Lookup): WarningDetails[] {
  const limit = Number(pluginOption(lookup, "casc.yaml.max.aliases") ?? 50);
  return files
    .filter(({ aliases }) => aliases > limit)
    .map(({ root, aliases }) => ({
      id: "jenkins-invalid-yaml",
      what: `${root.file} has ${aliases} aliases of lists and mappings, and Jenkins does not start with more than ${limit}`,
      fix: `set CASC_YAML_MAX_ALIASES to "${aliases}" or more in environment`,
    }));
}

/** Finds the values that Jenkins ignores, although the file's author expects them to apply. */
export function ignoredValues(root: Setting): WarningDetails[] {
  const id = "jenkins-ignored-setting";
  const mappings = root.descendants(isApplied).filter(({ node }) => node.kind === "mapping");
  const decimals = mappings
    .flatMap(({ children }) => children.filter(isApplied))
    .filter(({ node }) => node.kind === "scalar" && node.type === "decimal")
    .map(({ label }) => label);

  const warnings = mappings
    .flatMap(({ node }) => expandedEntries(node as YamlMapping))
    .flatMap(({ key, value, isInherited, replaces }): WarningDetails | [] => {
      if (isInherited && replaces?.isInherited === false) {
        const what = `Jenkins ignores ${key.text} (${placeText(replaces.key)}), because a later << has the same key`;
        return { id, what, fix: "move << to the start of its mapping" };
      }
      if (replaces !== undefined && replaces.key.file !== key.file && value.kind !== "scalar") {
        const what = `Jenkins ignores ${key.text} (${placeText(replaces.key)}), because ${key.file} replaces a key that comes from <<`;
        return { id, what, fix: `write ${key.text} directly into its mapping, so that Jenkins merges both` };
      }
      return [];
    });

  if (decimals.length > 0) {
    warnings.push({ id, what: `Jenkins ignores decimal numbers without quotes: ${listed(decimals)}`, fix: "put each in quotes" });
  }
  return warnings;
}

/** The plugin merges only keys of the same case, and then has no use for the second spelling. */
export function mixedSpellings(root: Setting): WarningDetails[] {
  const sections = root.children.filter((each) => isApplied(each) && each.node.kind === "mapping");
  return [root, ...sections].flatMap(({ children }) => {
    const seen = new Map<string, Setting>();
    return children
      .filter((each) => isApplied(each) && !each.isDropped)
      .flatMap((setting) => {
        const earlier = seen.get(setting.position.name.toLowerCase());
        seen.set(setting.position.name.toLowerCase(), setting);
        if (earlier === undefined) {
          return [];
        }

        const pair = [setting.position, earlier.position];
        const [wrong, right] = setting.node.file === LIBRARY_FILE ? pair.reverse() : pair;
        return unloadable(wrong.place, `both ${wrong.key} and ${right.key} of ${right.place.file}`, `write ${right.name}`);
      });
  });
}
