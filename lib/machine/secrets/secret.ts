import { ConfigurationError } from "../../core/errors";
import { TOKEN } from "../../core/tokens";
import { HIDDEN_BY_SANDBOX } from "../services/sandbox";
import { isUnresolved } from "../unresolved";

/** How a deployment creates a parameter. It stores the key of a CA as `<name>-key`, and that of a certificate as `private-key` beside it. */
export type SecretRecipe =
  | { readonly kind: "password" }
  | { readonly kind: "authority" }
  | { readonly kind: "certificate"; readonly authority: string; readonly names: readonly string[] };

/** The location of a secret, as plain data. */
export type SecretReference =
  | { readonly kind: "parameter"; readonly name: string; readonly kmsKeyArn?: string; readonly recipe?: SecretRecipe }
  | { readonly kind: "secretsManager"; readonly secretArn: string; readonly jsonField?: string; readonly kmsKeyArn?: string }
  | { readonly kind: "file"; readonly path: string; readonly pattern?: string }
  | { readonly kind: "plainText"; readonly text: string };

/** Options of a parameter. */
export interface SecretParameterProps {
  /**
   * ARN of the customer-managed KMS key that encrypts the secret. Machines get the permission to decrypt with it. The ARN of an alias is not
   * valid.
   *
   * @default - the key that AWS manages, which needs no permission
   */
  readonly kmsKeyArn?: string;
}

/** Options of a secret in Secrets Manager. */
export interface SecretsManagerSecretProps extends SecretParameterProps {
  /**
   * The field to use, if the secret is a JSON object. A number or a boolean becomes text, such as `5432`.
   *
   * @default - the complete text of the secret
   */
  readonly jsonField?: string;
}

/** Options of a secret in a file. */
export interface SecretFileProps {
  /**
   * A regular expression of Python with one group, such as `^PASSWORD=(.*)`. The secret is that group in the first match. `^` and `$` match at
   * each line.
   *
   * @default - the complete file. If it is one line of text, without its line break
   */
  readonly pattern?: string;
}

/**
 * A reference to a secret. Machines fetch the secret at every boot, so user data, plan, and state do not contain it.
 *
 * A machine uses a changed value from its next boot on. If the first boot cannot fetch the secret, no service starts. If a later boot cannot
 * fetch it within about a minute, services start with the previous value, and the journal contains a warning of `secrets.service`.
 *
 * The role that the library creates for machines can read the secrets of their components, and no other parameters. If you set
 * `instanceProfileName`, add the permission yourself. Tasks of an agent can use the role of its machine through the instance metadata, and
 * read the same secrets.
 *
 * A machine does not wait for a `SecretsmanagerSecretVersion` or an `SsmParameter` of its stack.
 */
export class Secret {
  /**
   * A Systems Manager parameter in the region of the machines, usually a SecureString.
   *
   * @param name name of the parameter, such as `/mesos/marathon/secret`: letters, digits, `.`, `_`, and `-`, with `/` before every level. A
   * reference can also be the ARN of a parameter in the machines' account and region
   * @param props encryption of the parameter
   */
  public static fromParameter(name: string, props: SecretParameterProps = {}): Secret {
    if (!isUnresolved(name)) {
      if (typeof name !== "string" || name.length > MAX_PARAMETER_NAME_LENGTH || !PARAMETER_NAME.test(name)) {
        throw new ConfigurationError("Secret", {
          what: `name must be the name of a Systems Manager parameter${/^arn:/.test(name) ? ", not its ARN" : ""}`,
          got: name,
          fix: "use letters, digits, and . _ - with / before each of at most 15 levels, such as /mesos/marathon/secret",
        });
      }
      if (/^(aws|ssm|\/aws\/|\/ssm\/)/i.test(name)) {
        throw new ConfigurationError("Secret", {
          what: "name must not start with aws or ssm, which AWS reserves",
          got: name,
          fix: "use a different parameter, or Secret.fromSecretsManager() for Secrets Manager",
        });
      }
    }
    return new Secret({ kind: "parameter", name, ...encryption(props) });
  }

  /**
   * A secret in Secrets Manager.
   *
   * @param secretArn its complete ARN, with the six characters at the end. The ARN also determines the region. As in ECS, an ending such as
   * `:password::` selects a field
   * @param props the field to use, and the encryption of the secret
   */
  public static fromSecretsManager(secretArn: string, props: SecretsManagerSecretProps = {}): Secret {
    const [, arn = secretArn, field] = FIELD_OF_ECS.exec(secretArn) ?? [];
    if (field && props.jsonField !== undefined) {
      throw new ConfigurationError("Secret", {
        what: "jsonField must not be set if secretArn selects a field",
        got: props.jsonField,
        fix: `remove it, or remove :${field}:: from the ARN`,
      });
    }
    const jsonField = field || props.jsonField;
    if (isUnresolved(arn) ? NO_SECRET_ARN.test(arn.replace(TOKEN, "*")) : !SECRET_ARN.test(arn)) {
      throw new ConfigurationError("Secret", {
        what: "secretArn must be the complete ARN of a secret, without a version",
        got: secretArn.replace(TOKEN, "..."),
        fix: "use arn:aws:secretsmanager:<region>:<account>:secret:<name>-<6 characters>, and jsonField for one of its fields",
      });
    }
    if (jsonField !== undefined && (typeof jsonField !== "string" || jsonField === "" || isUnresolved(jsonField))) {
      throw new ConfigurationError("Secret", {
        what: "jsonField must be the literal name of a field",
        got: jsonField,
        fix: "omit it to use the complete secret",
      });
    }
    return new Secret({
      kind: "secretsManager",
      secretArn: arn,
      ...(jsonField === undefined ? {} : { jsonField }),
      ...encryption(props),
    });
  }

