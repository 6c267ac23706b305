import { definedVariables, libprocessVariables, Variable } from "../frameworks/framework-role";
import { GENERATED, shellQuote, shellVariables, systemdUnit } from "../machine/formats";
import { DropIn, MachineFile, MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { LibprocessTls } from "../mesos/security/libprocess-tls";
import { InstalledJava } from "../packages/java-runtime";
import { InstalledLibrary } from "../packages/native-java-library";
import { Software } from "../packages/software";
import { HOME, JenkinsModel } from "./jenkins-model";
import { isAtLeast } from "./jenkins-plugins";
import { RELAY_URL, RELAY_VARIABLE } from "./leader-relay";
import { SYSTEMD_SINCE } from "./pass-through";
import { repairScript } from "./plugin-repairs";

export const CONFIGURATION = "/etc/jenkins";
export const SCRIPTS = `${HOME}/init.groovy.d`;

/** Users can have other scripts in the same directory. */
const SCRIPT_PREFIX = `${SCRIPTS}/mesos-constructs`;

/** Software that a machine installs for Jenkins. */
export interface InstalledJenkins {
  readonly operatingSystem: OperatingSystem;
  readonly jenkins: Software;
  readonly java: InstalledJava;
  /** Mesos' library, which plugins before 2.0 use. */
  readonly library?: InstalledLibrary;
  readonly libprocessTls?: LibprocessTls;
}

/** Returns the settings that the package's start script or unit reads. */
export function jenkinsService(
  installed: InstalledJenkins,
  model: JenkinsModel,
  machine: MachineFacts,
): Required<Pick<MachineFragment, "files" | "dropIns">> {
  const { operatingSystem, java, library } = installed;
  const libprocess = library === undefined ? [] : libprocessVariables(machine, "jenkins", model.libprocessPort, installed);
  if (isAtLeast(model.version, SYSTEMD_SINCE)) {
    const variables = definedVariables({
      JENKINS_PORT: String(model.httpPort),
      JENKINS_JAVA_CMD: `${java.javaHome}/bin/java`,
      JAVA_OPTS: model.javaOpts.join(" "),
      JENKINS_OPTS: model.args.length === 0 ? undefined : model.args.join(" "),
      CASC_JENKINS_CONFIG: model.cloud.plugin.isHttp ? `${CONFIGURATION}/jenkins.yaml` : undefined,
    });
    return { files: [], dropIns: [dropIn(prepare(model, false), [...variables, ...libprocess]), ...workarounds(model)] };
  }
  // The init script starts Jenkins in a login shell, which does not inherit variables.
  const profile = libprocess.map(([name, value]) => `export ${name}=${shellQuote(value)}`);
  const casc = model.cloud.plugin.isHttp
    ? [
        `export CASC_JENKINS_CONFIG=${CONFIGURATION}/jenkins.yaml`,
        `[ ! -e ${CONFIGURATION}/relay.groovy ] || export ${RELAY_VARIABLE}=${RELAY_URL}`,
      ]
    : [];
  return {
    files: [
      initVariables(operatingSystem, model, java.javaHome),
      { path: `${CONFIGURATION}/profile`, content: [`# ${GENERATED}`, ...profile, ...casc, ""].join("\n") },
    ],
    dropIns: [dropIn(prepare(model, true), []), ...workarounds(model)],
  };
}

/** Returns commands that set up Jenkins' home before each start, because its volume can be new. */
function prepare(model: JenkinsModel, hasProfile: boolean): string[] {
  const scripts = { security: true, cloud: !model.cloud.plugin.isHttp, jobs: model.jobs.length > 0 };
  return [
    `/bin/sh -c '[ -e ${HOME}/config.xml ] || ${install("config.xml", `${HOME}/config.xml`)}'`,
    `/bin/rm -f ${Object.keys({ ...scripts, ...workaroundScripts(model) })
      .map(scriptPath)
      .join(" ")}`,
    ...installScripts(scripts),
    ...(hasProfile ? [install("profile", `${HOME}/.profile`)] : []),
  ];
}

function workaroundScripts(model: JenkinsModel): Record<string, boolean> {
  return { relay: model.cloud.plugin.isHttp, repairs: repairScript(model) !== undefined };
}

/** systemd reads this file after the one that deletes old scripts. */
function workarounds(model: JenkinsModel): DropIn[] {
  const commands = installScripts(workaroundScripts(model));
  const variables = model.cloud.plugin.isHttp ? [`${RELAY_VARIABLE}=${RELAY_URL}`] : [];
  const content = systemdUnit({ Service: { Environment: variables, ExecStartPre: commands } });
  return commands.length === 0 ? [] : [{ unit: "jenkins.service", name: "workarounds.conf", content }];
}

function installScripts(scripts: Readonly<Record<string, boolean>>): string[] {
  return Object.entries(scripts).flatMap(([name, isUsed]) => (isUsed ? install(`${name}.groovy`, scriptPath(name)) : []));
}

function scriptPath(name: string): string {
  return `${SCRIPT_PREFIX}-${name}.groovy`;
}

function install(from: string, to: string): string {
  return `/usr/bin/install -o jenkins -g jenkins -m 0644 ${CONFIGURATION}/${from} ${to}`;
}

function dropIn(execStartPre: readonly string[], variables: readonly Variable[]): DropIn {
  return {
    unit: "jenkins.service",
    name: "mesos-constructs.conf",
    content: systemdUnit({
      Unit: { After: "network-online.target", Wants: "network-online.target" },
      Service: {
        // systemd expands specifiers, which start with %.
        Environment: variables.map(([name, value]) => `"${name}=${value.replace(/%/g, "%%")}"`),
        ExecStartPre: execStartPre,
        // The first start unpacks Jenkins. On small machines, this takes longer than the packages' 90 seconds.
        TimeoutStartSec: 600,
      },
    }),
  };
}

/** Returns the file that the init script sources. It replaces the package's file, so it needs all variables. */
function initVariables(os: OperatingSystem, model: JenkinsModel, javaHome: string): MachineFile {
  const java = `${javaHome}/bin/java`;
  const options = model.javaOpts.join(" ");
  if (os.packageFormat === PackageFormat.YUM) {
    return {
      path: "/etc/sysconfig/jenkins",
      content: shellVariables([
        ["JENKINS_HOME", HOME],
        ["JENKINS_USER", "jenkins"],
        ["JENKINS_JAVA_CMD", java],
        ["JENKINS_JAVA_OPTIONS", options],
        ["JENKINS_PORT", String(model.httpPort)],
        ["JENKINS_DEBUG_LEVEL", "5"],
        ["JENKINS_ENABLE_ACCESS_LOG", "no"],
      ]),
    };
  }
  return {
    path: "/etc/default/jenkins",
    content: shellVariables([
      ["NAME", "jenkins"],
      // Some versions of the script search for java in PATH. The others read JAVA.
      ["PATH", `${javaHome}/bin:/bin:/usr/bin:/sbin:/usr/sbin`],
      ["JAVA", java],
      ["JAVA_ARGS", options],
      ["PIDFILE", "/var/run/jenkins/jenkins.pid"],
      ["JENKINS_USER", "jenkins"],
      ["JENKINS_GROUP", "jenkins"],
      ["JENKINS_WAR", "/usr/share/jenkins/jenkins.war"],
      ["JENKINS_HOME", HOME],
      ["RUN_STANDALONE", "true"],
      ["JENKINS_LOG", "/var/log/jenkins/jenkins.log"],
      ["JENKINS_ENABLE_ACCESS_LOG", "no"],
      ["MAXOPENFILES", "8192"],
      ["HTTP_PORT", String(model.httpPort)],
      ["JENKINS_ARGS", `--webroot=/var/cache/jenkins/war --httpPort=${model.httpPort}`],
    ]),
  };
}
