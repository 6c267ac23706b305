import { SHARED_LIBRARY } from "../../../../../lib/settings/value-types";
import { Instance } from "../../instance";
import { parseZkUrl } from "../../zk-url";
import { call, Code, Name, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { pascalCase } from "../code/names";
import { impliedValue } from "../comparison/meaning";
import { someOf } from "../notes";
import { Hosts, whyNotHosts } from "./hosts";
import { Masters } from "./masters";
import { Draft, provedSecrets, Settings } from "./settings";
import { javaRuntime } from "./software";
import { numberOf } from "./values";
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
  readonly names: Readonly<Record<"frameworkName" | "zk" | "hasLogin" | "principal" | "secretFile", string>>;
  hasOnlyHttps(instance: Instance): boolean;
  /** Returns the other properties, and takes their settings. They also turn off the defaults that would change definitions. */
  properties(settings: Settings, hasPrincipal: boolean): Properties;
}

/** A setting of a framework, or its default. */
export function settingOf(instance: Instance, name: string): string {
  return instance.daemon.settings[name]?.value ?? impliedValue(instance, name) ?? "";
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
  const frameworkName = settingOf(instances[0], names.frameworkName);
  const id = frameworkName.startsWith(usual) ? pascalCase(frameworkName) : `${title}${pascalCase(frameworkName)}`;
  const subject = frameworkName === usual ? title : `${title} ${frameworkName}`;

  const reason = instances.some(kind.hasOnlyHttps)
    ? "it serves only HTTPS, and the library cannot verify its keystore"
    : whyNotHosts(machines);
  if (reason !== undefined) {
    const where = someOf(machines.map(({ hostname }) => hostname));
    draft.notes.add("leftOut", `${subject} on ${where}`, `The project omits it, because ${reason}.`);
    return undefined;
  }

  const settings = new Settings(draft, subject, instances);
  const zk = settingOf(settings, names.zk);
  const url = parseZkUrl(zk);
  const zooKeeper = url && ensembles.of(settings, url);

  const usualName = frameworkName.startsWith(usual) ? frameworkName : `${usual}-${frameworkName}`;
  // The library refuses other names, such as those of templates.
  const isPlain = (name = "") => /^[A-Za-z][\w.-]{0,62}$/.test(name);
  settings.service = [settings.daemon.unit?.name, usualName].find(isPlain) ?? usual;

  const login = masters.settings.daemon.settings.credentials && authentication(settings, kind);
  const properties = {
    nodes: hosts.nodes(id, machines),
    masters: masters.name,
    frameworkName: settings.property(names.frameworkName, String, usual),
    serviceName: settings.service === usualName ? undefined : settings.service,
    zooKeeper: zooKeeper === masters.zooKeeper ? undefined : zooKeeper,
    zkPath: url === undefined || url.path === `/${usualName}` ? undefined : new OptionalSetting(url.path),
    zkAuthentication: settings.zkAuthentication(zk),
    authentication: login,
    java: javaRuntime(settings),
    nativeJavaLibrary: nativeJavaLibrary(settings),
    libprocessPort: libprocessPort(draft, settings, kind.libprocessPort),
    readyForSecrets: false,
    ...kind.properties(settings, login !== undefined),
    ...settings.java,
  };

  const environment = unlessEmpty({ ...settings.rest("settings"), ...settings.rest("environment") });
  return settings.construct(`${title}Service`, id, { ...properties, environment, limits: settings.limits });
}

function nativeJavaLibrary(settings: Settings): Code {
  const paths = [settings.text("MESOS_NATIVE_JAVA_LIBRARY"), settings.daemon.nativeLibrary];
  return call("NativeJavaLibrary.file", paths.find((path) => SHARED_LIBRARY.accepts(path)) ?? "/usr/lib/libmesos.so");
}

/** A framework without a port gets the library's, or the next one that no other service of the project has. */
function libprocessPort({ services }: Draft, settings: Settings, byDefault: number): Code {
  const running = settings.property("LIBPROCESS_PORT", numberOf);
  if (running !== undefined) {
    return running;
  }
  const used = JSON.stringify(
    [settings, ...services].map(({ daemon, properties }) => [daemon.settings, daemon.environment, properties.libprocessPort]),
  );
  let port = byDefault;
  while (new RegExp(`\\b${port}\\b`).test(used)) {
    port += 10;
  }
  return port;
}

/** Any other form of credentials stays as it is, such as a principal without a secret. */
function authentication(settings: Settings, { names }: FrameworkKind): Code {
  const [isOn, principal] = [settings.text(names.hasLogin) === "true", settings.text(names.principal)];
  const marker = settings.daemon.files.find(({ namedBy }) => namedBy === names.secretFile)?.secret ?? "";
  const logins = provedSecrets(settings.instances, marker).map((secret) => ({ principal, secret }));
  // The library requires the same `Secret` in all credentials of a principal.
  const earlier = JSON.stringify(settings.draft.services.map(({ properties }) => properties.authentication));
  const login = logins.find((each) => earlier.includes(JSON.stringify(each))) ?? logins[0];
  return isOn && principal ? settings.optional(names.secretFile, login) : undefined;
}
