import { ConfigurationError } from "../core/errors";
import { environmentAssignments, escapeDoubleQuoted } from "../machine/files/formats";
import { combineFragments, MachineFragment, SecretFile } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { checkSecret, Secret } from "../machine/secrets/secret";
import { secretFile } from "../machine/secrets/secret-files";
import { AdoptedDaemonProps, AdoptedSettings } from "./adopted-settings";
import { checkValue, ValueType } from "./check-value";
import { MOUNT_POINT } from "./directories";
import { javaOptionName } from "./java-options";
import { entriesOf, Entry, VARIABLE } from "./pass-through";
import { literal, text } from "./value-types";

/** The `adoptedSettings` of one machine. */
export type HostSettings = Required<Omit<AdoptedSettings, "hostnames" | "user">> & Pick<AdoptedSettings, "user">;

/** The checked `adoptedSettings` of a daemon. */
export interface KeptSettings {
  readonly entries: readonly AdoptedSettings[];
  /** The settings of all machines. Models take their facts from these. */
  readonly shared: HostSettings;
}

export const NOTHING_KEPT: KeptSettings = { entries: [], shared: merged([]) };

const NAME = literal(text(/^\w[\w.-]*$/, "letters, digits, and . _ -", "work_dir"));
const SETTING = literal(text(/^[\w.:-]+$/, "the name of a flag, a variable, or an option of Java", "ip"));
// A `Secret` in a template literal becomes "[object Object]".
const VALUE = literal(text(/^(?![^]*\[object Object\])[^\0]*$/, "text without a Secret", '"100"'));
const LINE = literal(
  text(/^(?!.*\[object Object\])\P{Cc}*[^\p{Cc}\\]$/u, "one line of text, without a Secret or a backslash at its end", "Nice=5"),
);

/** @param lacking the fields that this kind of daemon has no use for */
export function resolveKept(
  path: string,
  nodes: { readonly operatingSystem?: OperatingSystem; readonly hostnames: readonly string[] },
  props: AdoptedDaemonProps,
  lacking: ReadonlyArray<keyof AdoptedSettings> = [],
): KeptSettings {
  const { adoptedSettings: entries = [] } = props;
  if (entries.length === 0) {
    return NOTHING_KEPT;
  }
  if (nodes.operatingSystem?._isAdopted !== true) {
    throw new ConfigurationError(path, {
      what: "adoptedSettings require ExistingHosts with `adopted: true`",
      fix: "move each setting to its typed property, or remove it",
    });
  }
  entries.forEach((entry, index) => checkEntry(path, `adoptedSettings[${index}]`, entry, nodes.hostnames, lacking));
  const shared = merged(entries.filter(({ hostnames }) => hostnames === undefined));
  const [first, ...others] = nodes.hostnames.map((hostname) => replacedBy(keptOn({ entries, shared }, hostname)));
  first.filter((name) => others.every((names) => names.includes(name))).forEach((name) => checkNotTyped(path, name, props));
  return { entries, shared };
}

/** Whether any machine keeps its own value of a flag, even in the form of a variable such as `MESOS_ISOLATION`. */
export function keepsFlag({ entries }: KeptSettings, flag: string): boolean {
  return entries.flatMap(namesIn).some((name) => name.toLowerCase().replace(/^(mesos|marathon|metronome)_/, "") === flag);
}

/** The names of flags, variables, options of Java, and limits. */
function replacedBy(host: HostSettings): string[] {
  const limits = host.dropIn.flatMap((line) => /^\s*(Limit[A-Z]+)\s*=/.exec(line)?.[1] ?? []);
  return [...namesIn(host), ...host.javaOpts.map(javaOptionName), ...host.unset, ...limits];
}

