import {
  libprocessVariables,
  masterUrlFor,
  mesosSecretFile,
  secretVariable,
  stateUrl,
  stateUrlVariable,
  Variable,
} from "../frameworks/framework-role";
import { keystoreFile } from "../frameworks/java-keystore";
import { frameworkVariables, withoutReplacedLogins } from "../frameworks/kept-variables";
import { FrameworkSoftware, statefulFragment } from "../frameworks/stateful-role";
import { environmentAssignments } from "../machine/files/formats";
import { combineFragments, MachineFragment, MachineRole, SecretFile } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import { secretFile } from "../machine/secrets/secret-files";
import { InstalledMarathon } from "../packages/marathon-packages";
import { keptOn, withKept, withKeptFlags } from "../settings/kept-settings";
import { THREADS } from "./marathon-java-options";
import { marathonLog } from "./marathon-log";
import { HTTP_CREDENTIALS, MarathonModel } from "./marathon-model";
import { confDirectory, confFile, environmentFile } from "./options/option-files";
import { MarathonOption } from "./options/resolve-options";

/** The user that runs Marathon. Its tasks run as a different user, which exists on all agents. */
const USER = "marathon";

/** With an empty password, Marathon accepts every client. With a colon before the password's last character, it rejects every client. */
const CHECK_PASSWORD =
  `/bin/sh -c 'case $$${HTTP_CREDENTIALS} in *:*:?*) ;; *:?*) exit 0;; esac; ` +
  "echo httpCredentials.password must not be empty or contain a colon. Change the secret and restart secrets.service. >&2; exit 1'";

/** Software that a machine installs for Marathon. */
export interface MarathonSoftware extends FrameworkSoftware {
  readonly marathon: InstalledMarathon;
  readonly secrets: { readonly hidesVariables: boolean };
}

/** Returns what an instance of Marathon adds to its machine. */
export function marathonRole(name: string, software: MarathonSoftware, model: MarathonModel): MachineRole {
  return { name, configure: (machine) => configure(name, software, model, machine) };
}

function configure(name: string, software: MarathonSoftware, given: MarathonModel, machine: MachineFacts): MachineFragment {
  const host = keptOn(given.kept, machine.hostname);
  const model = withoutReplacedLogins(given, host, { master: "master", zk: "zk" });
  const { user = USER } = host;
  const { serviceName, tls, plugins, authentication } = model;
  const { java, marathon } = software;

  const log = marathonLog(model, software.secrets.hidesVariables);
  const own: MarathonOption[] = [
    ...log.options,
    { name: "hostname", value: machine.fqdn },
    { name: "master", value: masterUrlFor(serviceName, user, model.masters).url },
    ...(authentication === undefined
      ? []
      : [
          { name: "mesos_authentication" },
          { name: "mesos_authentication_principal", value: authentication.principal },
          { name: "mesos_authentication_secret_file", value: mesosSecretFile(serviceName, user, authentication).path },
        ]),
    ...(tls === undefined ? [] : [{ name: "ssl_keystore_path", value: keystoreFile(serviceName) }]),
  ];
  const options = withKeptFlags(host, own)
    .map((option) => (host.flags[option.name] === "" ? { name: option.name } : option))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

  const state = stateCredentials(model, user);
  const variables = frameworkVariables(
    name,
    host,
    [...libprocessVariables(machine, serviceName, model.libprocessPort, software), ["JAVA_HOME", java.javaHome]],
    // The last value of a property wins, so the user's options come last.
    [...THREADS, ...log.javaOpts, ...model.javaOpts],
  );
  const written = optionFiles(name, model, options, variables.plain);
  // Secrets are variables, because the list of processes shows options.
  const secrets = model.secretVariables.flatMap((variable) => secretVariable(variable.name, variable.secret, variable.prefix));

  const service = statefulFragment(software, model, machine, {
    documentation: "https://mesosphere.github.io/marathon/",
    user,
    isKeptUser: host.user !== undefined,
    environmentFiles: written.environmentFiles,
    secretVariables: [...secrets, ...state.variables],
    passwordVariable: "MESOSPHERE_KEYSTORE_PASS",
    workingDirectory: marathon.directory,
    execStartPre: model.secretVariables.some((variable) => variable.name === HTTP_CREDENTIALS) ? [CHECK_PASSWORD] : [],
    execStart: marathon.program,
    // Without a leader, Marathon returns 404 or another error.
    healthPath: "/v2/leader",
  });
  const role = combineFragments(service, pluginConfiguration(model, user), {
    repositories: marathon.repositories,
    packages: marathon.packages,
    directories: written.directories,
    files: [...written.files, ...log.files],
    secretFiles: state.secretFiles,
    downloads: [...marathon.downloads, ...(plugins?.downloads ?? [])],
    // If this service has a different name, the package's service must not start.
    services: marathon.packages.length > 0 ? [{ name: "marathon", state: "masked" }] : [],
  });

  const secretOptions = Object.entries(host.secretFlags).map(([option, secret]) => [
    `MARATHON_${option.toUpperCase()}`,
    [secret],
  ]);
  return withKept(name, serviceName, host, role, { ...variables.secrets, ...Object.fromEntries(secretOptions) });
}

interface OptionFiles extends Required<Pick<MachineFragment, "files" | "directories">> {
  /** Files for the unit, without those that the start script reads itself. */
  readonly environmentFiles: readonly string[];
}

/** The file that start scripts before 1.5 source, whatever the name of the service is. */
const DEFAULTS = "/etc/default/marathon";

/** Returns all options in the form that the start script of this version reads. */
function optionFiles(
  name: string,
  { packages, serviceName }: MarathonModel,
  options: readonly MarathonOption[],
  variables: readonly Variable[],
): OptionFiles {
  if (packages._optionForm === "confDirectory") {
    return {
      files: [
        { path: DEFAULTS, content: environmentAssignments(name, variables) },
        ...confDirectory(name, packages.version, options),
      ],
      directories: [{ path: "/etc/marathon/conf", mode: "0755", owner: "root", purge: true }],
      environmentFiles: [],
    };
  }
  const isSourced = packages._optionForm === "sourcedFile";
  const path = isSourced ? DEFAULTS : `/etc/default/${serviceName}`;
  const content = environmentFile(name, packages.version, variables, options);
  return { files: [{ path, content }], directories: [], environmentFiles: isSourced ? [] : [path] };
}

/** Returns the URL of the state with its password: as a variable, or as a file for packages before 1.5. */
function stateCredentials(
  { serviceName, packages, zkUrl, zkAuthentication }: MarathonModel,
  user: string,
): {
  readonly variables: SecretFile["content"];
  readonly secretFiles: readonly SecretFile[];
} {
  if (zkAuthentication === undefined) {
    return { variables: [], secretFiles: [] };
  }
  if (packages._optionForm !== "confDirectory") {
    return { variables: stateUrlVariable("MARATHON_ZK", zkUrl, zkAuthentication), secretFiles: [] };
  }
  return { variables: [], secretFiles: [secretFile(serviceName, user, confFile("zk"), stateUrl(zkUrl, zkAuthentication))] };
}

function pluginConfiguration({ serviceName, plugins }: MarathonModel, user: string): MachineFragment {
  if (plugins === undefined) {
    return {};
  }
  const { path, content } = plugins.configuration;
  const text = content.filter((piece): piece is string => typeof piece === "string");
  return text.length === content.length
    ? { files: [{ path, content: text.join("") }] }
    : { secretFiles: [secretFile(serviceName, user, path, content)] };
}
