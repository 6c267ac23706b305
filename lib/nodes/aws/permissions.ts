import { Construct } from "constructs";
import { DEFAULT_KEY } from "../../contracts/secrets/default-key";
import { Annotations, Fn } from "../../core/terraform";
import { TOKEN } from "../../core/tokens";
import { SecretReference } from "../../machine/secrets/secret";

/** An AWS permission of machines, in addition to their secrets. */
export interface Permission {
  readonly action: string | readonly string[];
  readonly resource: string | readonly string[];
  /** A condition key and its required value. */
  readonly condition?: { readonly key: string; readonly value: string };
}

/** The IAM policy that grants these permissions. */
export function permissionsPolicy(permissions: readonly Permission[]): string {
  return JSON.stringify({
    Version: "2012-10-17",
    Statement: permissions.map(({ action, resource, condition }) => ({
      Effect: "Allow",
      Action: action,
      Resource: resource,
      ...(condition === undefined ? {} : { Condition: { StringEquals: { [condition.key]: condition.value } } }),
    })),
  });
}

/** A permission in words, for `reportPermissions`. */
export function permissionText({ action, resource, condition }: Permission): string {
  return `${[action].flat().join(", ")} on ${[resource].flat().join(", ")}${condition === undefined ? "" : ` where ${condition.key} is ${condition.value}`}`;
}

/**
 * Lists permissions that the user must grant, because the library cannot change the role. Lists each one once.
 *
 * @param role start of the message, up to the permission
 */
export function reportPermissions(scope: Construct, role: string, permissions: readonly string[]): void {
  for (const message of permissions.map((permission) => `${role} ${permission.replace(TOKEN, "(known after apply)")}`)) {
    if (!scope.node.metadata.some(({ data }) => data === message)) {
      Annotations.of(scope).addInfo(message);
    }
  }
}

type Service = "ssm" | "secretsmanager";

interface SecretAccess {
  readonly service: Service;
  readonly resource: string;
  readonly kmsKeyArn?: string;
}

/** The actions of AmazonSSMManagedInstanceCore, without `ssm:GetParameter` and `ssm:GetParameters`, which it allows for the whole account. */
const SYSTEMS_MANAGER = Object.entries({
  ec2messages: ["AcknowledgeMessage", "DeleteMessage", "FailMessage", "GetEndpoint", "GetMessages", "SendReply"],
  ssm: [
    "DescribeAssociation",
    "DescribeDocument",
    "GetDeployablePatchSnapshotForInstance",
    "GetDocument",
    "GetManifest",
    "ListAssociations",
    "ListInstanceAssociations",
    "PutComplianceItems",
    "PutConfigurePackageResult",
    "PutInventory",
    "UpdateAssociationStatus",
    "UpdateInstanceAssociationStatus",
    "UpdateInstanceInformation",
  ],
  ssmmessages: ["CreateControlChannel", "CreateDataChannel", "OpenControlChannel", "OpenDataChannel"],
}).flatMap(([service, actions]) => actions.map((action) => `${service}:${action}`));

/**
 * The IAM policy that lets machines read these secrets, and no other parameters.
 *
 * @param denies whether the role has AWS's policy for Systems Manager, whose access to all parameters this policy denies. Otherwise, this policy
 * allows Systems Manager itself, and cancels none of the user's grants
 * @param parameterPrefix ARN of a parameter up to its name
 */
