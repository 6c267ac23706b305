import { ConfigurationError } from "../../core/errors";
import { YamlEntry, YamlMapping, YamlNode } from "./yaml-file";

export const LIBRARY_FILE = "the library's file";

/**
 * Merges a later file into the first one, as the plugin does before it expands `<<`. It joins lists, and merges mappings key by key. It refuses
 * every other pair, even two equal texts.
 *
 * @param canOverride whether a later text replaces an earlier one
 */
export function mergeFile(path: string, first: YamlMapping, later: YamlMapping, canOverride: boolean): void {
  function merge(earlier: YamlNode, added: YamlNode, keys: readonly string[]): YamlNode {
    if (earlier.kind === "list" && added.kind === "list") {
      added.items.forEach((item) => earlier.items.push(item));
      return earlier;
    }

    if (earlier.kind === "mapping" && added.kind === "mapping") {
      const indexes = new Map(earlier.entries.map(({ key }, index) => [key.text, index]));
      const { entries } = added;
      // The plugin moves the common entries, so other aliases of the later mapping lose them.
      added.entries = entries.filter(({ key }) => !indexes.has(key.text));
      for (const { key, value } of entries) {
        const index = indexes.get(key.text) ?? earlier.entries.length;
        const old = earlier.entries.at(index);
        if (old === undefined || merge(old.value, value, [...keys, key.text]) === value) {
          earlier.entries[index] = { key, value };
        }
      }
      return earlier;
    }

    if (canOverride && earlier.kind === added.kind) {
      return added;
    }
    const [file, other] = added.file === LIBRARY_FILE ? [earlier.file, added.file] : [added.file, earlier.file];
    throw new ConfigurationError(path, {
      what: `configurationAsCode: ${file} and ${other} both set ${keys.join(".")}, and Jenkins merges only two lists or two mappings`,
      fix: `remove it from ${file}`,
    });
  }

  merge(first, later, []);
}

export interface ExpandedEntry extends YamlEntry {
  /** Whether the entry comes from `<<`. */
  readonly isInherited: boolean;
  /** An earlier entry with the same key, which Jenkins ignores. */
  readonly replaces?: ExpandedEntry;
}

const expansionCache = new WeakMap<YamlMapping, readonly ExpandedEntry[]>();

/** Expands `<<`, after all files are merged. Unlike in standard YAML, the last entry with a key always wins. */
export function expandedEntries(mapping: YamlMapping): readonly ExpandedEntry[] {
  if (!expansionCache.has(mapping)) {
    // A mapping can inherit from itself.
    expansionCache.set(mapping, []);

    const entries = new Map<string, ExpandedEntry>();
    for (const entry of mapping.entries) {
      const isInherited = entry.key.type === "merge";
      const added = isInherited
        ? mergeSources(entry).flatMap((each) => (each.kind === "mapping" ? expandedEntries(each) : []))
        : [entry];
      added.forEach(({ key, value }) => entries.set(key.text, { key, value, isInherited, replaces: entries.get(key.text) }));
    }
    expansionCache.set(mapping, [...entries.values()]);
  }
  return expansionCache.get(mapping) ?? [];
}

/** The nodes that an entry with the key `<<` names. */
export function mergeSources({ value }: YamlEntry): readonly YamlNode[] {
  return value.kind === "list" ? value.items : [value];
}
