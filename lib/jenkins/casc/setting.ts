import { expandedEntries } from "./merge";
import { Lookup, substitute, UNKNOWN } from "./variables";
import { Place, YamlNode } from "./yaml-file";

interface Position {
  /** The key in its mapping. An item has the name of its list. */
  readonly name: string;
  /** All keys from the top, as the file spells them. */
  readonly key: string;
  readonly place: Place;
}

/** A value in the merged files, as Jenkins reads it. */
export class Setting {
  public constructor(
    public readonly node: YamlNode,
    private readonly lookup: Lookup,
    public readonly position: Position = { name: "", key: "", place: node },
  ) {}

  /** The key and its place, for messages. */
  public get label(): string {
    return `${this.position.key} (${placeText(this.position.place)})`;
  }

  /** The text with the values of its variables. It is empty for lists and mappings. */
  public get text(): string {
    return this.node.kind === "scalar" ? substitute(this.node.text, this.lookup).text : "";
  }

  public get isKnown(): boolean {
    return !this.text.includes(UNKNOWN);
  }

  public get isTrue(): boolean {
    return /^(true|yes|y|on|1)$/i.test(this.text);
  }

  /** The plugin drops a key whose value is empty, or a decimal number without quotes. */
  public get isDropped(): boolean {
    return this.node.kind === "scalar" && ["null", "decimal"].includes(this.node.type);
  }

  /** The items of a list, or the values of a mapping, including the dropped ones. */
  public get children(): Setting[] {
    const { node, lookup, position } = this;
    if (node.kind === "mapping") {
      return expandedEntries(node).map(({ key, value }) => this.child(key.text, key, value));
    }
    return node.kind === "list" ? node.items.map((item) => new Setting(item, lookup, { ...position, place: item })) : [];
  }

  /** The setting and everything below it. A node with aliases appears once. */
  public descendants(isIncluded: (setting: Setting) => boolean = () => true): Setting[] {
    const found = new Map<YamlNode, Setting>();
    const visit = (setting: Setting): void => {
      if (!found.has(setting.node) && isIncluded(setting)) {
        found.set(setting.node, setting);
        setting.children.forEach(visit);
      }
    };
    visit(this);
    return [...found.values()];
  }

  /**
   * Finds settings by keys such as `jenkins.clouds.mesos|mesosCloud`, in every item of the lists on the way. As in the plugin, case does not
   * matter, and a string can name an implementation without settings.
   */
  public all(keys: string): Setting[] {
    const step = (settings: Setting[], names: string) => settings.flatMap((each) => each.named(names.split("|")));
    return keys.toLowerCase().split(".").reduce(step, [this]);
  }

  public get(keys: string): Setting | undefined {
    return this.all(keys).at(0);
  }

  private named(names: readonly string[]): Setting[] {
    return (this.node.kind === "list" ? this.children : [this]).flatMap((setting) => {
      const { node } = setting;
      if (node.kind === "scalar") {
        const empty: YamlNode = { ...node, kind: "mapping", entries: [], hasMergeKey: false };
        return names.includes(setting.text.toLowerCase()) ? [setting.child(node.text, node, empty)] : [];
      }
      return setting.children.filter(({ position, isDropped }) => !isDropped && names.includes(position.name.toLowerCase()));
    });
  }

  private child(name: string, place: Place, node: YamlNode): Setting {
    const key = this.position.key === "" ? name : `${this.position.key}.${name}`;
    return new Setting(node, this.lookup, { name, key, place });
  }
}

/** Top-level keys that start with `x-` only hold anchors. */
export function isApplied({ position }: Setting): boolean {
  return !position.key.startsWith("x-");
}

export function placeText({ file, line }: Place): string {
  return `${file}, line ${line}`;
}

const MAX_LISTED = 20;

/** Joins the parts of a message, and shortens a long list. */
export function listed(texts: readonly string[]): string {
  const more = texts.length > MAX_LISTED ? `, and ${texts.length - MAX_LISTED} more` : "";
  return texts.slice(0, MAX_LISTED).join(", ") + more;
}
