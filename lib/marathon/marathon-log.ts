import gt from "semver/functions/gt";
import { GENERATED } from "../machine/formats";
import { MachineFile } from "../machine/machine-fragment";
import type { MarathonModel } from "./marathon-model";

const OPTION = "-Dlogback.configurationFile=";

/** It logs the value of every option at each start, at the level INFO. */
const LOGGER = "mesosphere.marathon.MarathonApp";

/** Keeps the format of Marathon's lines. The options for the level, Logstash, and Sentry change the root logger, and still work. */
const CONFIGURATION = `<!-- ${GENERATED} -->
<configuration>
  <shutdownHook class="ch.qos.logback.core.hook.DelayingShutdownHook" />
  <appender name="journal" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>[%date] %-5level %message \\(%logger:%thread\\)%n</pattern>
    </encoder>
  </appender>
  <appender name="queue" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>1024</queueSize>
    <appender-ref ref="journal" />
  </appender>
  <logger name="${LOGGER}" level="WARN" />
  <root level="INFO">
    <appender-ref ref="queue" />
  </root>
</configuration>
`;

/** What keeps secrets out of Marathon's log. */
export interface MarathonLog {
  readonly files: readonly MachineFile[];
  readonly javaOpts: readonly string[];
  readonly warnings: readonly string[];
}

export function marathonLog({ packages, serviceName, secretVariables, https, javaOpts }: MarathonModel): MarathonLog {
  // Up to this release, Marathon logs only its arguments, and checkKeepsSecret() keeps secrets out of them.
  if (!gt(packages.version, "1.9.109") || (secretVariables.length === 0 && https === undefined)) {
    return { files: [], javaOpts: [], warnings: [] };
  }
  if (javaOpts.some((option) => option.startsWith(OPTION))) {
    const warning = `with your Logback file in javaOpts, Marathon can log its passwords and keys; set the logger ${LOGGER} to WARN in that file`;
    return { files: [], javaOpts: [], warnings: [warning] };
  }
  const path = `/etc/${serviceName}/logback.xml`;
  return { files: [{ path, content: CONFIGURATION }], javaOpts: [`${OPTION}${path}`], warnings: [] };
}
