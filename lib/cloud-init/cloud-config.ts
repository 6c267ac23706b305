import { Document, isScalar, Tags, visit } from "yaml";
import { escapeReferences } from "../machine/files/reference-escapes";
import { yamlBlock, yamlLine } from "./common-yaml";

/** The keys of a cloud-config that this library writes. */
export interface CloudConfig {
  readonly hostname: string;
  readonly fqdn: string;
  readonly manage_etc_hosts: boolean;
  readonly users?: ReadonlyArray<string | CloudConfigUser>;
  readonly bootcmd?: ReadonlyArray<readonly string[]>;
  readonly write_files: readonly CloudConfigFile[];
  readonly package_update: boolean;
  readonly packages: ReadonlyArray<string | readonly [string, string]>;
  readonly runcmd: readonly string[];
}

export interface CloudConfigUser {
  readonly name: string;
  readonly system: boolean;
  readonly homedir: string;
  readonly no_create_home: boolean;
  readonly shell: string;
}

export interface CloudConfigFile {
  readonly path: string;
  readonly permissions?: string;
  readonly encoding?: "b64";
  readonly content: string;
}

type Item = string | readonly string[] | CloudConfigUser | CloudConfigFile;

/** Writes a cloud-config as YAML 1.1, which cloud-init reads. In YAML 1.1, plain `off` and `0640` are not text. */
export function cloudConfigText(config: CloudConfig): string {
  const files = config.write_files.map((file) => ({ ...file, content: escapeReferences(file.content, "fileBlock") }));
  const entries = Object.entries<string | boolean | readonly Item[]>({ ...config, write_files: files }).map(([key, value]) => {
    if (typeof value !== "object") {
      return commonEntry(key, value) ?? anyYaml({ [key]: value });
    }
    // cloud-init's schema rejects empty lists.
    return value.length === 0 ? "" : `${key}:\n${value.map((item) => commonItem(item) ?? anyItem(item)).join("")}`;
  });
  return `#cloud-config\n\n${entries.join("")}`;
}

function commonEntry(key: string, value: string | boolean): string | undefined {
  const text = typeof value === "boolean" ? String(value) : key === "content" ? yamlBlock(value, "    ") : yamlLine(value);
  return text && `${key}: ${text}\n`;
}

function commonItem(item: Item): string | undefined {
  if (typeof item === "string") {
    const text = item.includes("\n") ? yamlBlock(item, "  ") : yamlLine(item);
    return text && `- ${text}\n`;
  }
  if (Array.isArray(item)) {
    const words = item.map((word: string) => yamlLine(word, true));
    return words.includes(undefined) ? undefined : `- [${words.join(", ")}]\n`;
  }
  const entries = Object.entries(item).map(([key, value]: [string, string | boolean]) => commonEntry(key, value));
  return entries.includes(undefined) ? undefined : `- ${entries.join("  ")}`;
}

/** The indentation of an item depends on its place, so this writes it below a key. */
function anyItem(item: Item): string {
  return anyYaml({ list: [item] }).slice("list:\n".length);
}

/** Writes any part of a cloud-config with the package `yaml`, which is too slow to write all of it after every change of a machine. */
export function anyYaml(part: object): string {
  const document = new Document(part, { version: "1.1", customTags: withoutMerge });
  visit(document, {
    Seq(key, list) {
      list.flow = typeof key === "number";
    },
    Pair(_, { key, value }) {
      if (isScalar(key) && key.value === "content" && isScalar(value)) {
        // PyYAML reads some plain words such as `=` not as text. A block of spaces would be empty.
        value.type = /\S/.test(String(value.value)) ? "BLOCK_LITERAL" : "QUOTE_DOUBLE";
      }
    },
  });
  // Short lists on one line and long lists without indentation save space, because user data is limited.
  return document.toString({ lineWidth: 0, indentSeq: false, flowCollectionPadding: false });
}

/** Removes the tag that writes the text `<<` as the key that merges mappings. */
function withoutMerge(tags: Tags): Tags {
  return tags.filter((tag) => typeof tag === "string" || tag.tag !== "tag:yaml.org,2002:merge");
}
