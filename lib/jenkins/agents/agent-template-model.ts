import { Duration } from "../../core/duration";
import { ConfigurationError } from "../../core/errors";
import { Size } from "../../core/size";
import { toBaseUnit } from "../../settings/amounts";
import { checkUnique, checkValue, checkVersion, ValueType } from "../../settings/check-value";
import { PublicSetting } from "../../settings/flag-entry";
import { integer, literal, mebibytes, number, text } from "../../settings/value-types";
import { VersionedOption } from "../../settings/versioned-options";
import catalogue from "../catalogue.json";
import { MesosPlugin } from "../plugins/jenkins-plugins";
import { JenkinsAgentMode, JenkinsAgentNetworking, JenkinsAgentTemplate } from "./agent-template";

type TemplateOption = PublicSetting<VersionedOption>;

/** A template with all defaults. Sizes are in MiB, and durations in minutes. */
export type AgentTemplate = Pick<JenkinsAgentTemplate, "dockerImage"> & {
  readonly [Name in Exclude<keyof JenkinsAgentTemplate, "dockerImage">]-?: NonNullable<JenkinsAgentTemplate[Name]> extends
    Duration | Size
    ? number
    : NonNullable<JenkinsAgentTemplate[Name]>;
};

const DNS_LABEL = literal(
  text(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/i, "a DNS label: at most 63 letters, digits, and inner hyphens", "maven-21"),
);
/** The plugins separate attributes with other characters. */
const ATTRIBUTE = text(/^[\w./-]+$/, "text of letters, digits, and . _ - /", "ssd");
/** Values that Mesos offers as numbers. */
const SCALAR = /^-?((\d+\.?\d*|\.\d+)(e-?\d+)?|0x[\da-f]+|inf(inity)?|nan)$/i;
const VOLUME_PATH = text(/^\/[^\s"'\\$`<>&]*$/, "an absolute path without spaces, quotes, and $", "/var/cache/maven");
const FILE = text(
  /^(\/|[a-z][a-z0-9+.-]*:\/\/?)[^\s"'\\$`<>]+$/,
  "a URL or an absolute path, without spaces and quotes",
  "https://files.example.com/settings.tar.gz",
);
const IMAGE = text(/^\w[\w.:/@-]*$/, "the name of a Docker image", "maven:3-eclipse-temurin-21");
const MINUTES: ValueType = {
  description: "a Duration of whole minutes",
  example: "Duration.minutes(10)",
  accepts: (value) => value instanceof Duration && Number.isInteger(value.toSeconds() / 60),
};

/** Plugin 2.0 names a container jenkins-agent-<label>-<UUID>. Older versions shorten the name. */
const MAX_CONTAINER_LABEL = 63 - "jenkins-agent--".length - 36;

export function resolveTemplates(
  path: string,
  plugin: MesosPlugin,
  javaVersion: number,
  templates: readonly JenkinsAgentTemplate[],
): AgentTemplate[] {
  if (templates.length === 0) {
    throw new ConfigurationError(path, {
      what: "agentTemplates must not be empty, because Jenkins runs jobs only on agents",
      fix: 'add a template such as { label: "mesos" }',
    });
  }
  // Jenkins would never use the second template of a label.
  checkUnique(path, "labels of agentTemplates", templates, ({ label }) => label);
  return templates.map((template, index) => {
    const name = `agentTemplates[${index}]`;
    const resolved = resolveTemplate(path, name, plugin, template);
    checkContainer(path, name, plugin, javaVersion, template);
    return resolved;
  });
}

/** Minutes after which plugin 2.0 kills an agent that has not connected, by default. */
const AGENT_TIMEOUT = 5;

/** Returns the JVM options that give each agent of plugin 2.0 its whole `idleTermination` to start. */
export function agentTimeout(templates: readonly AgentTemplate[]): string[] {
  const minutes = Math.max(...templates.map(({ idleTermination }) => idleTermination));
  return minutes > AGENT_TIMEOUT ? [`-Dusi.jenkins.agent-timeout=${minutes}m`] : [];
}

function resolveTemplate(path: string, name: string, plugin: MesosPlugin, template: JenkinsAgentTemplate): AgentTemplate {
  const { label = "", attributes = {}, dockerImage, volumes = [], additionalUris = [] } = template;
  checkValue(path, { [`${name}.label`]: label }, DNS_LABEL);

  checkVersion(path, { [`${name}.attributes`]: template.attributes }, "the mesos plugin", plugin.version, ">=0.16.0");
  for (const [key, value] of Object.entries(attributes)) {
    checkValue(path, { [`${name}.attributes`]: key, [`${name}.attributes.${key}`]: value }, ATTRIBUTE);
    if (SCALAR.test(value)) {
      throw new ConfigurationError(path, {
        what: `${name}.attributes.${key} must not be a number, because the plugin matches only text`,
        got: value,
        fix: `use text such as "${key}-${value}", here and on the agent pool`,
      });
    }
  }

  for (const [number, { containerPath, hostPath }] of volumes.entries()) {
    const volume = `${name}.volumes[${number}]`;
    checkValue(path, { [`${volume}.containerPath`]: containerPath, [`${volume}.hostPath`]: hostPath }, VOLUME_PATH);
  }
  checkValue(path, { [`${name}.additionalUris`]: additionalUris.map(({ value }) => value) }, FILE);
  checkValue(path, { [`${name}.dockerImage`]: dockerImage }, IMAGE);

  const options = Object.fromEntries(
    (catalogue as unknown as TemplateOption[]).map((option) => {
      const { property, versions = "*" } = option;
      const value = template[property as keyof JenkinsAgentTemplate];
      checkVersion(path, { [`${name}.${property}`]: value }, "the mesos plugin", plugin.version, versions);
      checkValue(path, { [`${name}.${property}`]: value }, valueTypeOf(option));
      return [property, inPluginUnits(option, value ?? option.default)];
    }),
  ) as unknown as AgentTemplate;
  checkValue(path, { [`${name}.maxExecutors`]: options.maxExecutors }, integer({ min: options.minExecutors }));
  if (!plugin.isHttp) {
    checkHeap(path, name, options);
  }

  return {
    ...options,
    label,
    attributes,
    dockerImage,
    maxExecutors: options.maxExecutors ?? options.minExecutors,
    mode: template.mode ?? JenkinsAgentMode.NORMAL,
    networking: template.networking ?? JenkinsAgentNetworking.BRIDGE,
    volumes: volumes.map(({ containerPath, hostPath, readOnly = false }) => ({ containerPath, hostPath, readOnly })),
    additionalUris: additionalUris.map(({ value, executable = false, extract = false }) => ({ value, executable, extract })),
  };
}

/** The default initial heap of agents, in MiB. */
const SMALLEST_HEAP = 16;

/** Plugins before 2.0 use `mem` as the maximum heap. A JVM does not start if its initial heap is larger. The last `-Xms` counts. */
function checkHeap(path: string, name: string, { mem, jvmArgs }: AgentTemplate): void {
  const [, amount = "0", unit = ""] = /.*-Xms(\d+)([kmgt]?)/i.exec(jvmArgs.join(" ")) ?? [];
  const initial = Number(amount) * 1024 ** (["", "k", "m", "g", "t"].indexOf(unit.toLowerCase()) - 2);
  const least = Math.max(SMALLEST_HEAP, Math.ceil(initial));
  if (mem < least) {
    throw new ConfigurationError(path, {
      what: `${name}.mem must be at least ${least} MiB, because it is the maximum heap of the agent's JVM`,
      got: `${mem} MiB`,
      fix: least > SMALLEST_HEAP ? "increase it, or reduce -Xms in jvmArgs" : "increase it",
    });
  }
}

/** The plugins read sizes in MiB and durations in minutes. */
const PLUGIN_UNITS: Readonly<Record<string, string>> = { bytes: "1MB", duration: "1mins" };

function inPluginUnits({ type }: TemplateOption, value: unknown): unknown {
  const unit = PLUGIN_UNITS[type];
  return unit === undefined || value === undefined ? value : toBaseUnit(value as string | Duration | Size) / toBaseUnit(unit);
}

function valueTypeOf(option: TemplateOption): ValueType {
  const { min = 0, max, pattern = "", form = "" } = option.constraint ?? {};
  const range = { min: inPluginUnits(option, min) as number, max: max as number | undefined };
  switch (option.type) {
    case "bytes":
      return mebibytes(range.min);
    case "duration":
      return MINUTES;
    case "double":
      return literal(number(range));
    case "int":
      return literal(integer(range));
    case "list":
      // The plugins pass options to a shell.
      return literal(text(new RegExp(pattern), form, [option.default].flat().join(" ")));
    default:
      return { description: "true or false", example: "true", accepts: (value) => typeof value === "boolean" };
  }
}

const REMOVED_COLLECTOR = "-XX:+UseConcMarkSweepGC";

/** Checks what depends on whether agents run in Docker. */
function checkContainer(
  path: string,
  name: string,
  plugin: MesosPlugin,
  javaVersion: number,
  template: JenkinsAgentTemplate,
): void {
  const { label, dockerImage, networking = JenkinsAgentNetworking.BRIDGE, jvmArgs = [] } = template;
  if (dockerImage === undefined) {
    const property = (["networking", "volumes", "forcePullImage", "privileged"] as const).find(
      (one) => template[one] !== undefined,
    );
    if (property !== undefined) {
      throw new ConfigurationError(path, { what: `${name}.${property} requires dockerImage`, fix: "set dockerImage too" });
    }
    if (javaVersion >= 14 && jvmArgs.includes(REMOVED_COLLECTOR)) {
      throw new ConfigurationError(path, {
        what: `${name}.jvmArgs has a garbage collector that Java 14 removed`,
        got: REMOVED_COLLECTOR,
        fix: "use another one, such as -XX:+UseG1GC",
      });
    }
  } else if (plugin.isHttp && networking === JenkinsAgentNetworking.BRIDGE && label.length > MAX_CONTAINER_LABEL) {
    throw new ConfigurationError(path, {
      what: `${name}.label makes the container's host name longer than 63 characters`,
      got: label,
      fix: `use at most ${MAX_CONTAINER_LABEL} characters, or networking: JenkinsAgentNetworking.HOST`,
    });
  }
}