  /**
   * A file that is already on every machine that needs the secret. It works on existing hosts, and in AWS with your own `image`. For `secretEnv`,
   * the framework's machines need the file.
   *
   * If the library has replaced or deleted the file on an adopted host, the machine reads the copy under /var/lib/mesos-constructs/adopted.
   *
   * @param path absolute path, outside of /home, /root, and temporary directories
   * @param props the part of the file to use
   */
  public static fromFile(path: string, props: SecretFileProps = {}): Secret {
    const { pattern } = props;
    if (!FILE_PATH.test(path) || HIDDEN_BY_SANDBOX.test(path)) {
      throw new ConfigurationError("Secret", {
        what: "path must be a literal absolute path outside of /home, /root, /tmp, and /var/tmp, which services cannot see",
        got: path,
        fix: "use a path such as /etc/secrets/marathon",
      });
    }
    if (
      pattern !== undefined &&
      (isUnresolved(pattern) || pattern.replace(/\\.|\[(\\.|[^\]])*\]/g, "").match(/\((?!\?)/g)?.length !== 1)
    ) {
      throw new ConfigurationError("Secret", {
        what: "pattern must be a literal regular expression with one group",
        got: pattern,
        fix: "put the secret in parentheses, as in ^PASSWORD=(.*), and write other groups as (?:...)",
      });
    }
    return new Secret({ kind: "file", path, ...(pattern === undefined ? {} : { pattern }) });
  }

  /**
   * The secret itself, for tests only. Everybody who can read the user data, the plan, or the state can read the secret.
   *
   * @param text the secret, at least one character, without Terraform references
   */
  public static unsafePlainText(text: string): Secret {
    if (typeof text !== "string" || text === "" || isUnresolved(text)) {
      // The message must not show the secret.
      throw new ConfigurationError("Secret", {
        what: "text must be at least one character, without Terraform references, which would not be escaped",
        fix: "store the secret in a parameter, and use Secret.fromParameter()",
      });
    }
    return new Secret({ kind: "plainText", text });
  }

  /**
   * A parameter that the deployment creates.
   * @internal
   */
  public static _generated(name: string, recipe: SecretRecipe, kmsKeyArn?: string): Secret {
    return new Secret({ kind: "parameter", name, recipe, ...encryption({ kmsKeyArn }) });
  }

  private constructor(
    /** @internal */
    public readonly _reference: SecretReference,
  ) {}
}

const FILE_PATH = /^(\/(?!\.\.?(\/|$))[\w.@+=:,-]+)+$/;
const MAX_PARAMETER_NAME_LENGTH = 1011;
const PARAMETER_NAME = /^([\w.-]+|(\/[\w.-]+){1,15})$/;
/** Only secrets that a service of AWS manages have a `!`, such as `rds!db-...`. */
const SECRET_ARN = /^arn:aws[a-z-]*:secretsmanager:[a-z0-9-]+:\d{12}:secret:[\w/+=.@!-]+-[A-Za-z0-9]{6}$/;
/** ECS appends a field, a stage, and the ID of a version. Machines always read the current version. */
const FIELD_OF_ECS = /^(.+):([^:]*):(?:AWSCURRENT)?:$/;
/** What no reference, written as `*`, can turn into a secret's ARN: a name, a different service, or a version. */
const NO_SECRET_ARN = /^(?!arn:)[^*]|^arn:[^:]*:ssm:|:secret(:.*:|$)|::|:$|:AWS(CURRENT|PREVIOUS|PENDING)\b/;
export const KMS_KEY_ARN = /^arn:aws[a-z-]*:kms:[a-z0-9-]+:\d{12}:key\/[\w-]+$/;

function encryption({ kmsKeyArn }: SecretParameterProps): SecretParameterProps {
  if (kmsKeyArn === undefined) {
    return {};
  }
  if (!isUnresolved(kmsKeyArn) && !KMS_KEY_ARN.test(kmsKeyArn)) {
    throw new ConfigurationError("Secret", {
      what: "kmsKeyArn must be the ARN of a key, because permissions do not apply to aliases",
      got: kmsKeyArn,
      fix: "use arn:aws:kms:<region>:<account>:key/<id>",
    });
  }
  return { kmsKeyArn };
}

/** Throws an error if a secret is not a reference. Users of plain JavaScript could pass the secret itself. */
export function checkSecret(path: string, property: string, secret: Secret): Secret {
  if (!(secret instanceof Secret)) {
    throw new ConfigurationError(path, {
      what: `${property} must be a reference to a secret. The secret itself would be readable in user data, plan, and state`,
      fix: "use Secret.fromParameter() or Secret.fromSecretsManager()",
    });
  }
  return secret;
}
