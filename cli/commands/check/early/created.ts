// What the apply itself may create. The check runs first, so such a secret or object is no fault.
import { patternOf } from "../../../stacks/patterns";
import { Resource, resourcesOf } from "../../../stacks/resources";
import { Stack } from "../../../stacks/stacks";

const SECRETS = ["aws_ssm_parameter", "awscc_ssm_parameter", "aws_secretsmanager_secret", "awscc_secretsmanager_secret"];
const OBJECTS = ["aws_s3_object", "aws_s3_bucket_object", "aws_s3_object_copy"];

/** These run code, or create resources that the stack does not list. */
const OPAQUE = /^aws_(cloudformation_|cloudcontrolapi_|lambda_invocation$|ssm_association$|datasync_|s3_bucket_replication)/;

/** Providers that create nothing in AWS, or only resources with a type of this file. */
const KNOWN_PROVIDERS = /^(aws|awscc|archive|cloudinit|local|null|random|terraform|time|tls)_/;

/** @param name the name of a parameter, or the ARN of a secret */
export function mayCreateSecret(stack: Stack, name: string): boolean {
  // An ARN can end with six characters that are not part of the name. A parameter has its leading slash in both forms.
  const secret = name.replace(/^arn:.*?:secret:/, "");
  const forms = [secret, secret.replace(/-\w{6}$/, ""), `/${secret}`, secret.replace(/^\//, "")];
  const creators = SECRETS.flatMap((type) => resourcesOf(stack, type));
  return hasOpaqueResources(stack) || creators.some((each) => forms.some((form) => mayBe(each.name ?? "${}", form)));
}

/** @param url starts with `s3://` */
export function mayCreateObject(stack: Stack, url: string): boolean {
  const [, , bucket, ...path] = url.split("/");
  return (
    hasOpaqueResources(stack) || uploadsOf(stack).some((each) => mayBe(each.bucket, bucket) && mayBe(each.key, path.join("/")))
  );
}

/** Whether the path of a URL can end with the key of an object that the stack uploads. */
export function mayServe(stack: Stack, url: string): boolean {
  const path = url.replace(/[?#].*/s, "").split("/");
  const ends = path.map((_, index) => path.slice(index).join("/"));
  return uploadsOf(stack).some(({ key }) => ends.some((end) => mayBe(key, end)));
}

function uploadsOf(stack: Stack): Resource[] {
  return OBJECTS.flatMap((type) => resourcesOf(stack, type));
}

function mayBe(template: unknown, text: string): boolean {
  return patternOf(String(template)).test(text);
}

function hasOpaqueResources({ json }: Stack): boolean {
  return (
    Object.keys(json.module ?? {}).length > 0 ||
    Object.entries(json.resource ?? {}).some(
      ([type, blocks]) => OPAQUE.test(type) || !KNOWN_PROVIDERS.test(type) || Object.values(blocks).some(runsUsersCommand),
    )
  );
}

/** The library's local commands read their program from a variable or a local, or record a destroy. */
function runsUsersCommand({ provisioner = [] }: Resource): boolean {
  const steps = ([provisioner].flat() as Resource[]).flatMap((each) => each["local-exec"] ?? []) as Resource[];
  return steps.some(
    ({ command, when }) => when !== "destroy" && !/^eval "\$PROGRAM"|^\$\{\(?local\.mesos_text/.test(String(command)),
  );
}
