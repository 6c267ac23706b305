import { Construct } from "constructs";
import { passwordName, readPasswordCommand } from "../../contracts/secrets/jenkins-password";
import { ConfigurationError } from "../../core/errors";
import { lastingId } from "../../core/lasting-path";
import { nameFromId } from "../../core/names";
import { FRAMEWORK_NAME } from "../../frameworks/framework-model";
import { Secret } from "../../machine/secrets/secret";
import { IMesosMasters } from "../../mesos/cluster";
import { regionOf } from "../../nodes/aws/location";
import { INodes } from "../../nodes/nodes";
import { checkValue } from "../../settings/check-value";
import { JenkinsAdministrator } from "../jenkins-mesos-props";
import { JenkinsModel } from "../jenkins-model";

/** Returns a password among the secrets of a hardened cluster, with their KMS key. */
export function administratorPassword(masters: IMesosMasters, name: string): Secret {
  const path = "JenkinsMesos.generatedPassword()";
  const { closed } = masters._security;
  if (closed === undefined) {
    throw new ConfigurationError(path, {
      what: "masters must be hardened, because only a hardened cluster has generated secrets",
      got: masters.node.path,
      fix: "store a password yourself, and set administrator.password to Secret.fromParameter()",
    });
  }
  checkValue(path, { name }, { ...FRAMEWORK_NAME, example: "jenkins" });

  return closed.password(passwordName(name));
}

/** The password follows the construct's ID, and not `frameworkName`, which users change to repair a registration. */
export function defaultAdministrator(jenkins: Construct, masters: IMesosMasters): JenkinsAdministrator {
  if (masters._security.closed === undefined) {
    throw new ConfigurationError(jenkins.node.path, {
      what: "administrator is required, because only a hardened cluster has generated secrets",
      fix: 'store a password, and set administrator: { password: Secret.fromParameter("/jenkins/password") }',
    });
  }
  return { password: administratorPassword(masters, nameFromId(lastingId(jenkins))) };
}

/** Returns the part of Jenkins' output that says how to log in with a generated password. */
export function loginOutput({ administrator }: JenkinsModel, nodes: INodes): Record<string, string> {
  const password = administrator.password._reference;
  if (password.kind !== "parameter" || password.recipe === undefined) {
    return {};
  }
  return { user: administrator.user, read_password: readPasswordCommand(password.name, regionOf(nodes)) };
}
