import { passwordName, readPasswordCommand } from "../../contracts/secrets/jenkins-password";
import { ConfigurationError } from "../../core/errors";
import { FRAMEWORK_NAME } from "../../frameworks/framework-model";
import { Secret } from "../../machine/secrets/secret";
import { IMesosMasters } from "../../mesos/cluster";
import { regionOf } from "../../nodes/aws/location";
import { INodes } from "../../nodes/nodes";
import { checkValue } from "../../settings/check-value";
import { JenkinsModel } from "../jenkins-model";

/** Returns a password among the secrets of a hardened cluster, with their KMS key. */
export function administratorPassword(masters: IMesosMasters, name: string): Secret {
  const path = "JenkinsMesos.generatedPassword()";
  const { closed } = masters._security;
  if (closed === undefined) {
    throw new ConfigurationError(path, {
      what: "masters must have `security`, because only a hardened cluster has generated secrets",
      got: masters.node.path,
      fix: "store a password yourself, and set administrator.password to Secret.fromParameter()",
    });
  }
  checkValue(path, { name }, { ...FRAMEWORK_NAME, example: "jenkins" });

  return closed.password(passwordName(name));
}

/** Returns the part of Jenkins' output that says how to log in with a generated password. */
export function loginOutput({ administrator }: JenkinsModel, nodes: INodes): Record<string, string> {
  const password = administrator.password._reference;
  if (password.kind !== "parameter" || password.recipe === undefined) {
    return {};
  }
  return { user: administrator.user, read_password: readPasswordCommand(password.name, regionOf(nodes)) };
}
