import { posix } from "node:path";
import { hasToken, NUMBER_TOKEN } from "../../core/tokens";
import type { MachineFile } from "../../machine/machine-fragment";
import type { MachineConfig } from "../../machine/merge";
import type { JenkinsMesosProps } from "../jenkins-mesos-props";
import { Lookup, READ_FILE, UNKNOWN } from "./variables";

/** The variables of systemd and of Jenkins' unit, and the properties of every JVM. */
const ALWAYS_SET =
  /^(HOME|USER|LOGNAME|SHELL|PATH|PWD|LANG|INVOCATION_ID|JENKINS_(HOME|WEBROOT)|(java|os|user|file|path|line)\.[\w.]+)$/;

/** The values that the construct's properties supply. A property of Java wins over a variable with the same name. */
export function givenValues({ environment = {}, javaOpts = [] }: Partial<JenkinsMesosProps>): Lookup {
  const values = new Map(Object.entries(environment).filter(([, value]) => value !== undefined));
  for (const option of javaOpts.filter((each) => each.startsWith("-D"))) {
    const [name, ...value] = option.slice(2).split("=");
    values.set(name, value.join("="));
  }
  return (name) => (values.has(name) ? literalOrUnknown(String(values.get(name))) : undefined);
}

function literalOrUnknown(text: string): string {
  return hasToken(text) || text.search(NUMBER_TOKEN) >= 0 ? UNKNOWN : text;
}

/** Reads an option of the plugin, such as `casc.merge.strategy`, which is also the variable `CASC_MERGE_STRATEGY`. */
export function pluginOption(lookup: Lookup, property: string): string | undefined {
  return (lookup(property) ?? lookup(property.toUpperCase().replaceAll(".", "_")))?.trim();
}

/** Adds what the stack puts on the machine: files, the variables of drop-ins, and the plugin's folder and file of secrets. */
export function machineValues(given: Lookup, { files, secretFiles, downloads, dropIns }: MachineConfig): Lookup {
  const readable = new Set([...files, ...secretFiles, ...downloads].filter(isReadable).map(({ path }) => path));
  const archives = downloads.filter(({ kind }) => kind === "archive");
  const hasFile = (file: string) =>
    readable.has(posix.normalize(file)) || archives.some(({ path }) => file.startsWith(`${path}/`));

  const unit = dropIns.flatMap((dropIn) => (dropIn.unit === "jenkins.service" ? dropIn.content.split("\n") : []));
  const directives = (name: string) =>
    unit.filter((line) => line.startsWith(`${name}=`)).map((line) => line.replace(/^\w+=-?/, ""));
  const variableFiles = [given("SECRETS_FILE") ?? "/run/secrets/secrets.properties", ...directives("EnvironmentFile")];
  const assignments = [
    ...directives("Environment"),
    ...files
      .filter(({ path }) => variableFiles.includes(path))
      .map(({ content, encoding }) => (encoding === undefined ? content : Buffer.from(content, "base64").toString())),
  ];
  const assigned = new Set(Array.from(assignments.join("\n").matchAll(/(?:^|[\s"'])(?:-D)?([\w.-]+) *=/g), ([, name]) => name));

  const exists = (name: string) =>
    READ_FILE.test(name)
      ? hasFile(name.replace(READ_FILE, ""))
      : ALWAYS_SET.test(name) || assigned.has(name) || hasFile(`${given("SECRETS") ?? "/run/secrets"}/${name}`);
  return (name) => given(name) ?? (exists(name) ? UNKNOWN : undefined);
}

function isReadable({ owner, mode = "0644" }: Pick<MachineFile, "path" | "owner" | "mode">): boolean {
  return owner === "jenkins" || /[4-7]$/.test(mode);
}
