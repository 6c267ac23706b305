import { flagNamed, FlagScope, flagsOf, MesosFlag } from "../../../../../mesos/flags/flag-catalogue";
import { Code, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { acls } from "./mesos-json";
import { directoryOf, limitsOf, numberOf, optional, Settings } from "./settings";
import { isDefault, typedValue } from "./values";

type Daemon = "master" | "agent";

/** Values that Mesos treats like an omitted flag. */
const MEANS_DEFAULT: Readonly<Record<string, string>> = { whitelist: "*", hadoop_home: "", frameworks_home: "" };

/** The first apply deletes the files in these directories that the library has not written. */
const OWNED = /^\/etc\/(mesos-master|mesos-slave|mesos-agent|zookeeper\/conf|marathon\/conf)\//;

/**
 * Returns the properties that masters and agents share, with all remaining flags. Take the other settings first.
 *
 * @param own flags whose running value the caller has decided
 */
export function daemonProperties(settings: Settings, daemon: Daemon, defaultWorkDir: string, own: Properties = {}): Properties {
  // Agents before Mesos 1.0 had a default.
  const workDir = directoryOf(settings.text("work_dir") ?? settings.daemon.reportedFlags?.work_dir ?? defaultWorkDir);
  if (settings.daemon.settings.log_dir === undefined) {
    settings.note("change", "The daemons start to write log files to /var/log/mesos.");
  }
  // The flag replaces this variable.
  settings.take("LIBPROCESS_PORT");
  noteOwnedFiles(settings);
  const docker = dockerConfigFile(settings);
  const logDir = settings.property("log_dir", "/var/log/mesos", directoryOf);
  return {
    port: settings.property("port", daemon === "master" ? "5050" : "5051", numberOf),
    workDir: workDir === defaultWorkDir ? undefined : optional("work_dir", workDir, workDir),
    logDir,
    acls: acls(settings),
    flags: unlessEmpty(sorted({ ...typedFlags(settings, daemon), ...own })),
    libprocess: unlessEmpty(typedFlags(settings, "libprocess")),
    extraFlags: unlessEmpty({ ...docker, ...settings.rest("settings") }),
    environment: unlessEmpty(settings.rest("environment")),
    limits: limitsOf(settings),
  };
}

/** The file has passwords, so the flag keeps naming it. */
function dockerConfigFile(settings: Settings): Properties {
  const path = settings.daemon.settings.docker_config?.valueFile;
  if (path === undefined || OWNED.test(path)) {
    return {};
  }
  settings.take("docker_config");
  return { docker_config: new OptionalSetting(`file://${path}`, `docker_config=file://${path}`, true) };
}

function sorted(properties: Properties): Properties {
  return Object.fromEntries(Object.entries(properties).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function typedFlags(settings: Settings, scope: FlagScope): Properties {
  const entries = settings.names(scope === "libprocess" ? "environment" : "settings").flatMap((name): Array<[string, Code]> => {
    const flag =
      flagsOf(scope).find((each) => each.name === name) ??
      (scope === "libprocess" && !/SSL_|^LIBPROCESS_/.test(name) ? undefined : flagNamed(scope, name));
    if (flag === undefined) {
      return [];
    }
    if (flag.property === undefined) {
      settings.omit(
        name,
        flag.derived === undefined ? `Mesos ${flag.removed} removed it` : `the library manages it (${flag.derived})`,
      );
      return [];
    }
    return [[flag.property, flagValue(settings, name, flag)]];
  });
  return Object.fromEntries(entries);
}

/** Returns the value of a flag's property, unless it is Mesos' default. */
function flagValue(settings: Settings, name: string, flag: MesosFlag): Code {
  // The inventory has the content of the file, which the property names.
  const path = flag.constraint?.fileUrl === true ? settings.daemon.settings[name]?.valueFile : undefined;
  const text = path === undefined ? settings.text(name) : settings.take(name) && `file://${path}`;
  if (text === undefined || text === MEANS_DEFAULT[name] || (flag.defaultBefore === undefined && isDefault(flag, text))) {
    return undefined;
  }
  return optional(name, text, typedValue(flag, text));
}

export function noteOwnedFiles(settings: Settings): void {
  const { files, settings: given } = settings.daemon;
  for (const { path, namedBy } of files) {
    // The project has the content of other files that flags refer to.
    if (namedBy !== undefined && OWNED.test(path) && given[namedBy]?.valueFile !== path) {
      settings.note(
        "first",
        `${namedBy} names ${path}, but the library owns that directory, and deletes other files in it. Move the file, and adopt again.`,
      );
    }
  }
}
