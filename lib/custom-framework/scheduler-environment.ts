import { ConfigurationError } from "../core/errors";
import {
  definedVariables,
  libprocessVariables,
  masterUrlFor,
  mesosSecretFile,
  secretVariable,
  secretVariablesFile,
} from "../frameworks/framework-role";
import { environmentAssignments } from "../machine/files/formats";
import { MachineFragment } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import { Secret } from "../machine/secrets/secret";
import { secretFile } from "../machine/secrets/secret-files";
import { isUnresolved } from "../machine/unresolved";
import { certificateFiles } from "../mesos/security/certificate-fragments";
import { checkUnique } from "../settings/check-value";
import { SchedulerModel } from "./scheduler-model";

/** The same for all frameworks, so that the volume stays mounted when its framework is renamed. */
export const STATE_DIRECTORY = "/var/lib/mesos-framework";

/** Returns the files with a scheduler's variables and secrets. docs/frameworks.md lists the variables. */
export function schedulerEnvironment(
  path: string,
  model: SchedulerModel,
  machine: MachineFacts,
): { readonly environmentFiles: string[]; readonly fragment: MachineFragment } {
  const { service, cluster, authentication, zkAuthentication, libprocessPort } = model;
  const { environment = {}, secretEnvironment = {}, secretFiles = {} } = model;

  const ownFile = (name: string, secret: Secret) => secretFile(service, service, `/etc/${service}/${name}`, secret);
  const mesosSecret = authentication && mesosSecretFile(service, service, authentication);
  const zkPassword = zkAuthentication && ownFile("zk-password", zkAuthentication.password);
  const tls = cluster.libprocessTls && certificateFiles(service);
  const libmesos = libprocessPort === undefined ? undefined : masterUrlFor(service, service, cluster.masters);

  const provided = definedVariables({
    MESOS_MASTER_URLS: cluster.masterUrls?.join(","),
    MESOS_ZK_URL: cluster.masters.zkUrl,
    MESOS_FRAMEWORK_NAME: model.frameworkName,
    MESOS_FRAMEWORK_USER: model.user,
    MESOS_FRAMEWORK_ROLE: model.role,
    MESOS_FRAMEWORK_HOSTNAME: machine.fqdn,
    MESOS_FRAMEWORK_PRINCIPAL: authentication?.principal,
    MESOS_FRAMEWORK_SECRET_FILE: mesosSecret?.path,
    MESOS_CA_FILE: tls?.authority,
    MESOS_CERTIFICATE_FILE: tls?.certificate,
    MESOS_KEY_FILE: tls?.key,
    PORT: model.port?.toString(),
    STATE_DIRECTORY: model.dataVolume && STATE_DIRECTORY,
    STATE_ZK_URL: model.zkUrl,
    STATE_ZK_USERNAME: zkAuthentication?.username,
    STATE_ZK_PASSWORD_FILE: zkPassword?.path,
    MESOS_MASTER: libmesos?.url,
  });

  if (libprocessPort !== undefined) {
    provided.push(...libprocessVariables(machine, service, libprocessPort, cluster));
  }
  checkNames(path, [environment, secretEnvironment, secretFiles].flatMap(Object.keys), new Map(provided));

  const userFiles = Object.entries(secretFiles).map(([name, secret]) => [name, ownFile(`secret-${name}`, secret)] as const);
  // startScript() sets the variables with Terraform references.
  const literals = Object.entries(environment).filter(([, value]) => !isUnresolved(value));
  const variables = [...provided, ...literals, ...userFiles.map(([name, file]) => [name, file.path] as const)];
  const plain = { path: `/etc/default/${service}`, content: environmentAssignments(path, variables) };
  const secretLines = Object.entries(secretEnvironment).flatMap(([name, secret]) => secretVariable(name, secret));
  const hidden = secretVariablesFile(service, secretLines);

  const secrets = [mesosSecret, zkPassword, libmesos?.secretFiles, hidden, userFiles.map(([, file]) => file)];
  return {
    environmentFiles: [plain, ...hidden].map((file) => file.path),
    fragment: { files: [plain], secretFiles: secrets.flatMap((files) => files ?? []) },
  };
}

function checkNames(path: string, names: readonly string[], provided: ReadonlyMap<string, string>): void {
  const properties = "names in environment, secretEnvironment, and secretFiles";
  checkUnique(path, properties, names);
  const taken = names.find((name) => provided.has(name));
  if (taken !== undefined) {
    throw new ConfigurationError(path, {
      what: `${properties} must differ from the library's variables`,
      got: taken,
      fix: "remove it, and set the property that docs/frameworks.md lists for it",
    });
  }
}
