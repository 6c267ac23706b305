import { JINJA_HEADER, LITERAL_BRACE } from "../../cloud-init/jinja";
import { LOADER_FOLDER, SERVICES_NOTE, VALUES_FILE } from "../../cloud-init/stored-boot";
import { fillPlaceholders, placeholder } from "../../machine/placeholders";
import { BOOT_VALUES } from "../../nodes/auto-scaling/machine-names";
import { MachineContents } from "../machine-contents";
import { naturalCompare } from "../names";
import type { SynthesizedResource } from "../stacks";
import { argumentParts, joinParts, TemplatePart, templateParts } from "../terraform-template";
import { CloudConfigContents, readCloudConfig } from "./cloud-config";
import { readStoredFiles } from "./stored-files";

/** The expression for the zone of an interface, which lists all subnets. */
const ZONE = /^lookup\(\{.*\}, \S+\.subnet_id, ""\)$/;

/** A cloud-config with placeholders for the values that are unknown during synthesis. */
export interface CloudConfigTemplate {
  readonly text: string;
  /** Expressions for the placeholders `reference:<index>`. */
  readonly references: readonly string[];
}

/** The complete cloud-config of an instance or a launch template, from its user data or from the stack's bucket. */
export function cloudConfigOf(resource: SynthesizedResource): CloudConfigTemplate {
  const references: string[] = [];
  // A name with a colon would change the meaning of the YAML.
  const text = joinParts(userDataParts(resource), (expression) =>
    placeholder(ZONE.test(expression) ? "zone" : `reference:${references.push(resource.readable(expression)) - 1}`),
  );
  return { text: storedCloudConfig(resource, text, references) ?? asCloudConfig(text), references };
}

/** Reads the user data of an instance or a launch template, with the files that it downloads from the stack's bucket. */
export function contentsInUserData(resource: SynthesizedResource): MachineContents | undefined {
  const { text, references } = cloudConfigOf(resource);
  const contents = readUserData(text, references);
  if (contents === undefined) {
    return undefined;
  }
  // The checksum in the user data refers to the text of the stored files.
  const local = /sha256\(local\.([\w-]+)\)/.exec(contents.firstBoot)?.[1];
  const stored = local === undefined ? [] : readStoredFiles(resource.local(local));
  return { ...contents, files: [...contents.files, ...stored].sort((a, b) => naturalCompare(a.path, b.path)) };
}

/** The cloud-config that this user data downloads, if any. */
function storedCloudConfig(resource: SynthesizedResource, text: string, references: readonly string[]): string | undefined {
  const loader = readLoader(text);
  if (loader === undefined) {
    return undefined;
  }
  // The last checksum is that of the cloud-config.
  const [, local] = [...withReferences(loader.firstBoot, references).matchAll(/sha256\(local\.([\w-]+)\)/g)].pop() ?? [];
  return fillPlaceholders(resource.local(local), (name) => loader.values[name]);
}

/** The commands of user data that downloads its cloud-config, and the values that it fills in. Undefined for other user data. */
export function readLoader(text: string): { readonly firstBoot: string; readonly values: Record<string, string> } | undefined {
  const loader = text.includes(VALUES_FILE) ? readCloudConfig(asCloudConfig(text)) : undefined;
  const file = loader?.files.find(({ path }) => path === VALUES_FILE);
  return loader && file && { firstBoot: loader.firstBoot, values: JSON.parse(file.content) as Record<string, string> };
}

/**
 * Reads a cloud-config, or the Jinja template of one. Placeholders appear as `${name}`.
 *
 * @param references expressions for the placeholders `reference:<index>`
 */
export function readUserData(text: string, references: readonly string[] = []): CloudConfigContents | undefined {
  const contents = readCloudConfig(asCloudConfig(text), (piece) => withReferences(piece, references));
  const note = text.split("\n", 4).find((line) => line.startsWith(SERVICES_NOTE));
  if (contents === undefined || note === undefined) {
    return contents;
  }
  const started = note.slice(SERVICES_NOTE.length).match(/\S+/g) ?? [];
  return {
    ...contents,
    files: contents.files.filter(({ path }) => !path.startsWith(`${LOADER_FOLDER}/`)),
    services: { ...contents.services, ...Object.fromEntries(started.map((name) => [name, "started"])) },
  };
}

/** Writes each placeholder as `${reference}`, or as `${name}` if it has no reference. */
export function withReferences(text: string, references: readonly string[]): string {
  return fillPlaceholders(text, (name) => `\${${references[Number(name.replace("reference:", ""))] ?? name}}`);
}

/** Replaces the boot values of a Jinja template with placeholders. */
export function asCloudConfig(text: string): string {
  return text.startsWith(JINJA_HEADER) ? withoutJinja(text.slice(JINJA_HEADER.length)) : text;
}

/** One pass, because the user's text can look like a boot value once its braces are back. */
function withoutJinja(template: string): string {
  const texts = new Map(Object.entries(BOOT_VALUES).map(([name, jinja]) => [jinja, placeholder(name)])).set(LITERAL_BRACE, "{");
  const patterns = [...texts.keys()].map((jinja) => jinja.replace(/[^\w ]/g, "\\$&"));
  return template.replace(new RegExp(patterns.join("|"), "g"), (jinja) => texts.get(jinja) as string);
}

function userDataParts({ type, raw }: SynthesizedResource): TemplatePart[] {
  const [plain, compressed] = type === "aws_instance" ? [raw.user_data, raw.user_data_base64] : [undefined, raw.user_data];
  return typeof plain === "string" ? templateParts(plain) : (compressedParts(String(compressed)) ?? []);
}

/** The template inside of compressed user data, with or without the call that marks it as sensitive. */
export function compressedParts(argument: string): TemplatePart[] | undefined {
  return argumentParts("base64gzip", argument.replace(/^\$\{sensitive\((.*)\)\}$/s, "$${$1}"));
}
