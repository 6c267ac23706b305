import { ConfigurationError } from "../core/errors";
import { comparable } from "../terraform/references";

/** An attribute of a resource that looks right for a property, and never is. */
interface WrongAttribute {
  /** Matches the text from `comparable()`. */
  readonly pattern: RegExp;
  readonly constraint: string;
  readonly fix: string;
}

/** By the interface or the method, and the property. */
const WRONG_ATTRIBUTES: Readonly<Record<string, readonly WrongAttribute[] | undefined>> = {
  "Secret.fromSecretsManager.secretArn": [
    {
      pattern: /^<[^>]*[ .]aws_secretsmanager_secret(\.[\w-]+\.name|_version\.[\w-]+\.(id|version_id))>$/,
      constraint: "must be the complete ARN of a secret, not its name or the ID of a version",
      fix: "use `arn` of the SecretsmanagerSecret",
    },
    {
      pattern: /^<[^>]*[ .]aws_ssm_parameter\.[\w-]+\.arn>$/,
      constraint: "must be the ARN of a secret, not of a parameter",
      fix: "use Secret.fromParameter()",
    },
    {
      pattern: /^<[^>]*[ .]aws_secretsmanager_secret\.[\w-]+\.(arn|id)>:[^:]*$/,
      constraint: "must end with the ARN of the secret",
      fix: "select a field with jsonField",
    },
  ],
};

/** Refuses a reference to the wrong attribute. The checks of values cannot see what a reference stands for. */
export function checkAttribute(path: string, name: string, declaration: string, value: unknown): void {
  const wrong = WRONG_ATTRIBUTES[declaration]?.find(({ pattern }) => pattern.test(comparable(String(value))));
  if (wrong !== undefined) {
    throw new ConfigurationError(path, { what: `${name} ${wrong.constraint}`, fix: wrong.fix });
  }
}
