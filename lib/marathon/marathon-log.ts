import gt from "semver/functions/gt";
import { Warning, WarningDetails } from "../core/warning-ids";
import { EXCEPTION_WITHOUT_VARIABLES, withoutVariables } from "../frameworks/log-secrets";
import { GENERATED } from "../machine/files/formats";
import { escapeXml } from "../machine/files/xml";
import { MachineFile } from "../machine/machine-fragment";
import type { MarathonModel } from "./marathon-model";
import { MarathonOption } from "./options/resolve-options";

const OPTION = "-Dlogback.configurationFile=";

/** It logs the value of every option at each start, at the level INFO. */
const LOGGER = "mesosphere.marathon.MarathonApp";

const VERBOSE_LEVELS = ["debug", "trace", "all"];

const LOGSTASH = "net.logstash.logback";

/** Keeps the format of Marathon's lines. The options for the level and Logstash change the root logger, and still work. */
function configuration(hasSecrets: boolean, level?: string, logstash?: string): string {
  const [message, exception] = hasSecrets ? [withoutVariables("%message"), EXCEPTION_WITHOUT_VARIABLES] : ["%message", ""];
  return `<!-- ${GENERATED} -->
<configuration>
  <shutdownHook class="ch.qos.logback.core.hook.DelayingShutdownHook" />
  <appender name="journal" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>[%date] %-5level ${message} \\(%logger:%thread\\)%n${exception}</pattern>
    </encoder>
  </appender>
  <appender name="queue" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>1024</queueSize>
    <appender-ref ref="journal" />
  </appender>
${logstash === undefined ? "" : logstashAppender(logstash)}  <logger name="${LOGGER}" level="WARN" />
${level === undefined ? "" : `  <logger name="mesosphere" level="${level}" />\n`}  <root level="INFO">
    <appender-ref ref="queue" />
${logstash === undefined ? "" : '    <appender-ref ref="logstash" />\n'}  </root>
</configuration>
`;
}

/** Sends the same fields as Marathon's own appender for this URL. */
function logstashAppender(url: string): string {
  const [protocol, host, port] = escapeXml(url).split(/:\/\/|:(?=[^:]*$)/);
  const fields = JSON.stringify({ message: withoutVariables("%message"), stack_trace: EXCEPTION_WITHOUT_VARIABLES });
  const format = `<fieldNames><message>[ignore]</message><stackTrace>[ignore]</stackTrace></fieldNames>
    <provider class="${LOGSTASH}.composite.loggingevent.LoggingEventPatternJsonProvider"><pattern>${fields}</pattern></provider>`;
  const [type, settings] =
    protocol === "udp"
      ? ["LogstashSocketAppender", `<host>${host}</host><port>${port}</port>${format}`]
      : [
          "LogstashTcpSocketAppender",
          `<destination>${host}:${port}</destination>${protocol === "ssl" ? "<ssl />" : ""}
    <encoder class="${LOGSTASH}.encoder.LogstashEncoder">${format}</encoder>`,
        ];
  return `  <appender name="logstash" class="${LOGSTASH}.appender.${type}">\n    ${settings}\n  </appender>\n`;
}

/** What keeps secrets out of Marathon's log. */
export interface MarathonLog {
  readonly files: readonly MachineFile[];
  readonly javaOpts: readonly string[];
  /** Marathon's options, without those that the file replaces. */
  readonly options: readonly MarathonOption[];
  readonly warnings: readonly Warning[];
}

/** @param hasSecrets whether applications have secrets, or Marathon is ready for them */
export function marathonLog(
  { packages, serviceName, secretVariables, tls, javaOpts, options }: MarathonModel,
  hasSecrets = false,
): MarathonLog {
  // Up to this release, Marathon logs only its arguments, and checkKeepsSecret() keeps secrets out of them.
  const logsPasswords = gt(packages.version, "1.9.109") && (secretVariables.length > 0 || tls !== undefined);
  if (!logsPasswords && !hasSecrets) {
    return { files: [], javaOpts: [], options, warnings: [] };
  }
  if (javaOpts.some((option) => option.startsWith(OPTION))) {
    const warning: Warning = {
      id: "passwords-in-marathon-log",
      text: `with your Logback file in javaOpts, Marathon can log its passwords and keys; set the logger ${LOGGER} to WARN in that file`,
    };
    return { files: [], javaOpts: [], options, warnings: [warning] };
  }
  const path = `/etc/${serviceName}/logback.xml`;
  // Marathon's own appender would send whole messages. With its own option for debugging, libraries would log the bytes of requests.
  const logstash = options.find(({ name }) => hasSecrets && name === "logstash");
  const level = options.find(
    ({ name, value }) => hasSecrets && name === "logging_level" && VERBOSE_LEVELS.includes(String(value)),
  );
  return {
    files: [{ path, content: configuration(hasSecrets, level?.value, logstash?.value) }],
    javaOpts: [`${OPTION}${path}`],
    options: options.filter((option) => option !== logstash && option !== level),
    warnings: [],
  };
}

/** A warning if Marathon logs the secrets of applications. */
export function secretsInLog({ javaOpts }: MarathonModel): WarningDetails[] {
  const ownFile: WarningDetails = {
    id: "secrets-in-marathon-log",
    what: "with your Logback file in javaOpts, Marathon logs the values of secretEnv",
    fix: `remove the option, or log at INFO without Logstash, replace %message with ${withoutVariables("%message")}, and end the pattern with ${EXCEPTION_WITHOUT_VARIABLES}`,
  };
  return javaOpts.some((option) => option.startsWith(OPTION)) ? [ownFile] : [];
}
