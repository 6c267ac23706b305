import { VersionedOption } from "../../../../../settings/versioned-options";
import { Instance } from "../../instance";
import { Setting } from "../../inventory";
import { parseZkUrl } from "../../zk-url";
import { call, Code, Name, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { pascalCase } from "../code/names";
import { someOf } from "../notes";
import { checkMasterUrl } from "./agents";
import { Hosts, whyNotHosts } from "./hosts";
import { javaProperties } from "./java";
import { Masters } from "./masters";
import { noteOwnedFiles } from "./mesos-flags";
import { secretIn, zkAuthentication } from "./secrets";
import { Draft, limitsOf, numberOf, optional, Settings } from "./settings";
import { javaRuntime } from "./software";
import { isDefault, typedValue } from "./values";
import { Ensembles } from "./zookeeper";

export interface ClusterDraft {
  readonly draft: Draft;
  readonly hosts: Hosts;
  readonly ensembles: Ensembles;
  readonly masters: Masters;
}

/** What differs between Marathon and Metronome. */
export interface FrameworkKind {
  readonly title: "Marathon" | "Metronome";
  readonly libprocessPort: number;
  /** The names of the settings that both have. */
  readonly names: Readonly<Record<"frameworkName" | "hostname" | "master" | "zk", string>>;
  /** Settings that need files which the library cannot take over. */
  readonly unsupported: RegExp;
  /** Returns the other properties, and takes their settings. */
  properties(settings: Settings): Properties;
  /** Returns the Java options that no property replaces. */
  javaOptions?(settings: Settings): readonly string[];
}

/** Adds the service of some instances. Returns nothing if the project cannot manage them. */
export function addFramework(
  { draft, hosts, ensembles, masters }: ClusterDraft,
  kind: FrameworkKind,
  given: readonly Instance[],
): Name | undefined {
  const { title, names } = kind;
  const instances = hosts.sorted(given);
  const machines = instances.map(({ machine }) => machine);
  const usual = title.toLowerCase();
  const frameworkName = instances[0].daemon.settings[names.frameworkName]?.value ?? usual;
  const id = frameworkName.startsWith(usual) ? pascalCase(frameworkName) : `${title}${pascalCase(frameworkName)}`;
  const subject = frameworkName === usual ? title : `${title} ${frameworkName}`;
  const all = instances.flatMap(({ daemon }) => Object.keys({ ...daemon.settings, ...daemon.environment }));
  const unsupported = all.find((name) => kind.unsupported.test(name) || /SSL_ENABLED$/.test(name));
  const reason = unsupported === undefined ? whyNotHosts(machines) : `the library cannot take over the files of ${unsupported}`;
  if (reason !== undefined) {
    const where = someOf(machines.map(({ hostname }) => hostname));
    draft.notes.add("leftOut", `${subject} on ${where}`, `The project omits it, because ${reason}.`);
    return undefined;
  }
  const settings = new Settings(draft.notes, subject, instances);
  instances.forEach((instance) => hosts.checkIdentity(subject, instance, names.hostname));
  checkMasterUrl(settings, masters, names.master);
  noteOwnedFiles(settings);
  const zk = settings.take(names.zk);
  const url = parseZkUrl(zk?.value ?? `zk://localhost:2181/${usual}`);
  if (url === undefined) {
    settings.omit(names.zk, "it is not a zk:// URL");
  }
  const zooKeeper = url && ensembles.of(settings, url);
  const serviceName = frameworkName.startsWith(usual) ? frameworkName : `${usual}-${frameworkName}`;
  const properties = {
    nodes: hosts.nodes(id, machines),
    masters: masters.name,
    frameworkName: settings.property(names.frameworkName, usual),
    zooKeeper: zooKeeper === masters.zooKeeper ? undefined : zooKeeper,
    zkPath: url === undefined || url.path === `/${serviceName}` ? undefined : optional("zk", url.path, url.path),
    zkAuthentication: zkAuthentication(settings, names.zk, zk),
    java: javaRuntime(settings),
    nativeJavaLibrary: nativeJavaLibrary(settings),
    libprocessPort: libprocessPort(settings, kind.libprocessPort),
    ...kind.properties(settings),
    ...javaProperties(settings, kind.javaOptions?.(settings)),
  };
  const environment = unlessEmpty({ ...settings.rest("settings"), ...settings.rest("environment") });
  return draft.program.construct("services", subject, `new ${title}Service`, id, {
    ...properties,
    environment,
    limits: limitsOf(settings),
  });
}

function nativeJavaLibrary(settings: Settings): Code {
  ["JAVA_HOME", "JAVA_OPTS"].forEach((name) => settings.take(name));
  const former = settings.text("MESOS_NATIVE_LIBRARY");
  const isPackaged = settings.machine.packages.some(({ name }) => name.endsWith("mesos"));
  return call(
    "NativeJavaLibrary.file",
    settings.text("MESOS_NATIVE_JAVA_LIBRARY") ?? former ?? `/usr${isPackaged ? "" : "/local"}/lib/libmesos.so`,
  );
}

function libprocessPort(settings: Settings, byDefault: number): Code {
  if (settings.daemon.environment.LIBPROCESS_PORT === undefined) {
    settings.note(
      "change",
      `The masters reach it on port ${byDefault} instead of a random port. Check that your firewalls allow that.`,
    );
  }
  return settings.property("LIBPROCESS_PORT", String(byDefault), numberOf);
}

/** Returns `options.mesosUser`. A framework's default is the user that runs it, and the library's is root. */
export function mesosUser(settings: Settings, name: string): Code {
  const user = settings.text(name) ?? settings.daemon.user;
  return user === "root" ? undefined : optional(name, user, user);
}

/** Returns the value of an option's property, unless it is the default in all versions. */
export function optionValue(row: VersionedOption & { readonly defaultOtherwise?: string }, text: string | undefined): Code {
  const isOmitted = text === undefined || (row.defaultOtherwise === undefined && isDefault(row, text));
  return isOmitted ? undefined : optional(row.name, text, typedValue(row, text));
}

/** Returns `authentication`, for a framework that has it turned on. */
export function authentication(
  settings: Settings,
  principal: string | undefined,
  file: string | undefined,
  inline?: [string, Setting],
): Code {
  const secret = file === undefined ? inline && secretIn(settings, ...inline) : call("Secret.fromFile", file);
  if (principal !== undefined && secret === undefined) {
    settings.note(
      "first",
      `It registers as ${principal} without a secret, and the library cannot set a principal alone. Give it a secret file, turn authentication on, and adopt again.`,
    );
  }
  return principal === undefined || secret === undefined
    ? undefined
    : new OptionalSetting({ principal, secret }, `the principal ${principal}`, true);
}
