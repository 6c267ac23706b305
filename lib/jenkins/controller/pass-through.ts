import { checkAll, ConfigurationError } from "../../core/errors";
import { checkProcess, passThrough, reserve } from "../../settings/pass-through";
import { text } from "../../settings/value-types";
import type { JenkinsMesosProps } from "../jenkins-mesos-props";
import { isAtLeast } from "../plugins/jenkins-plugins";

/** Packages of earlier releases have an init script, whose login shell resets variables and limits. */
export const SYSTEMD_SINCE = "2.332.1";

const FLAG = text(/^[A-Za-z][\w.]*$/, "the name of an option, without hyphens", "sessionTimeout");

/** The start script passes the options through a shell. */
const VALUE = text(/^[\w@%+=:,./-]*$/, "letters, digits, and @ % + = : , . / _ -", '"60"');

const AT_ROOT = "use httpPort; agents and health checks expect Jenkins at / on all addresses";

export const USE_OWN_YAML = "list your YAML files in configurationAsCode, which loads them beside the library's";

export const JENKINS_VARIABLES = reserve(
  [/^JENKINS_(PORT|LISTEN_ADDRESS|PREFIX)$/, AT_ROOT],
  [/^JENKINS_JAVA_CMD$/, "use java"],
  [/^JENKINS_OPTS$/, "use extraFlags"],
  [/^JENKINS_HOME$/, { leaveOut: "dataVolume is mounted at Jenkins' home" }],
  [/^CASC_JENKINS_CONFIG$/, USE_OWN_YAML],
);

const FLAGS = reserve([/^(httpPort|httpListenAddress|prefix)$/, AT_ROOT], [/^argumentsRealm\./, "use administrator"]);

/** Checks that this version supports the settings without a typed property. Returns the arguments for Jenkins. */
export function jenkinsArguments(path: string, props: Partial<JenkinsMesosProps>, version: string): string[] {
  const given = (["extraFlags", "environment", "limits"] as const).find((property) => props[property] !== undefined);
  if (given !== undefined && !isAtLeast(version, SYSTEMD_SINCE)) {
    throw new ConfigurationError(path, {
      what: `${given} requires Jenkins ${SYSTEMD_SINCE} or later, whose package has a systemd unit`,
      got: version,
      fix: "remove it, or use a later version",
    });
  }
  return extraArguments(path, props);
}

/** Lists all flags that are wrong whatever the version of Jenkins is. */
export function checkJenkinsSettings(path: string, props: Partial<JenkinsMesosProps>): void {
  checkAll(
    () => extraArguments(path, props),
    () => checkProcess(path, props),
  );
}

function extraArguments(path: string, { extraFlags }: Partial<JenkinsMesosProps>): string[] {
  return passThrough(path, { extraFlags }, { name: FLAG, value: VALUE, reserved: [FLAGS] }).map(([name, value]) =>
    value === "" ? `--${name}` : `--${name}=${value}`,
  );
}