function checkEntry(
  path: string,
  place: string,
  entry: AdoptedSettings,
  hostnames: readonly string[],
  lacking: ReadonlyArray<keyof AdoptedSettings>,
): void {
  const useless = lacking.find((field) => entry[field] !== undefined);
  if (useless !== undefined) {
    throw new ConfigurationError(path, { what: `${place}.${useless} has no effect on this daemon`, fix: "remove it" });
  }

  const unknown = entry.hostnames?.find((name) => !hostnames.includes(name));
  if (unknown !== undefined) {
    throw new ConfigurationError(path, {
      what: `${place}.hostnames must name machines of this component`,
      got: unknown,
      fix: `remove it, or use names such as ${hostnames.slice(0, 3).join(", ")}`,
    });
  }

  const checkMap = (field: "flags" | "secretFlags" | "environment" | "secretEnvironment", type: ValueType) => {
    for (const [name, value] of entriesOf<string | Secret>(path, `${place}.${field}`, entry[field])) {
      checkValue(path, { [`each name in ${place}.${field}`]: name }, literal(type));
      if (field.startsWith("secret")) {
        checkSecret(path, `${place}.${field}.${name}`, value as Secret);
      } else {
        checkValue(path, { [`${place}.${field}.${name}`]: value }, VALUE);
      }
    }
  };
  (["flags", "secretFlags"] as const).forEach((field) => checkMap(field, NAME));
  (["environment", "secretEnvironment"] as const).forEach((field) => checkMap(field, VARIABLE));
  entry.secretJavaOpts?.forEach((secret) => checkSecret(path, `${place}.secretJavaOpts`, secret));

  const { javaOpts, unset, dropIn, user, otherServices } = entry;
  checkValue(path, { [`${place}.javaOpts`]: javaOpts, [`${place}.dropIn`]: dropIn }, LINE);
  checkValue(path, { [`${place}.unset`]: unset }, SETTING);
  checkValue(path, { [`${place}.user`]: user, [`${place}.otherServices`]: otherServices }, NAME);
  if (dropIn !== undefined && !/^\[(Unit|Service)\]$/.test(dropIn[0] ?? "[Unit]")) {
    throw new ConfigurationError(path, {
      what: `${place}.dropIn must start with a section, because systemd ignores other lines`,
      got: dropIn[0],
      fix: 'put "[Service]" or "[Unit]" first',
    });
  }
}

/** Otherwise, the property would silently do nothing. Typed properties have the names of their settings, in camel case. */
function checkNotTyped(path: string, name: string, props: object): void {
  const plain = (word: string) => word.replace(/[\W_]/g, "").toLowerCase();
  const typed = name === "-Xmx" ? "heapSize" : name.replace(/^METRONOME_/, "");
  const places = {
    "": typed,
    flags: typed,
    options: typed.replace(/^disable_(?!http$)/, ""),
    libprocess: name.replace(/^LIBPROCESS_/, ""),
    limits: name.startsWith("Limit") ? name.slice("Limit".length) : "",
    extraFlags: name,
    extraConfig: name,
    environment: name,
  };
  for (const [group, wanted] of Object.entries(places)) {
    const values = (group === "" ? props : (props as Readonly<Record<string, object | undefined>>)[group]) ?? {};
    const [property] = Object.entries(values).find(([key, value]) => value !== undefined && plain(key) === plain(wanted)) ?? [];
    if (property !== undefined) {
      throw new ConfigurationError(path, {
        what: `${group && `${group}.`}${property} has no effect, because adoptedSettings replace it on all machines`,
        got: name,
        fix: "remove the setting from adoptedSettings",
      });
    }
  }
}

function merged(entries: readonly AdoptedSettings[]): HostSettings {
  const all = <Field extends keyof AdoptedSettings>(field: Field) => entries.map((entry) => entry[field]);
  const list = <Item>(lists: ReadonlyArray<Item[] | undefined>) => lists.flatMap((each) => each ?? []);
  return {
    flags: Object.assign({}, ...all("flags")),
    secretFlags: Object.assign({}, ...all("secretFlags")),
    environment: Object.assign({}, ...all("environment")),
    secretEnvironment: Object.assign({}, ...all("secretEnvironment")),
    javaOpts: list(all("javaOpts")),
    secretJavaOpts: list(all("secretJavaOpts")),
    unset: list(all("unset")),
    dropIn: list(all("dropIn")),
    otherServices: list(all("otherServices")),
    user: all("user").filter(Boolean).at(-1),
  };
}

/** The settings of one machine. */
export function keptOn({ entries, shared }: KeptSettings, hostname: string): HostSettings {
  return entries.length === 0 ? shared : merged(entries.filter(({ hostnames }) => hostnames?.includes(hostname) !== false));
}

