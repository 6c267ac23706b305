import { Document, isScalar, Tags, visit } from "yaml";
import { escapeReferences } from "../machine/files/reference-escapes";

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

/** Writes a cloud-config as YAML 1.1, which cloud-init reads. In YAML 1.1, plain `off` and `0640` are not text. */
export function cloudConfigText(config: CloudConfig): string {
  const files = config.write_files.map((file) => ({ ...file, content: escapeReferences(file.content, "fileBlock") }));
  // cloud-init's schema rejects empty lists.
  const entries = Object.entries({ ...config, write_files: files }).filter(
    ([, value]) => !Array.isArray(value) || value.length > 0,
  );
  const document = new Document(Object.fromEntries(entries), {
    version: "1.1",
    customTags: withoutMerge,
    aliasDuplicateObjects: false,
  });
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
  return `#cloud-config\n\n${document.toString({ lineWidth: 0, indentSeq: false, flowCollectionPadding: false })}`;
}

/** Removes the tag that writes the text `<<` as the key that merges mappings. */
function withoutMerge(tags: Tags): Tags {
  return tags.filter((tag) => typeof tag === "string" || tag.tag !== "tag:yaml.org,2002:merge");
}