export function secretsPolicy(secrets: readonly SecretReference[], denies: boolean, parameterPrefix = ""): string {
  const accesses = secrets.flatMap((secret) => accessTo(secret, parameterPrefix));
  const resources = (service: Service) => sorted(accesses.filter((a) => a.service === service).map((a) => a.resource));
  const keys = (service: Service) => sorted(accesses.filter((a) => a.service === service).flatMap((a) => a.kmsKeyArn ?? []));
  const allow = (Action: string, Resource: readonly string[], more: object = {}) =>
    Resource.length === 0 ? [] : [{ Effect: "Allow", Action, Resource, ...more }];
  // The key and the service are in the same region.
  const viaService = (service: Service) => ({ "kms:ViaService": `${service}.*.amazonaws.com*` });
  const decrypt = (service: Service) => allow("kms:Decrypt", keys(service), { Condition: { StringLike: viaService(service) } });
  const parameters = resources("ssm");
  const withDeny = [
    // Only the deny statement lists the parameters. With two lists, half as many parameters would fit into the policy.
    ...allow("ssm:GetParameter", parameters.length === 0 ? [] : [`${parameterPrefix}*`]),
    {
      Effect: "Deny",
      Action: ["ssm:GetParameter", "ssm:GetParameters"],
      ...(parameters.length === 0 ? { Resource: "*" } : { NotResource: parameters }),
    },
  ];
  const withoutDeny = [{ Effect: "Allow", Action: SYSTEMS_MANAGER, Resource: "*" }, ...allow("ssm:GetParameter", parameters)];
  // Without the deny statement, any further policy could read other parameters. The key belongs to one account and one region.
  const ownParameters = {
    "kms:EncryptionContext:PARAMETER_ARN": parameters.map((arn) => `*:parameter/${arn.slice(parameterPrefix.length)}`),
  };
  return JSON.stringify({
    Version: "2012-10-17",
    Statement: [
      ...(denies ? withDeny : withoutDeny),
      ...decrypt("ssm"),
      // Any parameter can be a generated one.
      ...allow("kms:Decrypt", parameters.length === 0 ? [] : ["*"], {
        Condition: {
          StringLike: { ...viaService("ssm"), ...(!denies && ownParameters) },
          "ForAnyValue:StringEquals": { "kms:ResourceAliases": DEFAULT_KEY },
        },
      }),
      ...allow("secretsmanager:GetSecretValue", resources("secretsmanager")),
      ...decrypt("secretsmanager"),
    ],
  });
}

/** The permissions that a role needs for these secrets, in words. */
export function neededPermissions(secrets: readonly SecretReference[]): string[] {
  const lines = secrets
    .flatMap((secret) => accessTo(secret, "the parameter /"))
    .map(({ service, resource, kmsKeyArn }) => {
      const action = service === "ssm" ? "ssm:GetParameter" : "secretsmanager:GetSecretValue";
      return `${action} on ${resource}${kmsKeyArn === undefined ? "" : `, and kms:Decrypt on ${kmsKeyArn}`}`;
    });
  const hasDefaultKey = secrets.some(
    (each) => each.kind === "parameter" && each.recipe !== undefined && each.kmsKeyArn === undefined,
  );
  return sorted([...lines, ...(hasDefaultKey ? [`kms:Decrypt on the key ${DEFAULT_KEY}`] : [])]);
}

function accessTo(secret: SecretReference, parameterPrefix: string): SecretAccess[] {
  switch (secret.kind) {
    case "file":
    case "plainText":
      return [];
    case "parameter":
      return [{ service: "ssm", resource: parameterPrefix + endOfArn(secret.name), kmsKeyArn: secret.kmsKeyArn }];
    case "secretsManager":
      return [{ service: "secretsmanager", resource: withSuffix(secret.secretArn), kmsKeyArn: secret.kmsKeyArn }];
  }
}

/** The end of a parameter's ARN, which has one slash before the name, even if the name starts with one. A reference can be the whole ARN. */
function endOfArn(name: string): string {
  const isOpen = name.search(TOKEN) === 0 || name.startsWith("arn:");
  return isOpen ? Fn.replace(name, "/^(arn:[^/]*:parameter)?[/]?/", "") : name.replace(/^\//, "");
}

/** Secrets Manager finds a secret by an ARN without its six random characters, but IAM compares the complete ARN. */
function withSuffix(arn: string): string {
  const end = arn.split(TOKEN).at(-1) ?? "";
  return /(^[A-Za-z0-9]{0,6}|-[A-Za-z0-9]{6}|\*)$/.test(end) ? arn : `${arn}-??????`;
}

function sorted(items: readonly string[]): string[] {
  return [...new Set(items)].sort();
}