/** The names of all flags and variables. */
export function namesIn({ flags, secretFlags, environment, secretEnvironment }: AdoptedSettings): string[] {
  return Object.keys({ ...flags, ...secretFlags, ...environment, ...secretEnvironment });
}

/** Whether the library's own value of a flag or a variable does not count. */
export function replaces(host: HostSettings, name: string): boolean {
  return host.unset.includes(name) || namesIn(host).includes(name);
}

/** Refuses kept settings that turn off authentication or TLS that the other properties turn on. */
export function checkStaysSecure(
  path: string,
  { entries }: KeptSettings,
  own: ReadonlyArray<{ readonly name: string; readonly value: unknown }>,
): void {
  for (const { name, value } of own.filter((each) => /authenticat|_SSL_ENABLED|\.auth\./i.test(each.name))) {
    const turnsOff = ({ unset = [], flags, environment }: AdoptedSettings) =>
      unset.includes(name) || /^(false|0)$/.test({ ...flags, ...environment }[name] ?? "");
    if (String(value) === "true" && entries.some(turnsOff)) {
      throw new ConfigurationError(path, {
        what: "adoptedSettings turn off a protection that other properties turn on",
        got: name,
        fix: "remove the setting from adoptedSettings",
      });
    }
  }
}

/** The library's flags that still count, followed by the kept ones without a password. */
export function withKeptFlags<Flag extends { readonly name: string }>(
  host: HostSettings,
  flags: readonly Flag[],
): Array<Flag | { readonly name: string; readonly value: string }> {
  const kept = Object.entries(host.flags).filter(([name]) => !Object.hasOwn(host.secretFlags, name));
  return [...flags.filter(({ name }) => !replaces(host, name)), ...kept.map(([name, value]) => ({ name, value }))];
}

/** The same for options of Java. */
export function withKeptOptions({ javaOpts, unset }: HostSettings, options: readonly string[]): string[] {
  const replaced = [...unset, ...javaOpts.map(javaOptionName)];
  return [...options.filter((option) => !replaced.includes(javaOptionName(option))), ...javaOpts];
}

/** The kept directory of a daemon's data, if the library can create it and change its owner. */
export function keptDirectory({ flags }: HostSettings, name: string): string | undefined {
  return MOUNT_POINT.accepts(flags[name] ?? "") ? flags[name] : undefined;
}

/** The text and the secrets of a variable's value. */
export type SecretValue = ReadonlyArray<string | Secret>;

/**
 * Adds the kept variables and directives to a role, and spares the other services.
 *
 * @param secrets further variables, which the role derives from `secretFlags` and `secretJavaOpts`
 */
export function withKept(
  path: string,
  service: string,
  host: HostSettings,
  role: MachineFragment,
  secrets: Readonly<Record<string, SecretValue>> = {},
): MachineFragment {
  const variables: Entry[] = Object.entries(host.environment);
  const hidden = [
    ...Object.entries(host.secretEnvironment).flatMap(([name, secret]) => secretLine(name, [secret])),
    ...Object.entries(secrets).flatMap(([name, value]) => secretLine(name, value)),
  ];
  const file = `/etc/default/${service}.adopted`;
  const files = variables.length === 0 ? [] : [{ path: file, content: environmentAssignments(path, variables) }];
  const secretFiles = hidden.length === 0 ? [] : [secretFile(service, "root", `${file}-secrets`, hidden)];
  const sources = [...files, ...secretFiles].map((each) => `EnvironmentFile=${each.path}`);
  const lines = [...(sources.length === 0 ? [] : ["[Service]", ...sources]), ...host.dropIn];
  // The name sorts last, so these lines win.
  const dropIns =
    lines.length === 0 ? [] : [{ unit: `${service}.service`, name: "zz-adopted.conf", content: `${lines.join("\n")}\n` }];
  const services = role.services?.filter(({ name, state }) => state === "started" || !host.otherServices.includes(name));
  return combineFragments({ ...role, services }, { files, secretFiles, dropIns });
}

function secretLine(name: string, value: SecretValue): SecretFile["content"] {
  const parts = value.map((part) =>
    typeof part === "string" ? escapeDoubleQuoted(part) : { secret: part._reference, escape: "environment" as const },
  );
  return [`${name}="`, ...parts, '"\n'];
}
