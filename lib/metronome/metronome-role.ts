import {
  definedVariables,
  libprocessVariables,
  masterUrlFor,
  mesosSecretFile,
  stateUrlVariable,
} from "../frameworks/framework-role";
import { keystoreFile } from "../frameworks/java-keystore";
import { frameworkVariables, withoutReplacedLogins } from "../frameworks/kept-variables";
import { FrameworkSoftware, statefulFragment } from "../frameworks/stateful-role";
import { environmentAssignments } from "../machine/files/formats";
import { combineFragments, MachineFragment, MachineRole } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import { Software } from "../packages/software";
import { keptOn, withKept } from "../settings/kept-settings";
import { logbackXml } from "./metronome-log";
import { MetronomeModel, ZK_URL } from "./metronome-model";

/** The user that runs Metronome. Its tasks run as a different user, which exists on all agents. */
const USER = "metronome";

/** Software that a machine installs for Metronome. */
export interface MetronomeSoftware extends FrameworkSoftware {
  readonly metronome: Software;
  readonly secrets: { readonly hidesVariables: boolean };
}

/** Returns what an instance of Metronome adds to its machine. */
export function metronomeRole(name: string, software: MetronomeSoftware, model: MetronomeModel): MachineRole {
  return { name, configure: (machine) => configure(name, software, model, machine) };
}

function configure(name: string, software: MetronomeSoftware, given: MetronomeModel, machine: MachineFacts): MachineFragment {
  const host = keptOn(given.kept, machine.hostname);
  const model = withoutReplacedLogins(given, host, { master: "METRONOME_MESOS_MASTER_URL", zk: ZK_URL });
  const { user = USER } = host;
  const { serviceName, directory, tls, authentication, zkUrl, zkAuthentication } = model;
  const keystore = tls && keystoreFile(serviceName);
  const logback = `/etc/${serviceName}/logback.xml`;
  const defaults = `/etc/default/${serviceName}`;

  const own = [
    ...model.variables,
    ...libprocessVariables(machine, serviceName, model.libprocessPort, software),
    ...definedVariables({
      METRONOME_LEADER_ELECTION_HOSTNAME: machine.fqdn,
      METRONOME_MESOS_MASTER_URL: masterUrlFor(serviceName, user, model.masters).url,
      METRONOME_MESOS_AUTHENTICATION_SECRET_FILE: authentication && mesosSecretFile(serviceName, user, authentication).path,
      METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_PATH: keystore,
      METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_TYPE: keystore && "JKS",
      // Instances forward requests to the leader, which has the same certificate.
      TLS_TRUSTSTORE: keystore,
      JAVA_HOME: software.java.javaHome,
    }),
  ];

  // Logback reads the second option before Play starts and reads the first one.
  const javaOpts = [...model.javaOpts, `-Dlogger.file=${logback}`, `-Dlogback.configurationFile=${logback}`];
  const { plain, secrets } = frameworkVariables(name, host, own, javaOpts);
  const variables = plain.sort(([a], [b]) => (a < b ? -1 : 1));

  const service = statefulFragment(software, model, machine, {
    documentation: "https://dcos.github.io/metronome/",
    user,
    isKeptUser: host.user !== undefined,
    environmentFiles: [defaults],
    secretVariables: zkAuthentication === undefined ? [] : stateUrlVariable(ZK_URL, zkUrl, zkAuthentication),
    passwordVariable: "METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_PASSWORD",
    workingDirectory: directory,
    execStart: `${directory}/bin/metronome`,
    // Without a leader, instances respond only to /ping.
    healthPath: "/v1/jobs",
  });

  const role = combineFragments(service, {
    files: [
      { path: defaults, content: environmentAssignments(name, variables) },
      { path: logback, content: logbackXml(model.logback, software.secrets.hidesVariables) },
    ],
    downloads: software.metronome.downloads,
  });
  return withKept(name, serviceName, host, role, secrets);
}
